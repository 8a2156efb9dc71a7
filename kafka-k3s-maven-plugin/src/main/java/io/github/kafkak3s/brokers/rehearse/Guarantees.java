package io.github.kafkak3s.brokers.rehearse;

import io.github.kafkak3s.lint.report.NumberFormat;
import io.github.kafkak3s.manifests.Guarantee;
import io.github.kafkak3s.manifests.Guarantee.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The guarantees declared in kafka.yaml, and the implicit guarantees expected of every cluster. */
record Guarantees(List<Guarantee> declaredGuarantees) {
  /** The implicit guarantee for every cluster with more than one broker. */
  static final String ROLLING_UPDATE = "writes continue during a rolling update";

  /** The implicit guarantee that every cluster applies its topic replication settings. */
  static final String TOPIC_SETTINGS = "topics get the configured replicas and min.insync.replicas";

  /**
   * The implicit guarantee that acknowledged records survive, provided that no more disks are lost
   * than the availability model tolerates.
   */
  static final String NOTHING_LOST = "acknowledged records survive as long as enough disks do";

  /**
   * The implicit guarantee that existing replicas are not truncated to match the empty log of
   * another node.
   */
  static final String NOTHING_ERASED = "empty disks do not erase the data of other nodes";

  /**
   * Returns the description of the first declared guarantee that covers the simultaneous failure of
   * the given pods. A guarantee that tolerates n failures covers any n pods. It also covers the
   * pods that the model places on the n failed Kubernetes nodes or zones.
   */
  Optional<String> findCoveringGuarantee(Promise promise, List<String> pods, Expectation model) {
    return declaredGuarantees.stream()
        .filter(each -> each.promise() == promise)
        .filter(each -> each.failures() >= pods.size() || model.podsToKill(each).containsAll(pods))
        .map(Guarantees::describe)
        .findFirst();
  }

  /** Describes each guarantee that the rehearsal cannot test. */
  List<String> untestedGuarantees(Expectation model) {
    List<String> untried = new ArrayList<>();
    for (Guarantee each : declaredGuarantees) {
      if (each.promise() != Promise.DURABILITY && model.smallestFailure(each).isEmpty()) {
        untried.add("the guarantee %s: it is not known which pods a %s failure takes down"
            .formatted(describe(each), each.domain().displayName()));
      }
    }
    return untried;
  }

  /** Formats a guarantee, for example {@code writes: 1 node failure}. */
  static String describe(Guarantee guarantee) {
    return guarantee.promise().displayName() + ": "
        + NumberFormat.countWithNoun(
            guarantee.failures(), guarantee.domain().displayName() + " failure");
  }
}
