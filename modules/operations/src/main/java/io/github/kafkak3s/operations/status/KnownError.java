package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Resources;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An error message with a known cause. Each instance is an entry in {@code errors.yaml}, which
 * documents the fields.
 */
record KnownError(Pattern pattern, YamlNode row) {
  private static final Pattern NUMBERED_PLACEHOLDER = Pattern.compile("\\$([1-9])");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}\"][^{}]*)}|\\$[1-9]");
  private static final Map<String, List<KnownError>> ERRORS_BY_SOURCE = loadKnownErrors();

  private static Map<String, List<KnownError>> loadKnownErrors() {
    Map<String, List<KnownError>> all = new HashMap<>();
    for (YamlMap.Entry source : loadTable("errors.yaml").entries()) {
      List<KnownError> errors = source.value().itemsAt().stream()
          .map(row -> new KnownError(Pattern.compile(row.textAt("sign")), row))
          .toList();
      all.put(source.name(), errors);
    }
    return all;
  }

  /** Returns the problem for the first known error that matches a message and has no condition. */
  static Optional<Problem> match(
      String source, String message, UnaryOperator<String> placeholders) {
    return match(source, message, placeholders, condition -> false);
  }

  /**
   * Returns the problem for the first known error that matches a message.
   *
   * @param source the component that produced the message, for example {@code kubelet}
   * @param placeholders resolves the {@code {placeholders}} in the entry
   * @param conditions decides the condition of an entry that has one
   */
  static Optional<Problem> match(
      String source,
      String message,
      UnaryOperator<String> placeholders,
      Predicate<ErrorCondition> conditions) {
    for (KnownError error : ERRORS_BY_SOURCE.get(source)) {
      Matcher sign = error.pattern.matcher(message);
      String when = error.row.textAt("when");
      if (sign.find() && (when.isEmpty() || conditions.test(ErrorCondition.valueOf(when)))) {
        // Each alternative of the pattern has its own groups, so skip the groups that did not
        // match.
        List<String> values = IntStream.rangeClosed(1, sign.groupCount())
            .mapToObj(sign::group)
            .filter(Objects::nonNull)
            .map(Problem::escapeAndTruncate)
            .toList();
        String what = error.row.textAt("what");
        return Optional.of(
            createProblem(what.isEmpty() ? "{message}" : what, error.row, values, placeholders));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether a message may be transient while Kafka starts. Unknown messages count as
   * transient.
   */
  static boolean mayBeTransient(String source, String message) {
    return ERRORS_BY_SOURCE.get(source).stream()
        .filter(each -> each.pattern.matcher(message).find())
        .findFirst()
        .map(each -> each.row.textAt("passes").equals("true"))
        .orElse(true);
  }

  /**
   * Creates a problem from an entry in {@code errors.yaml} or {@code causes.yaml}.
   *
   * @param causeTemplate the template for the problem's cause
   */
  static Problem createProblem(
      String causeTemplate, YamlNode row, List<?> values, UnaryOperator<String> placeholders) {
    List<String> help = templateLines(row, "help");
    List<String> steps = templateLines(row, "steps");
    UnaryOperator<String> expand = line -> expandTemplate(line, values, placeholders);
    return Problem.error(expandTemplate(causeTemplate, values, placeholders))
        .withHelp(Help.lines(help.stream().map(expand).toList()))
        .withMoreHelp(Help.steps(steps.stream().map(expand).toList()))
        .withRule(row.textAt("rule"))
        .withQuotedValues(PLACEHOLDER
            .matcher(causeTemplate)
            .results()
            .map(each -> expandTemplate(each.group(), values, placeholders))
            .toList())
        .withTraits(row.textsAt("traits").stream().map(Trait::valueOf))
        .withTraits(Stream.concat(help.stream(), steps.stream())
            .flatMap(line -> PLACEHOLDER.matcher(line).results())
            .filter(each -> each.group(1) != null)
            .flatMap(each -> Trait.impliedByPlaceholder(each.group(1).split(" ")[0])));
  }

  private static List<String> templateLines(YamlNode row, String key) {
    return row.at(key) instanceof YamlList ? row.textsAt(key) : List.of(row.textAt(key));
  }

  /** Expands {@code $1} to {@code $9} and the {@code {placeholders}} in a template. */
  static String expandTemplate(String text, List<?> values, UnaryOperator<String> placeholders) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(each -> Matcher.quoteReplacement(
            each.group(1) == null
                ? substituteValues(values, each.group())
                : placeholders.apply(substituteValues(values, each.group(1)))));
  }

  private static String substituteValues(List<?> values, String text) {
    return NUMBERED_PLACEHOLDER.matcher(text).replaceAll(each -> {
      int number = Integer.parseInt(each.group(1));
      return Matcher.quoteReplacement(
          number <= values.size() ? values.get(number - 1).toString() : "");
    });
  }

  static YamlMap loadTable(String name) {
    String text = Resources.readText(KnownError.class, name);
    return (YamlMap) YamlReader.readSingleDocument(name, text, YamlLimits.MANIFESTS, new Findings())
        .orElseThrow();
  }
}
