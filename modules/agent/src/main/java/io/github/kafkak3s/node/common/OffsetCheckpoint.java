package io.github.kafkak3s.node.common;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files in which Kafka stores one offset for each replica of a log directory. */
public enum OffsetCheckpoint {
  HIGH_WATERMARK("replication-offset-checkpoint"),
  RECOVERY_POINT("recovery-point-offset-checkpoint"),
  COMPACTED_UP_TO("cleaner-offset-checkpoint");

  private static final Pattern ENTRY = Pattern.compile("(?m)^([\\w.-]+) ([0-9]+) ([0-9]{1,18})$");

  private final String fileName;

  OffsetCheckpoint(String fileName) {
    this.fileName = fileName;
  }

  /** Returns the offsets by the directory of their replica. */
  public Map<Path, Long> read(List<Path> logDirectories) {
    Map<Path, Long> offsets = new HashMap<>();
    for (Path directory : logDirectories) {
      try {
        Matcher entry = ENTRY.matcher(
            Files.readString(directory.resolve(fileName), StandardCharsets.ISO_8859_1));
        while (entry.find()) {
          offsets.put(
              directory.resolve(entry.group(1) + "-" + entry.group(2)),
              Long.valueOf(entry.group(3)));
        }
      } catch (IOException e) {
        // A new disk has no checkpoint, and Kafka itself reports a file that it cannot read.
      }
    }
    return offsets;
  }
}
