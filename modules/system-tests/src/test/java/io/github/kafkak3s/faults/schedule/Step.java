package io.github.kafkak3s.faults.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One line of a schedule.
 *
 * @param required the regular expression after {@code ~}, which must occur in the step's output
 * @param forbidden the regular expression after {@code !~}, which must not occur
 */
public record Step(
    String text,
    Verb verb,
    String arguments,
    Optional<String> required,
    Optional<String> forbidden) {
  private static final Pattern LINE = Pattern.compile("(\\S+)(.*?)(?: ~ (.+?))?(?: !~ (.+))?");

  /** Parses a line, or throws an IllegalArgumentException that quotes it. */
  public static Step parse(String text) {
    Matcher line = LINE.matcher(text);
    String keyword = line.matches() ? line.group(1) : "";
    Verb verb = Stream.<Verb>concat(Stream.of(Action.values()), Stream.of(Fault.values()))
        .filter(each -> each.keyword().equals(keyword))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("Unknown step: " + text));
    String arguments = line.group(2).strip();
    if (!arguments.matches(verb.syntax())) {
      throw new IllegalArgumentException(
          "The arguments of \"%s\" must match \"%s\"".formatted(text, verb.syntax()));
    }
    return new Step(
        text,
        verb,
        arguments,
        Optional.ofNullable(line.group(3)),
        Optional.ofNullable(line.group(4)));
  }

  /** Parses a duration such as {@code 20s} or {@code -10m}. */
  public static Duration parseDuration(String text) {
    return Duration.parse((text.endsWith("d") ? "P" : "PT") + text);
  }

  public String firstArgument() {
    return arguments.split(" ", 2)[0];
  }

  public String otherArguments() {
    return arguments.substring(firstArgument().length()).strip();
  }

  /** Returns the nodes that the first argument selects. Variables must have been replaced. */
  public List<Integer> nodes() {
    String selector = firstArgument();
    if (selector.equals("all") || selector.startsWith("!")) {
      return Stream.of(1, 2, 3)
          .filter(node -> !selector.contains(node.toString()))
          .toList();
    }
    return Stream.of(selector.split(",")).map(Integer::valueOf).toList();
  }

  public boolean accepts(String output) {
    return required.stream().allMatch(regex -> occurs(regex, output)) && !forbids(output);
  }

  public boolean forbids(String output) {
    return forbidden.stream().anyMatch(regex -> occurs(regex, output));
  }

  private static boolean occurs(String regex, String output) {
    return Pattern.compile(regex).matcher(output).find();
  }
}
