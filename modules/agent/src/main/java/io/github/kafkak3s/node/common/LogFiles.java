package io.github.kafkak3s.node.common;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Lists the files of a replica or of the metadata log, by the offset in their names. */
public final class LogFiles {

  public static final String METADATA_PARTITION = "__cluster_metadata-0";

  private static final int OFFSET_DIGITS = 20;

  private LogFiles() {}

  /** Returns the segments by their base offset. */
  public static NavigableMap<Long, Path> segments(Path directory) throws IOException {
    return list(directory, ".log");
  }

  /** Returns the metadata snapshots by their end offset. */
  public static NavigableMap<Long, Path> snapshots(Path directory) throws IOException {
    return list(directory, "-*.checkpoint");
  }

  private static NavigableMap<Long, Path> list(Path directory, String suffix) throws IOException {
    NavigableMap<Long, Path> byOffset = new TreeMap<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(directory, "[0-9]".repeat(OFFSET_DIGITS) + suffix)) {
      for (Path file : files) {
        byOffset.put(Long.valueOf(file.getFileName().toString().substring(0, OFFSET_DIGITS)), file);
      }
    }
    return byOffset;
  }
}
