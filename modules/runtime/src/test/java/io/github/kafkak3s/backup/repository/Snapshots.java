package io.github.kafkak3s.backup.repository;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Builds the snapshot lists of tests. */
public final class Snapshots {
  private Snapshots() {}

  /** Parses lines of {@code <day of January 1970> <broker> <tags>}. The day is also the id. */
  public static List<Snapshot> parse(String lines) {
    return lines
        .lines()
        .map(line -> line.strip().split(" ", 3))
        .map(fields -> new Snapshot(
            fields[0], day(Integer.parseInt(fields[0])).minusSeconds(1), fields[1], fields[2], "/"))
        .toList();
  }

  /** Returns the restore point of a day's snapshot. */
  public static Instant day(int day) {
    return Instant.EPOCH.plus(Duration.ofDays(day - 1L));
  }
}
