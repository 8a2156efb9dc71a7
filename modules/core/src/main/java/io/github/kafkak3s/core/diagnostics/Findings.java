package io.github.kafkak3s.core.diagnostics;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Collects findings while an input is read and compiled. This class is not thread-safe; create one
 * instance per run.
 */
public final class Findings {
  private final List<Finding> all = new ArrayList<>();
  private int errors;

  /** Adds a finding with the rule's default severity. */
  public void add(Rule rule, SourceLocation location, String message, String help) {
    add(new Finding(rule, location, message, help));
  }

  public void add(Finding finding) {
    all.add(finding);
    if (finding.severity() == Severity.ERROR) {
      errors++;
    }
  }

  public void addAll(Findings others) {
    for (Finding finding : others.all) {
      add(finding);
    }
  }

  /**
   * Returns the number of errors so far. Callers compare it before and after a step to detect
   * failure.
   */
  public int errorCount() {
    return errors;
  }

  public boolean hasErrors() {
    return errors > 0;
  }

  /** Returns the distinct findings, sorted by source location. */
  public List<Finding> sorted() {
    List<Finding> sorted = new ArrayList<>(new LinkedHashSet<>(all));
    Collections.sort(sorted);
    return Collections.unmodifiableList(sorted);
  }
}
