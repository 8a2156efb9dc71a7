package io.github.kafkak3s.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Collects the end-to-end test results from all JVMs of a build in one Markdown table. */
final class ResultTable {
  private static final String ROW = "| %-68s | %7s | %17s | %12s | %9s | %4s |";

  /**
   * The table header. It identifies the build, so that a table from an earlier build is replaced.
   */
  private static final String HEADER = "End-to-end tests of "
      + System.getProperty("kafka-k3s.e2e.build", Instant.now().toString()) + "\n\n"
      + ROW.formatted(
          "scenario", "seconds", "longest pause (s)", "acknowledged", "read back", "lost")
      + "\n" + ROW.formatted("", "", "", "", "", "").replace(' ', '-') + "\n";

  private ResultTable() {}

  static String formatRow(String scenario, Duration time, RecordCounts count) {
    return ROW.formatted(
        scenario,
        time.toSeconds(),
        String.format(Locale.ROOT, "%.1f", count.pauseMillis() / 1000.0),
        count.acknowledged(),
        count.read(),
        count.lost());
  }

  /** Returns the row for a scenario that failed before the records were counted. */
  static String formatFailedRow(String scenario, Duration time) {
    return ROW.formatted("FAILED: " + scenario, time.toSeconds(), "", "", "", "");
  }

  /** Appends rows to {@code table.md} and returns the whole table. */
  static String append(Path directory, List<String> rows) throws IOException {
    Path file = directory.resolve("table.md");
    try (FileChannel lock = FileChannel.open(directory.resolve("lock"), CREATE, WRITE)) {
      lock.lock();
      String before = Files.exists(file) ? Files.readString(file, UTF_8) : "";
      StringBuilder table = new StringBuilder(before.startsWith(HEADER) ? before : HEADER);
      rows.forEach(row -> table.append(row).append('\n'));
      Files.writeString(file, table, UTF_8);
      return table.toString();
    }
  }
}
