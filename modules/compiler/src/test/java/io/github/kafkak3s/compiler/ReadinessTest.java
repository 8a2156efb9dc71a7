package io.github.kafkak3s.compiler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the readiness probe of Kafka pods, and that readiness does not affect clients. */
class ReadinessTest {
  @TempDir
  private Path project;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      kafka: {replicas: 3, @}                                                                    | true
      kafka: {replicas: 1, @}                                                                    | false
      kafka: {replicas: 3, @, heap: 800m}                                                        | true
      kafka: {replicas: 3, roles: [controller], firstNodeId: 0, @}, b: {replicas: 1, roles: [broker], firstNodeId: 9, @} | true
      kafka: {replicas: 1, roles: [broker], firstNodeId: 9, @}, c: {replicas: 3, roles: [controller], firstNodeId: 0, @} | true
      """)
  void everyPodRunsAgentAndWaitsForSyncUnlessItIsAlone(String pools, boolean waitsForSync)
      throws IOException {
    Path file = Files.writeString(
        project.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          nodePools: {%s}
        """.formatted(pools.replace("@", "storage: {size: 9Gi}")));
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(project, file, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));

    String set = GoldenBundles.outputFiles(compilation).get("kafka/kafka-statefulset.yaml");

    assertTrue(set.contains("-javaagent:/etc/kafka-k3s/node.jar="), set);
    assertTrue(set.contains("name: kafka-node-program\n"), set);
    assertEquals(waitsForSync, set.contains("read -r state </tmp/readiness;"), set);
    assertTrue(set.contains("minReadySeconds: 30\n"), set);
  }

  @Requires(Requirement.POSIX)
  @ParameterizedTest
  @CsvSource({
    "in sync, 0, 0, in sync",
    "kafka-2 is fenced, 0, 1, kafka-2 is fenced",
    "in sync, 61, 1, Kafka has not updated its status for a minute",
  })
  @Tag("slow")
  void probePassesOnlyWithRecentInSyncStatus(
      String status, int ageSeconds, int exitCode, String output) throws Exception {
    Path file = Files.writeString(project.resolve("readiness"), status + "\n");
    Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(ageSeconds)));

    Process probe = new ProcessBuilder(InSyncProbe.liveCommand(file.toString())).start();

    assertEquals(output + "\n", new String(probe.getInputStream().readAllBytes(), UTF_8));
    assertEquals(exitCode, probe.waitFor());
  }

  @Test
  void everyServiceKeepsPodsThatAreNotReady() throws IOException {
    for (String name : List.of("dedicated", "every-field", "load-balancers", "outside")) {
      Map<String, String> files = GoldenBundles.outputFiles(
          GoldenBundles.compile(CaseFiles.groupDirectory(GoldenBundles.GROUP).resolve(name)));
      List<String> services = files.values().stream()
          .filter(text -> text.contains("\nkind: Service\n"))
          .toList();

      assertTrue(services.size() >= 2, name);
      services.forEach(text -> assertTrue(text.contains("publishNotReadyAddresses: true"), text));
    }
  }
}
