package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import java.util.Locale;

/** A type of failure that the fault-tolerance analysis counts. */
public enum FailureType {
  /** Simultaneous pod failures. */
  POD,
  /** Simultaneous failures of Kubernetes nodes, with all their pods. */
  NODE,
  /** Simultaneous failures of zones, with all their nodes. */
  ZONE,
  /**
   * Pod failures that occur during a rolling update, while every workload restarts as many pods as
   * its update strategy allows.
   */
  ROLL,
  /** Pod failures during a node drain that evicts as many pods as the disruption budgets allow. */
  DRAIN;

  /** Returns the failures that a guarantee counts. With a count of 0, the domain is irrelevant. */
  public static FailureType of(AvailabilityGuarantee guarantee) {
    if (guarantee.toleratedFailures() == 0) {
      return POD;
    }
    return guarantee.domain() == AvailabilityGuarantee.FailureDomain.NODE ? NODE : ZONE;
  }

  /** Returns the name used in reports. */
  public String reportName() {
    return name().toLowerCase(Locale.ROOT);
  }
}
