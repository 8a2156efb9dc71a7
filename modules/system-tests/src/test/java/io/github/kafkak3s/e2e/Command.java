package io.github.kafkak3s.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A running child process. Its output goes to files, so it never blocks on a full pipe. */
final class Command implements AutoCloseable {
  /**
   * The exit status and output of a process.
   *
   * @param line the command line
   */
  record Result(String line, int status, String output, String errors) {
    /**
     * Returns the standard output, or fails with the full output if the exit status is not zero.
     */
    String outputOrFail() {
      if (status != 0) {
        throw new AssertionError(toString());
      }
      return output;
    }

    @Override
    public String toString() {
      return line + " ended with " + status + ":\n" + output + errors;
    }
  }

  private final String line;
  private final Path output;
  private final Path errors;
  private final Process process;

  Command(ProcessBuilder program) {
    line = String.join(" ", program.command());
    try {
      output = Files.createTempFile("drill", ".out");
      errors = Files.createTempFile("drill", ".err");
      process =
          program.redirectOutput(output.toFile()).redirectError(errors.toFile()).start();
      process.getOutputStream().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the standard output so far. */
  String output() {
    return read(output);
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Waits for the process to exit. */
  Result awaitExit() {
    try {
      if (!process.waitFor(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        throw new AssertionError(line + " did not exit:\n" + output() + read(errors));
      }
      return new Result(line, process.exitValue(), output(), read(errors));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    } finally {
      close();
    }
  }

  /** Kills the process and its children. */
  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
    output.toFile().delete();
    errors.toFile().delete();
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
