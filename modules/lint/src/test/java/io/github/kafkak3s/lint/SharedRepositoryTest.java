package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.lint.report.LintConsole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests repositories that hold GitOps objects and other programs next to Kafka. */
class SharedRepositoryTest {
  private static final Map<String, String> API_VERSIONS = Map.of(
      "Kustomization",
      "kustomize.toolkit.fluxcd.io/v1",
      "GitRepository",
      "source.toolkit.fluxcd.io/v1",
      "Alert",
      "notification.toolkit.fluxcd.io/v1beta3");

  private LintedTree tree;

  @BeforeEach
  void createTree(@TempDir Path root) {
    tree = new LintedTree(root);
  }

  private static String kafka() throws IOException {
    return MutationBase.read("one-node").texts().get("kafka.yaml");
  }

  private static String gitOps(String kind, String spec) {
    return "{apiVersion: %s, kind: %s, metadata: {name: settings}, spec: {%s}}"
        .formatted(API_VERSIONS.getOrDefault(kind, "argoproj.io/v1alpha1"), kind, spec);
  }

  private static String configMap(String value) {
    return "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {a: %s}}"
        .formatted(value);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      clusters | Kustomization | path: ./apps/events, sourceRef: {name: fleet}
      argo | Application | source: {repoURL: r, path: apps/events}
      apps/events | Application | sources: [{repoURL: r, path: apps/events}]
      apps/events | ApplicationSet | generators: []
      apps/events | AppProject | description: all
      apps/events | GitRepository | interval: 1m
      apps/events | Alert | summary: all
      """)
  void gitOpsObjectHidesNoFinding(String directory, String kind, String spec) throws IOException {
    tree.write(
        "apps/events/kafka.yaml",
        kafka()
            .replace("selector: {app: events}", "selector: {app: event}")
            .replace(
                "        env:",
                "        envFrom: [{configMapRef: {name: settings}}]\n        env:"));
    String before = tree.findings("KK100.");
    tree.write(directory + "/gitops.yaml", gitOps(kind, spec));

    assertTrue(before.contains("KK1002") && before.contains("KK1006"), before);
    assertEquals(before, tree.findings("KK100."));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      false | Application | source: {repoURL: r, path: apps/big}, syncPolicy: {syncOptions: [ServerSideApply=true]}
      false | Application | sources: [{repoURL: r, path: apps/big}], syncPolicy: {syncOptions: [Replace=true]}
      false | Application | source: {repoURL: r, path: apps, directory: {recurse: true}}, syncPolicy: {syncOptions: [ServerSideApply=true]}
      false | ApplicationSet | generators: [{git: {directories: [{path: apps/*}]}}], template: {spec: {source: {repoURL: r, path: "{{path}}"}, syncPolicy: {syncOptions: [ServerSideApply=true]}}}
      false | Kustomization | path: ./apps, sourceRef: {name: fleet}
      true | Application | source: {repoURL: r, path: apps/big}
      true | Application | source: {repoURL: r, path: apps/events}, syncPolicy: {syncOptions: [ServerSideApply=true]}
      """)
  void reportsLargeObjectOnlyForClientSideApply(boolean isReported, String kind, String spec)
      throws IOException {
    tree.write("apps/events/kafka.yaml", kafka());
    tree.write(
        "apps/big/map.yaml", configMap("x".repeat(300_000)).replace("settings", "kafka-settings"));
    tree.write("gitops/deployer.yaml", gitOps(kind, spec));
    assertEquals(isReported ? "KK9019 WARNING apps/big/map.yaml" : "", tree.findings("KK9019"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true | Application | source: {repoURL: r, path: apps/events}, syncPolicy: {syncOptions: [Replace=true]}
      true | Application | sources: [{repoURL: r, path: apps, directory: {recurse: true}}], syncPolicy: {syncOptions: [Replace=true]}
      true | ApplicationSet | generators: [{git: {directories: [{path: apps/*}]}}], template: {spec: {source: {repoURL: r, path: "{{path}}"}, syncPolicy: {syncOptions: [Replace=true]}}}
      false | Application | source: {repoURL: r, path: apps/other}, syncPolicy: {syncOptions: [Replace=true]}
      false | Application | source: {repoURL: r, path: apps/events}, syncPolicy: {syncOptions: [Replace=false, ServerSideApply=true]}
      """)
  void reportsApplicationThatReplacesReservedVolume(boolean isReported, String kind, String spec)
      throws IOException {
    tree.write("apps/events/kafka.yaml", kafka(), volume("claimRef: {name: data-events-0},"));
    tree.write("apps/other/map.yaml", configMap("b"));
    tree.write("gitops/deployer.yaml", gitOps(kind, spec));
    assertEquals(isReported ? "KK9012 WARNING gitops/deployer.yaml" : "", tree.findings("KK9012"));
  }

  /** Kubernetes binds a volume without a claimRef again, and a uid in Git survives a sync. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      ''
      claimRef: {name: data-events-0, uid: 5a0e6c1d},
      claimRef: {name: database},
      """)
  void acceptsReplaceIfNoVolumeOfKafkaStaysUnbound(String claimRef) throws IOException {
    String spec =
        "source: {repoURL: r, path: apps/events}, syncPolicy: {syncOptions: [Replace=true]}";
    tree.write("apps/events/kafka.yaml", kafka(), volume(claimRef));
    tree.write("gitops/deployer.yaml", gitOps("Application", spec));
    assertEquals("", tree.findings("KK9012"));
  }

  private static String volume(String claimRef) {
    return """
        {apiVersion: v1, kind: PersistentVolume, metadata: {name: events}, spec: {%s
          capacity: {storage: 8Gi}, accessModes: [ReadWriteOnce], local: {path: /mnt/events},
          nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
            {key: kubernetes.io/hostname, operator: In, values: [a]}]}]}}}}
        """.formatted(claimRef);
  }

  @ParameterizedTest
  @CsvSource({"x, 1", "x\", 3", "ü, 2", "€, 3", "😀, 4"})
  void measuresLargeObjectsInBytesOfJson(String text, int bytes) throws IOException {
    tree.write("kafka.yaml", kafka());
    tree.write(
        "fits.yaml", configMap(text.repeat(260_000 / bytes)).replace("settings", "kafka-fits"));
    tree.write(
        "large.yaml", configMap(text.repeat(264_000 / bytes)).replace("settings", "kafka-large"));

    assertTrue(tree.findings("KK9019").matches("KK9019 \\w+ large.yaml"), tree.findings("KK9019"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      false | containers | args: []
      false | containers | volumeMounts: [{name: settings, mountPath: /s}]
      false | containers | envFrom: [{configMapRef: {name: settings}}]
      false | initContainers | restartPolicy: Always, volumeMounts: [{name: settings, mountPath: /s}]
      true | initContainers | volumeMounts: [{name: settings, mountPath: /s}]
      """)
  void requiresRolloutOnlyForConfigMapsReadAtStartup(boolean isReported, String list, String fields)
      throws IOException {
    String podSpec = """
              volumes: [{name: settings, configMap: {name: settings}}]
              %s:
              - {name: other, image: "busybox:1.37", %s}
        """.formatted(list, fields);
    String containers = "      containers:\n";
    tree.write(
        "kafka.yaml",
        kafka().replace(containers, list.equals("containers") ? podSpec : podSpec + containers),
        configMap("b"));
    assertEquals(isReported ? "KK9003 WARNING kafka.yaml" : "", tree.findings("KK9003"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      false | events | name: dns, namespace: certificates
      false | infra | name: dns, namespace: certificates
      false | events | name: repository, namespace: flux-system
      true | events | name: dns
      true | events | name: dns, namespace: default
      true | infra | name: kafka-admin, namespace: tools
      """)
  void checksSecretWithoutPodOnlyIfItMayBeForKafka(
      boolean isReported, String directory, String metadata) throws IOException {
    tree.write("events/kafka.yaml", kafka());
    tree.write(
        directory + "/secret.yaml",
        "{apiVersion: v1, kind: Secret, metadata: {%s}, stringData: {token: changeme}}"
            .formatted(metadata));
    assertEquals(isReported, !tree.findings("KK8004").isEmpty());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      resources: [app.yaml, gone.yaml] | {apiVersion: v1, kind: Namespace, metadata: {name: kafka-ui}}
      resources: [app.yaml] | {kind: kafka}
      resources: [app.yaml] | {kafka
      {resources: [app.yaml], images: [{name: a, newTag: 4}]} | {apiVersion: v1, kind: Namespace, metadata: {name: kafka-ui}}
      """)
  void showsErrorOfKafkaBeforeErrorOfOtherProgram(String kustomization, String manifest)
      throws IOException {
    tree.write("kafka-ui/kustomization.yaml", kustomization);
    tree.write("kafka-ui/app.yaml", manifest);
    tree.write(
        "events/kafka.yaml", kafka().replace("FACTOR, value: \"1\"", "FACTOR, value: \"3\""));

    LintConsole console = new LintConsole(tree.lint(), "", file -> Optional.empty(), false, "");

    assertTrue(tree.findings(".*").contains("ERROR kafka-ui/"));
    assertEquals("KK3006", console.firstShownFinding().orElseThrow().rule().id());
  }

  @ParameterizedTest
  @CsvSource({"orders", "compact", "delete", "compact-delete"})
  void nameOfScriptedTopicDoesNotDecideItsCleanupPolicy(String name) throws IOException {
    String job = """
        apiVersion: batch/v1
        kind: Job
        metadata: {name: topics}
        spec:
          template:
            spec:
              containers:
              - name: topics
                image: apache/kafka:4.1.1
                command: [sh, -c, "kafka-topics.sh --create --topic %s --config cleanup.policy=%s --config retention.bytes=99000000000"]
        """;
    tree.write("kafka.yaml", kafka());
    tree.write("job.yaml", job.formatted(name, "compact"));
    assertFalse(tree.findings("KK6002").contains("job.yaml"));

    tree.write("job.yaml", job.formatted(name, "compact,delete"));
    assertTrue(tree.findings("KK6002").contains("job.yaml"));
  }
}
