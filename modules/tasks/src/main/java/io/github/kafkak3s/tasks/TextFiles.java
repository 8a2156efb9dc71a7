package io.github.kafkak3s.tasks;

import io.github.kafkak3s.core.yaml.YamlSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes reports and other files that need not be replaced atomically. */
public final class TextFiles {
  private TextFiles() {}

  /**
   * Writes a text file, creating its parent directories if necessary.
   *
   * @param help advice to append to the error message if writing fails; may be empty
   */
  public static void write(Path file, String text, String help) throws TaskExecutionException {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      Files.writeString(file, text, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new TaskExecutionException(
          "Cannot write " + file + ": " + YamlSource.describeError(e) + help, e);
    }
  }
}
