package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.JsonWriter;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlWriter;
import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests variants of the hand-written sample manifests of {@code HandWrittenSample}. Equivalent
 * manifests must have the same findings regardless of formatting. Fixing one defect must remove its
 * finding and that finding's effects, and add no unexpected finding.
 */
class HandWrittenSampleVariantsTest {
  private static final String STATEFUL_SET = "kafka-statefulset.yaml";
  private static final String CONFIG_MAP = "kafka-configmap.yaml";
  private static final String SERVICE = "kafka-service.yaml";
  private static final String SECRET = "kafka-secrets.yaml";
  private static final String NAMESPACE = "kafka-namespace.yaml";

  private static SortedMap<String, String> readSampleManifests() throws IOException {
    return HandWrittenSample.read().texts();
  }

  /** Returns the sorted findings, each formatted as rule, severity, object and pointer. */
  private static List<String> lintFindings(Map<String, String> texts) {
    return Bundles.runRules(
            RegisteredRule.all(),
            Bundles.parse(texts, LintContext.NONE.withNodes(LintContext.placeholderNodes(1, 2))))
        .stream()
        .map(hit -> String.join(
            " ",
            hit.ruleId(),
            hit.finding().severity().label(),
            Fingerprint.objectIdOf(hit),
            Fingerprint.relativePointerOf(hit)))
        .sorted()
        .toList();
  }

  /** Returns a diff of two lists of findings, taking duplicates into account. */
  private static String diffFindings(List<String> expected, List<String> found) {
    List<String> missing = new ArrayList<>(expected);
    found.forEach(missing::remove);
    List<String> extra = new ArrayList<>(found);
    expected.forEach(extra::remove);
    return missing.stream().map(each -> "- " + each + "\n").collect(Collectors.joining())
        + extra.stream().map(each -> "+ " + each + "\n").collect(Collectors.joining());
  }

  private static void assertSameFindingsAsSeed(Map<String, String> texts) throws IOException {
    assertNotEquals(readSampleManifests(), texts);
    assertEquals("", diffFindings(lintFindings(readSampleManifests()), lintFindings(texts)));
  }

  private static Map<String, String> reformatSeedFiles(
      Function<YamlNode, String> formatter, String extension) throws IOException {
    Map<String, String> texts = new TreeMap<>();
    readSampleManifests()
        .forEach((file, text) -> texts.put(
            file.replace(".yaml", extension), formatter.apply(parseDocument(file, text))));
    return texts;
  }

  private static YamlNode parseDocument(String file, String text) {
    Findings faults = new Findings();
    YamlNode node =
        YamlReader.readSingleDocument(file, text, YamlLimits.MANIFESTS, faults).orElseThrow();
    assertEquals(List.of(), faults.sorted());
    return node;
  }

  @Test
  void sameFindingsWithWideIndentAndQuotes() throws IOException {
    assertSameFindingsAsSeed(reformatSeedFiles(YamlStyles::writeWideBlockStyle, ".yaml"));
  }

  @Test
  void sameFindingsInFlowStyle() throws IOException {
    assertSameFindingsAsSeed(
        reformatSeedFiles(node -> YamlStyles.toFlowStyle(node) + "\n", ".yml"));
  }

  @Test
  void sameFindingsInCanonicalForm() throws IOException {
    assertSameFindingsAsSeed(
        reformatSeedFiles(node -> YamlWriter.write(YamlStyles.toTree(node)), ".yaml"));
  }

  @Test
  void sameFindingsInJson() throws IOException {
    assertSameFindingsAsSeed(
        reformatSeedFiles(node -> JsonWriter.write(YamlStyles.toTree(node)), ".json"));
  }

  @Test
  void sameFindingsWithWindowsLineEndings() throws IOException {
    Map<String, String> texts = new TreeMap<>();
    readSampleManifests().forEach((file, text) -> texts.put(file, text.replace("\n", "\r\n")));
    assertSameFindingsAsSeed(texts);
  }

  @Test
  void sameFindingsWithFilesReordered() throws IOException {
    List<Map.Entry<String, String>> files =
        new ArrayList<>(readSampleManifests().entrySet());
    Map<String, String> texts = new TreeMap<>();
    for (int i = 0; i < files.size(); i++) {
      texts.put((files.size() - i) + "-" + files.get(i).getKey(), files.get(i).getValue());
    }
    assertSameFindingsAsSeed(texts);
  }

