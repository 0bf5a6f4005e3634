package godmode.detectors.server.topics;

import godmode.core.evidence.ObservedValue;
import godmode.core.fact.Attribute;
import godmode.core.fact.Attributes;
import godmode.core.fact.SourceLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A topic or stream that a command creates; names and numbers with variables in them are left out.
 *
 * @param technology catalog id of the broker
 * @param server host and port that the command talks to; empty where it does not say
 */
public record CreatedTopic(
    String technology,
    String server,
    String name,
    List<ObservedValue<?>> properties,
    SourceLocation at) {

  /**
   * How a tool is told what to create.
   *
   * @param call the command with all its options
   * @param name option or position of the name
   */
  private record Tool(
      String technology, Pattern call, String name, String copies, String parts, String server) {}

  private static final String CHARACTER = "(?:\\\\\\s*\\n|[^;&|\\n])";
  private static final String TO_ITS_END = CHARACTER + "*+";
  private static final String TO_CREATE = "(?:(?!--create)" + CHARACTER + ")*+--create";

  private static final List<Tool> TOOLS =
      List.of(
          new Tool(
              "kafka",
              Pattern.compile("kafka-topics" + TO_CREATE + TO_ITS_END),
              "--topic[=\\s]+",
              "--replication-factor",
              "--partitions",
              "--bootstrap-server|--broker-list"),
          new Tool(
              "redpanda",
              Pattern.compile("rpk\\s+topic\\s+create" + TO_ITS_END),
              "create\\s+",
              "-r|--replicas",
              "-p|--partitions",
              "--brokers"),
          new Tool(
              "nats",
              Pattern.compile("nats\\s+(?:stream|str|s)\\s+(?:add|create)" + TO_ITS_END),
              "(?:add|create)\\s+",
              "--replicas",
              "--partitions",
              "-s|--server"));

  public CreatedTopic {
    properties = List.copyOf(properties);
  }

  /**
   * Every topic that a script creates.
   *
   * @param start where the first character of the text stands
   */
  public static List<CreatedTopic> in(String text, SourceLocation start) {
    List<CreatedTopic> found = new ArrayList<>();
    for (Tool tool : TOOLS) {
      Matcher call = tool.call().matcher(text);
      while (call.find()) {
        int line = (int) text.substring(0, call.start()).chars().filter(c -> c == '\n').count();
        SourceLocation at = new SourceLocation(start.file(), start.line() + line, start.column());
        after(call.group(), tool.name())
            .filter(name -> name.matches("[\\w.-]{1,249}"))
            .ifPresent(name -> found.add(of(tool, name, call.group(), at)));
      }
    }
    return found;
  }

  private static CreatedTopic of(Tool tool, String name, String command, SourceLocation at) {
    List<ObservedValue<?>> properties = new ArrayList<>();
    number(command, tool.parts(), Attributes.PARTITIONS, at).ifPresent(properties::add);
    number(command, tool.copies(), Attributes.REPLICATION_FACTOR, at).ifPresent(properties::add);
    String server = after(command, "(?:" + tool.server() + ")[=\\s]+").orElse("");
    return new CreatedTopic(tool.technology(), server, name, properties, at);
  }

  private static Optional<ObservedValue<Integer>> number(
      String command, String option, Attribute<Integer> attribute, SourceLocation at) {
    return after(command, "\\s(?:" + option + ")[=\\s]+")
        .filter(text -> text.matches("\\d{1,6}"))
        .map(text -> ObservedValue.stated(attribute, Integer.valueOf(text), at));
  }

  /** The word behind an option, without quotes. */
  private static Optional<String> after(String command, String option) {
    Matcher found =
        Pattern.compile(option + "[\"']?([^\\s\"'\\\\-][^\\s\"'\\\\]*)").matcher(command);
    return found.find() ? Optional.of(found.group(1)) : Optional.empty();
  }
}
