package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.DOWNGRADE;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.OLD_CLIENTS_REJECTED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.ROLLING_RESTART;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.SIMULTANEOUS_RESTART;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.STALE_IMAGE_DIGEST;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.PodPlacement;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.ImageRef;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks how a change affects the data and availability of running brokers. */
record BrokerTransitions(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  private static final int MAX_LISTED_NAMES = 4;
  private static final String RESTARTER_ADVICE =
      "set spec.restarter to true to add a Deployment that restarts the Kafka pods "
          + "one at a time, and only while all other pods are ready";

  void checkChanges() {
    checkStaleImageDigests();
    checkRequiredKubernetesNodeCount();
    checkNewPodsExcludedByRunningPods();
    checkKafkaVersionChange();
    checkRollingRestarts();
  }

  /**
   * Warns if pod anti-affinity now requires more Kubernetes nodes than before. With too few nodes,
   * one pod stays Pending, and after a restart of all pods, that pod could be a controller.
   */
  private void checkRequiredKubernetesNodeCount() {
    int needed = requiredKubernetesNodeCount(after);
    if (needed > Math.max(1, requiredKubernetesNodeCount(before))) {
      breaking.addStep(
          ROLLING_RESTART,
          ("make sure that you have at least %s Kubernetes nodes, because pod anti-affinity "
                  + "keeps the Kafka pods on separate nodes. With fewer nodes, a pod stays Pending. If"
                  + " all pods then restart, a controller could be the pod that is left without a node")
              .formatted(needed));
    }
  }

  /**
   * Estimates how many Kubernetes nodes the pods need. For each pod it counts the pod itself and
   * all pods that anti-affinity keeps off its node, and returns the largest count.
   */
  private static int requiredKubernetesNodeCount(IndexedBundle facts) {
    Collection<KafkaNode> nodes = facts.nodes().values();
    return nodes.stream()
        .mapToInt(node -> (int) nodes.stream()
            .filter(other -> other == node || PodPlacement.requiresSeparateNodes(node, other))
            .count())
        .max()
        .orElse(0);
  }

  /**
   * Warns if a new pod may share a Kubernetes node, but the running pods' anti-affinity forbids it.
   */
  private void checkNewPodsExcludedByRunningPods() {
    List<String> excluded = after.nodes().values().stream()
        .filter(pod -> !before.nodes().containsKey(pod.podName()))
        .filter(pod -> requiredRulesOf(pod).findAny().isEmpty())
        .filter(pod -> before.nodes().values().stream()
            .flatMap(BrokerTransitions::requiredRulesOf)
            .anyMatch(rule -> rule.selector().matches(pod.workload().podLabels(pod.index()))))
        .map(KafkaNode::podName)
        .toList();
    if (!excluded.isEmpty()) {
      breaking.addStep(
          ROLLING_RESTART,
          ("before you deploy this change, make sure that a Kubernetes node is free for "
                  + "%s. The running pods still have the anti-affinity rules of an older plugin "
                  + "version, which keep new pods off their nodes regardless of the \"spread\" "
                  + "field. If no node is free, postpone this change until you have deployed a new "
                  + "value of spec.restart, which updates those rules")
              .formatted(joinAbbreviated(excluded)));
    }
  }

  private static Stream<PodPlacement.SeparationRule> requiredRulesOf(KafkaNode pod) {
    return PodPlacement.separationRulesOf(pod.workload()).stream()
        .filter(PodPlacement.SeparationRule::isRequired);
  }

  /** Returns whether this is an upgrade to Kafka 4, which drops support for old clients. */
  private boolean upgradeDropsOldClients() {
    return before.isReleaseBefore(Threshold.NO_OLD_CLIENTS)
        && after.release().isPresent()
        && !after.isReleaseBefore(Threshold.NO_OLD_CLIENTS);
  }

  /**
   * Reports an image whose tag changed but whose digest did not. The digest determines which image
   * runs, so the new tag has no effect.
   */
  private void checkStaleImageDigests() {
    Map<String, Container> next = after.containers();
    Set<String> reported = new HashSet<>();
    before.containers().forEach((name, container) -> {
      ImageRef was = container.image();
      ImageRef now = next.getOrDefault(name, container).image();
      if (now.hasSameDigestButOtherVersion(was) && reported.add(now.text())) {
        String old = was.tag().orElse("");
        String tag = now.tag().orElse("");
        breaking.reportChange(
            STALE_IMAGE_DIGEST,
            container.node().locationOf("image"),
            "the tag of %s changes from %s to %s, but the digest is unchanged. The digest selects the image, so the pods keep running %s"
                .formatted(now.repository(), old, tag, old),
            "replace the digest in kafka.yaml with the digest of the %s image, or remove the digest"
                .formatted(tag));
      }
    });
  }

  /**
   * Reports upgrades to Kafka 4 and downgrades. Patch downgrades are allowed, since they do not
   * change the metadata format.
   */
  private void checkKafkaVersionChange() {
    if (upgradeDropsOldClients()) {
      breaking.addStep(
          OLD_CLIENTS_REJECTED,
          "before you deploy this upgrade, check whether any application uses an old Kafka "
              + "client. Kafka 4 supports only Java clients of version 2.1 or later, and rejects "
              + "clients older than 0.11. To learn how to find old clients on the running brokers, "
              + "run mvn kafka-k3s:explain -Drule=KK9520");
    }
    for (KafkaNode was : before.nodes().values()) {
      KafkaNode now = after.nodes().get(was.podName());
      if (now != null
          && was.isReleaseKnown()
          && now.isReleaseKnown()
          && now.release().compareTo(was.release()) < 0
          && !now.release().minorVersion().equals(was.release().minorVersion())) {
        breaking.reportChange(
            DOWNGRADE,
            was.container().node().locationOf("image"),
            ("this change downgrades Kafka from %s to %s. An older release does not start with "
                    + "cluster metadata in the format of a newer release")
                .formatted(was.release().minorVersion(), now.release().minorVersion()),
            ("set spec.version back to its previous value. A downgrade is possible only if "
                    + "\"kafka-features.sh describe\" shows metadata version %s or older")
                .formatted(now.release().minorVersion()));
        return;
      }
    }
  }

  /**
   * Reports changes that would restart too many pods at the same time. Kubernetes restarts one pod
   * at a time in each StatefulSet, but updates different StatefulSets in parallel.
   */
  private void checkRollingRestarts() {
    List<String> sets = new ArrayList<>();
    for (Map.Entry<String, K8sObject> set : before.statefulSets().entrySet()) {
      K8sObject next = after.statefulSets().get(set.getKey());
      if (next != null && Transitions.changesPodTemplate(set.getValue(), next)) {
        sets.add(set.getKey());
      }
    }
    if (sets.isEmpty() || after.hasRestarter()) {
      return;
    }
    String restart = "this change restarts the pods of the StatefulSet%s %s"
        .formatted(
            sets.size() == 1 ? "" : "s",
            joinAbbreviated(sets.stream().map(Texts::quote).toList()));
    breaking.addStep(
        ROLLING_RESTART,
        restart + ". Deploy the change only while every Kafka pod is ready"
            + (after.hasDisruptionBudget() ? ". Alternatively, " + RESTARTER_ADVICE : ""));
    Map<String, KafkaNode> voting = before.nodes(Role.CONTROLLER);
    List<String> controllers = statefulSetsContaining(voting, sets);
    List<String> brokers = statefulSetsContaining(before.nodes(Role.BROKER), sets);
    int voters = voting.size();
    if (controllers.size() > 1 && controllers.size() > (voters - 1) / 2) {
      reportSimultaneousRestart(
          controllers,
          "With %s of %s controllers down, the controller quorum loses its majority"
              .formatted(controllers.size(), voters));
    } else if (brokers.size() > 1 && brokers.size() > before.toleratedBrokerFailures()) {
      reportSimultaneousRestart(
          brokers,
          "With %s brokers down, partitions that have replicas on those brokers can reject writes"
              .formatted(brokers.size()));
    }
  }

  private void reportSimultaneousRestart(List<String> sets, String consequence) {
    breaking.reportChange(
        SIMULTANEOUS_RESTART,
        before.statefulSets().get(sets.get(0)).location(),
        "this change restarts pods of %s StatefulSets at the same time (%s). %s"
            .formatted(sets.size(), joinAbbreviated(sets), consequence),
        after.hasDisruptionBudget()
            ? RESTARTER_ADVICE
            : "change only one node pool per commit. If a setting affects all pools, such as "
                + "spec.version, deploy it when traffic is low");
  }

  /** Returns the StatefulSets whose first pod is in {@code pods}. */
  private static List<String> statefulSetsContaining(
      Map<String, KafkaNode> pods, List<String> sets) {
    return sets.stream().filter(set -> pods.containsKey(set + "-0")).toList();
  }

  /** Joins names for a message, truncating long lists. */
  static String joinAbbreviated(List<String> names) {
    return names.size() <= MAX_LISTED_NAMES
        ? Texts.joinWithAnd(names)
        : String.join(", ", names.subList(0, MAX_LISTED_NAMES - 1)) + ", …";
  }
}
