package io.github.kafkak3s.manifests.shell;

/** Thrown when the parser encounters invalid or unsupported shell syntax. */
final class SyntaxException extends Exception {
  private static final long serialVersionUID = 1;

  final int line;

  SyntaxException(String what, int line) {
    super(what, null, false, false);
    this.line = line;
  }
}
