package io.github.kafkak3s.node.election;

import io.github.kafkak3s.program.admin.Log;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Logs the outcome of each election, and collects the obstacles. */
final class Outcomes {
  private final Map<TopicPartition, Obstacle> obstacles = new HashMap<>();
  private final Log log;

  Outcomes(Log log) {
    this.log = log;
  }

  void elected(Candidates candidates) {
    log.printLine("Elected broker " + candidates.best().broker() + " as the leader of "
        + candidates.partition().id() + ": " + candidates + ".");
  }

  void blocked(TopicPartition partition, Obstacle obstacle, String details) {
    obstacles.put(partition, obstacle);
    log.printOnce(partition + " stays offline, because " + obstacle.cause() + ": " + details
        + (details.endsWith(".") ? "" : "."));
  }

  Map<TopicPartition, Obstacle> obstacles() {
    return obstacles;
  }
}
