package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.BROKER_REMOVED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.ROLLING_RESTART;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that brokers are drained before they are removed, and tells the user which replicas a
 * change will move.
 */
record ScalingTransitions(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  private static final String WAIT_COMMAND = "mvn kafka-k3s:status -Dkafka-k3s.wait=600";

  /**
   * Reports brokers that the change removes. Brokers are matched by pod name, because a renamed pod
   * gets a new disk regardless of its node id.
   */
  void checkRemovedBrokers() {
    Map<String, KafkaNode> brokers = before.nodes(Role.BROKER);
    Set<String> left = after.nodes(Role.BROKER).keySet();
    List<String> gone =
        brokers.keySet().stream().filter(pod -> !left.contains(pod)).toList();
    if (gone.isEmpty() || left.isEmpty()) {
      return;
    }
    SourceLocation location = IndexedBundle.configLocationOf(brokers.get(gone.get(0)));
    List<String> undrained =
        gone.stream().filter(pod -> !hasDesiredStateLine(before, "drain", pod)).toList();
    int factor =
        Digits.parseOrMinusOne(before.explicitSetting("offsets.topic.replication.factor", ""), 4);
    if (gone.size() == brokers.size()) {
      breaking.reportChange(
          BROKER_REMOVED,
          location,
          "every broker is removed (%s), and with them every record: the new ones start with empty disks"
              .formatted(BrokerTransitions.joinAbbreviated(gone)),
          "keep the pool's name; or add the new pool next to it, drain the old brokers, and remove"
              + " them in a later commit (docs/scaling.md)");
    } else if (left.size() < factor) {
      breaking.reportChange(
          BROKER_REMOVED,
          location,
          "%s, but existing topics such as __consumer_offsets have %s replicas: they stay under-replicated, and partitions without another replica lose their records"
              .formatted(describeLeavingBrokers(gone, brokers.size()), factor),
          "keep at least %s brokers".formatted(factor));
    } else if (!undrained.isEmpty()) {
      breaking.reportChange(
          BROKER_REMOVED,
          location,
          "%s without being drained: partitions without another replica lose their records"
              .formatted(describeLeavingBrokers(undrained, brokers.size())),
          "use two commits: first keep nodePools as it was and add drain: [%s] to spec; once status shows \"empty, safe to remove\", remove the pods from nodePools and drain"
              .formatted(String.join(", ", undrained)));
    } else {
      if (after.hasAdmissionPolicy()) {
        breaking.recordAcceptedChangeForAdmissionPolicy(BROKER_REMOVED);
      }
      breaking.addStep(
          BROKER_REMOVED,
          "push this only if status has shown %s as \"empty, safe to remove\""
              .formatted(BrokerTransitions.joinAbbreviated(gone)));
    }
  }

  private static String describeLeavingBrokers(List<String> pods, int brokers) {
    return "%s of %s brokers %s (%s)"
        .formatted(
            pods.size(),
            brokers,
            pods.size() == 1 ? "leaves" : "leave",
            BrokerTransitions.joinAbbreviated(pods));
  }

  /**
   * Adds a manual step with the command that waits for replica moves, because pods become ready
   * long before their replicas have been copied.
   */
  void addReplicaMoveSteps() {
    List<String> added = podsWithNewDesiredStateLine("added");
    List<String> drained = podsWithNewDesiredStateLine("drain");
    if (after.desiredState().containsKey("replicate *")
        && !before.nodes().keySet().containsAll(after.nodes().keySet())) {
      addWaitStep(
          "the running cluster grows: first the new pods join it, then they get their share of"
              + " the replicas, and the old pods restart if their config changes");
    } else if (!added.isEmpty()) {
      addWaitStep("the provisioner moves a share of the existing replicas and leaders to "
          + BrokerTransitions.joinAbbreviated(added));
    }
    if (!drained.isEmpty()) {
      addWaitStep("the provisioner moves the replicas of %s to the other brokers"
          .formatted(BrokerTransitions.joinAbbreviated(drained)));
    }
  }

  private void addWaitStep(String move) {
    breaking.addStep(
        ROLLING_RESTART,
        move + ". This waits until all is done: " + WAIT_COMMAND + breaking.environmentOption());
  }

  private List<String> podsWithNewDesiredStateLine(String kind) {
    return after.nodes(Role.BROKER).keySet().stream()
        .filter(
            pod -> hasDesiredStateLine(after, kind, pod) && !hasDesiredStateLine(before, kind, pod))
        .toList();
  }

  /** Returns whether the desired state has a line such as {@code drain 3} for a pod. */
  private static boolean hasDesiredStateLine(IndexedBundle facts, String kind, String pod) {
    KafkaNode node = facts.nodes().get(pod);
    return node != null
        && node.nodeId().stream().anyMatch(id -> facts.desiredState().containsKey(kind + " " + id));
  }
}
