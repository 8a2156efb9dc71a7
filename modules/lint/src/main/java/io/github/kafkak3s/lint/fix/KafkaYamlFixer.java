package io.github.kafkak3s.lint.fix;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Fix;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Automatically fixes findings in kafka.yaml if there is exactly one correct edit. An edit either
 * sets a value or removes an entry that has no effect. It is kept only if it removes a finding
 * without adding another.
 */
public final class KafkaYamlFixer {
  /**
   * The maximum number of edit attempts, which prevents an endless loop if two edits undo each
   * other.
   */
  private static final int MAX_EDITS = 200;

  private final String file;
  private final Function<String, LintOutcome> judge;

  /**
   * The result of fixing a file.
   *
   * @param text the text with all edits applied
   * @param findings the findings that were fixed, in edit order
   */
  public record FixResult(String text, List<Finding> findings) {
    public FixResult {
      findings = List.copyOf(findings);
    }
  }

  /**
   * Creates a fixer for one file.
   *
   * @param file the file name as it appears in findings. Findings in other files are ignored
   * @param linter a function that lints an edited version of the file
   */
  public KafkaYamlFixer(String file, Function<String, LintOutcome> linter) {
    this.file = file;
    this.judge = linter;
  }

  /** Applies all possible fixes. Text that is not valid YAML is returned unchanged. */
  public FixResult fix(String text) {
    List<Finding> fixed = new ArrayList<>();
    Set<Finding> refused = new HashSet<>();
    String now = text;
    LintOutcome before = judge.apply(text);
    for (int i = 0; i < MAX_EDITS; i++) {
      Optional<SourceText> source = SourceText.parse(file, now);
      LintOutcome known = before;
      Optional<Finding> next = source.flatMap(read -> known.findings().stream()
          .filter(finding -> !refused.contains(finding))
          .filter(finding -> findEdit(finding, known, read).isPresent())
          .findFirst());
      if (next.isEmpty()) {
        break;
      }
      String candidate = findEdit(next.get(), known, source.get()).orElseThrow().apply(now);
      LintOutcome after = judge.apply(candidate);
      if (after.isBetterThan(before)) {
        fixed.add(next.get());
        refused.clear();
        now = candidate;
        before = after;
      } else {
        refused.add(next.get());
      }
    }
    return new FixResult(now, fixed);
  }

  private Optional<Edit> findEdit(Finding finding, LintOutcome outcome, SourceText source) {
    if (!finding.location().file().equals(file)) {
      return Optional.empty();
    }
    if (finding.rule().equals(InputRules.UNUSED_SUPPRESSION)) {
      return outcome.unusedSuppressions().contains(finding.location())
          ? removalEdit(finding.location(), source)
          : Optional.empty();
    }
    return finding.fix().flatMap(fix -> findEdit(fix, finding.location(), source));
  }

  private static Optional<Edit> findEdit(Fix fix, SourceLocation location, SourceText source) {
    String name = SourceText.lastToken(location.pointer());
    Optional<YamlScalar> scalar = source.scalarAt(location.pointer());
    if (fix instanceof Fix.Replace replace) {
      return scalar
          .filter(each -> name.equals(replace.name()))
          .flatMap(each -> source.replaceScalarEdit(each, replace.value()));
    }
    if (fix instanceof Fix.Decrement decrement) {
      return scalar
          .filter(each -> name.equals(decrement.name()))
          .filter(each -> each.text().matches("[3-9]"))
          .flatMap(each ->
              source.replaceScalarEdit(each, Integer.toString(Integer.parseInt(each.text()) - 1)));
    }
    return removalEdit(location, source);
  }

  private static Optional<Edit> removalEdit(SourceLocation location, SourceText source) {
    return location.pointer().isEmpty()
        ? source.removeCommentEdit(location.line(), location.column())
        : source.removeEntryEdit(location.pointer());
  }
}
