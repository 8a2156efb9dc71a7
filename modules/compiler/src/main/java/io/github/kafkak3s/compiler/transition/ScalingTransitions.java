package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.BROKER_REMOVED;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks that brokers are drained before they are removed, and tells the user which replicas a
 * change will move.
 */
record ScalingTransitions(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {

  private static final String EMPTY_STATUS = "\"empty, safe to remove\"";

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
        gone.stream().filter(pod -> !hasStateLine(before, Kind.DRAIN, pod)).toList();
    int factor =
        Digits.parseOrMinusOne(before.explicitSetting("offsets.topic.replication.factor", ""), 4);
    if (gone.size() == brokers.size()) {
      breaking.reportChange(
          BROKER_REMOVED,
          location,
          "this change removes every broker (%s). The new brokers start without any records"
              .formatted(BrokerTransitions.joinAbbreviated(gone)),
          replacementHelp(gone));
    } else if (left.size() < factor) {
      breaking.reportChange(
          BROKER_REMOVED,
          location,
          "%s, but existing topics such as __consumer_offsets have %s replicas. These topics would stay under-replicated, and partitions without another replica would lose their records"
              .formatted(describeRemoval(gone), factor),
          "keep at least %s brokers".formatted(factor));
    } else if (!undrained.isEmpty()) {
      breaking.reportChange(
          BROKER_REMOVED,
          location,
          ("%s without first moving their replicas away with spec.drain. Partitions "
                  + "without another replica would lose their records")
              .formatted(describeRemoval(undrained)),
          drainHelp(undrained));
    } else if (before.isStopped()) {
      breaking.reportChange(
          BROKER_REMOVED,
          location,
          ("%s while the cluster is stopped, so spec.drain may not have moved their replicas "
                  + "away yet. Partitions without another replica would lose their records")
              .formatted(describeRemoval(gone)),
          ("first start the cluster, by removing spec.stopped in a commit of its own. "
                  + "Remove the brokers once \"%s\" shows them as %s")
              .formatted(breaking.statusCommand(), EMPTY_STATUS));
    } else {
      if (after.hasAdmissionPolicy()) {
        breaking.recordDrainedRemoval(before.annotatesAsDraining(gone));
      }
      breaking.addStep(
          BROKER_REMOVED,
          ("deploy this change only after the commit with spec.drain has been deployed and"
                  + " \"%s\" has shown %s as %s. Otherwise, you remove brokers that still hold "
                  + "replicas")
              .formatted(
                  breaking.statusCommand(), BrokerTransitions.joinAbbreviated(gone), EMPTY_STATUS));
    }
  }

  private String describeRemoval(List<String> pods) {
    return "this change removes %s of %s brokers (%s)"
        .formatted(
            pods.size(), before.nodes(Role.BROKER).size(), BrokerTransitions.joinAbbreviated(pods));
  }

  /** Returns the help for a change that replaces all brokers, by a rename or a change of roles. */
  private String replacementHelp(List<String> gone) {
    List<String> deleted =
        gone.stream().filter(pod -> !after.nodes().containsKey(pod)).toList();
    if (deleted.stream().anyMatch(before.nodes(Role.CONTROLLER)::containsKey)) {
      return "restore the previous name of the node pool. A pool with controllers cannot be "
          + "renamed or replaced";
    }
    boolean mayBeRenamed = !deleted.isEmpty() && controllersThatBecomeBrokers().isEmpty();
    return (mayBeRenamed
            ? "if you only renamed the node pool, restore its previous name. Otherwise, "
            : "")
        + drainHelp(gone);
  }

  /** Returns the commits that remove brokers safely, beginning with any brokers to add. */
  private String drainHelp(List<String> leaving) {
    List<String> steps = new ArrayList<>();
    List<String> promoted = controllersThatBecomeBrokers();
    String keep = "Keep the old brokers in spec.nodePools, and add ";
    String spread =
        ". Set \"spread: preferred\" on both pools, unless each broker has its own Kubernetes node. Shared nodes break the guarantees about node failures, so lower those until the last step";
    if (!promoted.isEmpty()) {
      steps.add(
          keep + "the broker role to " + BrokerTransitions.joinAbbreviated(promoted) + spread);
    } else if (!before
        .nodes(Role.BROKER)
        .keySet()
        .containsAll(after.nodes(Role.BROKER).keySet())) {
      steps.add(keep + "the new brokers" + spread);
    }
    steps.add((steps.isEmpty() ? keep : "Add ")
        + "\"drain: [%s]\" to spec".formatted(String.join(", ", leaving)));
    steps.add(
        "Once \"%s\" shows the old brokers as %s, remove them from both spec.nodePools and spec.drain"
            .formatted(breaking.statusCommand(), EMPTY_STATUS));
    return "move the replicas first, with one deployment per step. " + numbered(steps);
  }

  /**
   * Returns how the brokers of a StatefulSet get other volumes and keep their records, as sentences
   * to append to a help message. Returns "" if the StatefulSet has no brokers.
   */
  String newPoolHelp(String statefulSet) {
    List<KafkaNode> brokers = before.nodes(Role.BROKER).values().stream()
        .filter(node -> node.workload().object().name().equals(statefulSet))
        .toList();
    if (brokers.isEmpty()) {
      return "";
    }
    String pods = brokers.stream().map(KafkaNode::podName).collect(Collectors.joining(", "));
    String last = brokers.get(0).isController()
        ? "set \"roles: [controller]\" on the old pool"
        : "remove the old pool";
    // Added brokers raise the default replication factor to at most 3, and that many must remain.
    int others = before.nodes(Role.BROKER).size() - brokers.size();
    int replicas = Math.max(brokers.size(), 3 - others);
    String budget = before.nodes(Role.CONTROLLER).size() == 1 && !before.hasDisruptionBudget()
        ? ". With one controller, also set \"podDisruptionBudget: 1\""
        : "";
    return ". To get the new storage and keep the records, move the brokers to a new pool, with one deployment per step (docs/kubernetes-nodes.md#change-the-volumes-of-a-pool). "
        + numbered(List.of(
            "Add a pool with the new storage, \"roles: [broker]\" and \"replicas: %s\"%s"
                .formatted(replicas, budget),
            "Add \"drain: [%s]\" to spec".formatted(pods),
            "Once \"%s\" shows the old brokers as empty, remove spec.drain, and %s"
                .formatted(breaking.statusCommand(), last)));
  }

  private static String numbered(List<String> steps) {
    return IntStream.range(0, steps.size())
        .mapToObj(index -> "(%s) %s".formatted(index + 1, steps.get(index)))
        .collect(Collectors.joining(". "));
  }

  private List<String> controllersThatBecomeBrokers() {
    return after.nodes(Role.BROKER).keySet().stream()
        .filter(
            pod -> before.nodes().containsKey(pod) && !before.nodes().get(pod).isBroker())
        .toList();
  }

  /**
   * Adds a manual step with the command that waits for replica moves, because pods become ready
   * long before their replicas have been copied.
   */
  void addReplicaMoveSteps() {
    List<String> added = podsWithNewStateLine(Kind.ADDED);
    List<String> drained = podsWithNewStateLine(Kind.DRAIN);
    if (after.desiredState().replicatesAllTopics()
        && !before.nodes().keySet().containsAll(after.nodes().keySet())) {
      breaking.addReplicaMoveStep(
          "after you deploy this change, the new pods join the running cluster, and partition "
              + "replicas are copied to them automatically. The existing pods restart if their config"
              + " changes");
    } else if (!added.isEmpty()) {
      breaking.addReplicaMoveStep(
          "after you deploy this change, some of the existing partition replicas and "
              + "leaders are moved automatically to "
              + BrokerTransitions.joinAbbreviated(added));
    }
    if (!drained.isEmpty()) {
      breaking.addReplicaMoveStep(
          ("after you deploy this change, the partition replicas on %s are moved automatically "
                  + "to the other brokers")
              .formatted(BrokerTransitions.joinAbbreviated(drained)));
    }
  }

  private List<String> podsWithNewStateLine(Kind kind) {
    return after.nodes(Role.BROKER).keySet().stream()
        .filter(pod -> hasStateLine(after, kind, pod) && !hasStateLine(before, kind, pod))
        .toList();
  }

  /** Returns whether the desired state has a line such as {@code drain 3} for a pod. */
  private static boolean hasStateLine(IndexedBundle bundle, Kind kind, String pod) {
    KafkaNode node = bundle.nodes().get(pod);
    return node != null
        && node.nodeId().stream()
            .anyMatch(id -> bundle.desiredState().has(kind, String.valueOf(id)));
  }
}
