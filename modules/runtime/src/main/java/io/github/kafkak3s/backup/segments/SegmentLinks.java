package io.github.kafkak3s.backup.segments;

import io.github.kafkak3s.program.Directories;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.TreeMap;

/**
 * Hard-links the segment files of a partition, so that their data stays available even if retention
 * or compaction deletes the original files.
 */
public final class SegmentLinks {
  private static final int MAX_ATTEMPTS = 100;
  private static final long RETRY_MILLIS = 50;

  private SegmentLinks() {}

  /**
   * Hard-links a consistent set of segment files, retrying if Kafka adds or replaces a segment in
   * the meantime.
   */
  public static void create(Path partition, Path links) throws IOException, InterruptedException {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Files.createDirectories(links);
      if (tryCreate(partition, links)) {
        return;
      }
      Directories.deleteRecursively(links);
      Thread.sleep(RETRY_MILLIS);
    }
    throw new IOException("The segments of " + partition + " keep changing.");
  }

  private static boolean tryCreate(Path partition, Path links) throws IOException {
    try {
      Map<String, Object> before = inodesByName(partition);
      // Retry if a .swap file exists, because compaction may already have removed the segments that
      // the .swap file replaces.
      if (before.isEmpty() || before.keySet().stream().anyMatch(name -> name.endsWith(".swap"))) {
        return false;
      }
      for (String name : before.keySet()) {
        Files.createLink(links.resolve(name), partition.resolve(name));
      }
      return before.equals(inodesByName(partition)) && before.equals(inodesByName(links));
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  private static Map<String, Object> inodesByName(Path directory) throws IOException {
    Map<String, Object> inodes = new TreeMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.{log,log.swap}")) {
      for (Path file : files) {
        Object inode = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        inodes.put(file.getFileName().toString(), inode);
      }
    }
    return inodes;
  }
}
