package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.lint.proof.FailureType;
import io.github.kafkak3s.lint.proof.MinimalFailure;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.OptionalInt;

/**
 * Describes which failures a cluster's writes and records survive. Requires that the proof has
 * results for pod failures, and that the cluster works while nothing fails.
 */
record SurvivalText(Proof proof) {

  /**
   * The failures that a capability tolerates.
   *
   * @param nodes empty if the Kubernetes nodes are unknown
   */
  private record Tolerance(int pods, OptionalInt nodes, int zones) {
    boolean survivesAnything() {
      return pods > 0 && nodes.orElse(1) > 0;
    }

    Tolerance commonWith(Tolerance other) {
      OptionalInt commonNodes = nodes.isPresent() && other.nodes.isPresent()
          ? OptionalInt.of(Math.min(nodes.getAsInt(), other.nodes.getAsInt()))
          : OptionalInt.empty();
      return new Tolerance(Math.min(pods, other.pods), commonNodes, Math.min(zones, other.zones));
    }

    /** Returns a text such as {@code the loss of any one node, and of any one zone}. */
    String describe() {
      if (nodes.isEmpty()) {
        return "the loss of " + count(pods, FailureType.POD);
      }
      return "the loss of " + count(nodes.getAsInt(), FailureType.NODE)
          + (zones > 0 ? ", and of " + count(zones, FailureType.ZONE) : "");
    }

    private static String count(int number, FailureType failure) {
      return number == 1
          ? "any one " + failure.reportName()
          : "any " + number + " " + failure.reportName() + "s";
    }
  }

  /** Returns a verb phrase whose subject is the cluster. */
  String describe() {
    Tolerance writes = toleranceOf(Capability.WRITES);
    Tolerance records = toleranceOf(Capability.DURABILITY);
    if (writes.survivesAnything() && records.survivesAnything()) {
      Tolerance both = writes.commonWith(records);
      return "survives " + both.describe()
          + ": writes continue, and no record that was written with acks=all is lost"
          + describeSurplus("Writes", writes, both)
          + describeSurplus("Records", records, both);
    }
    if (writes.survivesAnything()) {
      return "keeps accepting writes after %s, but %s"
          .formatted(writes.describe(), describeLossOfRecords(records));
    }
    return describeOutage(writes)
        + (records.survivesAnything() ? ". Only its records survive " + records.describe() : "");
  }

  private static String describeSurplus(String subject, Tolerance own, Tolerance both) {
    return own.nodes().isPresent() == both.nodes().isPresent()
            && !own.describe().equals(both.describe())
        ? ". %s alone survive %s".formatted(subject, own.describe())
        : "";
  }

  private String describeLossOfRecords(Tolerance records) {
    return proof.describeFailure(
        Capability.DURABILITY, records.pods() == 0 ? FailureType.POD : FailureType.NODE);
  }

  private String describeOutage(Tolerance writes) {
    if (writes.pods() > 0) {
      return "may not survive the loss of a node";
    }
    return tolerated(Capability.WRITES, FailureType.ROLL).orElse(0) < 0
        ? "stops when a pod fails, and during each update"
        : "does not survive the loss of a pod";
  }

  private Tolerance toleranceOf(Capability capability) {
    return new Tolerance(
        tolerated(capability, FailureType.POD).orElseThrow(),
        tolerated(capability, FailureType.NODE),
        tolerated(capability, FailureType.ZONE).orElse(0));
  }

  private OptionalInt tolerated(Capability capability, FailureType failure) {
    return proof.smallestFailure(capability, failure).stream()
        .mapToInt(MinimalFailure::toleratedFailures)
        .findFirst();
  }
}
