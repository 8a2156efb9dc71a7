package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.Locale;

/**
 * A fault-tolerance guarantee declared in kafka.yaml, such as "writes survive one node failure".
 *
 * @param capability the capability that must keep working
 * @param domain the unit that fails: a Kubernetes node, a zone, or the power of all nodes
 * @param toleratedFailures the number of simultaneous failures to tolerate, 0 or more
 * @param location the location of the guarantee in kafka.yaml
 */
public record AvailabilityGuarantee(
    Capability capability, FailureDomain domain, int toleratedFailures, SourceLocation location) {
  /** Returns the field of kafka.yaml, such as {@code guarantees.writes.nodeFailures}. */
  public String fieldPath() {
    return domain == FailureDomain.POWER
        ? "guarantees.durability.powerCut"
        : "guarantees.%s.%sFailures".formatted(capability.displayName(), domain.displayName());
  }

  /** A capability of the cluster that a guarantee can cover. */
  public enum Capability {
    /** Writes with acks=all are acknowledged. */
    WRITES,
    /** Every partition has a leader that can be read from. */
    READS,
    /** Acknowledged records survive even if the disks of the failed nodes are lost. */
    DURABILITY,
    /**
     * The controller quorum keeps its majority, so leader elections, topic creation and broker
     * registration work.
     */
    CONTROL;

    /** Returns the name used in kafka.yaml and in reports. */
    public String displayName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A failure domain: a set of resources that fail together. */
  public enum FailureDomain {
    /** A Kubernetes node and all pods on it. */
    NODE,
    /** An availability zone and all Kubernetes nodes in it. */
    ZONE,
    /** The power of all Kubernetes nodes, which keep their disks. Only durability has it. */
    POWER;

    /** Returns the name used in messages. */
    public String displayName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
