package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.proof.AffectedComponent;
import io.github.kafkak3s.lint.proof.FailureType;
import io.github.kafkak3s.lint.proof.MinimalFailure;
import io.github.kafkak3s.lint.proof.PowerCut;
import io.github.kafkak3s.lint.proof.Premise;
import io.github.kafkak3s.lint.proof.PremiseResult;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.nodes.Readiness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * Formats a cluster's fault-tolerance proof for the console. The headline gives the number of
 * failures that the cluster survives, and the following lines list the smallest failures that break
 * it.
 */
public final class ProofText {
  private static final String INDENT = "  ";

  private static final String UNKNOWN_NODES_CAVEAT =
      ". To also check the loss of Kubernetes nodes, describe them with an option such as -Dkafka-k3s.nodes=servers=1,agents=2";

  private final Proof proof;
  private final String prefix;
  private final List<String> lines = new ArrayList<>();

  private ProofText(Proof proof, String prefix) {
    this.proof = proof;
    this.prefix = prefix;
  }

  /** Returns the lines of a proof. The first line is a self-contained summary. */
  public static List<String> lines(Proof proof) {
    return lines(proof, "");
  }

  /**
   * Returns the lines of a proof.
   *
   * @param prefix the path that is prepended to file names, which is empty or ends with {@code /}
   */
  public static List<String> lines(Proof proof, String prefix) {
    ProofText text = new ProofText(proof, prefix);
    text.lines.add(
        Texts.escapeInvisible(text.headline() + text.exemptTopics() + text.ignoredFlushInterval()));
    if (proof.unprovableReason().isEmpty() && proof.blockers().isEmpty()) {
      boolean isProved = proof.findUnmetPremise().isEmpty();
      if (isProved && text.toleratedFailures(FailureType.POD).orElse(0) > 0) {
        text.addColocatedPods();
        text.addPlannedDowntimeTolerance();
      }
      proof.describeFailures().forEach(text::addWrappedLine);
      if (isProved && text.toleratedFailures(FailureType.NODE).orElse(0) > 0) {
        new K3sCaveats(proof.k3s()).details().forEach(text::addWrappedLine);
      }
    }
    return List.copyOf(text.lines);
  }

  /**
   * Returns a caveat about node failures, or an empty string if none applies. The caller appends
   * the caveat to the headline only once, even if there are several clusters.
   */
  public static String headlineCaveat(Proof proof) {
    ProofText text = new ProofText(proof, "");
    OptionalInt nodes = text.toleratedFailures(FailureType.NODE);
    if (proof.findUnmetPremise().isPresent()
        || text.toleratedFailures(FailureType.POD).orElse(0) < 1
        || nodes.orElse(1) < 1) {
      return "";
    }
    return nodes.isEmpty() ? UNKNOWN_NODES_CAVEAT : ". " + new K3sCaveats(proof.k3s()).summary();
  }

  private String headline() {
    String cluster = "%s (%s)".formatted(proof.cluster(), describePodCounts());
    if (proof.blockers().isPresent()) {
      return cluster + " " + proof.blockers().get();
    }
    if (toleratedFailures(FailureType.POD).orElse(0) < 0) {
      return cluster + describeStartupFailure();
    }
    Optional<PremiseResult> unmet = proof.findUnmetPremise();
    if (unmet.isPresent()) {
      String verdict = unmet.get().status() == PremiseResult.Status.REFUTED
          ? " may not survive a failure"
          : ": lint cannot tell which failures it survives";
      return "%s%s, because %s. The proof requires that %s"
          .formatted(
              cluster,
              verdict,
              locatedReason(unmet.get()),
              unmet.get().premise().statement());
    }
    return cluster + " " + new SurvivalText(proof).describe() + assumptions() + sharedNodes();
  }

  private String assumptions() {
    return proof.assumptions().stream()
        .map(result -> ". This assumes that %s, although %s"
            .formatted(result.premise().statement(), locatedReason(result)))
        .collect(Collectors.joining());
  }

  /** Returns a sentence if the summary counts pods because some may share a Kubernetes node. */
  private String sharedNodes() {
    PremiseResult result = proof.premises().resultOf(Premise.SEPARATE_NODES);
    return result.isUnmet() && toleratedFailures(FailureType.NODE).isEmpty()
        ? ". It may not survive the loss of a node, because " + locatedReason(result)
        : "";
  }

  private String locatedReason(PremiseResult result) {
    SourceLocation location = result.location().orElseThrow();
    String line = location.line() == 0 ? "" : ":" + location.line();
    return "%s (%s%s)".formatted(result.reason(), location.fileWithPrefix(prefix), line);
  }

