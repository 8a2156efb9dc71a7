package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.proof.PowerCut;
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
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the proof says about a power cut, from kafka.yaml through the generated manifests. */
class PowerCutProofTest {
  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {}                                                                    | {}                                  |                | 0     |
      {log.flush.interval.messages: 2}                                      | {}                                  | default topics | 30000 |
      {log.flush.interval.messages: 2}                                      | {flush.messages: 1}                 | default topics | 30000 |
      {}                                                                    | {flush.messages: 100}               | topic "t"      | 30000 |
      {log.flush.scheduler.interval.ms: 1000}                               | {}                                  | default topics | 1000  |
      {log.flush.scheduler.interval.ms: 1000}                               | {flush.ms: 4500}                    | topic "t"      | 5000  |
      {log.flush.scheduler.interval.ms: 60000}                              | {}                                  | default topics | 30000 |
      {log.flush.scheduler.interval.ms: 1000, log.flush.interval.messages: 1} | {}                                |                | 0     |
      {log.flush.interval.ms: 1000}                                         | {flush.ms: 1000}                    |                | 0     |
      {log.flush.interval.ms: 1000, log.flush.interval.messages: 9}         | {}                                  | default topics | 30000 | log.flush.interval.ms
      {}                                                                    | {flush.ms: 1000, flush.messages: 9} | topic "t"      | 30000 | flush.ms of topic "t"
      """)
  void findsLossAndIgnoredInterval(
      String brokerConfig, String topicConfig, String topics, long millis, String ignored)
      throws IOException {
    Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
          config: %s
          topics: {t: {config: %s}}
        """.formatted(brokerConfig, topicConfig));
    Compilation compilation = KafkaCompiler.compile(
            directory, directory.resolve("kafka.yaml"), new Findings())
        .orElseThrow();

    Proof proof = proofOf(compilation.bundles().get(0));

    PowerCut cut = proof.powerCut().orElseThrow();
    assertEquals(Optional.ofNullable(topics), cut.loss().map(PowerCut.Loss::topics));
    assertEquals(millis, cut.loss().map(PowerCut.Loss::millis).orElse(0L));
    assertEquals(Optional.ofNullable(ignored), cut.ignoredInterval());
    assertEquals(
        ignored != null, ProofText.lines(proof).get(0).contains("Kafka ignores " + ignored));
    assertFalse(cut.emptyDiskErasesReplicas());
  }

  @Test
  void releasedBundleLosesRecordsAndIsExposedToEmptyDisk() throws IOException {
    Path bundle = CaseFiles.groupDirectory("released").resolve("power-cut/deploy/kafka");
    Map<String, String> manifests = CaseFiles.readFiles(bundle);
    manifests.remove("kustomization.yaml");

    PowerCut cut = proofOf(Bundle.of("kafka", manifests)).powerCut().orElseThrow();

    assertEquals("log.flush.interval.messages", cut.loss().orElseThrow().setting());
    assertTrue(cut.emptyDiskErasesReplicas());
  }

  @ParameterizedTest
  @CsvSource({
    "agent: true, false, false",
    "agent: false, true, true",
    "agent: false; version: 4.1.1, true, false",
    "'agent: false; nodePools: {bus: {replicas: 1, storage: {size: 9Gi}}}', false, false"
  })
  void statesRisksWithoutTheAgent(String fields, boolean ofDisks, boolean ofTransactions)
      throws IOException {
    String text = Proof.of(AgentBundles.modelOf(directory, fields))
        .get(0)
        .describeFailures()
        .toString();

    assertEquals(ofDisks, text.contains("if all disks return intact"), text);
    assertEquals(ofDisks, text.contains("empty or damaged disk"), text);
    assertEquals(ofTransactions, text.contains("KAFKA-20734"), text);
    assertEquals(fields.contains("agent: false"), text.contains("automatic recovery is off"), text);
  }

  private static Proof proofOf(Bundle bundle) {
    ManifestSet set = ManifestSet.of(bundle, "deploy/kafka", new Findings());
    return Proof.of(ManifestModel.of(set, LintContext.NONE, new OptionCatalogues()))
        .get(0);
  }
}
