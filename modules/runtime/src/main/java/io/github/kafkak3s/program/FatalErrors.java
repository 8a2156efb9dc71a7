package io.github.kafkak3s.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.io.PrintStream;

/**
 * Reports an uncaught exception or error of any thread, and then ends the process with exit code 1.
 * The programs need this because they discard standard error, where Kafka's client logs every
 * connection attempt.
 */
public final class FatalErrors implements Thread.UncaughtExceptionHandler {
  private final PrintStream errors;

  /** The message is encoded in advance, because there may be no memory left to do so. */
  private final byte[] outOfMemoryMessage;

  private FatalErrors(PrintStream errors, String outOfMemoryMessage) {
    this.errors = errors;
    this.outOfMemoryMessage = (outOfMemoryMessage + "\n").getBytes(UTF_8);
  }

  /**
   * Installs the handler for all threads, and discards all other output to standard error.
   *
   * @param outOfMemoryMessage the line to print for an {@link OutOfMemoryError}
   */
  public static void install(String outOfMemoryMessage) {
    Thread.setDefaultUncaughtExceptionHandler(new FatalErrors(System.err, outOfMemoryMessage));
    System.setErr(new PrintStream(OutputStream.nullOutputStream(), false, UTF_8));
    // Load the classes that the JVM needs to exit, which it cannot do once the heap is full.
    Runtime.getRuntime().removeShutdownHook(new Thread());
  }

  /**
   * Extends the handler, if it is installed, to the threads of Kafka clients. Call this after
   * creating a client. Kafka gives its threads a handler that only logs, so after an error in the
   * network thread every request would appear to time out.
   */
  public static void watchClientThreads() {
    Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
    if (handler instanceof FatalErrors) {
      Thread.getAllStackTraces()
          .keySet()
          .forEach(each -> each.setUncaughtExceptionHandler(handler));
    }
  }

  @Override
  public void uncaughtException(Thread thread, Throwable error) {
    try {
      if (error instanceof OutOfMemoryError) {
        errors.write(outOfMemoryMessage, 0, outOfMemoryMessage.length);
      } else {
        error.printStackTrace(errors);
      }
      errors.flush();
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }
}
