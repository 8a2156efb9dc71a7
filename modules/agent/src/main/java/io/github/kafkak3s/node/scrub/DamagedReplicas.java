package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.common.LogFiles;
import io.github.kafkak3s.program.SyncedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The known damage of this Kafka node, by the directory of the replica. Each entry is also in the
 * file {@value #FILE_NAME} there, so that it survives a restart and vanishes with the replica. The
 * file is a stored format. Thread-safe.
 */
final class DamagedReplicas {

  private static final String FILE_NAME = "damaged";
  private static final int MAX_REPORTED = 100;

  private final Map<Path, Damage> damage = new ConcurrentSkipListMap<>();
  private final Set<Path> stored = ConcurrentHashMap.newKeySet();

  /** Reads the entry that an earlier run has left in a replica's directory, if any. */
  synchronized Optional<Damage> load(Path directory) throws IOException {
    Path file = directory.resolve(FILE_NAME);
    if (Files.exists(file)) {
      damage.put(directory, Damage.parse(Files.readString(file, StandardCharsets.ISO_8859_1)));
      stored.add(directory);
    } else if (stored.contains(directory)) {
      remove(directory);
    }
    return Optional.ofNullable(damage.get(directory));
  }

  synchronized void put(Path directory, Damage found) {
    if (!found.equals(damage.put(directory, found))) {
      System.out.println("The replica in " + directory + " is damaged near offset " + found.offset()
          + " (" + found.kind() + "). See docs/damaged-disks.md.");
    }
    try {
      SyncedFiles.write(directory.resolve(FILE_NAME), found.toString());
      stored.add(directory);
    } catch (IOException e) {
      // A failing disk may accept no writes. The damage is still reported until Kafka restarts.
    }
  }

  synchronized void remove(Path directory) throws IOException {
    SyncedFiles.deleteIfExists(directory.resolve(FILE_NAME));
    stored.remove(directory);
    damage.remove(directory);
  }

  /** Removes the entries whose replica, segment or file has been deleted. */
  synchronized void removeObsolete() throws IOException {
    for (Path directory : damage.keySet()) {
      Optional<Damage> known = load(directory);
      if (known.isPresent() && isDeleted(directory, known.get())) {
        remove(directory);
      }
    }
  }

  private static boolean isDeleted(Path directory, Damage known) throws IOException {
    if (!Files.exists(directory)) {
      return true;
    }
    if (known.kind() == Damage.Kind.SNAPSHOT) {
      return LogFiles.snapshots(directory).higherKey(known.offset()) != null;
    }
    return LogFiles.segments(directory).floorKey(known.offset()) == null;
  }

  /** Returns the entries by the name of their partition. */
  Map<String, Damage> byPartition() {
    Map<String, Damage> byPartition = new TreeMap<>();
    damage.forEach((directory, each) -> byPartition.put(directory.getFileName().toString(), each));
    return byPartition;
  }

  void report(Map<String, Long> values) {
    byPartition().entrySet().stream()
        .limit(MAX_REPORTED)
        .forEach(each -> values.put(
            "damage." + each.getValue().kind() + "." + each.getKey(),
            each.getValue().offset()));
  }
}
