package io.github.kafkak3s.node.disk;

import static java.nio.file.StandardOpenOption.WRITE;

import io.github.kafkak3s.program.Directories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Deletes the hard links that a killed backup has left on a broker's volumes. The links would keep
 * segments on disk after Kafka has deleted them. A backup holds a file lock for as long as it needs
 * its links, and the kernel releases that lock when the process dies.
 */
public final class AbandonedBackupLinks {
  private static final String WORK_DIRECTORY = "kafka-k3s-backup";
  private static final String LINKS = "links";
  private static final String LOCK = "backup.lock";

  private AbandonedBackupLinks() {}

  /** Deletes the links on the volumes of the given log directories, unless a backup is running. */
  public static void delete(List<Path> logDirectories) throws IOException {
    Set<Path> workDirectories = new LinkedHashSet<>();
    logDirectories.forEach(each -> findWorkDirectory(each).ifPresent(workDirectories::add));
    // Only one volume has the lock file.
    Optional<Path> lockFile = workDirectories.stream()
        .map(work -> work.resolve(LOCK))
        .filter(Files::exists)
        .findFirst();
    if (lockFile.isEmpty()
        || workDirectories.stream().noneMatch(work -> Files.exists(work.resolve(LINKS)))) {
      return;
    }
    try (FileChannel lock = FileChannel.open(lockFile.get(), WRITE)) {
      if (lock.tryLock() != null) {
        for (Path work : workDirectories) {
          Directories.deleteRecursively(work.resolve(LINKS));
        }
      }
    }
  }

  /** Returns the directory with a backup's links to the segments of a log directory, if any. */
  public static Optional<Path> findLinks(Path logDirectory) {
    return findWorkDirectory(logDirectory).map(work -> work.resolve(LINKS)).filter(Files::exists);
  }

  /** Finds the backup's work directory, which is at the root of a log directory's volume. */
  private static Optional<Path> findWorkDirectory(Path logDirectory) {
    return Stream.iterate(logDirectory.getParent(), parent -> parent != null, Path::getParent)
        .map(parent -> parent.resolve(WORK_DIRECTORY))
        .filter(Files::isDirectory)
        .findFirst();
  }
}
