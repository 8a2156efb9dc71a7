package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.lint.LintReport;
import io.github.kafkak3s.lint.LintRun;
import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that manifests designed to exhaust the parser are either accepted or rejected with a
 * finding that has a source location, and that memory use grows linearly.
 * {@code -Dkafka-k3s.hostile=20} makes the inputs 20 times larger.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class HostileManifestsTest {
  private static final int SCALE_FACTOR = Integer.getInteger("kafka-k3s.hostile", 1);
  private static final com.sun.management.ThreadMXBean THREAD_MX_BEAN =
      (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();

  private static final String STATEFUL_SET = """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
      spec:
        serviceName: kafka
        replicas: %s
        selector:
          matchLabels: {app: kafka}
        template:
          metadata:
            labels: {app: kafka}
          spec:
            containers:
              - name: kafka
                image: apache/kafka:4.1.0
                env:
                  - {name: KAFKA_NODE_ID, value: "%s"}
                  - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                  - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "%s"}
                  - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                  - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
      """;

  private static final String VOTER = "1@kafka-0.kafka:9093";

  private final LintFuzzTarget anyLint = new LintFuzzTarget();

  HostileManifestsTest() throws IOException {}

  private LintReport lint(Map<String, String> texts) throws IOException {
    try (FileSystem memory = Jimfs.newFileSystem(Configuration.unix())) {
      Path directory = memory.getPath("/manifests");
      for (Map.Entry<String, String> text : texts.entrySet()) {
        Path file = directory.resolve(text.getKey());
        Files.createDirectories(file.getParent());
        Files.write(file, text.getValue().getBytes(StandardCharsets.UTF_8));
      }
      return anyLint.lintManifests(
          directory, LintContext.NONE.withNodes(LintContext.placeholderNodes(3, 0)));
    }
  }

  private List<String> lintAndListFindings(String text) throws IOException {
    return lint(Map.of("a.yaml", text)).findings().stream()
        .map(finding -> finding.location().toString() + " " + finding.rule().id())
        .toList();
  }

  private static String concatenateParts(int times, IntFunction<String> part) {
    return IntStream.range(0, times).mapToObj(part).collect(Collectors.joining());
  }

  @Test
  void rejectsAliasBomb() throws IOException {
    String bomb = "a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n"
        + concatenateParts(
            12,
            i -> "a" + (i + 1) + ": &a" + (i + 1) + " ["
                + String.join(", ", Collections.nCopies(10, "*a" + i)) + "]\n");
    assertEquals(List.of("a.yaml:7:10 KK1008"), lintAndListFindings(bomb));
  }

  @Test
  void rejectsMergeKeyBomb() throws IOException {
    String bomb = "a0: &a0 {x0: 1}\n"
        + concatenateParts(
            3_000,
            i -> "a" + (i + 1) + ": &a" + (i + 1) + " {<<: *a" + i + ", x" + (i + 1) + ": 1}\n");
    assertEquals(List.of("a.yaml:225:7 KK1008"), lintAndListFindings(bomb));
  }

  @Test
  void rejectsDeepNesting() throws IOException {
    assertEquals(List.of("a.yaml:1:257 KK1008"), lintAndListFindings("[".repeat(1 << 20)));
  }

  @Test
  void rejectsOversizedFile() throws IOException {
    assertEquals(List.of("a.yaml KK1008"), lintAndListFindings("a: " + "x".repeat(20_000_000)));
  }

  @Test
  void handlesLineOfMaximumSize() throws IOException {
    assertEquals(
        List.of("a.yaml:1:1 KK1008"),
        lintAndListFindings("a: " + "x".repeat((16 << 20) - 4) + "\n"));
  }

  @Test
  void scalesLinearlyWithManyDocuments() throws IOException {
    String document = "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: a%s}}\n";
    assertEquals(
        List.of(),
        lintAndAssertLinearAllocation(1_000, size -> concatenateParts(size, document::formatted)));
  }

  @Test
  void reportsManyNonManifestDocumentsOnce() throws IOException {
    assertEquals(
        List.of("a.yaml:2:1 KK1008"),
        lintAndAssertLinearAllocation(1_000, size -> "---\na: 1\n".repeat(size)));
  }

  @Test
  void handlesHugeReplicaCount() throws IOException {
    for (String replicas : List.of("2147483647", "9".repeat(400))) {
      assertHasFinding("KK2103", lintAndListFindings(STATEFUL_SET.formatted(replicas, 1, VOTER)));
    }
  }

  /**
   * Each pod mounts and copies the config files of all pods, which could cause quadratic work. The
   * last pod has a duplicate node id.
   */
  @ParameterizedTest
  @ValueSource(strings = {".properties", ".conf.properties", ""})
  void scalesLinearlyWithOneFilePerPod(String ending) throws IOException {
    String pods = """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: kafka}
        spec:
          serviceName: kafka
          replicas: %s
          selector: {matchLabels: {app: kafka}}
          template:
            metadata: {labels: {app: kafka}}
            spec:
              volumes: [{name: all, configMap: {name: kafka}}, {name: copy, emptyDir: {}}]
              initContainers:
                - name: copy
                  image: busybox:1.37
                  command: [sh, -c, "cp /all/* /copy/"]
                  volumeMounts: [{name: all, mountPath: /all}, {name: copy, mountPath: /copy}]
              containers:
                - name: kafka
                  image: apache/kafka:4.1.0
                  command: [sh, -c, "exec /opt/kafka/bin/kafka-server-start.sh /copy/${HOSTNAME}%s"]
                  volumeMounts: [{name: copy, mountPath: /copy}]
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: kafka}
        data:
        """;
    String file = "  kafka-%s%s: |\n    node.id=%s\n    process.roles=broker\n"
        + "    controller.quorum.bootstrap.servers=quorum:9093\n";
    assertHasFinding(
        "KK2101",
        lintAndAssertLinearAllocation(
            100,
            size -> pods.formatted(size, ending)
                + concatenateParts(size, i -> file.formatted(i, ending, i % (size - 1)))));
  }

  @Test
  void scalesLinearlyWithManyVoters() throws IOException {
    IntFunction<String> voters =
        size -> concatenateParts(size, i -> i + "@kafka-" + i + ".kafka:9093,") + VOTER;
    assertHasFinding(
        "KK2102",
        lintAndAssertLinearAllocation(
            1_000, size -> STATEFUL_SET.formatted(3, 1, voters.apply(size))));
  }

  @Test
  void scalesLinearlyWithManyContainers() throws IOException {
    String container = "        - {name: c%s, image: busybox, env: [{name: A, value: b}]}\n";
    assertHasFinding(
        "KK9002",
        lintAndAssertLinearAllocation(
            250,
            size -> STATEFUL_SET.formatted(3, 1, VOTER)
                + concatenateParts(size, container::formatted)));
  }

  @Test
  void scalesLinearlyWithManyWorkloads() throws IOException {
    IntFunction<String> workload =
        i -> STATEFUL_SET.formatted(3, i, VOTER).replace("name: kafka\n", "name: kafka" + i + "\n")
            + "---\n";
    assertHasFinding(
        "KK2101", lintAndAssertLinearAllocation(15, size -> concatenateParts(size, workload)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# kafka-k3s:ignore KK3501 x\n",
        "a: 1 # kafka-k3s:ignore KK3501 x\n",
        "# kafka-k3s:ignore ",
        "#kafka-k3s:ignore",
        "# kafka-k3s:ignore KK9999,a,b,c x\n",
        "kafka-k3s:ignore "
      })
  void scalesLinearlyWithManySuppressions(String comment) throws IOException {
    assertHasFinding(
        "KK1008",
        lintAndAssertLinearAllocation(
            500, size -> "apiVersion: v1 #\n" + comment.repeat(size) + "\nb: 1\n"));
  }

  @Test
  void scalesLinearlyWithManyPasswords() throws IOException {
    String configMap = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kafka}\ndata:\n  a: |\n";
    assertHasFinding(
        "KK8016",
        lintAndAssertLinearAllocation(
            500,
            size ->
                configMap + concatenateParts(size, i -> "    l" + i + ".password=Ab" + i + "\n")));
  }

  @Test
  void handlesCyclicKustomizations() throws IOException {
    LintReport report = lint(Map.of(
        "a/kustomization.yaml", "resources: [../b, .]\n",
        "b/kustomization.yaml", "resources: [../a, ../b, ../..]\n",
        "b/a.yaml", STATEFUL_SET.formatted(3, 1, VOTER),
        "kustomization.yaml", "resources: [a, b, ., .., a/../a]\n"));
    assertEquals(
        1,
        report.findings().stream()
            .filter(finding -> finding.rule().id().equals("KK2103"))
            .count());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "replacements:|- {source: {name: kafka, fieldPath: spec}, targets: [{select: {}, fieldPaths: [spec.a, spec.b], options: {create: true}}]}",
        "replacements:|- {source: {name: kafka, fieldPath: spec.serviceName}, targets: [{select: {}, fieldPaths: [spec.serviceName], options: {delimiter: x, index: 9}}]}",
        "patches:|- {target: {name: '(.*)*(.*)*(.*)*(.*)*(.*)*(.*)*(.*)*(.*)*(.*)*x'}, patch: '{kind: A, metadata: {name: a}}'}",
      })
  void skipsKustomizationWithUnboundedExpansion(String field) throws IOException {
    String[] lines = field.split("\\|", 2);
    LintReport report = lint(Map.of(
        "a.yaml",
        STATEFUL_SET.formatted(3, 1, VOTER),
        "kustomization.yaml",
        "resources: [a.yaml]\n" + lines[0] + ("\n" + lines[1]).repeat(200)));
    assertHasFinding(
        "KK1015",
        report.findings().stream()
            .filter(finding -> finding.location().file().endsWith("kustomization.yaml"))
            .map(finding -> finding.location() + " " + finding.rule().id())
            .toList());
  }

  private static void assertHasFinding(String rule, List<String> findings) {
    assertTrue(findings.stream().anyMatch(each -> each.endsWith(" " + rule)), findings::toString);
  }

  /**
   * Lints an input at the given size and at four times that size, asserts that memory allocation
   * grows roughly linearly, and returns the findings for the larger input. The test measures
   * allocated bytes because they do not depend on the machine. A margin of 50% allows for
   * collections that grow by doubling.
   */
  private List<String> lintAndAssertLinearAllocation(int size, IntFunction<String> text)
      throws IOException {
    String small = text.apply(size * SCALE_FACTOR);
    String large = text.apply(4 * size * SCALE_FACTOR);
    lintAndListFindings(small);
    long before = allocatedBytes();
    lintAndListFindings(small);
    long between = allocatedBytes();
    List<String> found = lintAndListFindings(large);
    long after = allocatedBytes();
    assertTrue(
        after - between < 6 * (between - before),
        () -> "%s bytes for one size, %s for four".formatted(between - before, after - between));
    assertTrue(found.size() <= LintRun.MAX_FINDINGS);
    return found;
  }

  private static long allocatedBytes() {
    return THREAD_MX_BEAN.getThreadAllocatedBytes(Thread.currentThread().getId());
  }
}
