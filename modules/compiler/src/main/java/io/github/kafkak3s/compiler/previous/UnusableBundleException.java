package io.github.kafkak3s.compiler.previous;

import io.github.kafkak3s.core.diagnostics.Finding;

/**
 * Reports a previous bundle that is damaged or too new. It is unchecked, because files are read
 * lazily.
 */
public final class UnusableBundleException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Finding finding;

  UnusableBundleException(Finding finding) {
    super(finding.message());
    this.finding = finding;
  }

  public Finding finding() {
    return finding;
  }
}
