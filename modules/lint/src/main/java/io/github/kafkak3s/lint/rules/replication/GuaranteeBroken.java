package io.github.kafkak3s.lint.rules.replication;

import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.proof.AffectedComponent;
import io.github.kafkak3s.lint.proof.FailureType;
import io.github.kafkak3s.lint.proof.MinimalFailure;
import io.github.kafkak3s.lint.proof.PlacementProof;
import io.github.kafkak3s.lint.proof.PowerCut;
import io.github.kafkak3s.lint.proof.Premise;
import io.github.kafkak3s.lint.proof.PremiseResult;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
      Proof proof = Proof.of(bundle, cluster);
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
    String claim = guarantee.fieldPath() + " is true, but ";
    Optional<PowerCut.Loss> loss = proof.powerCut().flatMap(PowerCut::loss);
    Optional<PremiseResult> refuted = Stream.of(Premise.LASTING_DISKS, Premise.REPLICATED_COMMITS)
        .map(proof.premises()::resultOf)
        .filter(result -> result.status() == PremiseResult.Status.REFUTED)
        .findFirst();
    if (loss.isPresent()) {
      reporter
          .at(guarantee.location(), claim + loss.get().describe())
          .consequence("Kafka acknowledges records before they are on disk")
          .help("set " + loss.get().setting() + ": 1");
    } else if (refuted.isPresent()) {
      reportRefutedPremise(guarantee, claim, refuted.get(), reporter);
    } else if (proof.powerCut().isEmpty()) {
      reportUnverified(
          guarantee,
          proof
              .unprovableReason()
              .orElse("a flush setting is unknown, or a disk is not persistent"),
          reporter);
    }
  }

  private static void checkGuarantee(
      AvailabilityGuarantee guarantee, KafkaCluster cluster, Proof proof, Reporter reporter) {
    Capability capability = guarantee.capability();
    FailureType type = FailureType.of(guarantee);
    int failures = guarantee.toleratedFailures();
    String claim = "%s promises to tolerate %s %s %s, but "
        .formatted(
            guarantee.fieldPath(),
            failures,
            guarantee.domain().displayName(),
            failures == 1 ? "failure" : "failures");
    PlacementProof placements = new PlacementProof(reporter.bundle(), cluster);
    Optional<MinimalFailure> exact = proof.smallestFailure(capability, type);
    Optional<MinimalFailure> worst =
        exact.or(() -> placements.findAllowedFailure(capability, type));
    // Wherever the pods run, each one fails with one node or zone.
    FailureType counted = worst.isPresent() ? type : FailureType.POD;
    Optional<MinimalFailure> breaking = worst
        .or(() -> proof.smallestFailure(capability, FailureType.POD))
        .filter(smallest -> smallest.toleratedFailures() < failures);
    if (breaking.isPresent()) {
      AffectedComponent cause = breaking.get().cause();
      reporter
          .at(guarantee.location(), claim + breaking.get().describe(capability, counted))
          .consequence(describeConsequence(capability, cause))
          .help(new GuaranteeHelp(guarantee, cause, proof, cluster, reporter.bundle()).text());
      return;
    }
    Optional<PremiseResult> unmet = findUnmetPremise(capability, proof);
    if (unmet.isPresent() && failures > 0 && unmet.get().status() == PremiseResult.Status.REFUTED) {
      reportRefutedPremise(guarantee, claim, unmet.get(), reporter);
    } else if (unmet.isPresent() && (failures > 0 || exact.isEmpty())) {
      reportUnverified(guarantee, unmet.get().reason(), reporter)
          .related(unmet.get().location().orElseThrow(), "the value that lint cannot read");
    } else if (exact.isEmpty() && !placements.alwaysSurvives(capability, type, failures)) {
      reportUnverified(
              guarantee,
              "lint cannot tell which pods can share a " + guarantee.domain().displayName(),
              reporter)
          .help(
              guarantee.domain() == FailureDomain.NODE
                  ? "set spread: required for every pool, or declare the nodes under target.nodes"
                  : "set a zone for every pool, or declare the nodes with their zones under target.nodes");
    }
  }

  /**
   * A guarantee counts the disks of the failed nodes as lost anyway, so it does not need lasting
   * disks. Other rules report those.
   */
  private static Optional<PremiseResult> findUnmetPremise(Capability capability, Proof proof) {
    return proof.premises().neededBy(List.of(capability)).stream()
        .filter(result -> result.isUnmet() && result.premise() != Premise.LASTING_DISKS)
        .findFirst();
  }

  private static Reporter.FindingBuilder reportUnverified(
      AvailabilityGuarantee guarantee, String reason, Reporter reporter) {
    return reporter
        .at(guarantee.location(), guarantee.fieldPath() + " cannot be verified, because " + reason)
        .severity(WARNING)
        .consequence("the guarantee may or may not hold")
        .help("make this change in kafka.yaml itself, or remove the guarantee");
  }

  private static void reportRefutedPremise(
      AvailabilityGuarantee guarantee, String claim, PremiseResult result, Reporter reporter) {
    Reporter.FindingBuilder finding = reporter
        .at(guarantee.location(), claim + result.reason())
        .related(result.location().orElseThrow(), "the cause");
    switch (result.premise()) {
      case TIMELY_FAILOVER ->
        finding
            .consequence(
                "a default producer gives up after two minutes (delivery.timeout.ms), so its writes fail")
            .help(
                "lower this setting under spec.config, or remove it. The default timeouts add up to 13 seconds");
      case REPLICATED_COMMITS ->
        finding
            .consequence(
                "if that broker fails, its consumer groups return to older offsets and process records again")
            .help(
                "remove offsets.commit.required.acks. Commits then wait for all in-sync replicas");
      case LASTING_DISKS ->
        finding
            .consequence("the pods start without their records")
            .help("keep the log directories on persistent volumes (docs/replace-a-disk.md)")
            .movesData();
      default ->
        finding
            .consequence("the guarantee requires that " + result.premise().statement())
            .help("remove the patch that changes this address");
    }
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
