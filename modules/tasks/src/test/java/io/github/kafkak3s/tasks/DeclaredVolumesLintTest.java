package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the findings and the failure proof of a kafka.yaml with declared volumes. */
class DeclaredVolumesLintTest {
  private static final String STORAGE = "/spec/nodePools/kafka/storage/";
  private static final String SURVIVES_ONE_NODE = "guarantees: {writes: {nodeFailures: 1}}";

  @TempDir
  Path project;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a, b, cc | {name: a}, {name: b}, {name: c}                     | kafka-2 is on the node "cc", which is not in target.nodes
      a, b, c  | {name: a}, {name: b, schedulable: false}, {name: c}, {name: d} | kafka-1 is on the node "b", which is tainted
      a, b, c  | {name: a, memory: 512Mi}, {name: b}, {name: c}      | kafka-0 is on the node "a", but the pod needs
      a, b, a  | {name: a}, {name: b}, {name: c}                     | kafka-2 is on the node "a", but so is the volume of kafka-0
      """)
  void reportsNodeThatCannotRunThePod(String nodes, String target, String message)
      throws IOException {
    List<Finding> found = findings(
        "KK7015", "required", "nodes: [" + nodes + "]", "target: {nodes: [" + target + "]}");
    assertEquals(1, found.size(), found::toString);
    assertTrue(found.get(0).message().contains(message), found::toString);
    assertEquals(STORAGE + "nodes", found.get(0).location().pointer());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      nodes: [a, b, c]             | target: {nodes: {servers: 1, agents: 2}}
      nodes: [a, b, c]             | ''
      nodes: [a, b, c], volumes: 3 | target: {nodes: [{name: a}, {name: b}, {name: c}]}
      nodes: [a, b, c], directories: {data-kafka-0: /srv/kafka, data-kafka-1: /srv/kafka} | ''
      """)
  void acceptsOnePodPerNode(String storage, String target) throws IOException {
    List<Finding> found = lint("required", storage, target + "\n  " + SURVIVES_ONE_NODE).stream()
        .filter(finding -> finding.severity() != Severity.INFO)
        .toList();
    assertEquals(List.of(), found);
  }

  @ParameterizedTest
  @CsvSource({"/mnt/kafka/kafka/data-kafka-0", "/mnt/kafka/kafka/data-kafka-0/inner", "/mnt/kafka"})
  void reportsTwoPodsInOneDirectory(String directory) throws IOException {
    List<Finding> found = findings(
        "KK6009", "none", "nodes: [a, b, a], directories: {data-kafka-2: " + directory + "}", "");
    assertEquals(1, found.size(), found::toString);
    assertEquals(STORAGE + "directories/data-kafka-2", found.get(0).location().pointer());
  }

  /** Without anti-affinity, only the volumes keep the pods apart. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a, b, c | ''                                                   | false
      a, b, c | target: {nodes: {servers: 1, agents: 2}}             | false
      a, b, c | target: {nodes: [{name: a}, {name: b}, {name: c}]}   | false
      a, b, a | ''                                                   | true
      a, b, a | target: {nodes: [{name: a}, {name: b}, {name: c}]}   | true
      """)
  void provesGuaranteeForTheDeclaredPlacement(String nodes, String target, boolean isBroken)
      throws IOException {
    List<Finding> errors =
        lint("none", "nodes: [" + nodes + "]", target + "\n  " + SURVIVES_ONE_NODE).stream()
            .filter(finding -> finding.location().pointer().startsWith("/spec/guarantees"))
            .toList();
    assertEquals(isBroken, !errors.isEmpty(), errors::toString);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      path: /tmp/kafka                      | [ERROR]   | false
      path: /run/kafka                      | [ERROR]   | false
      path: /var/run/kafka/                 | [ERROR]   | false
      path: /dev/shm                        | [ERROR]   | false
      volumes: 2, path: [/mnt/a, /tmp/b]    | [ERROR]   | false
      directories: {data-kafka-1: /tmp/one} | [WARNING] | false
      path: /var/tmp/kafka                  | [WARNING] | true
      path: /var/lib/rancher/k3s/storage    | [WARNING] | true
      path: /var/lib/rancher/k3s/           | [WARNING] | true
      path: /var/lib/kubelet/kafka          | [WARNING] | true
      path: /etc/rancher/k3s/kafka          | [WARNING] | true
      volumes: 2, path: [/mnt/a, /var/lib/rancher/k3s/b] | [WARNING] | true
      volumes: 2, path: [/tmp/a, /var/lib/rancher/k3s/b] | [ERROR, WARNING] | false
      directories: {data-kafka-1: /var/lib/rancher/k3s/storage/one} | [WARNING] | true
      directories: {data-kafka-1: /var/lib/rancher/k3s/storage/pvc-d4f87f4b-07e1-40b4-a7b1-2f0721340d7c_kafka_data-kafka-1} | [] | true
      directories: {data-kafka-1: /tmp/pvc-d4f87f4b-07e1-40b4-a7b1-2f0721340d7c_kafka_data-kafka-1} | [WARNING] | false
      path: /var/lib/rancher/k3s-volumes    | []        | true
      path: /var/lib/rancher                | []        | true
      path: /mnt/var/lib/rancher/k3s        | []        | true
      path: /run/media/ops/ssd              | []        | true
      path: /tmpdisk/kafka                  | []        | true
      path: /mnt/tmp                        | []        | true
      """)
  void provesPowerCutOnlyForLastingDirectories(String storage, String severities, boolean isProven)
      throws IOException {
    String fields = "nodes: [a, b, c], " + storage;
    String guarantee = "guarantees: {durability: {powerCut: true}}";
    List<Finding> found = findings("KK6018", "required", fields, guarantee);
    assertEquals(severities, found.stream().map(Finding::severity).toList().toString());
    assertEquals(isProven, findings("KK3508", "required", fields, guarantee).isEmpty());
  }

  @Test
  void onlyWarnsOfTemporaryDirectoryWithoutGuarantee() throws IOException {
    List<Finding> found = findings("KK6018", "required", "nodes: [a, b, c], path: /tmp/kafka", "");
    assertEquals(
        List.of(Severity.WARNING), found.stream().map(Finding::severity).toList());
    assertEquals(STORAGE + "path", found.get(0).location().pointer());
  }

  @Test
  void warnsOfPatchThatMakesArgoCdReplaceTheVolumes() throws IOException {
    String storage = "nodes: [a, b, c]";
    String volume = compile("required", storage, "")
        .bundles()
        .get(0)
        .files()
        .get("kafka-0.data-persistentvolume.yaml");
    String name = volume.replaceFirst("(?s).*?\n  name: (\\S+).*", "$1");
    String patch =
        "patches: [{target: {kind: PersistentVolume, name: " + name + "}, patch: [{op: replace,"
            + " path: /metadata/annotations/argocd.argoproj.io~1sync-options, value: Replace=true}]}]";

    assertEquals(List.of(), findings("KK9012", "required", storage, ""));
    assertEquals(
        List.of(Severity.WARNING),
        findings("KK9012", "required", storage, patch).stream()
            .map(Finding::severity)
            .toList());
  }

  @Test
  void notesEnvironmentsThatShareADirectory() throws IOException {
    Compilation compilation = compile(
        "required",
        "nodes: [a, b, c], directories: {data-kafka-1: /srv/kafka}",
        "\nenvironments: {production: {}, staging: {metadata: {namespace: staging}}}");
    String conflict = compilation.environmentConflicts().get(List.of("production", "staging"));
    assertTrue(conflict.contains("both use the directory /srv/kafka on b,"), conflict);
  }

  private List<Finding> findings(String rule, String spread, String storage, String fields)
      throws IOException {
    return lint(spread, storage, fields).stream()
        .filter(finding -> finding.rule().id().equals(rule))
        .toList();
  }

  private List<Finding> lint(String spread, String storage, String fields) throws IOException {
    return CompiledBundles.lint(compile(spread, storage, fields), new Findings())
        .findings();
  }

  private Compilation compile(String spread, String storage, String fields) throws IOException {
    String withPath = storage.contains("path:") ? storage : "path: /mnt/kafka, " + storage;
    Path file =
        Files.writeString(project.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          nodePools:
            kafka: {replicas: 3, spread: %s, storage: {size: 100Gi, %s}}
          %s
        """.formatted(spread, withPath, fields));
    Findings findings = new Findings();
    return KafkaCompiler.compile(project, file, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
  }
}
