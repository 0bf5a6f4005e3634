package godmode.detectors.server.topics;

import com.google.auto.service.AutoService;
import godmode.core.catalog.TechnologyLookup;
import godmode.core.evidence.Claim.ChannelSeen;
import godmode.core.evidence.Environment;
import godmode.core.evidence.Evidence;
import godmode.core.evidence.EvidenceSink;
import godmode.core.evidence.ObservedValue;
import godmode.core.evidence.SourceFile;
import godmode.core.evidence.SourceFileKind;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import godmode.detectors.Detector;
import godmode.formats.ParsedRepository;
import godmode.formats.TestFolders;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Topics and streams that source code creates with a number of replicas that is written out. Their
 * name is a literal, or a constant of the same file.
 */
@AutoService(Detector.class)
public final class TopicsInCodeDetector implements Detector {
  /**
   * How a client library is told to create one.
   *
   * @param technology catalog id of the broker
   * @param word what every such file contains
   * @param call has the groups {@code name} and {@code replicas}
   */
  private record Call(String technology, String word, Pattern call) {
    static Call of(String technology, String word, String between, String beforeReplicas) {
      return new Call(
          technology,
          word,
          Pattern.compile(
              word
                  + between
                  + "\\s*(?<name>[\"'][\\w.-]+[\"']|\\w+)(?=\\s*[,)])"
                  + beforeReplicas
                  + "\\s*(?<replicas>\\d{1,2})\\s*[,)}]"));
    }
  }

  private static final String CHAIN = "[^;]{0,400}?\\.replicas\\(";
  private static final String FIELDS = "(?:[^{}]|\\{[^{}]{0,200}}){0,300}?";

  private static final List<Call> CALLS =
      List.of(
          Call.of("kafka", "TopicBuilder", "\\s*\\.name\\(", CHAIN),
          Call.of("kafka", "NewTopic", "\\(", "\\s*,\\s*\\w+\\s*,\\s*(?:\\(short\\))?"),
          Call.of(
              "kafka",
              "NewTopic",
              "\\(\\s*(?:(?:name|topic)\\s*=)?",
              "[^()]{0,200}?replication_factor\\s*="),
          Call.of("kafka", "TopicConfig", "\\{\\s*Topic:", FIELDS + "ReplicationFactor:"),
          Call.of("kafka", "createTopics", "\\([^;]{0,100}?topic:", FIELDS + "replicationFactor:"),
          Call.of("nats", "StreamConfiguration", "\\s*\\.builder\\(\\)\\s*\\.name\\(", CHAIN),
          Call.of("nats", "StreamConfig", "\\{\\s*Name:", FIELDS + "Replicas:"));

  /** Code that only runs in some environments, or in a test. */
  private static final Pattern CONDITIONAL = Pattern.compile("@(Profile|Conditional\\w*|Test)\\b");

  private static final Pattern TEST = Pattern.compile("src/test/|[_.](test|spec)\\.|(^|/)test_");

  private static final Pattern COMMENT = Pattern.compile("\\s*(//|#|/?\\*).*");

  @Override
  public String id() {
    return "coded-topics";
  }

  @Override
  public void detect(ParsedRepository units, TechnologyLookup known, EvidenceSink sink) {
    for (SourceFile file : units.files().ending(List.of("java", "kt", "py", "go", "js", "ts"))) {
      if (!TestFolders.isIn(file.path()) && !TEST.matcher(file.path()).find()) {
        String text = file.text().orElse("");
        for (Call call : CALLS) {
          if (text.contains(call.word()) && !CONDITIONAL.matcher(text).find()) {
            report(call, text, file.path(), sink);
          }
        }
      }
    }
  }

  private void report(Call call, String text, String path, EvidenceSink sink) {
    EvidenceSink.Scoped out =
        sink.of(id(), new Evidence.Source(path, SourceFileKind.APPLICATION, Environment.DEFAULT));
    Matcher found = call.call().matcher(text);
    while (found.find()) {
      String before = text.substring(text.lastIndexOf('\n', found.start()) + 1, found.start());
      Optional<String> name = name(found.group("name"), text);
      int replicas = Integer.parseInt(found.group("replicas"));
      if (name.isPresent() && replicas > 0 && !COMMENT.matcher(before).matches()) {
        long above = text.chars().limit(found.start("replicas")).filter(c -> c == '\n').count();
        SourceLocation at = new SourceLocation(path, (int) above + 1, 1);
        ObservedValue<Integer> observed =
            ObservedValue.stated(Attributes.REPLICATION_FACTOR, replicas, at);
        out.stated(new ChannelSeen("tech:" + call.technology(), name.get(), List.of(observed)), at);
      }
    }
  }

  private static Optional<String> name(String written, String text) {
    if (!written.matches("\\w+")) {
      return Optional.of(written.substring(1, written.length() - 1));
    }
    Matcher constant =
        Pattern.compile("(?m)\\b" + written + "\\s*=\\s*[\"']([\\w.-]+)[\"'];?\\s*$").matcher(text);
    return constant.find() ? Optional.of(constant.group(1)) : Optional.empty();
  }
}
