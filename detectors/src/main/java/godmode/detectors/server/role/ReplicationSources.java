package godmode.detectors.server.role;

import java.util.List;
import java.util.regex.Pattern;

/** Finds the servers that a script or file configures a replica to follow. */
public final class ReplicationSources {

  /**
   * Matches {@code pg_basebackup -h db}, {@code MASTER_HOST='db'}, {@code primary_conninfo =
   * 'host=db'} and {@code replicaof db}; group 1 is the host.
   */
  private static final Pattern SOURCE =
      Pattern.compile(
          "(?i)(?:pg_basebackup\\b[^;&|]{0,300}?\\s(?:-h|--host)[=\\s]*|\\b(?:master|source)_host\\s*=\\s*"
              + "|primary_conninfo\\b[^\\n]{0,200}?\\bhost=|\\b(?:replicaof|slaveof)\\s+)[\\\\'\"]*([a-z\\d][\\w.-]*)");

  private ReplicationSources() {}

  /** The hosts in the order of the text. */
  public static List<String> in(String text) {
    return SOURCE.matcher(text).results().map(match -> match.group(1)).distinct().toList();
  }
}
