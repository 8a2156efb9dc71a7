package io.github.kafkak3s.node.evidence;

import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.program.SyncedFiles;
import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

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

  private List<Path> directories() {
    return List.copyOf(new LinkedHashSet<>(node.logDirectories()));
  }

  /** Stamps the log directories, and returns the report with those that have got the stamp. */
  ReplicaReport stamp(ReplicaReport report) {
    List<Path> directories = directories();
    Set<Integer> stamped = new HashSet<>();
    for (int index = 0; index < directories.size(); index++) {
      try {
        SyncedFiles.write(
            directories.get(index).resolve(FILE_NAME), Long.toString(report.offset()));
        stamped.add(index);
      } catch (IOException e) {
        // The disk is full or has failed. The report leaves it out, so it does not count as old.
      }
    }
    return report.withStamps(stamped);
  }

  /**
   * Returns the log directories that are older than the broker's last report.
   *
   * @param clientIds the client ids that have quotas in the current metadata
   */
  public List<Path> findOldDirectories(List<String> clientIds) {
    Optional<ReplicaReport> last = clientIds.stream()
        .flatMap(id -> Memory.parseEntry(Fact.REPLICA_REPORT, id).stream())
        .filter(entry -> entry.getKey().equals(Integer.toString(node.nodeId())))
        .flatMap(entry -> ReplicaReport.parse(entry.getValue()).stream())
        .max(Comparator.comparingLong(ReplicaReport::offset));
    List<Path> directories = directories();
    List<Path> old = new ArrayList<>();
    for (int index = 0; index < directories.size(); index++) {
      OptionalLong stamp = read(directories.get(index));
      if (last.isPresent()
          && stamp.isPresent()
          && last.get().showsOldDisk(index, stamp.getAsLong())) {
        old.add(directories.get(index));
      }
    }
    return old;
  }

  private static OptionalLong read(Path directory) {
    try {
      return OptionalLong.of(Long.parseLong(Files.readString(directory.resolve(FILE_NAME))));
    } catch (IOException | NumberFormatException e) {
      // A new disk has no stamp, and has its own marker instead.
      return OptionalLong.empty();
    }
  }
}
