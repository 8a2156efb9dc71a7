package io.github.kafkak3s.brokers.local;

import java.io.File;

/** The limits of local brokers on Windows. */
public final class Windows {
  /** Describes KAFKA-1194: Kafka renames files that it has open. */
  public static final String KAFKA_LIMITATION =
      "On Windows, a Kafka broker exits when it deletes a topic, or deletes or compacts old records. If you need any of these, run Maven in WSL";

  private Windows() {}

  public static boolean isCurrentSystem() {
    return File.separatorChar == '\\';
  }
}
