package io.github.kafkak3s.tasks;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.manifests.LintContext;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Parses goal parameters that are declared as strings. They are not declared with their real types,
 * because Maven's conversion errors mention Java classes instead of the expected format.
 */
public final class GoalParameters {
  private GoalParameters() {}

  /** Parses {@code kafka-k3s.nodes}. Returns empty if it is not set. */
  public static Optional<List<KubernetesNode>> parseNodes(String text) throws TaskFailureException {
    Optional<List<KubernetesNode>> hosts =
        Optional.ofNullable(text).flatMap(LintContext::parseNodes);
    failUnlessValid(
        text == null || hosts.isPresent(),
        "nodes",
        text,
        "is not a list of node counts, such as servers=1,agents=2");
    return hosts;
  }

  /**
   * Parses {@code kafka-k3s.failOn}. Returns empty if it is not set; the inner value is empty for
   * {@code never}.
   */
  public static Optional<Optional<Severity>> parseFailOn(String text) throws TaskFailureException {
    if (text == null) {
      return Optional.empty();
    }
    List<String> known = Stream.concat(
            Arrays.stream(Severity.values()).map(Severity::label), Stream.of("never"))
        .toList();
    checkAllowedValues("failOn", List.of(text), known);
    return Optional.of(Arrays.stream(Severity.values())
        .filter(severity -> severity.label().equals(text))
        .findFirst());
  }

  /** Validates a heap size in {@code java -Xmx} format. Returns empty if it is not set. */
  public static Optional<String> parseHeapSize(String name, String text)
      throws TaskFailureException {
    boolean isSize = text == null || text.matches("[1-9][0-9]{0,9}[kKmMgG]");
    failUnlessValid(isSize, name, text, "is not a heap size, such as 256m or 1g");
    return Optional.ofNullable(text);
  }

  public static Duration parseSeconds(String name, String text) throws TaskFailureException {
    boolean isNumber = text.matches("[1-9][0-9]{0,8}");
    failUnlessValid(
        isNumber, name, text, "is not a whole number of seconds from 1 to 999999999, such as 600");
    return Duration.ofSeconds(Long.parseLong(text));
  }

  public static boolean isPort(String text) {
    return text.matches("[1-9][0-9]{0,4}") && Integer.parseInt(text) <= 65_535;
  }

  /** Fails if a parameter has a value that is not one of the allowed names. */
  public static void checkAllowedValues(
      String name, Collection<String> values, Collection<String> allowedValues)
      throws TaskFailureException {
    for (String value : values) {
      String hint = NearestName.didYouMeanHint(value, allowedValues);
      failUnlessValid(
          allowedValues.contains(value),
          name,
          value,
          "is not one of " + String.join(", ", allowedValues)
              + (hint.isEmpty() ? "" : "; " + hint));
    }
  }

  public static void failUnlessValid(boolean isValid, String name, String text, String errorMessage)
      throws TaskFailureException {
    if (!isValid) {
      throw new TaskFailureException("kafka-k3s." + name + ": \"" + text + "\" " + errorMessage);
    }
  }
}
