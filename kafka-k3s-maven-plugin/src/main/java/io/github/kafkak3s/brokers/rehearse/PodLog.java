package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.brokers.local.LogText;
import java.nio.file.Path;
import java.util.List;

/** Recognizes known Kafka messages near the end of a pod's log and explains their cause. */
final class PodLog {
  private static final int END = 1 << 19;

  private static final List<Known> ALL = List.of(
      new Known(
          "INCONSISTENT_CLUSTER_ID",
          "its disk is formatted for a different cluster id than the nodes it connects to"
              + " (INCONSISTENT_CLUSTER_ID)"),
      new Known("matches the local node.id", "another node has its id (matches the local node.id)"),
      new Known(
          "DUPLICATE_BROKER_REGISTRATION",
          "a broker with its id is already registered (DUPLICATE_BROKER_REGISTRATION)"),
      new Known(
          "AuthorizerNotReadyException",
          "it rejects the other nodes: super.users lacks their principal, and ACLs are known only"
              + " once there is a quorum (AuthorizerNotReadyException)"),
      new Known(
          "No space left on device", "the disk of this machine is full (No space left on device)"),
      new Known("UnknownHostException", "it cannot resolve a host name (UnknownHostException)"));

  private record Known(String words, String meaning) {}

  private PodLog() {}

  /** Returns an explanation for each known message in a log; empty if the log is unreadable. */
  static List<String> explanations(Path log) {
    String end = LogText.readTail(log, END);
    return ALL.stream()
        .filter(known -> end.contains(known.words()))
        .map(Known::meaning)
        .toList();
  }
}
