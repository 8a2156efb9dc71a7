package io.github.kafkak3s.manifests.shell;

/** Thrown when an expansion terminates the shell, such as {@code ${X:?}} with {@code X} unset. */
final class ShellExitException extends RuntimeException {
  private static final long serialVersionUID = 1;

  ShellExitException(String what) {
    super(what, null, false, false);
  }
}
