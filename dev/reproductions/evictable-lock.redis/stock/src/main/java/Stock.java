import java.util.concurrent.TimeUnit;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.springframework.jdbc.core.JdbcTemplate;

class Stock {
  private RedissonClient redisson;
  private JdbcTemplate jdbc;

  void take(String item) {
    RLock lock = redisson.getLock(item);
    lock.lock(10, TimeUnit.SECONDS);
    try {
      jdbc.update("update stock set amount = amount - 1 where item = ?", item);
    } finally {
      lock.unlock();
    }
  }
}