  @Test
  void sameFindingsWithComments() throws IOException {
    Map<String, String> texts = new TreeMap<>();
    readSampleManifests()
        .forEach((file, text) -> texts.put(
            file,
            "---\n# Source: kafka/templates/" + file + "\n# of release 1\n\n"
                + text.replace("spec:\n", "spec:\n  # as the chart has it\n")
                    .replace("image: busybox", "image: busybox # any will do")));
    assertSameFindingsAsSeed(texts);
  }

  @Test
  void sameFindingsInSingleFile() throws IOException {
    assertSameFindingsAsSeed(
        Map.of("kafka.yaml", String.join("---\n", readSampleManifests().values())));
  }

  @Test
  void sameFindingsInSingleFileWithWorkloadFirst() throws IOException {
    SortedMap<String, String> seed = readSampleManifests();
    assertSameFindingsAsSeed(Map.of(
        "all.yaml",
        Stream.of(STATEFUL_SET, NAMESPACE, SECRET, SERVICE, CONFIG_MAP)
            .map(file -> "# Source: chart/templates/" + file + "\n" + seed.get(file))
            .collect(Collectors.joining("---\n", "---\n", ""))));
  }

  @Test
  void sameFindingsInKubernetesList() throws IOException {
    Map<String, Object> list = new LinkedHashMap<>();
    list.put("apiVersion", "v1");
    list.put("kind", "List");
    List<Object> items = new ArrayList<>();
    readSampleManifests()
        .forEach((file, text) -> items.add(YamlStyles.toTree(parseDocument(file, text))));
    list.put("items", items);
    assertSameFindingsAsSeed(Map.of("kafka.yaml", YamlWriter.write(list)));
    assertSameFindingsAsSeed(Map.of("kafka.json", JsonWriter.write(list)));
  }

  /**
   * Renames all objects. The caller chooses the Service name, because that name determines whether
   * the image reads the environment variables that Kubernetes injects for the Service.
   */
  private static String renameObjects(String text, String service) {
    return text.replaceAll("kafka-(\\d)\\.kafka:", "events-$1." + service + ":")
        .replace("namespace: kafka", "namespace: streaming")
        .replace("serviceName: kafka", "serviceName: " + service)
        .replace("secretName: kafka-secrets", "secretName: tls")
        .replace("name: kafka-secrets-data", "name: copied")
        .replace("name: kafka-secrets", "name: tls")
        .replace("name: copy-kafka-secrets", "name: prepare")
        .replace("name: kafka-config", "name: settings")
        .replace("- name: data", "- name: log")
        .replace("name: config", "name: options")
        .replace("      name: data", "      name: log")
        .replace("app: kafka", "app: events")
        .replace("- kafka\n", "- events\n");
  }

  private static Map<String, String> renameObjects(String service) throws IOException {
    Map<String, String> texts = new TreeMap<>();
    readSampleManifests().forEach((file, text) -> {
      String name =
          file.equals(NAMESPACE) ? "streaming" : file.equals(SERVICE) ? service : "events";
      texts.put(
          file.replace("kafka-", "x-"),
          renameObjects(text, service).replace("  name: kafka\n", "  name: " + name + "\n"));
    });
    assertTrue(texts.values().stream().noneMatch(text -> text.contains("  name: kafka\n")));
    return texts;
  }

  private static List<String> withoutObjectNames(List<String> findings) {
    return findings.stream()
        .map(finding -> {
          String[] words = finding.split(" ");
          return words[0] + " " + words[1] + finding.substring(finding.lastIndexOf(' '));
        })
        .sorted()
        .toList();
  }

  @Test
  void sameFindingsWhenObjectsAreRenamed() throws IOException {
    List<String> expected =
        new ArrayList<>(withoutObjectNames(lintFindings(readSampleManifests())));
    // After the rename, KK5004 is only an info finding. Confluent's image fails only if KAFKA_PORT
    // is set, and Kubernetes injects that variable only for a Service named "kafka".
    expected.replaceAll(finding -> finding.replace("KK5004 warning", "KK5004 info"));
    assertEquals(
        "", diffFindings(expected, withoutObjectNames(lintFindings(renameObjects("kafka-peers")))));
  }

  @Test
  void noServiceLinkFindingWhenServiceLacksKafkaPrefix() throws IOException {
    List<String> expected =
        new ArrayList<>(withoutObjectNames(lintFindings(readSampleManifests())));
    expected.removeIf(finding -> finding.startsWith("KK5004"));
    assertEquals(
        "", diffFindings(expected, withoutObjectNames(lintFindings(renameObjects("peers")))));
  }

