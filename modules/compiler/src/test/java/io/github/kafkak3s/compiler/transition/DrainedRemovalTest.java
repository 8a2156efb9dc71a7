package io.github.kafkak3s.compiler.transition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.render.AcceptedChanges;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that {@code check} and the admission policy let a broker leave only if its drain is
 * deployed. A drain and a removal that are pushed together, or squashed, skip the drain's bundle.
 */
class DrainedRemovalTest {
  private static final String HEADER = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka}
      spec:
        version: 4.3.1
        validatingAdmissionPolicy: true
        nodePools:
      """;

  private static final String COMBINED = pool("kafka", "broker, controller", 3, 0);
  private static final String FOUR_BROKERS = COMBINED + pool("more", "broker", 1, 100);
  private static final String FIVE_BROKERS = COMBINED + pool("more", "broker", 2, 100);

  private final AdmissionSimulator server = new AdmissionSimulator();
  private final Map<String, Boolean> expectedDecisions = new TreeMap<>();

  @Test
  void allowsRemovalOnlyAfterDeployedDrain() throws Exception {
    expectOnlySeparatePushes(
        "lower replicas", generate(FIVE_BROKERS), FIVE_BROKERS, "kafka-more-1", FOUR_BROKERS);
    expectOnlySeparatePushes(
        "removed pool", generate(FOUR_BROKERS), FOUR_BROKERS, "kafka-more-0", COMBINED);
    expectOnlySeparatePushes(
        "older policy",
        withSecondPolicy(FOUR_BROKERS, generate(FOUR_BROKERS)),
        FOUR_BROKERS,
        "kafka-more-0",
        COMBINED);
    String brokers = pool("more", "broker", 3, 100);
    expectOnlySeparatePushes(
        "removed role",
        generate(COMBINED + brokers),
        COMBINED + brokers,
        "kafka-0, kafka-1, kafka-2",
        pool("kafka", "controller", 3, 0) + brokers);
    String five = pool("kafka", "broker, controller", 5, 0);
    expectOnlySeparatePushes(
        "removed voters",
        generate(five, generate(COMBINED)),
        five,
        "kafka-3, kafka-4",
        COMBINED,
        "KK9504");
    assertPolicyDecisions();
  }

  @Test
  void requiresTheDeployedDrainToCoverTheRemovedBrokers() throws Exception {
    Bundle running = generate(FIVE_BROKERS);
    Bundle oneDraining = generate(FIVE_BROKERS + drain("kafka-more-1"), running);
    Bundle bothDraining = generate(FIVE_BROKERS + drain("kafka-more-0, kafka-more-1"), oneDraining);
    Bundle removed = generate(COMBINED, bothDraining);
    expectPush("partial drain", oneDraining, removed, false);
    expectPush("cancelled drain", generate(FIVE_BROKERS, bothDraining), removed, false);
    String stopped = FIVE_BROKERS + drain("kafka-more-0, kafka-more-1") + "  stopped: true\n";
    expectPush("stopped cluster", generate(stopped, running), removed, false);

    // After a rejected push, the user deploys the drain by reverting the removal.
    expectPush("recovery", running, bothDraining, true);
    expectPush("accepted", running, generate(COMBINED, running, "KK9505"), true);
    expectPush(
        "accepted with its drain", running, generate(COMBINED, bothDraining, "KK9505"), true);
    assertPolicyDecisions();
  }

  /** Follows the help for a refused change of the last pool's storage, without accepting a rule. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      broker, controller | 3 | size: 10Gi, volumes: 2
      broker, controller | 1 | size: 10Gi, volumes: 2
      broker, controller | 3 | size: 5Gi
      broker, controller | 1 | size: 10Gi, class: longhorn
      broker             | 1 | size: 10Gi, volumes: 2
      broker             | 3 | size: 10Gi, volumes: 2
      """)
  void helpForRefusedStorageLeadsToNewVolumes(String roles, int replicas, String storage)
      throws Exception {
    boolean isCombined = roles.contains("controller");
    String controllers = pool("kafka", "controller", replicas, 0);
    String others = isCombined ? "" : controllers;
    String old = isCombined ? pool("kafka", roles, replicas, 0) : pool("old", roles, replicas, 50);
    Bundle running = generate(others + old);
    Bundle refused = compile(others + old.replace("size: 10Gi", storage), commit(running.files()));
    Findings findings = new Findings();
    Transitions.compareBundles(commit(running.files()), List.of(refused), Set.of(), findings);
    String help = findings.sorted().stream().map(Finding::help).toList().toString();
    Matcher steps = Pattern.compile(
            "\"roles: \\[broker]\" and \"replicas: (\\d+)\".*\"drain: \\[(.*?)]\".*"
                + (isCombined ? "\"roles: \\[controller]\"" : "remove the old pool"))
        .matcher(help);
    assertTrue(steps.find(), help);

    String added =
        pool("new", "broker", Integer.parseInt(steps.group(1)), 100).replace("size: 10Gi", storage)
            + (help.contains("podDisruptionBudget: 1") ? "  podDisruptionBudget: 1\n" : "");
    Bundle both = generate(others + old + added, running);
    expectPush("added", running, both, true);
    expectOnlySeparatePushes(
        "moved", both, others + old + added, steps.group(2), controllers + added);
    assertPolicyDecisions();
  }

  @Test
  void drainDoesNotAllowRemovingVoters() throws Exception {
    Bundle three = generate(COMBINED);
    String five = pool("kafka", "broker, controller", 5, 0);
    Bundle draining = generate(five + drain("kafka-3, kafka-4"), generate(five, three));
    expectPush("reverted scale-up", draining, three, false);
    assertPolicyDecisions();
  }

  @Test
  void finishesDrainThatAnOlderPluginBegan() throws Exception {
    Bundle running = withSecondPolicy(FOUR_BROKERS, generate(FOUR_BROKERS));
    String draining = FOUR_BROKERS + drain("kafka-more-0");
    Bundle drained = withSecondPolicy(draining, generate(draining, running));
    assertEquals(drained.files(), generate(draining, drained).files());

    Bundle removed = generate(COMBINED, drained);
    assertEquals(removed.files(), generate(COMBINED, removed).files());
    assertEquals(List.of("KK9505"), errorsOfCheck(running, removed));
    expectPush("removal", drained, removed, true);
    assertPolicyDecisions();
  }

  @Test
  void readsRuleThatSquashedCommitsAcceptTwice() {
    assertEquals(Set.of("KK9505"), AcceptedChanges.newlyAcceptedIds("", "KK9505 KK9505"));
  }

  private void expectOnlySeparatePushes(
      String name, Bundle running, String pools, String pods, String remaining, String... accepted)
      throws IOException {
    Bundle draining = generate(pools + drain(pods), running);
    Bundle removed = generate(remaining, draining, accepted);
    expectPush(name + " drained", running, draining, true);
    expectPush(name + " afterwards", draining, removed, true);
    assertEquals(List.of("KK9505"), errorsOfCheck(running, removed), name);
    expectPush(name + " together", running, removed, false);
  }

  /**
   * Asserts the result of {@code check} and of the prediction that {@code status} uses, and submits
   * the push to the API server. Updates meet the deployed policy first. Argo CD then applies the
   * new policy even if other objects were rejected, retries the updates, and prunes.
   */
  private void expectPush(String name, Bundle deployed, Bundle pushed, boolean isAllowed)
      throws IOException {
    assertEquals(isAllowed, errorsOfCheck(deployed, pushed).isEmpty(), name);
    assertEquals(
        isAllowed,
        AcceptedChanges.rejectionReason(annotationsOf(deployed), annotationsOf(pushed))
            .isEmpty(),
        name);
    expectedDecisions.put(name, isAllowed);
    server.install(List.of(deployed));
    server.addBundleUpdateRequests(name + ", deployed policy", deployed, pushed);
    server.install(List.of(pushed));
    server.addBundleUpdateRequests(name + ", new policy", deployed, pushed);
    Map<String, Map<String, Object>> pruned = AdmissionSimulator.parseObjects(deployed);
    pruned.keySet().removeAll(AdmissionSimulator.parseObjects(pushed).keySet());
    pruned.forEach((id, object) -> {
      if (id.matches("StatefulSet/.*|ConfigMap/.*-config")) {
        server.addDeleteRequest(name + ", prune " + id, object);
      }
    });
  }

  /** Asserts that the policy allows either every request of a push or none. */
  private void assertPolicyDecisions() throws Exception {
    Set<String> pushes = new TreeSet<>();
    server.evaluateRequests().forEach((request, decision) -> {
      String push = request.substring(0, request.indexOf(','));
      if (!request.endsWith("Namespace")) {
        pushes.add(push);
        assertEquals(
            expectedDecisions.get(push), decision.equals("allowed"), request + ": " + decision);
        assertTrue(decision.matches("allowed|.*Kafka cluster kafka.*"), decision);
      }
    });
    assertEquals(expectedDecisions.keySet(), pushes);
  }

  private static Map<String, String> annotationsOf(Bundle bundle) {
    Map<String, String> annotations = new LinkedHashMap<>();
    Object set = AdmissionSimulator.parseObjects(bundle).get("StatefulSet/kafka");
    ((Map<?, ?>) YamlTrees.valueAt(set, "metadata", "annotations"))
        .forEach((key, value) -> annotations.put(key.toString(), value.toString()));
    return annotations;
  }

  /** Returns the bundle as a plugin with the second version of the policy generated it. */
  private static Bundle withSecondPolicy(String pools, Bundle bundle) throws IOException {
    Map<String, String> files = new TreeMap<>(bundle.files());
    files.replaceAll(
        (name, text) -> text.replaceAll("(?m)^.*kafka-k3s/(brokers|controllers|draining).*\n", ""));
    Bundle older = compile(pools, commit(files));
    assertFalse(older.files().toString().contains("kafka-k3s/brokers"));
    return older;
  }

  private static Bundle generate(String pools) throws IOException {
    return compile(pools, commit(Map.of()));
  }

  /** Compiles a change as the {@code generate} goal does, which must not reject it. */
  private static Bundle generate(String pools, Bundle previous, String... accepted)
      throws IOException {
    CommittedBundles committed = commit(previous.files());
    Findings findings = new Findings();
    BundleChanges changes = Transitions.compareBundles(
        committed, List.of(compile(pools, committed)), Set.of(accepted), findings);
    assertFalse(findings.hasErrors(), () -> findings.sorted().toString());
    return compile(pools, committed, CompileOptions.NONE.accepting(changes.acceptedRuleIds()));
  }

  private static List<String> errorsOfCheck(Bundle base, Bundle head) throws IOException {
    Findings findings = new Findings();
    Transitions.compareBundles(commit(base.files()), List.of(head), Set.of(), findings);
    return findings.sorted().stream()
        .filter(finding -> finding.severity() == Severity.ERROR)
        .map(finding -> finding.rule().id())
        .toList();
  }

  private static Bundle compile(String pools, CommittedBundles committed) throws IOException {
    return compile(pools, committed, CompileOptions.NONE);
  }

  private static Bundle compile(String pools, CommittedBundles committed, CompileOptions options)
      throws IOException {
    Path project = createDirectory();
    Path file = Files.writeString(project.resolve("kafka.yaml"), HEADER + pools);
    Findings findings = new Findings();
    return KafkaCompiler.compile(new SourceFiles(project, file), committed, options, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()))
        .bundles()
        .get(0);
  }

  private static CommittedBundles commit(Map<String, String> files) throws IOException {
    Path output = createDirectory();
    CaseFiles.replaceContents(output.resolve("kafka"), files);
    return CommittedBundles.of(output, "deploy");
  }

  private static Path createDirectory() throws IOException {
    return Files.createDirectory(Jimfs.newFileSystem(Configuration.unix()).getPath("/project"));
  }

  private static String pool(String name, String roles, int replicas, int firstNodeId) {
    return "    %s: {roles: [%s], replicas: %s, firstNodeId: %s, storage: {size: 10Gi}}\n"
        .formatted(name, roles, replicas, firstNodeId);
  }

  private static String drain(String pods) {
    return "  drain: [" + pods + "]\n";
  }
}
