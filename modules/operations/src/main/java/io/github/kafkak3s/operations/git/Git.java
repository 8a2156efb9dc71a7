package io.github.kafkak3s.operations.git;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Runs read-only {@code git} commands, with password prompts disabled. */
record Git(List<String> program, Path directory) {
  Git(Path directory) {
    this(List.of("git"), directory);
  }

  /**
   * The result of a Git command.
   *
   * @param text the standard output, or empty if the command failed
   * @param errors the standard error
   */
  record Result(Optional<String> text, String errors) {}

  /**
   * Runs a Git command.
   *
   * @throws IOException if Git is not installed
   */
  Result run(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of(arguments));
    ProcessBuilder git = new ProcessBuilder(command).directory(directory.toFile());
    git.environment().put("LC_ALL", "C");
    git.environment().put("GIT_OPTIONAL_LOCKS", "0");
    git.environment().put("GIT_TERMINAL_PROMPT", "0");
    Process process = git.start();
    process.getOutputStream().close();
    CompletableFuture<String> errors =
        CompletableFuture.supplyAsync(() -> readStream(process.getErrorStream()));
    String text = readStream(process.getInputStream());
    try {
      return new Result(
          process.waitFor() == 0 ? Optional.of(text) : Optional.empty(), errors.join());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while git runs", e);
    }
  }

  /**
   * Returns the trimmed output of a command. Returns empty if there is no output, the command
   * fails, or Git is not installed.
   */
  Optional<String> runForOutput(String... arguments) {
    try {
      return run(arguments).text().map(String::strip).filter(text -> !text.isEmpty());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static String readStream(InputStream stream) {
    try (stream) {
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
