package godmode.detectors.app.address;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class AddressParserTest {
  private static List<String> in(String value) {
    return AddressParser.in(value).stream()
        .map(a -> String.join("|", a.scheme(), a.host(), a.port(), a.database()))
        .toList();
  }

  @Test
  void finds_hosts_in_addresses_and_connection_strings() {
    assertThat(in("http://orders:8080/api?x=1")).containsExactly("http|orders|8080|");
    assertThat(in("jdbc:postgresql://db:5432/orders?ssl=true"))
        .containsExactly("postgresql|db|5432|orders");
    assertThat(in("mongodb://u:p@m1:27017,m2:27017/shop"))
        .containsExactly("mongodb|m1|27017|shop", "mongodb|m2|27017|shop");
    assertThat(in("jdbc:oracle:thin:@//ora:1521/svc")).containsExactly("oracle|ora|1521|svc");
    assertThat(in("jdbc:sqlserver://sql:1433;encrypt=true;databaseName=stock"))
        .containsExactly("sqlserver|sql|1433|stock");
    assertThat(in("jdbc:sqlserver://sql;encrypt=true")).containsExactly("sqlserver|sql||");
    assertThat(in("sqlserver://sa:x@sql:1433?database=stock&encrypt=disable"))
        .containsExactly("sqlserver|sql|1433|stock");
    assertThat(in("jdbc:db2://db:50000/STOCK:retrieveMessagesFromServerOnGetMessage=true;"))
        .containsExactly("db2|db|50000|STOCK");
    assertThat(in("http://a:1234,http://b:1234")).containsExactly("http|a|1234|", "http|b|1234|");
    assertThat(in("k1:9092, k2:9092")).containsExactly("|k1|9092|", "|k2|9092|");
  }

  @Test
  void finds_the_server_in_connection_strings_that_are_not_urls() {
    assertThat(in("Server=tcp:sql,1433;Initial Catalog=stock;User Id=sa"))
        .containsExactly("|sql|1433|stock");
    assertThat(in("User ID=me;Host=db;Port=5433")).containsExactly("|db|5433|");
    assertThat(in("host=db user=me dbname=stock")).containsExactly("|db||stock");
    assertThat(in("me:pw@tcp(db:3306)/stock?parseTime=true")).containsExactly("|db|3306|stock");
    assertThat(in("cache:6379,abortConnect=false")).containsExactly("|cache|6379|");
    assertThat(in("Data Source=stock.db")).isEmpty();
    assertThat(in("host=a color=red")).isEmpty();
  }

  @Test
  void unresolved_credentials_do_not_hide_the_host() {
    assertThat(in("postgres://${USER}:${PASSWORD:?set it/now}@db:5432/shop"))
        .containsExactly("postgres|db|5432|shop");
    assertThat(in("redis://:{{ .Values.password }}@cache")).containsExactly("redis|cache||");
    assertThat(in("jdbc:mysql://db/shop?user=a&password=${P}")).containsExactly("mysql|db||shop");
    assertThat(in("Host=db;Username=${U};Password=${P}")).containsExactly("|db||");
    assertThat(in("me:${P}@tcp(db:3306)/shop")).containsExactly("|db|3306|shop");
    assertThat(in("postgres://me:${P}@db${SUFFIX}/shop")).isEmpty();
    assertThat(in("postgres://me:${P}@db/${NAME}")).isEmpty();
  }

  @Test
  void finds_no_address_in_prose_numbers_and_expressions() {
    assertThat(in("see the manual: page 12")).isEmpty();
    assertThat(in("10.0.0.1:80")).isEmpty();
    assertThat(in("http://${HOST}:80")).isEmpty();
    assertThat(in("")).isEmpty();
  }

  @Test
  void recognizes_settings_whose_value_is_an_address() {
    assertThat(List.of("DB_HOST", "bootstrap.servers", "paymentUrl", "CART_SERVICE"))
        .allMatch(AddressParser::isAddressName);
    assertThat(List.of("MODE", "HOSTED", "SERVICE_NAME")).noneMatch(AddressParser::isAddressName);
  }
}
