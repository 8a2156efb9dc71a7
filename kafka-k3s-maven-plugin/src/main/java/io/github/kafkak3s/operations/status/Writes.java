package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.List;

/** Determines whether clients can write, which is the first thing that {@code status} reports. */
record Writes(StatusContext context) {
  private static final String YES = "clients can write";
  private static final String NO = "clients cannot write";
  private static final String CONNECTED = "only connected clients can write: ";

  /**
   * Returns whether some or all clients cannot write although the cluster is meant to be running.
   */
  boolean isOutage() {
    return !context.isStopped() && (toString().startsWith(NO) || toString().startsWith(CONNECTED));
  }

  @Override
  public String toString() {
    KafkaState kafka = context.kafka();
    List<KafkaNode> brokers = context.committed().brokers();
    List<String> serving = context.podNames(PodState::isServing);
    long down =
        brokers.stream().filter(each -> !serving.contains(each.podName())).count();
    if (context.isStopped()) {
      return NO + ": the cluster " + (context.pods().isEmpty() ? "is stopped" : "stops")
          + ", as committed";
    }
    if (down == brokers.size()) {
      return NO + ": no broker runs";
    }
    if (context.dnsProblem().isPresent()) {
      return CONNECTED + "host names do not resolve";
    }
    if (kafka.leader().isPresent()) {
      int all = kafka.partitions().size();
      int blocked =
          kafka.partitions(each -> !each.hasLeader() || each.isReadOnly()).size();
      return blocked == 0
          ? YES
          : NO + (blocked == all ? "" : " to %s of %s partitions".formatted(blocked, all));
    }
    boolean isOfTools = context.isToolsOnlyFailure() || kafka.hasUnusableFiles();
    if (kafka.hasTlsError() && !isOfTools) {
      return CONNECTED + "TLS rejects new connections";
    }
    boolean hasMajority = context.controllers().hasMajority() || context.hasLeader();
    if (kafka.isLeaderless() || !hasMajority) {
      // Without a controller the ISR cannot shrink, so writes wait for every in-sync replica.
      String why = ": the controller quorum has no " + (hasMajority ? "leader" : "majority");
      return down == 0 ? YES + " until a broker stops" + why : NO + why;
    }
    int minimum = number(brokers.get(0), "min.insync.replicas");
    if (brokers.size() - down < minimum && down > 0) {
      return NO + " with acks=all: " + down + " of " + brokers.size() + " brokers are down";
    }
    // The number of brokers that can be down while partitions with default settings accept writes.
    int spare = number(brokers.get(0), "default.replication.factor") - minimum;
    String answer =
        kafka.clientError().isEmpty() ? "has not answered" : "rejected a new connection";
    return (down <= spare ? YES + ", as far as the pods show" : "unknown whether " + YES)
        + (isOfTools ? " (Kafka's tools cannot use the Secret)" : " (Kafka " + answer + ")");
  }

  private static int number(KafkaNode broker, String option) {
    return broker
        .effective()
        .value(option)
        .map(value -> Digits.number(value, 4))
        .orElse(1);
  }
}
