package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the proof's failover time with the pause of real brokers. It depends on the machine's
 * speed, so it runs only if {@code -Dtest} names it.
 */
class FailoverBenchmark {
  private static final String SESSION = "broker.session.timeout.ms";
  private static final String FETCH = "controller.quorum.fetch.timeout.ms";

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource({"9000, 2000", "30000, 15000"})
  void pauseIsWithinFactorOfTwoOfProof(String session, String fetch) throws Exception {
    long proved = pauseInProof(session, fetch).toMillis();
    long measured = measurePause(session, fetch).toMillis();

    String result = "session %s ms, fetch %s ms: %s ms in the proof, %s ms measured"
        .formatted(session, fetch, proved, measured);
    System.out.println(result);
    assertTrue(measured <= 2 * proved && proved <= 2 * measured, result);
  }

  private Duration pauseInProof(String session, String fetch) throws IOException {
    Path file = Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: %s
          nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
          config: {%s: %s, %s: %s}
        """.formatted(
            SampleBundles.RELEASE, SESSION, session, FETCH, fetch));
    Findings findings = new Findings();
    Bundle bundle =
        KafkaCompiler.compile(directory, file, findings).orElseThrow().bundles().get(0);
    ManifestModel model = ManifestModel.of(
        ManifestSet.of(bundle, "deploy/kafka", findings), LintContext.NONE, new OptionCatalogues());
    return Proof.of(model).get(0).failover().orElseThrow();
  }

  /**
   * Kills the active controller, which is also a broker, and waits for the next acknowledgement.
   */
  private static Duration measurePause(String session, String fetch) throws Exception {
    try (BareNodes nodes = BareNodes.of(SampleBundles.RELEASE)) {
      List<BareNode> started = new ArrayList<>();
      for (int id = 0; id < 3; id++) {
        started.add(nodes
            .createNode(
                id,
                nodes
                    .combinedNodeConfig(id, 0, 1, 2)
                    .without("broker.heartbeat.interval.ms")
                    .with(SESSION, session)
                    .with(FETCH, fetch))
            .format());
      }
      for (BareNode node : started) {
        node.start();
      }
      for (BareNode node : started) {
        node.awaitLog("Kafka Server started");
      }
      LoopbackClient client = nodes.startClient(0, 1, 2);
      client.setClientConfigs(
          "request.timeout.ms=30000",
          "delivery.timeout.ms=120000",
          "max.block.ms=60000",
          "default.api.timeout.ms=60000");
      client.awaitQuorum(3, 3);
      // Every broker is in the ISR, so no write is acknowledged until the lost broker is fenced.
      client.createTopic("orders", 1, 3, "min.insync.replicas=2");
      client.produce("orders", 1);

      started.get(client.awaitQuorum(3, 3).leader()).kill();
      long start = System.nanoTime();
      client.produce("orders", 1);
      return Duration.ofNanos(System.nanoTime() - start);
    }
  }
}
