package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.NODE_ID_CHANGE;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.QUORUM_CHANGE;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.ToolCommands;
import io.github.kafkak3s.manifests.nodes.DynamicQuorum;
import io.github.kafkak3s.manifests.nodes.FormatCommand.EmptyDiskGuard;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.Voters;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks changes to the set of controllers. */
record QuorumTransitions(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  /**
   * Reports unsafe quorum changes. Returns true if a scale-up is rejected, so that the caller can
   * skip other findings about the cluster size, which would be misleading.
   */
  boolean reportUnsafeChanges() {
    if (!canNewControllersJoin()) {
      return breaking.reportChange(
          QUORUM_CHANGE,
          IndexedBundle.configLocationOf(before.nodes().values().iterator().next()),
          "this change adds controllers and enables TLS. The new controllers cannot join, because"
              + " the running Kafka nodes do not accept TLS yet",
          "deploy spec.tls first, in a commit of its own. Add the controllers once every pod "
              + "has restarted");
    }
    if (before.nodes().values().stream().anyMatch(DynamicQuorum::isUsedBy)) {
      compareDynamicQuorum();
      return false;
    }
    return compareStaticQuorum();
  }

  /**
   * Returns false if the change adds controllers and enables TLS at the same time. The new
   * controllers could not join, because the existing nodes restart with TLS only after the new
   * controllers are ready.
   */
  private boolean canNewControllersJoin() {
    Set<String> present = before.nodes(Role.CONTROLLER).keySet();
    boolean isAdded = !present.containsAll(after.nodes(Role.CONTROLLER).keySet());
    return before.nodes().isEmpty() || !isAdded || !after.isSecured() || before.isSecured();
  }

  private boolean compareStaticQuorum() {
    Set<String> now = new TreeSet<>();
    for (KafkaNode node : after.nodes().values()) {
      node.voters().map(QuorumTransitions::votersWithoutPorts).ifPresent(now::addAll);
    }
    Optional<Voters> changed = before.nodes().values().stream()
        .flatMap(node -> node.voters().stream())
        .filter(was -> !now.isEmpty() && !now.equals(votersWithoutPorts(was)))
        .findFirst();
    if (changed.isEmpty()) {
      return false;
    }
    Set<String> gone = votersWithoutPorts(changed.get());
    Set<String> added = new TreeSet<>(now);
    added.removeAll(gone);
    gone.removeAll(now);
    if (hostsOf(gone).equals(hostsOf(added))) {
      reportVoterIdChange(changed.get(), added, gone);
      return false;
    }
    boolean isRejected = breaking.reportChange(
        QUORUM_CHANGE,
        changed.get().property().keyLocation(),
        ("controller.quorum.voters must not change in a static quorum, but this change "
                + "%s. During the rolling restart, controllers with "
                + "different voter lists can elect different leaders. New controllers with empty "
                + "disks can even erase the cluster metadata")
            .formatted(describeVoterChanges(added, gone)),
        gone.isEmpty()
            ? scaleUpInstruction(now.size(), added.size())
            : "keep the previous number, names and addresses of the controllers. If you need more "
                + "brokers, add a separate node pool with only the broker role");
    return isRejected && gone.isEmpty();
  }

  /**
   * Reports voters that keep their hosts but get other node ids. Accepting the new node ids also
   * accepts this consequence, so that kafka.yaml can be corrected to match existing disks.
   */
  private void reportVoterIdChange(Voters voters, Set<String> added, Set<String> gone) {
    if (!breaking.isAccepted(NODE_ID_CHANGE)) {
      breaking.reportChange(
          QUORUM_CHANGE,
          voters.property().keyLocation(),
          ("the node ids in controller.quorum.voters must not change in a static quorum, but this"
                  + " change %s")
              .formatted(describeVoterChanges(added, gone)),
          "resolve the error %s about the changed node ids first. Undoing or accepting that change also resolves this error"
              .formatted(NODE_ID_CHANGE.id()));
    }
  }

  private static Set<String> hostsOf(Set<String> voters) {
    return voters.stream()
        .map(voter -> voter.substring(voter.indexOf('@') + 1))
        .collect(Collectors.toSet());
  }

  /**
   * Returns the instruction that the user must follow before controllers can be added to the
   * running cluster.
   */
  private String scaleUpInstruction(int controllers, int added) {
    if (controllers % 2 == 0) {
      return ("if you want more brokers, set replicas back to its previous value%s. Then add \"%s\""
              + " to spec.nodePools. If you want more controllers, use an odd number of them, such as"
              + " %s")
          .formatted(firstNodeIdHelp(), brokerPoolSnippet(added), controllers + 1);
    }
    if (after.isReleaseBefore(Threshold.QUORUM_UPGRADE)) {
      return "first upgrade to Kafka 4.1 or later, and add the controllers afterwards. With "
          + "older Kafka versions, the plugin cannot add controllers to a running cluster";
    }
    if (!before.release().equals(after.release())) {
      return "deploy the new spec.version first, in a commit of its own. Add the controllers afterwards";
    }
    return after.nodes().values().stream()
            .anyMatch(node -> node.formatCommand().guard() == EmptyDiskGuard.OPEN_POLICY)
        ? "set \"bootstrap: false\" in spec, so that the new controllers join the running"
            + " cluster instead of forming a new one"
        : "first deploy any change to the image or to the listeners between Kafka nodes, in a "
            + "commit of its own. Add the controllers afterwards";
  }

  /**
   * Returns the part of the help text that tells the user to set {@code firstNodeId}. The field is
   * optional with a single pool, but required once a second pool is added.
   */
  private String firstNodeIdHelp() {
    return after.statefulSets().size() > 1
        ? ""
        : " and set \"firstNodeId: %s\" in the existing pool"
            .formatted(after.nodes().values().stream()
                .flatMap(node -> node.nodeId().stream())
                .reduce(Math::min)
                .orElse(0));
  }

  /**
   * Returns a kafka.yaml snippet for a new broker pool, with unused node ids and the current disk
   * size.
   */
  private String brokerPoolSnippet(int replicas) {
    int highestId = after.nodes().values().stream()
        .flatMap(node -> node.nodeId().stream())
        .reduce(0, Math::max);
    String size = after.nodes(Role.BROKER).values().stream()
        .flatMap(node -> IndexedBundle.pvcTemplatesOf(node.workload().object()).values().stream())
        .map(claim -> claim.textAt("spec", "resources", "requests", "storage"))
        .findFirst()
        .orElse("10Gi");
    int firstId = (highestId / 100 + 1) * 100;
    String name = after.statefulSets().keySet().stream().anyMatch(set -> set.endsWith("brokers"))
        ? "brokers-" + firstId
        : "brokers";
    return "%s: {roles: [broker], replicas: %s, firstNodeId: %s, storage: {size: %s}}"
        .formatted(name, replicas, firstId, size);
  }

  /**
   * Reports removed controllers, which still count as voters and so reduce failure tolerance. The
   * user must remove them from the quorum only after their pods are gone, because since Kafka 4.2 a
   * running controller rejoins automatically.
   */
  private void compareDynamicQuorum() {
    Map<String, KafkaNode> gone = before.nodes(Role.CONTROLLER);
    int voters = gone.size();
    gone.keySet().removeAll(after.nodes(Role.CONTROLLER).keySet());
    if (gone.isEmpty()) {
      return;
    }
    int left = voters - gone.size();
    boolean hasMajority = left > voters / 2;
    List<String> pods = List.copyOf(gone.keySet());
    breaking.reportChange(
        QUORUM_CHANGE,
        IndexedBundle.configLocationOf(gone.get(pods.get(0))),
        "this change removes %s of %s controllers (%s), but the quorum still counts removed controllers as voters%s"
            .formatted(
                pods.size(),
                voters,
                BrokerTransitions.joinAbbreviated(pods),
                hasMajority ? "" : ". The remaining controllers would not be a majority"),
        hasMajority
            ? "keep these controllers, or remove them from the quorum as well. If you accept "
                + "the change, the plugin prints the command that removes them from the quorum"
            : "keep at least %s controllers".formatted(voters / 2 + 1 | 1));
    if (hasMajority) {
      breaking.addStep(
          QUORUM_CHANGE,
          "once the pods of the removed controllers are gone, remove those controllers from the"
              + " quorum. Until then, they count as failed voters, so the quorum tolerates fewer "
              + "failures",
          removeControllersCommand(gone.values()));
    }
  }

  private String removeControllersCommand(Collection<KafkaNode> removedControllers) {
    ToolCommands commands = IndexedBundle.toolCommandsFor(before, after);
    return "for id in %s; do %s $(%s | awk \"\\$1 == $id {print \\$2}\"); done"
        .formatted(
            removedControllers.stream()
                .flatMap(node -> node.nodeId().stream())
                .map(String::valueOf)
                .collect(Collectors.joining(" ")),
            commands.buildCommandLine(
                "kafka-metadata-quorum",
                "",
                "remove-controller --controller-id $id --controller-directory-id"),
            commands.buildCommandLine("kafka-metadata-quorum", "", "describe --replication"));
  }

  /**
   * Returns the voters as {@code id@host}. Ports are ignored, because they may change as long as
   * nodes stay reachable.
   */
  private static Set<String> votersWithoutPorts(Voters voters) {
    return voters.voters().stream()
        .map(voter -> voter.id() + "@" + voter.host())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String describeVoterChanges(Set<String> added, Set<String> removed) {
    String plus = added.isEmpty() ? "" : "adds " + String.join(", ", added);
    String minus = removed.isEmpty() ? "" : "removes " + String.join(", ", removed);
    return plus + (plus.isEmpty() || minus.isEmpty() ? "" : " and ") + minus;
  }
}
