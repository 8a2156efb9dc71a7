package io.github.kafkak3s.lint.rules.replication;

import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.proof.AffectedComponent;
import io.github.kafkak3s.lint.proof.FailureType;
import io.github.kafkak3s.lint.proof.MinimalFailure;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import java.util.List;
import java.util.Optional;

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
    String field = guarantee.fieldPath();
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
    FailureType failure = FailureType.of(guarantee);
    Optional<MinimalFailure> smallest = proof.smallestFailure(guarantee.capability(), failure);
    if (smallest.isEmpty()) {
      reporter
          .at(
              guarantee.location(),
              guarantee.fieldPath() + " cannot be verified, because "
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
                          guarantee.fieldPath(),
                          guarantee.toleratedFailures(),
                          guarantee.domain().displayName(),
                          guarantee.toleratedFailures() == 1 ? "failure" : "failures")
                  + proof.describeFailure(guarantee.capability(), failure))
          .consequence(
              describeConsequence(guarantee.capability(), smallest.get().cause()))
          .help(new GuaranteeHelp(
                  guarantee, smallest.get().cause(), proof, cluster, reporter.bundle())
              .text());
    }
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
    if (promise == Capability.WRITES) {
      return "for %s, min.insync.replicas is %s and the replication factor is %s. The failure leaves too few replicas for writes with acks=all"
          .formatted(cause.description(), cause.minIsr(), cause.replicas());
    }
    if (promise == Capability.DURABILITY && cause.electsUncleanly()) {
      return "for %s, unclean.leader.election.enable is true. A replica that is behind can become the leader, and the other replicas then discard their newer records"
          .formatted(cause.description());
    }
    if (promise == Capability.DURABILITY && cause.minIsr() < cause.replicas()) {
      return "for %s, min.insync.replicas is %s. While other replicas are behind, as in every rolling update, an acknowledged record is on only %s"
          .formatted(
              cause.description(),
              cause.minIsr(),
              cause.minIsr() == 1 ? "one disk" : cause.minIsr() + " disks");
    }
    return "each partition of %s has only %s"
        .formatted(
            cause.description(),
            cause.replicas() == 1 ? "one replica" : cause.replicas() + " replicas");
  }
}
