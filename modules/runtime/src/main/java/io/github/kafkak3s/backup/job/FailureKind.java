package io.github.kafkak3s.backup.job;

import java.util.Locale;

/** The kinds of failure that the {@code status} goal distinguishes in a report. */
public enum FailureKind {
  PASSWORD,
  REPOSITORY,
  PREDECESSOR,
  DAMAGE,
  LOCKED,
  NO_ROOM,
  TOPIC_EXISTS,
  INCOMPLETE,
  STOPPED,
  MEMORY,
  OTHER;

  /** Returns the value of the report's {@code kind} field. */
  String reportValue() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
