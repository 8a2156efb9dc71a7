package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.AgentPort;
import io.github.kafkak3s.node.common.HostAndPort;
import io.github.kafkak3s.node.election.ReplicaLog;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The page on which an agent publishes the ends of its broker's logs. Brokers that start at the
 * same time compare these pages, because Kafka answers no request until its broker can be elected.
 */
final class LogEnds {

  static final String PAGE = "log-ends";

  /** The phases of a broker's start. The names are part of the page. */
  enum Phase {
    /** The agent does not respond, or its broker has not begun to load its logs. */
    ABSENT,
    LOADING,
    LOADED,
    /** The broker waits for another broker to lead. */
    HANDING_OVER
  }

  static final LogEnds ABSENT = new LogEnds(Phase.ABSENT, Map.of());

  private static final Pattern LINE = Pattern.compile("(?m)^(\\S+) ([0-9]+) ([0-9]+) (-?[0-9]+)$");

  private final Phase phase;
  private final Map<String, ReplicaLog> logs;

  private LogEnds(Phase phase, Map<String, ReplicaLog> logs) {
    this.phase = phase;
    this.logs = logs;
  }

  static String format(Phase phase, List<LocalReplica> replicas) {
    StringBuilder page = new StringBuilder(phase + "\n");
    for (LocalReplica replica : replicas) {
      ReplicaLog log = replica.log();
      page.append(replica.key() + " " + log.highWatermark() + " " + log.endOffset() + " "
          + log.lastEpoch() + "\n");
    }
    return page.toString();
  }

  static LogEnds fetch(int broker, String address) {
    try {
      return AgentPort.fetch(HostAndPort.host(address), PAGE)
          .map(page -> parse(broker, page))
          .orElse(ABSENT);
    } catch (IOException | IllegalArgumentException e) {
      return ABSENT;
    }
  }

  private static LogEnds parse(int broker, String page) {
    Map<String, ReplicaLog> logs = new HashMap<>();
    Matcher line = LINE.matcher(page);
    while (line.find()) {
      long highWatermark = Long.parseLong(line.group(2));
      long end = Long.parseLong(line.group(3));
      logs.put(
          line.group(1),
          ReplicaLog.summary(broker, highWatermark, end, Integer.parseInt(line.group(4))));
    }
    return new LogEnds(Phase.valueOf(page.lines().findFirst().orElse("")), logs);
  }

  Phase phase() {
    return phase;
  }

  Optional<ReplicaLog> logOf(LocalReplica replica) {
    return Optional.ofNullable(logs.get(replica.key()));
  }
}
