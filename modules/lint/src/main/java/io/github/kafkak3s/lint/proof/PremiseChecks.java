package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the checks of all premises. Each check returns the results that are not "shown". */
record PremiseChecks(ManifestModel bundle, KafkaCluster cluster) {

  /**
   * Checks the premises that follow from the manifests. Requires that the Kafka nodes are known.
   */
  List<PremiseResult> checkManifests() {
    List<PremiseResult> doubts = new ArrayList<>(AddressPremises.findDoubts(bundle, cluster));
    doubts.addAll(TopicPremises.findDoubts(bundle, cluster));
    doubts.addAll(DiskPremises.findDoubts(bundle, cluster));
    new Failover(cluster).findDoubt().ifPresent(doubts::add);
    for (KafkaNode controller : cluster.controllers()) {
      FormatCommand format = controller.formatCommand();
      if (format.formatter() == FormatCommand.Formatter.UNKNOWN) {
        doubts.add(Premise.KNOWN_FORMAT.unknown(
            "it is unknown whether " + controller.podName() + " formats an empty disk",
            format.location()));
      }
    }
    return doubts;
  }

  /** Returns a gap in the failure model, and the premises that cannot be checked because of it. */
  static List<PremiseResult> uncheckedBecauseOf(PremiseResult gap) {
    Stream<Premise> unchecked = gap.premise() == Premise.KNOWN_NODES
        ? Stream.of(Premise.values()).filter(premise -> premise != Premise.WORKING_CLUSTER)
        : Stream.of(gap.premise(), Premise.COMPLETE_SEARCH, Premise.SEPARATE_NODES);
    return unchecked
        .map(premise -> premise.unknown(gap.reason(), gap.location().orElseThrow()))
        .toList();
  }

  PremiseResult tooLarge() {
    return Premise.COMPLETE_SEARCH.unknown(
        "the cluster has too many kinds of pods or nodes to analyze",
        cluster.workloads().get(0).replicasLocation());
  }

  /** Checks the premises that follow from the search for the smallest failures. */
  List<PremiseResult> checkSearch(
      FailureModel model, Map<Capability, Map<FailureType, MinimalFailure>> smallestFailures) {
    List<PremiseResult> doubts = new ArrayList<>();
    if (model.topics().isEmpty()) {
      doubts.add(Premise.KNOWN_TOPICS.unknown(
          "a replication factor or min.insync.replicas is unknown",
          cluster.brokers().get(0).declaredConfig().locationForMissingProperty()));
    }
    for (Capability capability : Proof.SUMMARIZED) {
      Map<FailureType, MinimalFailure> failures = smallestFailures.get(capability);
      MinimalFailure pods = failures.get(FailureType.POD);
      if (pods == null && model.canEvaluate(capability)) {
        doubts.add(tooLarge());
      } else if (pods == null || pods.toleratedFailures() > 0) {
        checkSeparateNodes(model, capability, failures.get(FailureType.NODE))
            .ifPresent(doubts::add);
      }
    }
    return doubts;
  }

  /**
   * Checks that no single Kubernetes node breaks a capability.
   *
   * @param exact the smallest node failure, or null if it depends on the placement
   */
  private Optional<PremiseResult> checkSeparateNodes(
      FailureModel model, Capability capability, MinimalFailure exact) {
    Optional<MinimalFailure> bound = Optional.ofNullable(exact)
        .or(() -> Prover.findLowerBound(model, capability, FailureType.NODE));
    if (bound.filter(failure -> failure.toleratedFailures() > 0).isPresent()) {
      return Optional.empty();
    }
    Optional<MinimalFailure> shared = Optional.ofNullable(exact)
        .or(() ->
            new PlacementProof(bundle, cluster).findAllowedFailure(capability, FailureType.NODE))
        .filter(failure -> failure.size() == 1);
    if (shared.isEmpty()) {
      return Optional.of(Premise.SEPARATE_NODES.unknown(
          "lint cannot tell which pods can share a node",
          affinityLocationOf(cluster.nodes().get(0))));
    }
    List<String> pods = shared.get().pods();
    KafkaNode first = cluster.nodes().stream()
        .filter(node -> pods.contains(node.podName()))
        .findFirst()
        .orElseThrow();
    return Optional.of(Premise.SEPARATE_NODES.refuted(
        MinimalFailure.joinNames(pods) + " can run on the same node", affinityLocationOf(first)));
  }

  private static SourceLocation affinityLocationOf(KafkaNode node) {
    return node.workload().locationOfPodSpecField("affinity");
  }
}
