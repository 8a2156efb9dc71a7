package io.github.kafkak3s.node.evidence;

import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.program.SyncedFiles;
import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The file {@value #FILE_NAME} in each log directory, with the offset of the broker's last
 * {@link ReplicaReport}. It is synced before the report is sent, so a later report in the metadata
 * shows that the disk has gone back in time. The file is a stored format.
 */
public final class ReportStamps {

  private static final String FILE_NAME = "last-report";

  private final NodeProperties node;

  public ReportStamps(NodeProperties node) {
    this.node = node;
  }

  void write(ReplicaReport report) {
    for (Path directory : new LinkedHashSet<>(node.logDirectories())) {
      try {
        SyncedFiles.write(directory.resolve(FILE_NAME), Long.toString(report.offset()));
      } catch (IOException e) {
        // The disk is full or has failed. It counts as old at the next start, which is safe.
      }
    }
  }

  /**
   * Returns the log directories that are older than the broker's last report.
   *
   * @param clientIds the client ids that have quotas in the current metadata
   */
  public List<Path> findOldDirectories(List<String> clientIds) {
    long reported = clientIds.stream()
        .flatMap(id -> Memory.parseEntry(Fact.REPLICA_REPORT, id).stream())
        .filter(entry -> entry.getKey().equals(Integer.toString(node.nodeId())))
        .flatMap(entry -> ReplicaReport.parse(entry.getValue()).stream())
        .mapToLong(ReplicaReport::offset)
        .max()
        .orElse(0);
    return node.logDirectories().stream()
        .distinct()
        .filter(directory -> isBefore(directory, reported))
        .collect(Collectors.toList());
  }

  private static boolean isBefore(Path directory, long offset) {
    try {
      return Long.parseLong(Files.readString(directory.resolve(FILE_NAME))) < offset;
    } catch (IOException | NumberFormatException e) {
      // Earlier releases wrote no stamp.
      return false;
    }
  }
}
