package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the objects that {@code restarter: true} adds to a bundle. */
class RestarterBundleTest {
  private static final String POOLS = """
      nodePools:
        brokers: {roles: [broker], replicas: 3, firstNodeId: 100, storage: {size: 9Gi}}
        voters: {roles: [controller], replicas: 3, firstNodeId: 0, storage: {size: 9Gi}}
      """;
  private static final String ON = "restarter: true\n";
  private static final String TLS = """
      tls: {secret: kafka-tls}
      authentication: scram-sha-512
      listeners:
        EXTERNAL: {port: 9097, for: clients, tls: {secret: public}, expose: {type: NodePort, host: kafka.example.org, port: 31000}}
      """;
  private static final String DEPLOYMENT = "kafka-restarter-deployment.yaml";
  private static final String BROKERS = "kafka-brokers-statefulset.yaml";
  private static final String VOTERS = "kafka-voters-statefulset.yaml";

  @TempDir
  private Path project;

  @Test
  void roleAllowsOnlyReadingAndReplacingTheClustersOwnPods() {
    List<String> pods = List.of(
        "kafka-brokers-0",
        "kafka-brokers-1",
        "kafka-brokers-2",
        "kafka-voters-0",
        "kafka-voters-1",
        "kafka-voters-2");

    assertEquals(
        List.of(
            rule("apps", "statefulsets", List.of("kafka-brokers", "kafka-voters"), "get"),
            rule("", "pods", pods, "get", "delete"),
            rule("", "pods/eviction", pods, "create")),
        valueAt(compile(POOLS + ON), "kafka-restarter-role.yaml", "rules"));
  }

  @Test
  void onlyRestarterGetsTokenAndPermissions() {
    Map<String, String> files =
        compile(POOLS + ON + "topics: {orders: {partitions: 1}}\nmetrics: {}\n");

    for (String text :
        List.of("automountServiceAccountToken: true", "serviceAccountName: kafka-restarter")) {
      assertEquals(
          List.of("kafka/" + DEPLOYMENT),
          files.keySet().stream().filter(name -> files.get(name).contains(text)).toList());
    }
    assertEquals(
        List.of(Map.of("kind", "ServiceAccount", "name", "kafka-restarter", "namespace", "kafka")),
        valueAt(files, "kafka-restarter-rolebinding.yaml", "subjects"));
  }

  @Test
  void watchesEveryCertificateWithoutItsKey() {
    Map<String, String> files = compile(POOLS + ON + TLS + "agent: false\n");

    YamlNode pod = parse(files, DEPLOYMENT).at("spec", "template", "spec");
    assertEquals("""
        kafka-brokers 9094 /etc/kafka-k3s-certificates/kafka-tls
        kafka-brokers 9097 /etc/kafka-k3s-certificates/public kafka.example.org
        kafka-voters 9096 /etc/kafka-k3s-certificates/kafka-tls""", pod.textAt("containers", "0", "env", "0", "value"));
    List<List<String>> keys = pod.itemsAt("volumes").stream()
        .filter(volume -> volume.at("secret") != null)
        .map(volume -> volume.itemsAt("secret", "items").stream()
            .map(item -> item.textAt("key"))
            .toList())
        .toList();
    assertEquals(List.of(List.of("ca.crt", "tls.crt"), List.of("ca.crt", "tls.crt")), keys);
    assertFalse(files.get("kafka/kafka-restarter-role.yaml").contains("secrets"));
    assertTrue(files.get("kafka/kafka-networkpolicy.yaml").contains("kafka-k3s/restarter"));
  }

  @Test
  void leavesCertificatesToTheAgent() {
    Map<String, String> files = compile(POOLS + ON + TLS);

    assertFalse(files.get("kafka/" + DEPLOYMENT).contains("secret"));
    assertFalse(files.get("kafka/kafka-networkpolicy.yaml").contains("kafka-k3s/restarter"));
  }

  @Test
  void switchingChangesNoPodTemplate() {
    Map<String, String> off = compile(POOLS);
    Map<String, String> on = compile(POOLS + ON);

    for (String set : List.of(BROKERS, VOTERS)) {
      assertEquals(valueAt(off, set, "spec", "template"), valueAt(on, set, "spec", "template"));
      assertEquals(Map.of("type", "OnDelete"), valueAt(on, set, "spec", "updateStrategy"));
    }
    assertFalse(off.toString().contains("restarter"));
  }

