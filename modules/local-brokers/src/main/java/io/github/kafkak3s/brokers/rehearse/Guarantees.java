package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.lint.report.NumberFormat;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The guarantees declared in kafka.yaml, and the implicit guarantees expected of every cluster. */
record Guarantees(List<AvailabilityGuarantee> declaredGuarantees) {
  /** The implicit guarantee for every cluster with more than one broker. */
  static final String WRITES_DURING_ROLLING_UPDATE = "writes continue during a rolling update";

  /** The implicit guarantee that every cluster applies its topic replication settings. */
  static final String TOPIC_SETTINGS_APPLIED =
      "topics get the configured replicas and min.insync.replicas";

  /**
   * The implicit guarantee that acknowledged records survive, provided that no more disks are lost
   * than the availability model tolerates.
   */
  static final String NO_RECORD_LOSS = "acknowledged records survive as long as enough disks do";

  /**
   * The implicit guarantee that existing replicas are not truncated to match the empty log of
   * another node.
   */
  static final String NO_TRUNCATION_BY_EMPTY_DISKS =
      "empty disks do not erase the data of other nodes";

  /** Leaves out the power cut, because a killed local broker keeps its unsynced writes. */
  static Guarantees testableAmong(List<AvailabilityGuarantee> declared) {
    return new Guarantees(
        declared.stream().filter(each -> each.domain() != FailureDomain.POWER).toList());
  }

  /**
   * Returns the description of the first declared guarantee that covers the simultaneous failure of
   * the given pods. A guarantee that tolerates n failures covers any n pods. It also covers the
   * pods that the model places on the n failed Kubernetes nodes or zones.
   */
  Optional<String> findCoveringGuarantee(
      Capability promise, List<String> pods, AvailabilityPredictor model) {
    return declaredGuarantees.stream()
        .filter(each -> each.capability() == promise)
        .filter(each ->
            each.toleratedFailures() >= pods.size() || model.podsToKill(each).containsAll(pods))
        .map(Guarantees::describe)
        .findFirst();
  }

  /** Describes each guarantee that the rehearsal cannot test. */
  List<String> untestedGuarantees(AvailabilityPredictor model) {
    List<String> untried = new ArrayList<>();
    for (AvailabilityGuarantee each : declaredGuarantees) {
      if (each.capability() != Capability.DURABILITY
          && model.smallestFailure(each).isEmpty()) {
        untried.add(
            "the guarantee \"%s\", because the manifests do not show which pods a %s failure would stop"
                .formatted(describe(each), each.domain().displayName()));
      }
    }
    return untried;
  }

  /** Formats a guarantee, for example {@code writes: 1 node failure}. */
  static String describe(AvailabilityGuarantee guarantee) {
    return guarantee.capability().displayName() + ": "
        + NumberFormat.countWithNoun(
            guarantee.toleratedFailures(), guarantee.domain().displayName() + " failure");
  }
}
