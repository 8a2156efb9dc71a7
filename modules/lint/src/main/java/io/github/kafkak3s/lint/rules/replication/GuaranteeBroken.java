package io.github.kafkak3s.lint.rules.replication;

import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.kafka.ReplicaSettings;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.proof.AffectedComponent;
import io.github.kafkak3s.lint.proof.FailureType;
import io.github.kafkak3s.lint.proof.MinimalFailure;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.lint.proof.TopicProofs;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * KK3508: checks the guarantees in kafka.yaml against the failures that the cluster is proven to
 * survive.
 */
public final class GuaranteeBroken implements LintRule {

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    List<AvailabilityGuarantee> guarantees = bundle.context().guarantees();
    if (guarantees.isEmpty()) {
      return;
    }
    for (KafkaCluster cluster : bundle.clusters()) {
      if (cluster.usesZooKeeper()) {
        continue;
      }
      Proof proof = Proof.of(bundle, cluster, Optional.empty());
      for (AvailabilityGuarantee guarantee : guarantees) {
        if (guarantee.domain() == FailureDomain.POWER) {
          checkPowerCut(guarantee, proof, reporter);
        } else {
          checkGuarantee(guarantee, cluster, proof, reporter);
        }
      }
    }
  }

  private static void checkPowerCut(
      AvailabilityGuarantee guarantee, Proof proof, Reporter reporter) {
    String field = "guarantees.durability.powerCut";
    if (proof.powerCut().isEmpty()) {
      String reason = proof
          .unprovableReason()
          .orElse("a flush setting is unknown, or a disk is not persistent");
      reporter
          .at(guarantee.location(), field + " cannot be verified, because " + reason)
          .severity(WARNING)
          .consequence("the guarantee may or may not hold")
          .help("make this change in kafka.yaml itself, or remove the guarantee");
      return;
    }
    proof
        .powerCut()
        .get()
        .loss()
        .ifPresent(loss -> reporter
            .at(guarantee.location(), field + " is true, but " + loss.describe())
            .consequence("Kafka acknowledges records before they are on disk")
            .help("set " + loss.setting() + ": 1"));
  }

  private static void checkGuarantee(
      AvailabilityGuarantee guarantee, KafkaCluster cluster, Proof proof, Reporter reporter) {
    // If the guarantee requires tolerating zero failures, the failure domain is irrelevant, so use
    // pod failures.
    FailureType failure = guarantee.toleratedFailures() == 0
        ? FailureType.POD
        : guarantee.domain() == FailureDomain.NODE ? FailureType.NODE : FailureType.ZONE;
    Optional<MinimalFailure> smallest = proof.smallestFailure(guarantee.capability(), failure);
    if (smallest.isEmpty()) {
      reporter
          .at(
              guarantee.location(),
              fieldPathOf(guarantee) + " cannot be verified, because "
                  + describeWhyUnprovable(guarantee, proof))
          .severity(WARNING)
          .consequence("the guarantee may or may not hold")
          .help(
              proof.unprovableReason().isEmpty()
                  ? guarantee.domain() == FailureDomain.NODE
                      ? "set spread: required for every pool, or declare the nodes under "
                          + "target.nodes"
                      : "set a zone for every pool, or declare the nodes with their zones under "
                          + "target.nodes"
                  : "make this change in kafka.yaml itself, or remove the guarantee");
    } else if (smallest.get().toleratedFailures() < guarantee.toleratedFailures()) {
      reporter
          .at(
              guarantee.location(),
              "%s promises to tolerate %s %s %s, but "
                      .formatted(
                          fieldPathOf(guarantee),
                          guarantee.toleratedFailures(),
                          guarantee.domain().displayName(),
                          guarantee.toleratedFailures() == 1 ? "failure" : "failures")
                  + proof.describeFailure(guarantee.capability(), failure))
          .consequence(
              describeConsequence(guarantee.capability(), smallest.get().cause()))
          .help(TopicProofs.of(reporter.bundle(), cluster)
              .flatMap(topics -> replicationHelp(
                  guarantee, failure, smallest.get().cause(), topics, cluster, reporter.bundle()))
              .orElseGet(() -> helpText(guarantee, smallest.get().cause(), proof)));
    }
  }

  private static String fieldPathOf(AvailabilityGuarantee guarantee) {
    return "guarantees.%s.%sFailures"
        .formatted(guarantee.capability().displayName(), guarantee.domain().displayName());
  }

  private static String describeWhyUnprovable(AvailabilityGuarantee guarantee, Proof proof) {
    return proof
        .unprovableReason()
        .orElse("pods may share a " + guarantee.domain().displayName());
  }

  private static String describeConsequence(Capability promise, AffectedComponent cause) {
    if (cause.isQuorum()) {
      return promise == Capability.DURABILITY
          ? "controllers with empty disks elect a leader with an empty log, and all records are lost"
          : "the quorum has no majority, so Kafka cannot elect leaders or create topics";
    }
    return promise == Capability.WRITES
        ? "for %s, min.insync.replicas is %s and the replication factor is %s. The failure leaves too few replicas for writes with acks=all"
            .formatted(cause.description(), cause.minIsr(), cause.replicas())
        : "each partition of %s has only %s"
            .formatted(
                cause.description(),
                cause.replicas() == 1 ? "one replica" : cause.replicas() + " replicas");
  }

  /** Returns the settings that meet the guarantee on the existing brokers, if there are any. */
  private static Optional<String> replicationHelp(
      AvailabilityGuarantee guarantee,
      FailureType failure,
      AffectedComponent cause,
      TopicProofs topics,
      KafkaCluster cluster,
      ManifestModel bundle) {
    if (cause.isQuorum()) {
      return Optional.empty();
    }
    Predicate<ReplicaSettings> survives = settings -> topics.wouldSurvive(
        settings, guarantee.capability(), failure, guarantee.toleratedFailures());
    Optional<DeclaredTopic> declared = topics.findDeclaredTopic(cause);
    if (declared.isEmpty()) {
      return BrokerSettings.of(cluster, bundle)
          .get(0)
          .remedy()
          .helpToMeet(survives)
          .map(help -> "under spec.config, " + help);
    }
    return CreatedTopic.findAll(bundle).stream()
        .filter(created -> created.topic().equals(declared.get()))
        .findFirst()
        .flatMap(created -> created.remedy().helpToMeet(survives))
        .map(help -> "for %s, %s".formatted(cause.description(), help));
  }

  private static String helpText(
      AvailabilityGuarantee guarantee, AffectedComponent cause, Proof proof) {
    int failures = guarantee.toleratedFailures();
    String domain = guarantee.domain().displayName();
    if (cause.isQuorum() && guarantee.capability() == Capability.DURABILITY) {
      return "set bootstrap: false once the cluster has formed";
    }
    if (cause.isQuorum()) {
      int needed = 2 * failures + 1;
      return proof.controllers() < needed
          ? "run %s controllers, each on its own %s".formatted(needed, domain)
          : "spread the controllers over at least %s %ss, with the same number in each"
              .formatted(needed, domain);
    }
    if (cause.replicas() > proof.brokers()) {
      return "run at least %s brokers, or lower the replication factor".formatted(cause.replicas());
    }
    int kept = guarantee.capability() == Capability.WRITES ? cause.minIsr() : 1;
    if (cause.replicas() - kept < failures) {
      int needed = kept + failures;
      return "raise the replication factor of %s to %s%s"
          .formatted(
              cause.description(),
              needed,
              proof.brokers() < needed ? ", and run at least that many brokers" : "");
    }
    return guarantee.domain() == FailureDomain.NODE
        ? "set spread: required to keep the brokers on different nodes"
        : "spread the brokers over %s zones, and set the zone of each pool"
            .formatted(cause.replicas());
  }
}
