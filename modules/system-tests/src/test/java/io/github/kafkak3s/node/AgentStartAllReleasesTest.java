package io.github.kafkak3s.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.manifests.nodes.SpaceGuard.Authorizer;
import io.github.kafkak3s.node.common.AgentPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;

/** Starts one Kafka node, and checks that the agent finds each of its hooks and metrics. */
@Requires(Requirement.LINUX)
@Tag("all-releases")
class AgentStartAllReleasesTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: kafka}
      spec:
        version: %s
        nodePools: {kafka: {replicas: 1, storage: {size: 10Gi}}}
      """;
  private static final int AGENT_PORT = 9309;
  private static final Pattern PRODUCE_REQUESTS = Pattern.compile("produce\\.count=[1-9]");

  /** The starts of lines in the usage report, which leaves out the metrics that Kafka lacks. */
  private static final List<String> USAGE = List.of(
      "hook.index-check=1",
      "hook.log-comparison=1",
      "hook.space-guard=1",
      "hook.transaction-markers=1",
      "cleaner.deadThreads=0",
      "cleaner.uncleanablePartitions=0",
      "connections.listener.",
      "fetcher.deadThreads=0",
      "fetcher.failedPartitions=0",
      "produce.micros=",
      "producerIds=1",
      "sync.busyPercent=",
      "sync.micros=",
      "traffic.bytesIn=",
      "traffic.bytesOut=",
      "traffic.replicationBytesIn=0");

  /** These gauges need a peer or a flood of producers. They do not come from Kafka's metrics. */
  private static final Set<String> CONDITIONAL_GAUGES =
      Set.of("kafka_node_clock_offset_seconds", "kafka_node_producer_id_expiration_seconds");

  @Reproduces({})
  void findsEveryHookAndGauge(String release) throws Exception {
    try (GeneratedCluster cluster = GeneratedCluster.of(release, KAFKA_YAML.formatted(release))) {
      BareNode node = start(cluster);
      LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
      client.createTopic("orders", 1, 1);
      // The agent reports only the requests that follow its first sample.
      Polling.until(() -> page(node, ""), text -> text.contains("kafka_node_bytes_in_per_second"));
      client.produce("orders", 10);

      Polling.until(() -> usage(node), text -> PRODUCE_REQUESTS.matcher(text).find());
      assertEquals(List.of(), missingUsage(node), usage(node));
      assertEquals(List.of(), missingGauges(page(node, "")));
      assertFalse(usage(node).contains("failing."), usage(node));
      // The third field of the page is Kafka's ActiveControllerCount.
      assertTrue(page(node, "clock").endsWith(" true NONE\n"));
      // The verification fails without Kafka's OfflineLogDirectoryCount.
      cluster.kubectl().run("sh '" + node.directory().resolve("replicas") + "' verify");
    }
  }

  private static BareNode start(GeneratedCluster cluster) throws Exception {
    BareNode node = cluster.node("kafka-0");
    cluster.formatDisk("kafka-0");
    node.configure(
        node.options().with("authorizer.class.name", Authorizer.WITHOUT_ACLS.className()));
    Files.writeString(
        node.directory().resolve("format.policy"), "broker.0=" + node.address() + ":9091\n");
    node.configureJvm(node.agentJvmOption()
        + " -Dkafka-k3s.spaceGuard=true -Dkafka-k3s.peerChecks=true -Dkafka-k3s.diskWatchdog=true"
        + " -Dkafka-k3s.producerIdLimit=true -Dkafka-k3s.startProgress=true");
    node.addVariable("USAGE_PORT", Integer.toString(AGENT_PORT));
    GeneratedCluster.awaitReady(node.start());
    return node;
  }

  private static String usage(BareNode node) throws IOException {
    Path file = node.directory().resolve("usage");
    return Files.exists(file) ? Files.readString(file) : "";
  }

  private static String page(BareNode node, String name) throws IOException {
    return AgentPort.get(node.address(), AGENT_PORT, name, 60_000);
  }

  private static List<String> missingUsage(BareNode node) throws IOException {
    List<String> missing = new ArrayList<>(USAGE);
    if (Files.exists(Path.of("/proc/self/schedstat"))) {
      missing.add("sync.cpuWaitPercent=");
    }
    usage(node).lines().forEach(line -> missing.removeIf(line::startsWith));
    return missing;
  }

  /** Returns the gauges of the manual that the agent does not serve. */
  private static List<String> missingGauges(String metrics) throws IOException {
    String manual = Files.readString(CaseFiles.repositoryRoot().resolve("docs/agent/metrics.md"));
    List<String> documented = Pattern.compile("kafka_node_\\w+")
        .matcher(manual)
        .results()
        .map(MatchResult::group)
        .toList();
    assertTrue(documented.containsAll(CONDITIONAL_GAUGES));
    return documented.stream()
        .filter(name -> !CONDITIONAL_GAUGES.contains(name))
        .filter(name -> !metrics.contains("# TYPE " + name + " gauge"))
        .toList();
  }
}
