package io.github.kafkak3s.backup.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.backup.job.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionAdoptionTest {
  /** The cluster has only the topic {@code orders-1}, with one partition. */
  @ParameterizedTest
  @CsvSource({
    "orders-1, kafka-k3s-restore, false",
    "orders-1-0, kafka-k3s-restore, true",
    "orders-1-1, kafka-k3s-restore, false",
    "orders-1, kafka-k3s-restore partition.metadata, true",
    "orders-1, leader-epoch-checkpoint, true",
    "__cluster_metadata-0, partition.metadata, true",
    "orders-1.5f3a-delete, kafka-k3s-restore, true"
  })
  void deletesOnlyRestoredDirectoriesThatKafkaNeverAdopted(
      String directory, String files, boolean isKept, @TempDir Path logs) throws IOException {
    Path partition = Files.createDirectory(logs.resolve(directory));
    Path segment = Files.createFile(partition.resolve("00000000000000000000.log"));
    for (String file : files.split(" ", -1)) {
      Files.createFile(partition.resolve(file));
    }
    PartitionAdoption.deleteOrphanedDirectories(
        List.of(new Disk(logs, logs)), Map.of("orders-1", 1));
    assertEquals(isKept, Files.exists(segment));
    assertEquals(isKept, Files.exists(partition));
  }
}
