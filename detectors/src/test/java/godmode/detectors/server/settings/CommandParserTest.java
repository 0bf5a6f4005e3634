package godmode.detectors.server.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CommandParserTest {
  @Test
  void finds_each_program_in_a_script_and_its_arguments() {
    assertThat(
            CommandParser.started(
                List.of(
                    "sh",
                    "-c",
                    """
                    known=$(/usr/bin/redis-cli -h redis-sentinel \\
                      ping | head -n 1)
                    if [ -z "$known" ]; then exec gosu redis redis-server "/etc/redis.conf"; fi
                    """)))
        .containsSubsequence(
            List.of(
                List.of("redis-cli", "-h", "redis-sentinel", "ping"),
                List.of("head", "-n", "1"),
                List.of("redis-server", "/etc/redis.conf")));
  }

  @Test
  void skips_wrapper_commands() {
    assertThat(CommandParser.started(List.of("docker-entrypoint.sh", "/bin/valkey-sentinel", "/a")))
        .containsExactly(List.of("valkey-sentinel", "/a"));
    assertThat(CommandParser.started(List.of("sh -c 'PORT=1 exec redis-server --sentinel'")))
        .containsExactly(List.of("redis-server", "--sentinel"));
    assertThat(CommandParser.started(List.of())).isEmpty();
  }

  @Test
  void starting_a_sentinel_counts_but_querying_one_does_not() {
    assertThat(ServerExecutables.isSentinel(List.of("redis-server /etc/s.conf --sentinel")))
        .isTrue();
    assertThat(ServerExecutables.isSentinel(List.of("/usr/bin/redis-sentinel", "/etc/s.conf")))
        .isTrue();
    assertThat(ServerExecutables.isSentinel(List.of("redis-cli -h redis-sentinel --sentinel")))
        .isFalse();
    assertThat(ServerExecutables.isSentinel(List.of("wait.sh redis-sentinel:26379"))).isFalse();
  }
}
