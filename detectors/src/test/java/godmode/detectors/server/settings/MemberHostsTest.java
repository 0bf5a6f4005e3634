package godmode.detectors.server.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberHostsTest {
  @ParameterizedTest
  @CsvSource({
    "server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181, 2",
    "server.1=zookeeper:2888:3888;zookeeper:2181, 1",
    "server.1=a:2888:3888:participant;0.0.0.0:2181 server.2=b:2888:3888:observer;2181, 2",
    "a:2888:3888;b:2888:3888;c:2888:3888, 3"
  })
  void the_client_address_is_not_counted_as_a_member(String servers, int members) {
    assertThat(MemberHosts.in(servers)).hasSize(members);
  }
}
