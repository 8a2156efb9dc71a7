package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a bundle's pods are prepared to run as local brokers. */
@Requires(Requirement.LINUX)
@Tag("slow")
class LocalClusterTest {
  @TempDir
  Path directory;

  private LocalCluster prepare(ManifestModel bundle) throws Exception {
    return LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        LocalBundles.jars("4.3.1"),
        new LocalSettings(
            directory.resolve("local"), Addressing.OWN_ADDRESSES, Optional.empty(), false));
  }

  @Test
  void brokersHaveNoSpaceGuard() throws Exception {
    try (LocalCluster cluster = prepare(LocalBundles.loadGolden("smallest"));
        Stream<Path> files = Files.walk(directory)) {
      PodPlan plan = cluster.pods().get(0).plan();
      Path file = files
          .filter(each -> each.startsWith(plan.directory()) && each.endsWith("kafka-0.properties"))
          .findFirst()
          .orElseThrow();
      Properties properties = new Properties();
      properties.load(new StringReader(Files.readString(file)));
      assertEquals("", properties.getProperty("authorizer.class.name"));
      assertFalse(plan.command().contains(AgentPart.SPACE_GUARD.enablingOption()));
      assertFalse(plan.command().contains(AgentPart.START_PROGRESS.enablingOption()));
      assertEquals(9091, plan.probedPort());
    }
  }

  @Test
  void podsWithoutAgentAreFormattedAndWaitForReplicas() throws Exception {
    try (LocalCluster cluster = prepare(LocalBundles.loadGolden("without-agent"))) {
      PodPlan plan = cluster.pods().get(0).plan();

      assertTrue(plan.format().command().contains("--ignore-formatted"));
      assertTrue(plan.readinessFile().isPresent());
      assertEquals(9091, plan.probedPort());
    }
  }

  @Test
  void reportsLocalChangesAndBootstrapServers() throws Exception {
    try (LocalCluster cluster = prepare(LocalBundles.loadGolden("smallest"))) {
      assertEquals(
          List.of("kafka-0", "kafka-1", "kafka-2"),
          cluster.pods().stream().map(LocalPod::name).toList());
      assertEquals(
          List.of(
              "host names",
              "rejectWritesOnFullDisks",
              "listeners",
              "log.flush.interval.messages",
              "offsets.topic.num.partitions",
              "transaction.state.log.num.partitions",
              "log.dirs",
              "heap",
              "garbage collection log",
              "JVM options",
              "format step"),
          cluster.localChanges().stream().map(LocalChange::subject).toList());
      assertTrue(cluster.localChanges().stream().allMatch(each -> each.pods().size() == 3));
      assertEquals(
          List.of(
              "bootstrap.servers=kafka-0.kafka.kafka.svc.cluster.local:9092,"
                  + "kafka-1.kafka.kafka.svc.cluster.local:9092,"
                  + "kafka-2.kafka.kafka.svc.cluster.local:9092",
              "security.protocol=PLAINTEXT"),
          Files.readAllLines(cluster.writeClientProperties("CLIENT")));
    }
  }
}
