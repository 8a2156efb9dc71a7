package io.github.kafkak3s.operations.git;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs read-only {@code git} commands, with password prompts disabled.
 *
 * @param environment the environment variables of the build
 */
record Git(List<String> program, Path directory, Map<String, String> environment) {
  /**
   * The variables that Git exports to hooks. They are only valid in the hook's working directory:
   * with {@code GIT_DIR}, Git takes any directory that it runs in for the root of the working tree.
   */
  private static final List<String> HOOK_VARIABLES =
      List.of("GIT_DIR", "GIT_WORK_TREE", "GIT_COMMON_DIR", "GIT_INDEX_FILE", "GIT_PREFIX");

  /** Matches the fix that Git suggests when the repository belongs to another user. */
  private static final Pattern SAFE_DIRECTORY_HINT =
      Pattern.compile("git config --global --add safe\\.directory .+");

  Git(Path directory) {
    this(List.of("git"), directory, System.getenv());
  }

  Git in(Path otherDirectory) {
    return new Git(program, otherDirectory, environment);
  }

  /** Returns the standard output of a command. */
  String run(String... arguments) throws GitException {
    return new String(runWithInput("", arguments), StandardCharsets.UTF_8);
  }

  byte[] runWithInput(String input, String... arguments) throws GitException {
    Process process = start(arguments);
    // Each pipe needs its own thread, or Git and this process could wait for each other.
    new Thread(() -> write(input, process.getOutputStream())).start();
    FutureTask<byte[]> errors = new FutureTask<>(() -> read(process.getErrorStream()));
    new Thread(errors).start();
    try {
      byte[] output = read(process.getInputStream());
      if (process.waitFor() != 0) {
        throw new GitException(describeError(new String(errors.get(), StandardCharsets.UTF_8)));
      }
      return output;
    } catch (IOException | ExecutionException e) {
      throw new GitException("the output of Git cannot be read: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new GitException("the build was interrupted", e);
    }
  }

  /**
   * Returns the trimmed output of a command. Returns empty if there is no output, the command
   * fails, or Git is not installed.
   */
  Optional<String> runForOutput(String... arguments) {
    try {
      return Optional.of(run(arguments).strip()).filter(text -> !text.isEmpty());
    } catch (GitException e) {
      return Optional.empty();
    }
  }

  private Process start(String... arguments) throws GitException {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of(arguments));
    ProcessBuilder git = new ProcessBuilder(command).directory(directory.toFile());
    environment.forEach((name, value) -> {
      if (name.startsWith("GIT_")) {
        git.environment().put(name, value);
      }
    });
    if (GitCheckout.findRoot(directory).isPresent()) {
      HOOK_VARIABLES.forEach(git.environment()::remove);
    }
    git.environment().put("LC_ALL", "C");
    git.environment().put("GIT_OPTIONAL_LOCKS", "0");
    git.environment().put("GIT_TERMINAL_PROMPT", "0");
    try {
      return git.start();
    } catch (IOException e) {
      throw new GitException(
          "Git is not installed. Install Git in the CI image, so that it is available"
              + " when the repository is cloned",
          e);
    }
  }

  private static String describeError(String errors) {
    Matcher owner = SAFE_DIRECTORY_HINT.matcher(errors);
    if (owner.find()) {
      return "the files belong to another user, so Git refuses to read them. Run this"
          + " command in the CI job before Maven: " + owner.group();
    }
    if (errors.contains("not a git repository")) {
      return "this directory is not in a Git repository. Install Git in the CI image before"
          + " the repository is cloned, and keep the .git directory";
    }
    return errors.lines().findFirst().orElse("git has failed");
  }

  private static void write(String input, OutputStream stream) {
    try (stream) {
      stream.write(input.getBytes(StandardCharsets.UTF_8));
    } catch (IOException ignored) {
      // Git has exited early, and its exit code reports the error.
    }
  }

  private static byte[] read(InputStream stream) throws IOException {
    try (stream) {
      return stream.readAllBytes();
    }
  }
}
