package io.github.kafkak3s.node.start;

import io.github.kafkak3s.node.common.LogFiles;
import io.github.kafkak3s.node.common.OffsetCheckpoint;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;

/** Lists the logs that a starting broker must load. */
final class LogsToLoad {
  private static final String CLEAN_SHUTDOWN_FILE = ".kafka_cleanshutdown";

  private LogsToLoad() {}

  /**
   * Returns the bytes that Kafka will read to recover each replica, by its directory. Call it
   * before Kafka loads the logs.
   */
  static Map<Path, Long> in(List<Path> logDirectories) {
    Map<Path, Long> recoveryPoints = OffsetCheckpoint.RECOVERY_POINT.read(logDirectories);
    Map<Path, Long> logs = new HashMap<>();
    for (Path directory : logDirectories) {
      boolean isClean = Files.exists(directory.resolve(CLEAN_SHUTDOWN_FILE));
      File[] replicas = directory.toFile().listFiles(LogsToLoad::isReplica);
      for (File file : replicas == null ? new File[0] : replicas) {
        Path replica = file.toPath();
        logs.put(
            replica, isClean ? 0 : bytesFrom(replica, recoveryPoints.getOrDefault(replica, 0L)));
      }
    }
    return logs;
  }

  private static boolean isReplica(File file) {
    return file.getName().matches(".+-[0-9]+")
        && !file.getName().equals(LogFiles.METADATA_PARTITION)
        && file.isDirectory();
  }

  /** Kafka reads the segment with the recovery point from its start, and all later segments. */
  private static long bytesFrom(Path replica, long recoveryPoint) {
    try {
      NavigableMap<Long, Path> segments = LogFiles.segments(replica);
      Long first = segments.floorKey(recoveryPoint);
      return segments.tailMap(first == null ? 0 : first).values().stream()
          .mapToLong(segment -> segment.toFile().length())
          .sum();
    } catch (IOException e) {
      // Kafka itself reports a directory that it cannot read.
      return 0;
    }
  }
}
