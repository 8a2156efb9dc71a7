package io.github.kafkak3s;

import java.io.IOException;
import java.util.List;

/**
 * Log entries about misconfigured clients, recorded from brokers of the oldest and the newest
 * release.
 */
public final class RejectedClientLogs {
  private RejectedClientLogs() {}

  /** Returns one entry per release for a client, such as {@code wrong password}. */
  public static List<String> of(String client) throws IOException {
    return CaseFiles.readFiles(CaseFiles.groupDirectory("rejected-clients")).values().stream()
        .map(log -> log.split("== " + client + "\n", 2)[1].split("== ", 2)[0])
        .toList();
  }
}
