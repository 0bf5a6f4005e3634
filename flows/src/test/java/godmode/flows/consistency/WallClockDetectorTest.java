package godmode.flows.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import godmode.flows.Traced;
import java.util.List;
import org.junit.jupiter.api.Test;

class WallClockDetectorTest {
  private static List<String> of(String body) {
    return new Traced()
        .with("Store", "@Component class Store {\n" + body + "}\n")
        .by(new WallClockDetector());
  }

  @Test
  void sees_a_clock_that_gives_versions() {
    assertThat(of("void a(Item i) { i.setVersion(System.currentTimeMillis()); }\n"))
        .containsExactly("Store.a: clock=the wall clock, decides=which version it gets | Store:3");
  }

  @Test
  void sees_stamps_of_writers_that_decide_which_write_counts() {
    assertThat(
            of(
                """
                void put(Item item, long lastModifiedTs) {
                  if (lastModifiedTs < item.getLastModifiedTs()) {
                    return;
                  }
                  write(item);
                }
                """))
        .containsExactly(
            "Store.put: clock=the writer's wall clock, decides=which of two writes is newer |"
                + " Store:4");
  }

  @Test
  void leaves_clocks_that_measure_or_are_only_shown() {
    assertThat(
            of(
                """
                void a(Item i) { i.setCreatedAt(System.currentTimeMillis()); }
                void b() { long start = System.currentTimeMillis(); log(System.currentTimeMillis() - start); }
                void c(Item i) { i.setVersion(i.getVersion() + 1); }
                """))
        .isEmpty();
  }

  @Test
  void sees_a_clock_that_gives_keys() {
    assertThat(
            of(
                """
                void a(Item i) { long orderId = System.currentTimeMillis(); save(orderId); }
                Item b() { return Item.builder().id(System.currentTimeMillis()).build(); }
                void c() { long requestId = System.currentTimeMillis(); log(requestId); }
                """))
        .containsExactly(
            "Store.a: clock=the wall clock, decides=which orderId it gets | Store:3",
            "Store.b: clock=the wall clock, decides=which id it gets | Store:4");
  }

  @Test
  void leaves_stamps_that_keep_nothing_and_logical_clocks() {
    assertThat(
            of(
                """
                boolean isNewer(Item sent, Item kept) {
                  if (sent.timestamp > kept.timestamp) {
                    return true;
                  }
                  return false;
                }
                void merge(HybridTimestamp other) {
                  if (other.timestamp > this.timestamp) {
                    this.timestamp = other.timestamp;
                  }
                }
                """))
        .isEmpty();
  }

  private static List<String> leases(String condition, String body) {
    return new Traced()
        .with(
            "LeaseRepository",
            """
            interface LeaseRepository extends JpaRepository<Lease, String> {
              @Modifying @Query("update Lease l set l.owner = :owner, l.expiresAt = :end where %s")
              int take(Date now, Date end, String owner);
            }
            """
                .formatted(condition))
        .with("Leases", "@Service class Leases {\n  LeaseRepository leases;\n" + body + "}\n")
        .by(new WallClockDetector());
  }

  private static final String ENDED =
      "clock=the wall clock, decides=whether the lock of another process has expired";

  @Test
  void sees_a_clock_that_ends_the_lock_of_another_process() {
    String take = "boolean take(Date end) { return leases.take(new Date(), end, me) > 0; }\n";
    assertThat(leases("l.expiresAt < :now", take))
        .containsExactly("Leases.take: " + ENDED + " | Leases:4");
    assertThat(leases("l.expiresAt < current_timestamp", take)).isEmpty();
  }

  @Test
  void leaves_what_ends_and_is_no_lock() {
    assertThat(
            of(
                """
                void use(String id) {
                  Coupon coupon = coupons.findById(id);
                  if (coupon.getExpiresAt().before(new Date())) { return; }
                  coupons.save(coupon);
                }
                """))
        .isEmpty();
  }

  @Test
  void sees_ids_that_are_the_time_and_a_few_digits() {
    assertThat(
            of(
                """
                static long getRandomId() {
                  long now = System.currentTimeMillis();
                  return Long.valueOf(now + String.format("%02d", new Random().nextInt(99)));
                }
                String createOrderNo() {
                  String no = new SimpleDateFormat("yyyyMMddHHmmss").format(new Date());
                  for (int i = 0; i < 3; i++) { no += random.nextInt(10); }
                  return no;
                }
                void a(Order o) { o.setOrderNo("A" + System.currentTimeMillis()); }
                void b(Order o) { o.setKey(getRandomId() + createOrderNo()); }
                void c(Order o) {
                  String orderId = DAY.format(new Date()) + System.currentTimeMillis();
                  o.setOrderId(orderId);
                }
                """))
        .containsExactly(
            "Store.getRandomId: clock=the wall clock, decides=which ID an item gets | Store:4",
            "Store.createOrderNo: clock=the wall clock, decides=which ID an item gets | Store:8",
            "Store.a: clock=the wall clock, decides=which orderNo it gets | Store:12",
            "Store.c: clock=the wall clock, decides=which orderId it gets | Store:15");
  }

  @Test
  void leaves_ids_that_nobody_asks_for_or_that_are_only_answered() {
    assertThat(
            of(
                """
                String createOrderNo() { return "A" + System.currentTimeMillis(); }
                void a(Observer to) {
                  CreateResponse.Builder answer = CreateResponse.newBuilder();
                  answer.setId((int) (System.currentTimeMillis() / 1000));
                  to.onNext(answer.build());
                }
                """))
        .isEmpty();
  }

  @Test
  void leaves_ids_with_many_digits_and_those_of_one_process_or_user() {
    assertThat(
            of(
                """
                String createOrderNo() {
                  return System.currentTimeMillis() + RandomUtil.randomNumbers(8);
                }
                long nextId() { return System.currentTimeMillis() << 22 | workerId << 12 | sequence; }
                String createOrderSn(long userId) { return System.currentTimeMillis() + "" + userId; }
                String createSn() { return System.currentTimeMillis() + random(3); }
                void a(Order o) { o.setOrderNo(o.getShop() + "-" + System.currentTimeMillis()); }
                String getTraceId() { return "" + System.currentTimeMillis(); }
                """))
        .isEmpty();
  }
}