  private String exemptTopics() {
    if (proof.exemptions().isEmpty() || proof.blockers().isPresent()) {
      return "";
    }
    return ". The proof leaves out the exempt "
        + MinimalFailure.joinNames(List.copyOf(proof.exemptions().keySet()));
  }

  /**
   * Returns a sentence for the headline, or an empty string. It is not a finding, because it must
   * not fail a build with {@code failOn: info}.
   */
  private String ignoredFlushInterval() {
    return proof
        .powerCut()
        .flatMap(PowerCut::describeIgnoredInterval)
        .map(sentence -> ". " + sentence)
        .orElse("");
  }

  /** Formats the number of pods by role. */
  private String describePodCounts() {
    if (proof.unknownRolePods() > 0 && proof.brokers() + proof.controllers() == 0) {
      return NumberFormat.countWithNoun(proof.unknownRolePods(), "pod");
    }
    return NumberFormat.countWithNoun(proof.brokers(), "broker") + ", "
        + NumberFormat.countWithNoun(proof.controllers(), "controller")
        + (proof.unknownRolePods() == 0
            ? ""
            : ", " + NumberFormat.countWithNoun(proof.unknownRolePods(), "pod")
                + " of unknown role");
  }

  /** Describes why the cluster does not work even without failures. */
  private String describeStartupFailure() {
    AffectedComponent cause = findFirstFailure(FailureType.POD, 0).orElseThrow().cause();
    return cause.isQuorum()
        ? " cannot form a quorum"
        : " cannot create %s, because it has too few brokers for replication factor %s"
            .formatted(cause.description(), cause.replicas());
  }

  /**
   * Returns the first failure of the given type and size among the smallest failures that break
   * each guarantee.
   */
  private Optional<MinimalFailure> findFirstFailure(FailureType failure, int size) {
    return proof.smallestFailures().values().stream()
        .map(ofPromise -> ofPromise.get(failure))
        .filter(smallest -> smallest != null && smallest.size() == size)
        .findFirst();
  }

  /** Returns how many failures the cluster tolerates, or empty if unknown. */
  private OptionalInt toleratedFailures(FailureType failure) {
    int least = Integer.MAX_VALUE;
    for (Capability promise : Proof.SUMMARIZED) {
      Optional<MinimalFailure> smallest = proof.smallestFailure(promise, failure);
      if (smallest.isEmpty()) {
        return OptionalInt.empty();
      }
      least = Math.min(least, smallest.get().toleratedFailures());
    }
    return OptionalInt.of(least);
  }

  /**
   * Adds a line that lists the pods that may share a Kubernetes node, if losing one node can break
   * the cluster.
   */
  private void addColocatedPods() {
    findFirstFailure(FailureType.NODE, 1)
        .ifPresent(smallest -> addWrappedLine(
            MinimalFailure.joinNames(smallest.pods()) + " can run on the same node"));
  }

  /**
   * Adds lines that state how many more pods may fail during a rolling update or drain. Cases in
   * which the update or drain alone breaks the cluster are listed later.
   */
  private void addPlannedDowntimeTolerance() {
    OptionalInt update = toleratedFailures(FailureType.ROLL);
    OptionalInt drain = toleratedFailures(FailureType.DRAIN);
    if (update.equals(drain)) {
      addPlannedDowntimeTolerance("an update or a drain", update);
    } else {
      addPlannedDowntimeTolerance("an update", update);
      addPlannedDowntimeTolerance("a drain", drain);
    }
    if (proof.readiness() != Readiness.UNKNOWN) {
      addWrappedLine(
          "updates and drains wait until the replicas of a restarted broker are in sync");
    }
    if (proof.readiness() == Readiness.IN_SYNC_ONCE) {
      addWrappedLine(
          "a broker that is isolated, hangs or lags later stays ready, so a drain can stop a second one");
    } else if (proof.readiness() == Readiness.WHILE_CONNECTED) {
      addWrappedLine(
          "they also wait for an isolated or hung broker, but not for one that only lags");
    }
  }

  private void addPlannedDowntimeTolerance(String event, OptionalInt extraFailures) {
    if (extraFailures.orElse(-1) >= 0) {
      int number = extraFailures.getAsInt();
      String pods =
          number == 0 ? "no other pod" : number == 1 ? "one more pod" : number + " more pods";
      addWrappedLine("during " + event + " " + pods + " may fail");
    }
  }

  private void addWrappedLine(String text) {
    lines.addAll(UntrustedText.wordWrap(INDENT, 2 * INDENT.length(), text));
  }
}
