package io.github.kafkak3s.backup.repository;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrowingFileTest {
  @Test
  void returnsEachLineOnceItIsComplete(@TempDir Path directory) throws IOException {
    Path path = Files.writeString(directory.resolve("output"), "première\nsec");
    GrowingFile file = new GrowingFile(path);
    assertEquals(List.of("première"), file.readNewLines());
    assertEquals(List.of(), file.readNewLines());

    Files.writeString(path, "ond\nthird\n", APPEND);
    assertEquals(List.of("second", "third"), file.readNewLines());
  }
}
