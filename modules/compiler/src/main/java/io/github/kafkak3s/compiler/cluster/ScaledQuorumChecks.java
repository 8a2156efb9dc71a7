package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.NEEDS_AGENT;

import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;

/** Checks that a scaled-up quorum without the agent can replace the disk of a controller. */
record ScaledQuorumChecks(Cluster cluster, Findings findings) {

  void check() {
    if (cluster.hasDynamicQuorum()) {
      checkRelease();
      cluster.spec().value(KafkaSpec.REFORMAT).forEach(this::checkReformat);
    }
  }

  /** A cluster that is already in this state keeps building. */
  private void checkRelease() {
    if (cluster.release().isAtLeast(Threshold.AUTO_JOIN)) {
      return;
    }
    PreviousState previous = cluster.previous();
    boolean isCommitted = previous.quorum().isDynamic() && previous.agentUse() != AgentUse.CURRENT;
    findings.add(new Finding(
        NEEDS_AGENT,
        isCommitted ? Severity.WARNING : Severity.ERROR,
        cluster.spec().get(KafkaSpec.VERSION).location(),
        "a quorum with added controllers needs Kafka 4.2 or the agent. On Kafka %s, a controller with a replaced disk would never vote again"
            .formatted(cluster.release().version()),
        isCommitted
            ? "upgrade to Kafka 4.2 or later. If a disk was already replaced, first run: mvn kafka-k3s:explain -Dpage=replace-a-disk"
            : "undo this change, and first upgrade to Kafka 4.2 or later in a commit of its own"));
  }

  private void checkReformat(Located<String> pod) {
    if (cluster.controllers().stream()
        .noneMatch(node -> node.podName().equals(pod.value()) && node.isOnlyVoter())) {
      return;
    }
    // If the quorum is already dynamic, the newest defaults have removed this voter list.
    boolean needsUpgrade = cluster.previous().quorum().isDynamic();
    findings.add(
        NEEDS_AGENT,
        pod.location(),
        "%s lists only itself as a voter, so it would form a second cluster on an empty disk"
            .formatted(pod.value()),
        needsUpgrade
            ? "remove reformat, run mvn kafka-k3s:upgrade -Dkafka-k3s.restartKafka, add reformat again, and generate. Commit all that together. It restarts every pod, so writes pause if %s is still down"
                .formatted(pod.value())
            : "remove %s from reformat while you add controllers".formatted(pod.value()));
  }
}
