package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds values that a comma splits by accident. YAML reads {@code {cleanup.policy: compact,delete}}
 * as the value {@code compact} and a key {@code delete} without a value. The check runs before
 * environments are merged, because a merge patch silently drops such a key.
 */
final class SplitValues {
  private final List<String> lines;
  private final Findings findings;

  private SplitValues(String text, Findings findings) {
    this.lines = text.lines().toList();
    this.findings = findings;
  }

  /** Reports each split value in a document that was parsed from the given text. */
  static void reportAll(YamlNode document, String text, Findings findings) {
    new SplitValues(text, findings).scan(document);
  }

  private void scan(YamlNode node) {
    node.itemsAt().forEach(this::scan);
    List<YamlMap.Entry> entries = List.copyOf(node.entriesAt());
    for (int i = 0; i < entries.size(); i++) {
      YamlNode value = entries.get(i).value();
      if (!(value instanceof YamlScalar scalar)) {
        scan(value);
      } else if (!scalar.isNull()) {
        List<String> parts = new ArrayList<>(List.of(scalar.text()));
        for (int next = i + 1;
            next < entries.size() && isKeyWithoutColon(entries.get(next));
            next++) {
          parts.add(entries.get(next).name());
        }
        if (parts.size() > 1) {
          report(entries.get(i), parts);
        }
      }
    }
  }

  private boolean isKeyWithoutColon(YamlMap.Entry entry) {
    if (!(entry.value() instanceof YamlScalar value)
        || !value.isNull()
        || !entry.name().matches("[\\w.*-]+")
        || entry.key().line() > lines.size()) {
      return false;
    }
    return Pattern.compile(",\\s*[\"']?" + Pattern.quote(entry.name()) + "[\"']?\\s*[,}]")
        .matcher(lines.get(entry.key().line() - 1))
        .find();
  }

  private void report(YamlMap.Entry entry, List<String> parts) {
    if (PlaintextSecrets.isSecretName(entry.name())) {
      PlaintextSecrets.reportSecret(entry.name(), entry.keyLocation(), findings);
      return;
    }
    boolean isNumber = parts.stream().allMatch(part -> part.matches("[0-9].*"));
    findings.add(
        WRONG_TYPE,
        entry.value().location(),
        "the value of %s ends at the comma, because a comma inside { } starts the next entry"
            .formatted(Texts.shortenForDisplay(entry.name())),
        isNumber
            ? "group digits with '_', as in 10_000, and write fractions with '.', as in 1.5. Put a list in brackets"
            : "write a list in brackets, as in [%s], or put text in quotes"
                .formatted(Texts.shortenForDisplay(String.join(", ", parts))));
  }
}
