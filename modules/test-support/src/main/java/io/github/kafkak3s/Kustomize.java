package io.github.kafkak3s;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Runs the real {@code kubectl kustomize}. */
public final class Kustomize {
  /** The exit code, stdout and stderr of a run. */
  public record Output(int exitCode, String out, String err) {}

  private static final long TIMEOUT_SECONDS = 60;

  private Kustomize() {}

  public static Output build(Path directory) throws IOException, InterruptedException {
    Path work = Files.createTempDirectory("kustomize");
    Path out = work.resolve("out");
    Path err = work.resolve("err");
    try {
      Process process = new ProcessBuilder("kubectl", "kustomize", directory.toString())
          .redirectOutput(out.toFile())
          .redirectError(err.toFile())
          .start();
      process.getOutputStream().close();
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new IllegalStateException("kubectl kustomize did not end in time");
      }
      return new Output(
          process.exitValue(),
          Files.readString(out, StandardCharsets.UTF_8),
          // Some kubectl versions echo invalid UTF-8 from the input, which readString would reject.
          new String(Files.readAllBytes(err), StandardCharsets.UTF_8));
    } finally {
      Files.deleteIfExists(out);
      Files.deleteIfExists(err);
      Files.delete(work);
    }
  }
}
