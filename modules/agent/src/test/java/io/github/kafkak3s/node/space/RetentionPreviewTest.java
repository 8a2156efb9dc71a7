package io.github.kafkak3s.node.space;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetentionPreviewTest {
  private static final long MIB = 1 << 20;

  @Test
  void sizeLimitFreesNothingFromLastSegment() {
    assertEquals(Map.of(), RetentionPreview.freedByLimit(List.of(List.of(401 * MIB))));
    assertEquals(Map.of(), RetentionPreview.freedByLimit(List.of(List.of(401 * MIB, 0L))));
  }

  @Test
  void sizeLimitFreesWholeSegmentsOfEachReplica() {
    List<List<Long>> replicas = List.of(List.of(4 * MIB, 4 * MIB, 2 * MIB), List.of(4 * MIB, MIB));

    assertEquals(
        Map.of(
            MIB, 12 * MIB, 2 * MIB, 8 * MIB, 3 * MIB, 4 * MIB, 4 * MIB, 4 * MIB, 6 * MIB, 4 * MIB),
        RetentionPreview.freedByLimit(replicas));
  }

  @Test
  @Requires(Requirement.POSIX)
  void countsDeletedSegmentsOnceWhileTheirFilesExist(@TempDir Path volume) throws IOException {
    Path logs = volume.resolve("kraft");
    Path links = Files.createDirectories(volume.resolve("kafka-k3s-backup/links/topics/a/0"));
    Files.createLink(links.resolve("3.log"), write(logs.resolve("a-0/3.log"), 1));
    Files.createLink(links.resolve("2.log"), write(logs.resolve("a-0/2.log.deleted"), 10));
    write(links.resolve("1.log"), 100);
    write(logs.resolve("b-0.0123-delete/0.log"), 1_000);

    assertEquals(1_110, DeletedSegments.bytesIn(logs));
  }

  private static Path write(Path file, int bytes) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.write(file, new byte[bytes]);
  }
}
