package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlMap;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** Creates problems from the message templates in {@code causes.yaml}. */
final class Causes {
  private static final YamlMap TEMPLATES = KnownError.loadTable("causes.yaml");

  private Causes() {}

  /**
   * Returns the problem for a named template, substituting the values for {@code $1} to {@code $9}.
   */
  static Problem of(StatusContext context, String name, Object... values) {
    return of(context::placeholderValue, name, values);
  }

  static Problem of(UnaryOperator<String> placeholders, String name, Object... values) {
    YamlMap row = (YamlMap) TEMPLATES.at(name);
    String severity = row.entries().iterator().next().name();
    return KnownError.createProblem(row.textAt(severity), row, List.of(values), placeholders)
        .withSeverity(Severity.valueOf(severity.toUpperCase(Locale.ROOT)))
        .withEffect(
            KnownError.expandTemplate(row.textAt("happens"), List.of(values), placeholders));
  }
}