  /**
   * A fix for one defect in the sample manifests.
   *
   * @param edits triples of file name, old text and new text. To create a file, leave the old text
   *     empty
   * @param resolvedRules the rules whose findings disappear
   * @param newFindings the new findings, each given as a rule ID and a severity
   */
  private record DefectFix(
      String name, List<String> edits, List<String> resolvedRules, List<String> newFindings) {
    DefectFix(String name, String file, String from, String to, String... gone) {
      this(name, List.of(file, from, to), List.of(gone), List.of());
    }

    Map<String, String> applyToSeedManifests() throws IOException {
      SortedMap<String, String> texts = new TreeMap<>(readSampleManifests());
      for (int i = 0; i < edits.size(); i += 3) {
        String from = edits.get(i + 1);
        String text = texts.getOrDefault(edits.get(i), "");
        int at = text.indexOf(from);
        assertTrue(at >= 0, from);
        texts.put(
            edits.get(i),
            text.substring(0, at) + edits.get(i + 2) + text.substring(at + from.length()));
      }
      return texts;
    }
  }

  private static final String POD_SPEC_START = "    spec:\n      affinity:\n";
  private static final String CONSTANT_NODE_ID_ENV = """
        - name: KAFKA_BROKER_ID
          value: "1"
""";
  private static final String POD_INDEX_NODE_ID_ENV = """
        - name: KAFKA_BROKER_ID
          valueFrom:
            fieldRef:
              fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
""";
  private static final String LIVENESS = """
        livenessProbe:
          tcpSocket:
            port: 9092
          initialDelaySeconds: 30
          periodSeconds: 10
""";
  private static final String STARTUP = """
        startupProbe:
          tcpSocket:
            port: 9092
          periodSeconds: 10
          timeoutSeconds: 3
          failureThreshold: 60
""";

  private static DefectFix fixAddingVariable(
      String name, String value, String newFinding, String... resolvedRules) {
    String behind = "        volumeMounts:\n        - name: config\n";
    return new DefectFix(
        name,
        List.of(
            STATEFUL_SET,
            behind,
            "        - name: " + name + "\n          value: \"" + value + "\"\n" + behind),
        List.of(resolvedRules),
        newFinding.isEmpty() ? List.of() : List.of(newFinding));
  }

  private static DefectFix fixAddingPodFields(String name, String lines, String... resolvedRules) {
    return new DefectFix(
        name,
        STATEFUL_SET,
        POD_SPEC_START,
        POD_SPEC_START.replace("      affinity", lines + "      affinity"),
        resolvedRules);
  }

