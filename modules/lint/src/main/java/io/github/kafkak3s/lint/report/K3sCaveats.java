package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.lint.proof.K3sDependencies;
import io.github.kafkak3s.lint.proof.K3sDependencies.PeerAddresses;
import java.util.ArrayList;
import java.util.List;

/** Says what the loss of a K3s server or of CoreDNS costs a cluster that survives a lost node. */
record K3sCaveats(K3sDependencies k3s) {
  private static final String PAGE = " (docs/k3s-server-down.md)";

  /** Returns the sentence that follows the summary. */
  String summary() {
    String effect = k3s.peerAddresses() == PeerAddresses.NONE
        ? "all writes can stop"
        : "clients may fail to resolve names";
    return switch (k3s.servers()) {
      case ONE ->
        "While the only K3s server is down, no pod is replaced, and " + effect
            + " unless CoreDNS runs on the agents" + PAGE;
      case TWO ->
        "While one of the two K3s servers is down, etcd has no quorum, so no pod is replaced and "
            + effect + PAGE;
      case THREE_OR_MORE ->
        "If the lost node runs the only CoreDNS pod of K3s, " + effect + " for minutes";
      case UNKNOWN ->
        "If the lost node is the only K3s server or runs the only CoreDNS pod, " + effect + PAGE;
    };
  }

  /** Returns the lines for {@code kafka-k3s.details}. */
  List<String> details() {
    List<String> lines = new ArrayList<>(serverDetails());
    if (k3s.peerAddresses() == PeerAddresses.JVM_CACHE) {
      lines.add(
          "while DNS is down, running Kafka nodes keep replicating, but clients and restarted Kafka nodes cannot resolve names");
    }
    return lines;
  }

  private List<String> serverDetails() {
    return switch (k3s.servers()) {
      case ONE -> withoutApiServer("the only K3s server is down");
      case TWO -> withoutApiServer("one of two K3s servers with embedded etcd is down");
      case THREE_OR_MORE, UNKNOWN -> List.of();
    };
  }

  private static List<String> withoutApiServer(String condition) {
    return List.of(
        "while " + condition + ", no pod is rescheduled, no backup runs, and kubectl does not work",
        "an agent that reboots meanwhile, for example after a power cut, starts no pod");
  }
}
