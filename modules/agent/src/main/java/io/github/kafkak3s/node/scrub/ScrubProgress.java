package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.program.SyncedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The progress of the weekly verification, in the file {@value #FILE_NAME} of the first log
 * directory. The file is a stored format. Times are epoch seconds. Thread-safe.
 */
final class ScrubProgress {

  private static final String FILE_NAME = "scrub-progress";
  private static final long INTERVAL_SECONDS = TimeUnit.DAYS.toSeconds(7);
  private static final long SAVE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The start of the last pass, the end of the last complete pass, an offset and its partition. */
  private static final Pattern TEXT =
      Pattern.compile("([0-9]{1,18}) ([0-9]{1,18}) ([0-9]{1,18}) (\\S*)\n");

  private final Path file;
  private volatile long started;
  private volatile long completed;

  /** Empty unless a pass is under way. */
  private String partition = "";

  private long offset;
  private long savedNanos = System.nanoTime() - SAVE_NANOS;

  ScrubProgress(Path logDirectory, long now) {
    this.file = logDirectory.resolve(FILE_NAME);
    this.started = now;
    try {
      Matcher fields = TEXT.matcher(Files.readString(file));
      if (fields.matches()) {
        started = Long.parseLong(fields.group(1));
        completed = Long.parseLong(fields.group(2));
        offset = Long.parseLong(fields.group(3));
        partition = fields.group(4);
      }
    } catch (IOException e) {
      // Without a readable file, the disk has never been verified.
    }
  }

  /** Returns whether to start or to continue a pass. A time in the future postpones nothing. */
  synchronized boolean beginIfDue(long now) {
    if (!partition.isEmpty()) {
      return true;
    }
    if (completed == 0 || now < completed || now - started >= INTERVAL_SECONDS) {
      started = now;
      return true;
    }
    return false;
  }

  /** Returns the name of the partition at which to continue. The names are verified in order. */
  synchronized String partition() {
    return partition;
  }

  synchronized long offsetIn(String name) {
    return partition.equals(name) ? offset : 0;
  }

  synchronized void advance(String name, long segment) {
    partition = name;
    offset = segment;
    if (System.nanoTime() - savedNanos >= SAVE_NANOS) {
      save();
    }
  }

  synchronized void complete(long now) {
    completed = now;
    partition = "";
    save();
  }

  /** Returns the end of the last complete pass, or 0. */
  long completed() {
    return completed;
  }

  /** Returns the time since the last complete pass, or else since the start of the first pass. */
  long ageSeconds(long now) {
    return now - (completed == 0 ? started : completed);
  }

  private void save() {
    savedNanos = System.nanoTime();
    try {
      SyncedFiles.write(file, started + " " + completed + " " + offset + " " + partition + "\n");
    } catch (IOException e) {
      // A full disk is still verified, and only repeats some work after a restart.
    }
  }
}
