package io.github.kafkak3s.node.space;

import io.github.kafkak3s.node.disk.AbandonedBackupLinks;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the segments that Kafka has deleted, but that still take space. Kafka removes their files
 * after a delay, and a running backup has hard links to them.
 */
final class DeletedSegments extends SimpleFileVisitor<Path> {
  /** The sizes by inode, so that hard links count once. */
  private final Map<Object, Long> all = new HashMap<>();

  private final Set<Object> live = new HashSet<>();
  private final Path logDirectory;

  private DeletedSegments(Path logDirectory) {
    this.logDirectory = logDirectory;
  }

  static long bytesIn(Path logDirectory) throws IOException {
    DeletedSegments segments = new DeletedSegments(logDirectory);
    // The links come first, so that a segment that is created meanwhile is seen as live.
    Optional<Path> links = AbandonedBackupLinks.findLinks(logDirectory);
    if (links.isPresent()) {
      Files.walkFileTree(links.get(), segments);
    }
    Files.walkFileTree(logDirectory, segments);
    segments.all.keySet().removeAll(segments.live);
    return segments.all.values().stream().mapToLong(Long::longValue).sum();
  }

  @Override
  public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
    String name = file.getFileName().toString();
    if (name.endsWith(".log") || name.endsWith(".log.deleted")) {
      all.put(attributes.fileKey(), attributes.size());
    }
    Path replica = file.getParent();
    if (name.endsWith(".log")
        && logDirectory.equals(replica.getParent())
        && !replica.toString().endsWith("-delete")) {
      live.add(attributes.fileKey());
    }
    return FileVisitResult.CONTINUE;
  }

  @Override
  public FileVisitResult visitFileFailed(Path file, IOException error) throws IOException {
    if (error instanceof NoSuchFileException) {
      return FileVisitResult.CONTINUE;
    }
    throw error;
  }
}
