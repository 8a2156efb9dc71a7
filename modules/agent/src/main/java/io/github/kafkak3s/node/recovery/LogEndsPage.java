package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.election.PeerLogs;
import io.github.kafkak3s.node.election.PeerLogs.Phase;
import io.github.kafkak3s.node.election.ReplicaLog;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The page on which an agent publishes the ends of its broker's logs. Brokers that start at the
 * same time compare these pages, because Kafka answers no request until its broker can be elected.
 *
 * <pre>
 * PHASE
 * KEY HIGH_WATERMARK END LAST_EPOCH   a loaded log
 * KEY HIGH_WATERMARK EPOCH            a checkpoint, which agents of defaults version 13 skip
 * </pre>
 */
final class LogEndsPage {

  static final String NAME = "log-ends";

  private static final Pattern LINE =
      Pattern.compile("(?m)^(\\S+) ([0-9]+)(?: ([0-9]+))? (-?[0-9]+)$");

  private LogEndsPage() {}

  static String format(Phase phase, Map<String, ReplicaLog> logs) {
    StringBuilder page = new StringBuilder(phase + "\n");
    logs.forEach((key, log) -> {
      page.append(key).append(' ').append(log.highWatermark()).append(' ');
      if (phase.hasLoadedLogs()) {
        page.append(log.endOffset()).append(' ');
      }
      page.append(log.lastEpoch()).append('\n');
    });
    return page.toString();
  }

  /** Parses a page. The empty text, or a page of an unknown form, stands for an absent agent. */
  static PeerLogs parse(int broker, boolean isRunning, String page) {
    try {
      Phase phase = Phase.valueOf(page.lines().findFirst().orElse(""));
      Map<String, ReplicaLog> logs = new HashMap<>();
      Matcher line = LINE.matcher(page);
      while (line.find()) {
        long highWatermark = Long.parseLong(line.group(2));
        long end = line.group(3) == null ? highWatermark : Long.parseLong(line.group(3));
        logs.put(
            line.group(1),
            ReplicaLog.summary(broker, highWatermark, end, Integer.parseInt(line.group(4))));
      }
      return new PeerLogs(phase, isRunning, logs);
    } catch (IllegalArgumentException e) {
      return new PeerLogs(Phase.ABSENT, isRunning, Map.of());
    }
  }
}
