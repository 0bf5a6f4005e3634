package godmode.flows.messages;

import com.google.auto.service.AutoService;
import godmode.core.evidence.CodeFlowKind;
import godmode.core.evidence.CodeFlowStep;
import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attributes;
import godmode.detectors.Detector;
import godmode.detectors.app.modules.Module;
import godmode.detectors.app.modules.Modules;
import godmode.flows.CodeFlowMatch;
import godmode.flows.JavaCodeDetector;
import godmode.flows.trace.Program;
import godmode.formats.ParsedRepository;
import godmode.formats.properties.Property;
import godmode.formats.spring.SpringApplication;
import godmode.formats.spring.SpringConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds input bindings of Spring Cloud Stream, and whether they have a group. */
@AutoService(Detector.class)
public final class ConsumerGroupDetector extends JavaCodeDetector {
  private static final String BINDINGS = "spring.cloud.stream.bindings.";
  private static final Pattern INPUT =
      Pattern.compile(BINDINGS + "(.+-in-\\d+|(.+[-_])?input)\\.destination");
  private static final Pattern STREAMS = Pattern.compile(".*:spring-cloud-.*kafka-streams");
  private static final Pattern OTHERS =
      Pattern.compile(".*:spring-cloud-(stream-binder|starter-stream)-(?!.*kafka-streams|test).*");

  public ConsumerGroupDetector() {
    super("spring-bindings");
  }

  @Override
  protected Stream<CodeFlowMatch> find(ParsedRepository repository) {
    List<CodeFlowMatch> found = new ArrayList<>();
    for (SpringApplication application : repository.of(SpringApplication.class)) {
      SpringConfiguration settings = application.view(SpringApplication.Activation.NONE);
      String folder = application.folder();
      for (Property property : settings.settings()) {
        Matcher input = INPUT.matcher(property.key());
        if (!input.matches()) {
          continue;
        }
        String binding = input.group(1);
        String destination = property.value().text().orElse("a destination");
        String group = group(repository, folder, settings, binding);
        String names =
            binding + " " + destination + " " + folder.substring(folder.lastIndexOf('/') + 1);
        if (!group.equals("none") || !MessagingAnalysisHelpers.NAMES.matches("to-all", names)) {
          CodeFlowMatch flow = new CodeFlowMatch(folder, binding, CodeFlowKind.SUBSCRIPTION);
          flow.step(
              new CodeFlowStep(binding + " subscribes to " + destination, property.keyPlace()));
          found.add(
              flow.fact(
                  ObservedValue.stated(Attributes.CONSUMER_GROUP, group, property.keyPlace())));
        }
      }
    }
    return found.stream();
  }

  /** The binders of Kafka Streams and RocketMQ give a binding a group if it has none. */
  private static String group(
      ParsedRepository repository, String folder, SpringConfiguration settings, String binding) {
    Optional<String> written =
        settings
            .text(BINDINGS + binding + ".group")
            .or(() -> settings.text("spring.cloud.stream.default.group"));
    if (written.isPresent()) {
      return written.get();
    }
    // With two binders the function decides, which may be out of sight.
    Optional<Module> streams =
        Modules.of(repository).in(folder).filter(module -> module.dependsOn(STREAMS));
    if (streams.isPresent()
        && (!streams.get().dependsOn(OTHERS)
            || Program.of(repository).inModule(folder).stream()
                .flatMap(type -> type.methods(binding.replaceAll("-in-\\d+$", "")).stream())
                .allMatch(bean -> bean.result().matches(".*\\b(KStream|(Global)?KTable)\\b.*")))) {
      return "its application id";
    }
    return settings.below("spring.cloud.stream.rocketmq.").isEmpty()
        ? "none"
        : "one of its destination";
  }
}
