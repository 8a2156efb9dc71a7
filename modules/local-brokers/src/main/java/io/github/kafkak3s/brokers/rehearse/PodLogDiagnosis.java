package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.local.LogText;
import java.nio.file.Path;
import java.util.List;

/** Recognizes known Kafka messages near the end of a pod's log and explains their cause. */
final class PodLogDiagnosis {
  private static final int TAIL_BYTES = 1 << 19;

  private static final List<LogMessageExplanation> MESSAGE_EXPLANATIONS = List.of(
      new LogMessageExplanation(
          "INCONSISTENT_CLUSTER_ID",
          "its disk is formatted for a different cluster id than the nodes it connects to"
              + " (INCONSISTENT_CLUSTER_ID)"),
      new LogMessageExplanation(
          "matches the local node.id",
          "another node has the same node id (matches the local node.id)"),
      new LogMessageExplanation(
          "DUPLICATE_BROKER_REGISTRATION",
          "a broker with the same node id is already registered (DUPLICATE_BROKER_REGISTRATION)"),
      new LogMessageExplanation(
          "AuthorizerNotReadyException",
          "it rejects the other nodes, because their principal is not in super.users and ACLs are not loaded before the quorum forms (AuthorizerNotReadyException)"),
      new LogMessageExplanation(
          "No space left on device", "the disk of this machine is full (No space left on device)"),
      new LogMessageExplanation(
          "UnknownHostException", "it cannot resolve a host name (UnknownHostException)"));

  private record LogMessageExplanation(String text, String meaning) {}

  private PodLogDiagnosis() {}

  /** Returns an explanation for each known message in a log; empty if the log is unreadable. */
  static List<String> findExplanations(Path log) {
    String end = LogText.readTail(log, TAIL_BYTES);
    return MESSAGE_EXPLANATIONS.stream()
        .filter(known -> end.contains(known.text()))
        .map(LogMessageExplanation::meaning)
        .toList();
  }
}
