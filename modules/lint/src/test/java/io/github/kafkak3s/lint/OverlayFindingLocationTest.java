package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.report.LintConsole;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a finding about a value from a Kustomize overlay points at the line that sets the
 * value, or names the overlay.
 */
class OverlayFindingLocationTest {
  private static final String LIVE_KUSTOMIZATION = "overlays/live/kustomization.yaml";
  private static final String BASE_MANIFESTS = """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
      spec:
        replicas: 1
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            terminationGracePeriodSeconds: 120
            containers:
            - name: kafka
              image: apache/kafka:4.1.1
              env:
              - name: KAFKA_NODE_ID
                value: "0"
              - name: KAFKA_PROCESS_ROLES
                value: broker,controller
              - name: KAFKA_CONTROLLER_QUORUM_VOTERS
                value: 0@localhost:9093
              - name: KAFKA_HEAP_OPTS
                value: -Xmx512m
              - name: KAFKA_LOG_DIRS
                value: /data/logs
              resources:
                limits:
                  memory: 1Gi
              volumeMounts:
              - name: data
                mountPath: /data
        volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
      """;

  /**
   * A baseline written by an older version of the plugin, whose findings pointed at the value in
   * the Kustomize base.
   */
  private static final String LEGACY_BASELINE = """
      46fbfca8a50a5e84de53032ae6273603 ./ KK2105 apps StatefulSet kafka /spec/replicas
      dd7a4ee564adfac0ad3185cd6c57a47b ./ KK7005 apps StatefulSet kafka
      """;

  @TempDir
  private Path directory;

  private List<Finding> lint(Map<String, String> texts, String... rules) throws IOException {
    return lint(texts, Baseline.empty(), rules).findings();
  }

  private LintReport lint(Map<String, String> texts, Baseline baseline, String... rules)
      throws IOException {
    Map<String, String> all = new TreeMap<>(texts);
    all.putIfAbsent("base/kafka.yaml", BASE_MANIFESTS);
    all.put("base/kustomization.yaml", "resources: [kafka.yaml]\n");
    for (Map.Entry<String, String> text : all.entrySet()) {
      Path file = directory.resolve(text.getKey());
      Files.createDirectories(file.getParent());
      Files.writeString(file, text.getValue());
    }
    Collection<RegisteredRule> asked = Bundles.rulesWithIds(rules);
    LintRun run = new LintRun(asked, LocalDate.of(2027, 1, 31), baseline, false);
    for (ManifestSet set : ManifestReader.readBundles(directory, "", new Findings())) {
      ManifestModel bundle = ManifestModel.of(set, LintContext.NONE, new OptionCatalogues());
      Bundles.lint(run, new LintInput(bundle, List.of()), LintSettings.DEFAULT);
    }
    return run.finish(LintSettings.DEFAULT);
  }

  private static List<String> formatFindings(List<Finding> findings) {
    return findings.stream()
        .map(finding -> finding.location() + " " + finding.rule().id())
        .toList();
  }

  private List<String> shortGracePeriodFindings(String kustomization) throws IOException {
    return formatFindings(
        lint(Map.of(LIVE_KUSTOMIZATION, "resources: [../../base]\n" + kustomization), "KK7004"));
  }

  @Test
  void pointsAtPatchThatSetsValue() throws IOException {
    assertEquals(List.of(LIVE_KUSTOMIZATION + ":8:7 KK7004"), shortGracePeriodFindings("""
        patches:
        - patch: |-
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: kafka}
            spec: {template: {spec: {
              terminationGracePeriodSeconds: 5}}}
        """));
    assertEquals(List.of(LIVE_KUSTOMIZATION + ":6:13 KK7004"), shortGracePeriodFindings("""
        patchesJson6902:
        - target: {version: v1, group: apps, kind: StatefulSet, name: kafka}
          patch: |-
            - op: replace
              path: /spec/template/spec/terminationGracePeriodSeconds
              value: 5
        """));
    assertEquals(List.of(LIVE_KUSTOMIZATION + ":6:11 KK7004"), shortGracePeriodFindings("""
        patchesStrategicMerge:
        - |-
          {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kafka}, spec: {
           template: {
           spec: {terminationGracePeriodSeconds: 5}}}}
        """));
  }