  private static final List<DefectFix> FIXES = List.of(
      new DefectFix(
          "a pinned tag",
          List.of(STATEFUL_SET, "cp-kafka:latest", "cp-kafka:8.1.0"),
          List.of("KK9001"),
          List.of("KK9001 info")),
      new DefectFix(
          "a release that does not freeze min.insync.replicas",
          List.of(STATEFUL_SET, "cp-kafka:latest", "cp-kafka:8.0.0"),
          List.of("KK3507", "KK9001"),
          List.of("KK9001 info")),
      new DefectFix(
          "a pinned helper",
          List.of(STATEFUL_SET, "image: busybox", "image: busybox:1.37.0"),
          List.of("KK9002"),
          List.of("KK9002 info")),
      new DefectFix(
          "base64",
          List.of(
              SECRET,
              "your_keystore_password",
              "eW91cl9rZXlzdG9yZV9wYXNzd29yZA==",
              SECRET,
              "your_truststore_password",
              "eW91cl90cnVzdHN0b3JlX3Bhc3N3b3Jk"),
          List.of("KK1001", "KK1002"),
          List.of()),
      new DefectFix(
          "peers published",
          SERVICE,
          "  clusterIP: None\n",
          "  clusterIP: None\n  publishNotReadyAddresses: true\n",
          "KK5001"),
      new DefectFix("dereferenced symlinks", STATEFUL_SET, "cp -r /", "cp -rL /", "KK8006"),
      new DefectFix(
          "a memory-backed emptyDir",
          STATEFUL_SET,
          "emptyDir: {}",
          "emptyDir: {medium: Memory}",
          "KK8007"),
      fixAddingPodFields("grace", "      terminationGracePeriodSeconds: 120\n", "KK7004"),
      fixAddingPodFields("fsGroup", "      securityContext:\n        fsGroup: 1000\n", "KK6004"),
      fixAddingPodFields("no service links", "      enableServiceLinks: false\n", "KK5004"),
      fixAddingPodFields("no token", "      automountServiceAccountToken: false\n", "KK8010"),
      new DefectFix(
          "minReadySeconds",
          STATEFUL_SET,
          "  replicas: 3\n",
          "  replicas: 3\n  minReadySeconds: 60\n",
          "KK7003"),
      new DefectFix("no liveness", STATEFUL_SET, LIVENESS, "", "KK7001", "KK7002"),
      new DefectFix("a startup probe", STATEFUL_SET, LIVENESS, LIVENESS + STARTUP, "KK7001"),
      new DefectFix(
          "unique ids",
          STATEFUL_SET,
          CONSTANT_NODE_ID_ENV,
          POD_INDEX_NODE_ID_ENV,
          "KK2101",
          "KK3006"),
      new DefectFix(
          "unique ids that match the voter list",
          List.of(
              STATEFUL_SET,
              CONSTANT_NODE_ID_ENV,
              POD_INDEX_NODE_ID_ENV,
              STATEFUL_SET,
              "1@kafka-0.kafka:9093,2@kafka-1.kafka:9093,3@kafka-2.kafka:9093",
              "0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@kafka-2.kafka:9093"),
          List.of("KK2101", "KK2102", "KK3006"),
          List.of()),
      // This fix adds KK2116, because with a cluster ID the image formats empty disks
      // automatically, even on controllers.
      fixAddingVariable(
          "CLUSTER_ID", "vW8xJk2nRdGm5TqY7uLc0A", "KK2116 warning", "KK3004", "KK4002"),
      fixAddingVariable("KAFKA_PROCESS_ROLES", "broker,controller", "", "KK3002", "KK4001"),
      // An empty host is valid here: Kafka then advertises the pod's own name, which the headless
      // Service publishes.
      fixAddingVariable("KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://:9092", "", "KK4003", "KK5002"),
      fixAddingVariable("KAFKA_HEAP_OPTS", "-Xms1g -Xmx1g", "", "KK7010"),
      new DefectFix(
          "roles in the file",
          CONFIG_MAP,
          "    listeners=",
          "    process.roles=broker,controller\n    listeners=",
          "KK3002"),
      new DefectFix(
          "a security protocol map",
          CONFIG_MAP,
          "    log.dirs",
          "    listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT\n    log.dirs",
          "KK3005"),
      new DefectFix(
          "bounded retention",
          CONFIG_MAP,
          "    num.partitions=3",
          "    log.retention.bytes=500000000\n    num.partitions=3",
          "KK6002"),
      new DefectFix(
          "a log subdirectory",
          CONFIG_MAP,
          "log.dirs=/var/lib/kafka/data",
          "log.dirs=/var/lib/kafka/data/log",
          "KK6003"),
      new DefectFix(
          "labels of the namespace",
          NAMESPACE,
          "  name: kafka",
          "  name: kafka\n  labels:\n    pod-security.kubernetes.io/enforce: baseline",
          "KK8011"),
      new DefectFix("a budget", "budget.yaml", "", """
          apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata:
            name: kafka
            namespace: kafka
          spec:
            maxUnavailable: 1
            selector:
              matchLabels:
                app: kafka
          """, "KK7005"),
      new DefectFix("a kustomization", "kustomization.yaml", "", """
          apiVersion: kustomize.config.k8s.io/v1beta1
          kind: Kustomization
          resources:
          - kafka-configmap.yaml
          - kafka-namespace.yaml
          - kafka-secrets.yaml
          - kafka-service.yaml
          - kafka-statefulset.yaml
          """, "KK9005"),
      new DefectFix("a policy", "policy.yaml", "", """
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata:
            name: kafka
            namespace: kafka
          spec:
            podSelector:
              matchLabels:
                app: kafka
            policyTypes: [Ingress]
            ingress:
            - from:
              - podSelector:
                  matchLabels:
                    app: kafka
              ports:
              - port: 9093
            - ports:
              - port: 9092
          """, "KK5005"));

  @TestFactory
  Stream<DynamicTest> fixingDefectRemovesItsFindings() {
    return FIXES.stream()
        .map(mend -> dynamicTest(mend.name(), () -> assertFixRemovesFindings(mend)));
  }

  private static void assertFixRemovesFindings(DefectFix fix) throws IOException {
    List<String> before = lintFindings(readSampleManifests());
    List<String> after = lintFindings(fix.applyToSeedManifests());
    List<String> gone = new ArrayList<>(before);
    after.forEach(gone::remove);
    List<String> come = new ArrayList<>(after);
    before.forEach(come::remove);
    assertEquals(
        fix.resolvedRules() + " " + fix.newFindings(),
        gone.stream().map(finding -> finding.substring(0, 6)).toList()
            + " "
            + come.stream()
                .map(finding -> finding.split(" ")[0] + " " + finding.split(" ")[1])
                .toList());
  }
}