  @Test
  void argumentsListControllersFirstWithTheHashOfEachStatefulSet() {
    Map<String, String> files = compile(POOLS + ON);

    assertEquals(
        List.of(
            "kafka-voters=" + rolloutOf(files, VOTERS),
            "kafka-brokers=" + rolloutOf(files, BROKERS)),
        parse(files, DEPLOYMENT)
            .itemsAt("spec", "template", "spec", "containers")
            .get(0)
            .textsAt("args"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "restart: now",
        "config: {num.io.threads: 4}",
        "patches: [{target: {kind: StatefulSet, name: kafka-brokers},"
            + " patch: [{op: add, path: /spec/template/spec/runtimeClassName, value: kata}]}]"
      })
  void changeOfPodsStartsNewRestarter(String field) {
    assertNotEquals(
        valueAt(compile(POOLS + ON), DEPLOYMENT, "spec", "template"),
        valueAt(compile(POOLS + ON + field), DEPLOYMENT, "spec", "template"));
  }

  @Test
  void stoppedClusterRunsNoRestarter() {
    assertEquals(
        "0", parse(compile(POOLS + ON + "stopped: true"), DEPLOYMENT).textAt("spec", "replicas"));
  }

  @Test
  void singleNodeKeepsRollingUpdate() {
    String pool = "nodePools: {kafka: {replicas: 1, storage: {size: 9Gi}}}\n";

    assertEquals(compile(pool), compile(pool + ON));
  }

  @Test
  void singleNodeWithBackupsGetsRestarterOnlyForItsJobs() {
    String spec = """
        nodePools: {kafka: {replicas: 1, storage: {size: 9Gi, volumes: 2}}}
        backup: {repository: "nfs:nas.example.net:/kafka", whenLost: restore}
        """;
    Map<String, String> files = compile(spec + ON);

    assertEquals(
        List.of(
            "[persistentvolumeclaims] [data-0-kafka-0, data-1-kafka-0] [get]",
            "[cronjobs] [] [get]",
            "[jobs] [] [list, delete]"),
        parse(files, "kafka-restarter-role.yaml").itemsAt("rules").stream()
            .map(rule -> rule.textsAt("resources") + " " + rule.textsAt("resourceNames") + " "
                + rule.textsAt("verbs"))
            .toList());
    assertEquals("kafka-recover", valueAt(files, "kafka-recover-cronjob.yaml", "metadata", "name"));
    assertEquals(
        valueAt(compile(spec), "kafka-statefulset.yaml"), valueAt(files, "kafka-statefulset.yaml"));
  }

  @Test
  void clusterWithoutBudgetKeepsRollingUpdateWithNote() {
    Map<String, String> files = compile(POOLS + ON + "podDisruptionBudget: none");

    assertEquals("RollingUpdate", valueAt(files, BROKERS, "spec", "updateStrategy", "type"));
    assertTrue(files.get("notes.txt").contains("restarter has no effect"));
  }

  private static Map<String, Object> rule(
      String group, String resource, List<String> names, String... verbs) {
    return Map.of(
        "apiGroups", List.of(group),
        "resources", List.of(resource),
        "resourceNames", names,
        "verbs", List.of(verbs));
  }

  private static String rolloutOf(Map<String, String> files, String set) {
    return parse(files, set).textAt("metadata", "annotations", "kafka-k3s/rollout");
  }

  private static Object valueAt(Map<String, String> files, String file, String... path) {
    return YamlTrees.toSortedTree(parse(files, file).at(path));
  }

  private static YamlNode parse(Map<String, String> files, String file) {
    return YamlReader.readAll(
            file, files.get("kafka/" + file), YamlLimits.MANIFESTS, new Findings())
        .get(0);
  }

  private Map<String, String> compile(String spec) {
    String text = """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
        """ + spec.indent(2);
    Findings findings = new Findings();
    return GoldenBundles.outputFiles(KafkaCompiler.compile(
            new SourceFiles(project, project.resolve("kafka.yaml"), text),
            CommittedBundles.NONE,
            CompileOptions.NONE,
            findings)
        .orElseThrow(() -> new AssertionError(findings.sorted())));
  }
}
