package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import java.util.Optional;

/**
 * Decides questions about nodes and zones for which {@link Proof} has no exact result, because the
 * result depends on the placement of the pods.
 */
public final class PlacementProof {
  private final FailureModelReader reader;

  public PlacementProof(ManifestModel bundle, KafkaCluster cluster) {
    this.reader = new FailureModelReader(bundle, cluster);
  }

  /**
   * Returns the smallest failure under the worst placement that the manifests certainly allow, or
   * empty if it is unknown. A scheduling rule that lint cannot evaluate counts as keeping its pods
   * apart.
   */
  public Optional<MinimalFailure> findAllowedFailure(Capability capability, FailureType type) {
    return reader.findGap().isPresent()
        ? Optional.empty()
        : reader
            .read(TopologyReader.Placements.CERTAINLY_ALLOWED)
            .flatMap(model -> Prover.findWorstCase(model, capability, type));
  }

  /** Returns whether a capability is proved to survive a number of failures in every placement. */
  public boolean alwaysSurvives(Capability capability, FailureType type, int failures) {
    return reader.findGap().isEmpty()
        && reader
            .read()
            .flatMap(model -> Prover.findLowerBound(model, capability, type))
            .filter(smallest -> smallest.toleratedFailures() >= failures)
            .isPresent();
  }
}
