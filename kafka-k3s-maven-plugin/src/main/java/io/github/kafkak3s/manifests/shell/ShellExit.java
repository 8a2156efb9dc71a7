package io.github.kafkak3s.manifests.shell;

/** Thrown when an expansion terminates the shell, such as {@code ${X:?}} with {@code X} unset. */
final class ShellExit extends RuntimeException {
  private static final long serialVersionUID = 1;

  ShellExit(String what) {
    super(what, null, false, false);
  }
}
