package io.github.kafkak3s.program.admin;

import java.io.PrintStream;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** The provisioner's log. */
public final class Log {
  private final Consumer<String> out;
  private final Set<String> printed = new HashSet<>();

  public Log(PrintStream out) {
    this(line -> out.println(line));
  }

  public Log(Consumer<String> out) {
    this.out = out;
  }

  /**
   * Returns the messages of an exception and its causes. The causes are included because only the
   * innermost message of a TLS error is useful.
   */
  public static String messageWithCauses(Throwable error) {
    StringBuilder text = new StringBuilder(String.valueOf(error.getMessage()));
    for (Throwable cause = error.getCause(); cause != null; cause = cause.getCause()) {
      if (cause.getMessage() != null && text.indexOf(cause.getMessage()) < 0) {
        text.append(": ").append(cause.getMessage());
      }
    }
    return text.toString();
  }

  public void printLine(String text) {
    out.accept(text);
  }

  /** Prints a line unless it was printed since the last {@link #allowRepeats}. */
  public void printOnce(String text) {
    if (printed.add(text)) {
      printLine(text);
    }
  }

  /**
   * Returns the cause of a failed request.
   *
   * @throws Error if that is the cause, because waiting does not cure an error such as a full heap
   */
  public static Throwable causeOf(Exception error) {
    Throwable cause = error.getCause() == null ? error : error.getCause();
    if (cause instanceof Error) {
      throw (Error) cause;
    }
    return cause;
  }

  public void allowRepeats() {
    printed.clear();
  }
}
