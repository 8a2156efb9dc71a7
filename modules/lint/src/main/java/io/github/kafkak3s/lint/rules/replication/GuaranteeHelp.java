package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.kafka.ReplicaSettings;
import io.github.kafkak3s.core.kafka.ReplicationRemedy;
import io.github.kafkak3s.lint.proof.AffectedComponent;
import io.github.kafkak3s.lint.proof.FailureType;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.lint.proof.TopicProofs;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the help for a broken guarantee.
 *
 * @param cause the quorum or the topics that break the guarantee
 */
record GuaranteeHelp(
    AvailabilityGuarantee guarantee,
    AffectedComponent cause,
    Proof proof,
    KafkaCluster cluster,
    ManifestModel bundle) {

  String text() {
    if (cluster.nodes().size() == 1) {
      return "a single Kafka node survives no failure. Remove guarantees.%s in line %s, or run three Kafka nodes"
          .formatted(guarantee.capability().displayName(), guarantee.location().line());
    }
    if (cause.isQuorum()) {
      return quorumHelp();
    }
    Optional<TopicProofs> topics = TopicProofs.of(bundle, cluster);
    Optional<DeclaredTopic> declared = topics.flatMap(each -> each.findDeclaredTopic(cause));
    String remedy;
    if (guarantee.capability() == Capability.DURABILITY && cause.electsUncleanly()) {
      remedy = inScopeOf(
          declared,
          "set unclean.leader.election.enable to false. A partition then stays offline until an in-sync replica is back");
    } else {
      remedy = topics.flatMap(each -> settingsHelp(each, declared)).orElseGet(this::brokersHelp);
    }
    return declared.isEmpty()
        ? remedy
        : remedy
            + ". If this topic needs no guarantees, give the reason in its field exemptFromGuarantees";
  }

  private String inScopeOf(Optional<DeclaredTopic> declared, String help) {
    return declared.isEmpty()
        ? "under spec.config, " + help
        : "for %s, %s".formatted(cause.description(), help);
  }

  /** Returns the settings that meet all guarantees on the existing brokers, if there are any. */
  private Optional<String> settingsHelp(TopicProofs topics, Optional<DeclaredTopic> declared) {
    Optional<ReplicationRemedy> remedy = declared.isEmpty()
        ? Optional.of(BrokerSettings.of(cluster, bundle).get(0).remedy())
        : CreatedTopic.findAll(bundle).stream()
            .filter(created -> created.topic().equals(declared.get()))
            .findFirst()
            .map(CreatedTopic::remedy);
    return remedy
        .flatMap(each -> each.helpToMeet(settings -> meetsAllGuarantees(topics, settings)))
        .map(help -> inScopeOf(declared, help));
  }

  /** A guarantee that cannot be verified at all does not rule out any settings. */
  private boolean meetsAllGuarantees(TopicProofs topics, ReplicaSettings settings) {
    return bundle.context().guarantees().stream()
        .filter(each -> each.domain() != FailureDomain.POWER)
        .filter(each -> each.equals(guarantee)
            || proof.smallestFailure(each.capability(), FailureType.of(each)).isPresent())
        .allMatch(each -> topics.wouldSurvive(
            settings, each.capability(), FailureType.of(each), each.toleratedFailures()));
  }

  private String quorumHelp() {
    boolean isCausedByPlacement = proof
        .smallestFailure(guarantee.capability(), FailureType.POD)
        .filter(pods -> pods.toleratedFailures() >= guarantee.toleratedFailures())
        .isPresent();
    if (guarantee.capability() == Capability.DURABILITY && !isCausedByPlacement) {
      return "set bootstrap: false once the cluster has formed";
    }
    int needed = 2 * guarantee.toleratedFailures() + 1;
    if (proof.controllers() < needed) {
      return "run %s controllers, each on its own %s"
          .formatted(needed, guarantee.domain().displayName());
    }
    return placementHelp("controllers", needed);
  }

  private String placementHelp(String pods, int domains) {
    if (guarantee.domain() == FailureDomain.NODE) {
      return "set spread: required on every pool of %s, and provide a Kubernetes node for each of their pods. If pods must share nodes, lower the guarantee"
          .formatted(pods);
    }
    return "spread the %s evenly over at least %s zones. Set the zone of each pool, or declare the nodes with their zones under target.nodes"
        .formatted(pods, domains);
  }

  /** Returns the help if no settings suffice on the brokers as they are placed. */
  private String brokersHelp() {
    if (cause.replicas() > proof.brokers()) {
      return "run at least %s brokers, or lower the replication factor".formatted(cause.replicas());
    }
    int minIsr = Math.max(cause.minIsr(), highestCount(Capability.DURABILITY) + 1);
    int factor = Math.max(
        minIsr + Math.max(1, highestCount(Capability.WRITES)), highestCount(Capability.READS) + 1);
    List<String> edits = new ArrayList<>();
    if (factor > cause.replicas()) {
      edits.add("the replication factor of %s to %s".formatted(cause.description(), factor));
    }
    if (minIsr > cause.minIsr()) {
      edits.add((edits.isEmpty()
              ? "min.insync.replicas of " + cause.description()
              : "its min.insync.replicas")
          + " to " + minIsr);
    }
    if (!edits.isEmpty() && proof.brokers() < factor) {
      return "run at least %s brokers, and raise %s".formatted(factor, String.join(" and ", edits));
    }
    String placement = placementHelp("brokers", Math.max(factor, cause.replicas()));
    return edits.isEmpty() ? placement : placement + ". Also raise " + String.join(" and ", edits);
  }

  /** Returns the most failures of nodes or zones that kafka.yaml guarantees for a capability. */
  private int highestCount(Capability capability) {
    return bundle.context().guarantees().stream()
        .filter(each -> each.capability() == capability && each.domain() != FailureDomain.POWER)
        .mapToInt(AvailabilityGuarantee::toleratedFailures)
        .max()
        .orElse(0);
  }
}