  @Test
  void pointsAtPatchInComponent() throws IOException {
    Map<String, String> texts = Map.of(
        LIVE_KUSTOMIZATION,
        "resources: [../../base]\ncomponents: [../../quick]\n",
        "quick/kustomization.yaml",
        """
        apiVersion: kustomize.config.k8s.io/v1alpha1
        kind: Component
        patches: [{path: grace.yaml}]
        """,
        "quick/grace.yaml",
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: kafka}
        spec:
          template:
            spec:
              terminationGracePeriodSeconds: 5
        """);
    assertEquals(List.of("quick/grace.yaml:7:7 KK7004"), formatFindings(lint(texts, "KK7004")));
  }

  private static Map<String, String> overlayWithPatch(String file, String spec) {
    return Map.of(
        LIVE_KUSTOMIZATION,
        "resources: [../../base]\npatches: [{path: " + file + "}]\n",
        "overlays/live/" + file,
        "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: kafka}\nspec:\n" + spec);
  }

  @Test
  void pointsAtPatchedEnvironmentVariable() throws IOException {
    String env = """
          replicas: 3
          template:
            spec:
              containers:
              - name: kafka
                env:
                - name: KAFKA_LOG_DIRS
                  value: /tmp/logs
                - name: KAFKA_HEAP_OPTS
                  value: -Xmx2g
        """;
    assertEquals(
        List.of("overlays/live/env.yaml:11:11 KK2118", "overlays/live/env.yaml:14:18 KK7010"),
        formatFindings(lint(overlayWithPatch("env.yaml", env), "KK2118", "KK7010")));
  }

  @Test
  void pointsAtImagesAndReplicasInKustomization() throws IOException {
    String text = """
        resources: [../../base]
        images:
        - {name: apache/kafka, newTag: latest}
        replicas:
        - name: kafka
          count: 2
        """;
    assertEquals(
        List.of(LIVE_KUSTOMIZATION + ":3:32 KK9001", LIVE_KUSTOMIZATION + ":6:3 KK2105"),
        formatFindings(lint(Map.of(LIVE_KUSTOMIZATION, text), "KK2105", "KK9001")));
  }

  @Test
  void namesOverlayWhenOnlyBuiltOutputHasProblem() throws IOException {
    List<Finding> found =
        lint(overlayWithPatch("more.yaml", "  replicas: 2\n"), "KK2101", "KK7003");
    assertEquals(
        List.of("base/kafka.yaml:13:7 KK7003", "base/kafka.yaml:17:11 KK2101"),
        formatFindings(found));
    assertEquals(
        "the pods of StatefulSet \"kafka\" have no readiness probe",
        found.get(0).message());
    assertEquals(
        "the pods kafka-0 and kafka-1 both have the node id 0 (in the output of the kustomization in overlays/live)",
        found.get(1).message());
  }

  @Test
  void treatsYesAndOffAsStrings() throws IOException {
    String base = BASE_MANIFESTS
        .replace("value: -Xmx512m", "value: off")
        .replace("terminationGracePeriodSeconds: 120", "hostNetwork: yes");
    Map<String, String> texts =
        Map.of("base/kafka.yaml", base, LIVE_KUSTOMIZATION, "resources: [../../base]\n");
    assertEquals(List.of("base/kafka.yaml:12:20 KK1004"), formatFindings(lint(texts, "KK1004")));
  }

  @Test
  void omitsOverlayFromMessageWhenItOnlyRenames() throws IOException {
    Map<String, String> texts = Map.of(
        "overlays/dev/kustomization.yaml",
        "resources: [../../base]\nnamespace: kafka\nnamePrefix: dev-\n",
        LIVE_KUSTOMIZATION,
        "resources: [../../base]\nnamespace: live\n");
    List<Finding> found = lint(texts, "KK7003", "KK9001");
    assertEquals(2, found.size(), found.toString());
    found.forEach(each -> assertTrue(!each.message().contains("in the output of"), each.message()));
  }

  @Test
  void reportsEachObjectThatOnePatchChanges() throws IOException {
    String second = BASE_MANIFESTS.replace("name: kafka\nspec", "name: other\nspec");
    Map<String, String> texts =
        Map.of("base/kafka.yaml", BASE_MANIFESTS + "---\n" + second, LIVE_KUSTOMIZATION, """
        resources: [../../base]
        patches:
        - target: {kind: StatefulSet}
          patch: |-
            - op: replace
              path: /spec/template/spec/terminationGracePeriodSeconds
              value: 5
        """);
    assertEquals(
        List.of("apps StatefulSet kafka", "apps StatefulSet other"),
        lint(texts, "KK7004").stream().map(each -> each.identity().object()).toList());
  }

  @Test
  void reportsEachPatchedObjectWhenRuleChecksWholeBundle() throws IOException {
    String service = """
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: %s}
        spec: {type: NodePort, selector: {app: kafka}, ports: [{port: 9092, nodePort: 0}]}
        """;
    String base = BASE_MANIFESTS + service.formatted("a") + service.formatted("b");
    Map<String, String> texts = Map.of("base/kafka.yaml", base, LIVE_KUSTOMIZATION, """
        resources: [../../base]
        patches:
        - target: {kind: Service}
          patch: |-
            - {op: replace, path: /spec/ports/0/nodePort, value: 80}
        """);
    List<Finding> found = lint(texts, "KK5010");
    assertEquals(2, found.size(), found.toString());
  }

  /**
   * Returns the objects of a rule's findings after one JSON patch changes all objects of a kind.
   */
  private List<String> patchedObjectsWithFindings(
      String rule, String objects, String kind, String operation) throws IOException {
    String kustomization = """
        resources: [../../base]
        patches:
        - target: {kind: %s}
          patch: |-
            - %s
        """.formatted(kind, operation);
    Map<String, String> texts =
        Map.of("base/kafka.yaml", BASE_MANIFESTS + objects, LIVE_KUSTOMIZATION, kustomization);
    return lint(texts, rule).stream()
        .map(each -> each.identity().object())
        .sorted()
        .toList();
  }

  @Test
  void reportsEachPatchedSecret() throws IOException {
    String secret = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: %s}\ndata: {key: eA==}\n";
    assertEquals(
        List.of("Secret a", "Secret b"),
        patchedObjectsWithFindings(
            "KK1001",
            secret.formatted("a") + secret.formatted("b"),
            "Secret",
            "{op: replace, path: /data/key, value: '!'}"));
  }

  @Test
  void reportsEachPatchedConfigMap() throws IOException {
    String configMap =
        "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\ndata: {kafka.password: ''}\n";
    assertEquals(
        List.of("ConfigMap a", "ConfigMap b"),
        patchedObjectsWithFindings(
            "KK8016",
            configMap.formatted("a") + configMap.formatted("b"),
            "ConfigMap",
            "{op: replace, path: /data/kafka.password, value: hunter2}"));
  }

  @Test
  void reportsEachPatchedStatefulSetWhenRuleChecksCluster() throws IOException {
    String other = "---\n" + BASE_MANIFESTS.replace("name: kafka\nspec", "name: other\nspec");
    assertEquals(
        List.of("apps StatefulSet kafka", "apps StatefulSet other"),
        patchedObjectsWithFindings(
            "KK2105", other, "StatefulSet", "{op: replace, path: /spec/replicas, value: 3}"));
  }

  @Test
  void reportsOnlyPatchedObjectThatHasProblem() throws IOException {
    String other = "---\n"
        + BASE_MANIFESTS
            .replace("name: kafka\nspec", "name: other\nspec")
            .replace("app: kafka", "app: other");
    assertEquals(
        List.of("apps StatefulSet kafka"),
        patchedObjectsWithFindings(
            "KK1006",
            other,
            "StatefulSet",
            "{op: replace, path: /spec/selector, value: {matchLabels: {app: other}}}"));
  }

  @Test
  void marksOnlyFindingsInSecretsForMasking() throws IOException {
    String secret = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: s}\ndata: {a: '!'}\n";
    LintReport report = lint(
        Map.of("base/kafka.yaml", BASE_MANIFESTS + secret), Baseline.empty(), "KK1001", "KK7003");
    assertEquals(2, report.findings().size(), report.findings().toString());
    assertEquals(
        List.of("Secret s"),
        report.findings().stream()
            .map(Finding::identity)
            .filter(Finding.Identity::isInSecret)
            .map(Finding.Identity::object)
            .toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- {op: add, path: /data/b, value: 'hunter2!'}",
        "- {op: replace, path: /data/a, value: 'hunter2!'}",
        "- {op: add, path: /unknown, value: hunter2}",
        "- {op: replace, path: /stringData/b, value: hunter2}",
        "[{\"op\": \"test\", \"value\": \"hunter2\", \"path\": \"/data/a\"}]",
        "- {op: test, path: /data/a, value: hunter2}",
        "{apiVersion: v1, kind: Secret, metadata: {name: s}, data: {b: 'hunter2!'}}",
        "{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {b: [hunter2]}}"
      })
  void masksValuesInInlinePatchOfSecret(String patch) throws IOException {
    String secret = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: s}\ndata: {a: eA==}\n";
    String kustomization =
        "resources: [../../base]\npatches:\n- target: {kind: Secret}\n  patch: |-\n    " + patch
            + "\n";
    Map<String, String> texts =
        Map.of("base/kafka.yaml", BASE_MANIFESTS + secret, LIVE_KUSTOMIZATION, kustomization);
    String[] rules =
        RegisteredRule.all().stream().map(each -> each.rule().id()).toArray(String[]::new);
    LintReport report = lint(texts, Baseline.empty(), rules);
    String console = new LintConsole(
            report, "", file -> Optional.ofNullable(texts.get(file)), true, "")
        .lines()
        .toString();
    assertTrue(console.contains(LIVE_KUSTOMIZATION + ":"), console);
    assertFalse(console.contains("hunter2"), console);
  }

  @Test
  void namesExpectedAndActualTypeOfKustomizationField() throws IOException {
    String fields = "resources: [../../base]\nnamePrefix: yes\n";
    assertEquals(
        List.of("namePrefix of the kustomization must be a string, not a boolean"),
        lint(Map.of(LIVE_KUSTOMIZATION, fields), "KK9005").stream()
            .map(Finding::message)
            .toList());
  }

  @Test
  void honoursBaselineAndIgnoreCommentsFromBase() throws IOException {
    Map<String, String> texts = new TreeMap<>(overlayWithPatch("more.yaml", "  replicas: 2\n"));
    LintReport report =
        lint(texts, Baseline.parse("baseline.txt", LEGACY_BASELINE, "./"), "KK2105", "KK7005");
    assertEquals(List.of(), formatFindings(report.findings()));
    assertEquals(2, report.baselined());
    texts.put(
        "base/kafka.yaml",
        BASE_MANIFESTS.replace("replicas: 1", "replicas: 1 # kafka-k3s:ignore KK2105 a test bed"));
    assertEquals(List.of(), formatFindings(lint(texts, "KK2105")));
  }
}
