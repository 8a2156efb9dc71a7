package io.github.kafkak3s.lint.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.proof.AffectedComponent;
import io.github.kafkak3s.lint.proof.FailureType;
import io.github.kafkak3s.lint.proof.K3sDependencies;
import io.github.kafkak3s.lint.proof.MinimalFailure;
import io.github.kafkak3s.lint.proof.Premise;
import io.github.kafkak3s.lint.proof.Premises;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.nodes.Readiness;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the console text of fault tolerance proofs. The expected text for golden bundles is stored
 * next to those bundles.
 */
class ProofTextTest {
  private static final String CLUSTER = "kafka/k (3 brokers, 3 controllers)";

  private static final String BOTH =
      ": writes continue, and no record that was written with acks=all is lost";

  /** Returns the headline for a cluster that survives the given number of failures of each type. */
  private static String headline(Map<FailureType, Integer> toleratedFailures) {
    return lines(toleratedFailures).get(0);
  }

  private static List<String> lines(Map<FailureType, Integer> toleratedFailures) {
    return ProofText.lines(proof(toleratedFailures));
  }

  private static String caveatFor(Map<FailureType, Integer> toleratedFailures) {
    return ProofText.headlineCaveat(proof(toleratedFailures));
  }

  private static Proof proof(Map<FailureType, Integer> toleratedFailures) {
    Map<FailureType, MinimalFailure> smallest = new EnumMap<>(FailureType.class);
    toleratedFailures.forEach((failure, number) -> smallest.put(
        failure,
        new MinimalFailure(
            number + 1,
            List.of(),
            Collections.nCopies(number + 1, List.of("k-0")),
            AffectedComponent.QUORUM)));
    Map<Capability, Map<FailureType, MinimalFailure>> breaks = new EnumMap<>(Capability.class);
    for (Capability promise : Capability.values()) {
      breaks.put(promise, smallest);
    }
    return new Proof(
        "f.yaml",
        "kafka/k",
        3,
        3,
        0,
        false,
        Readiness.UNKNOWN,
        false,
        "",
        Map.of(),
        K3sDependencies.UNKNOWN,
        Optional.empty(),
        Optional.empty(),
        new Premises(List.of()),
        Optional.empty(),
        breaks);
  }

  @Test
  void headlineStatesToleratedFailures() {
    assertEquals(
        CLUSTER + " survives the loss of any one node" + BOTH,
        headline(Map.of(FailureType.POD, 1, FailureType.NODE, 1, FailureType.ZONE, 0)));
    assertEquals(
        CLUSTER + " survives the loss of any 2 nodes, and of any one zone" + BOTH,
        headline(Map.of(FailureType.POD, 2, FailureType.NODE, 2, FailureType.ZONE, 1)));
    assertEquals(
        List.of(CLUSTER + " may not survive the loss of a node", "  k-0 can run on the same node"),
        lines(Map.of(FailureType.POD, 1, FailureType.NODE, 0)).subList(0, 2));
    assertEquals(
        CLUSTER + " does not survive the loss of a pod",
        headline(Map.of(FailureType.POD, 0, FailureType.ROLL, 0)));
    assertEquals(
        CLUSTER + " stops when a pod fails, and during each update",
        headline(Map.of(FailureType.POD, 0, FailureType.ROLL, -1)));
    assertEquals(CLUSTER + " cannot form a quorum", headline(Map.of(FailureType.POD, -1)));
  }

  @Test
  void printsOnlyHeadlineWhenClusterCannotStart() {
    Proof blocked = new Proof(
        "f.yaml",
        "k",
        3,
        0,
        0,
        false,
        Readiness.UNKNOWN,
        false,
        "",
        Map.of(),
        K3sDependencies.UNKNOWN,
        Optional.empty(),
        Optional.empty(),
        new Premises(List.of(Premise.WORKING_CLUSTER.refuted(
            "does not start (KK5001, KK5008)", SourceLocation.ofFile("f.yaml")))),
        Optional.empty(),
        Map.of());
    assertEquals(
        List.of("k (3 brokers, 0 controllers) does not start (KK5001, KK5008)"),
        ProofText.lines(blocked));
    assertEquals("", ProofText.headlineCaveat(blocked));
  }

  @Test
  void countsPodsWhoseRolesAreUnknown() {
    String gap =
        ": lint cannot tell which failures it survives, because why (f.yaml:7). The proof requires that the settings of every Kafka node are known";
    assertEquals("k (1 pod)" + gap, headlineWithUnknownRoles(0, 0, 1));
    assertEquals(
        "k (3 brokers, 0 controllers, 2 pods of unknown role)" + gap,
        headlineWithUnknownRoles(3, 0, 2));
  }

  private static String headlineWithUnknownRoles(int brokers, int controllers, int others) {
    return ProofText.lines(new Proof(
            "f.yaml",
            "k",
            brokers,
            controllers,
            others,
            false,
            Readiness.UNKNOWN,
            false,
            "",
            Map.of(),
            K3sDependencies.UNKNOWN,
            Optional.empty(),
            Optional.empty(),
            SampleReports.unknown(Premise.KNOWN_NODES, "why"),
            Optional.of("why"),
            Map.of()))
        .get(0);
  }

  @Test
  void statesToleranceDuringUpdateAndDrain() {
    Map<FailureType, Integer> survived =
        new EnumMap<>(Map.of(FailureType.POD, 2, FailureType.NODE, 2));
    survived.put(FailureType.ROLL, 1);
    survived.put(FailureType.DRAIN, 1);
    assertEquals(
        "  during an update or a drain one more pod may fail", lines(survived).get(1));
    survived.put(FailureType.DRAIN, 0);
    assertEquals(
        List.of(
            "  during an update one more pod may fail", "  during a drain no other pod may fail"),
        lines(survived).subList(1, 3));
  }

  @Test
  void statesAssumptionBehindHeadline() {
    assertTrue(caveatFor(Map.of(FailureType.POD, 1, FailureType.NODE, 1)).contains("CoreDNS"));
    assertTrue(
        caveatFor(Map.of(FailureType.POD, 1)).contains("-Dkafka-k3s.nodes=servers=1,agents=2"));
    assertEquals("", caveatFor(Map.of(FailureType.POD, 0, FailureType.NODE, 0)));
    assertEquals(
        "",
        ProofText.headlineCaveat(SampleReports.withEveryKindOfFinding().proofs().get(1)));
  }

  @Test
  void printsKnownResultsOfPartialProof() {
    List<String> lines =
        ProofText.lines(SampleReports.withEveryKindOfFinding().proofs().get(0));
    assertEquals(
        "kafka/k (2 brokers, 1 controller): lint cannot tell which failures it survives, because the script is unknown (f.yaml:7). The proof requires that the command that formats an empty disk is known",
        lines.get(0));
    assertTrue(
        lines.contains("  writes stop while an update restarts k-0 (__consumer_offsets)"),
        lines.toString());
  }

  @Test
  void explainsMissingProofInOneLine() {
    List<Proof> proofs = SampleReports.withEveryKindOfFinding().proofs();
    List<String> lines = ProofText.lines(proofs.get(1));
    assertEquals(1, lines.size());
    assertTrue(
        lines
            .get(0)
            .contains(": lint cannot tell which failures it survives, because no broker is known"),
        lines.get(0));
    assertTrue(
        proofs.stream()
            .flatMap(proof -> ProofText.lines(proof).stream())
            .noneMatch(line -> line.chars().anyMatch(Character::isISOControl)),
        "control characters from manifests are escaped");
  }
}
