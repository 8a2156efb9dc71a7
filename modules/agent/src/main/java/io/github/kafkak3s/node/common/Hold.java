package io.github.kafkak3s.node.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * One reason for which the agent can keep Kafka or its broker from starting. An administrator
 * overrides an active hold by creating a file. One thread at a time changes a hold, and any thread
 * may report it.
 */
public final class Hold {
  /** The names, keys and file names are read by {@code status} and typed by administrators. */
  public enum Reason {
    /** No loss is known, and the broker waits briefly for the logs of the other replicas. */
    COMPARING("hold.COMPARING", "start-broker"),
    /** Kafka would elect a replica that has lost records. The subjects are partitions. */
    SHORT_LOG("hold.SHORT_LOG", "start-broker"),
    /** The broker has a new disk, and has not yet seen that it would erase no replica. */
    NEW_DISK("newDisk.waiting", "start-broker"),
    /** The disk is from another installation than those of the subjects, which are pods. */
    FOREIGN_DISK("hold.FOREIGN_DISK", "ignore-lineage"),
    /** A damaged file would make Kafka crash or delete records. */
    DAMAGE("hold.DAMAGE", "ignore-damage"),
    /** The clock is so far ahead that retention would delete records. */
    CLOCK("clock.held", "ignore-clock");

    private final String key;
    private final String overrideFileName;

    Reason(String key, String overrideFileName) {
      this.key = key;
      this.overrideFileName = overrideFileName;
    }
  }

  private static final int MAX_REPORTED_SUBJECTS = 100;

  private final Reason reason;
  private final Path overrideFile;
  private volatile OptionalLong sinceNanos = OptionalLong.empty();
  private volatile List<String> subjects = List.of();

  /**
   * Creates an inactive hold.
   *
   * @param directory the directory in which an administrator creates the override
   */
  public Hold(Reason reason, Path directory) {
    this.reason = reason;
    this.overrideFile = directory.resolve(reason.overrideFileName);
  }

  /** Begins or continues a hold that has no subjects. */
  public void begin() throws IOException {
    begin(List.of());
  }

  /**
   * Begins or continues the hold. An override from before its beginning is deleted, because the
   * administrator did not know this hold's cost.
   */
  public void begin(Collection<String> currentSubjects) throws IOException {
    subjects =
        currentSubjects.stream().sorted().limit(MAX_REPORTED_SUBJECTS).collect(Collectors.toList());
    if (!isActive()) {
      Files.deleteIfExists(overrideFile);
      sinceNanos = OptionalLong.of(System.nanoTime());
    }
  }

  public void end() {
    sinceNanos = OptionalLong.empty();
  }

  public boolean isActive() {
    return sinceNanos.isPresent();
  }

  /** Ends the hold if an administrator has overridden it, and returns whether that was the case. */
  public boolean endIfOverridden() {
    if (!isActive() || !Files.exists(overrideFile)) {
      return false;
    }
    System.out.println("An administrator has overridden the hold " + reason + ".");
    end();
    return true;
  }

  /** Adds the subjects and the duration of an active hold to a usage report. */
  public void report(Map<String, Long> values) {
    sinceNanos.ifPresent(since -> {
      List<String> current = subjects;
      if (current.isEmpty()) {
        values.put(reason.key, 1L);
      }
      current.forEach(subject -> values.put(reason.key + "." + subject, 1L));
      values.put(
          "holdSeconds." + reason, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - since));
    });
  }
}
