package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.lint.report.ProofText;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the proof says about the loss of a K3s server. */
class ServerLossProofTest {
  private static final String ONE_SERVER = "servers=1,agents=2";

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      servers=1,agents=2 | While the only K3s server is down, no pod is replaced | true
      servers=2,agents=1 | While one of the two K3s servers is down              | true
      servers=3          | If the lost node runs the only CoreDNS pod            | false
      agents=3           | If the lost node is the only K3s server or            | false
      unknown            | If the lost node is the only K3s server or            | false
      """)
  void caveatDependsOnNumberOfServers(String nodes, String start, boolean stopsApiServer)
      throws IOException {
    Proof proof = proofOf(compile(3), nodes);

    String caveat = ProofText.headlineCaveat(proof);
    String lines = String.join(" ", ProofText.lines(proof));
    assertTrue(lines.contains("survives the loss of any one node"), lines);
    assertTrue(caveat.startsWith(". " + start), caveat);
    assertTrue(caveat.contains("clients may fail to resolve names"), caveat);
    assertEquals(stopsApiServer, lines.contains("no backup runs"), lines);
    assertEquals(stopsApiServer, lines.contains("starts no pod"), lines);
  }

  @Test
  void releasedBundleCanStopAllWrites() throws IOException {
    Path bundle = CaseFiles.groupDirectory("released").resolve("lost-server/deploy/kafka");
    Map<String, String> manifests = CaseFiles.readFiles(bundle);
    manifests.remove("kustomization.yaml");

    Proof proof = proofOf(Bundle.of("kafka", manifests), ONE_SERVER);

    assertTrue(ProofText.headlineCaveat(proof).contains("all writes can stop"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      bootstrap: true                                         | true  | true
      image: {repository: confluentinc/cp-kafka, tag: 8.3.0}  | true  | true
      config: {metadata.max.idle.interval.ms: 0}              | true  | false
      'patches: [{target: {kind: StatefulSet, name: kafka}, patch: [{op: remove, path: /spec/template/spec/dnsConfig}]}]' | false | true
      """)
  void proofFollowsSettingsOfUnmodifiedKafka(
      String field, boolean survivesDns, boolean detectsIsolation) throws IOException {
    Proof proof = proofOf(compile(3, "agent: false", field), ONE_SERVER);
    String lines = String.join(" ", ProofText.lines(proof));

    assertEquals(survivesDns, !ProofText.headlineCaveat(proof).contains("all writes can stop"));
    assertEquals(survivesDns, lines.contains("while DNS is down"), lines);
    assertEquals(detectsIsolation, lines.contains("also wait for an isolated"), lines);
  }

  @Test
  void singleBrokerNeedsNoCaveat() throws IOException {
    assertEquals("", ProofText.headlineCaveat(proofOf(compile(1), ONE_SERVER)));
  }

  private Bundle compile(int replicas, String... fields) throws IOException {
    Path file = Files.writeString(
        directory.resolve("kafka.yaml"),
        """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          nodePools: {kafka: {replicas: %s, storage: {size: 10Gi}}}
        """.formatted(replicas) + String.join("\n", fields).indent(2));
    return KafkaCompiler.compile(directory, file, new Findings())
        .orElseThrow()
        .bundles()
        .get(0);
  }

  private static Proof proofOf(Bundle bundle, String nodes) {
    LintContext context =
        LintContext.parseNodes(nodes).map(LintContext.NONE::withNodes).orElse(LintContext.NONE);
    ManifestSet set = ManifestSet.of(bundle, "deploy/kafka", new Findings());
    return Proof.of(ManifestModel.of(set, context, new OptionCatalogues())).get(0);
  }
}
