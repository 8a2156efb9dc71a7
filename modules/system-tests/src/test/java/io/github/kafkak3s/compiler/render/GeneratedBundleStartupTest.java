package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.LocalChange;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalPod;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.brokers.local.TestKafkaJars;
import io.github.kafkak3s.brokers.rehearse.Rehearsal;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.PodInfo;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Traffic;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Verdict;
import io.github.kafkak3s.brokers.rehearse.RehearsalRun;
import io.github.kafkak3s.brokers.rehearse.RehearsalSettings;
import io.github.kafkak3s.brokers.rehearse.Step;
import io.github.kafkak3s.brokers.rehearse.StepResult.Outcome;
import io.github.kafkak3s.brokers.rehearse.Timeline;
import io.github.kafkak3s.brokers.rehearse.Timeline.LatencyBucket;
import io.github.kafkak3s.brokers.rehearse.Timeline.PartitionChange;
import io.github.kafkak3s.brokers.rehearse.Timeline.Span;
import io.github.kafkak3s.compiler.Manifest;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.LoopbackClientMain;
import io.github.kafkak3s.manifests.ManifestModel;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts real Kafka from a bundle's files and tests that the cluster matches kafka.yaml. */
@Requires(Requirement.LINUX)
@Tag("slow")
class GeneratedBundleStartupTest {
  private static final int RECORDS = 200;

  private static final String SUFFIX = ".properties";

  /**
   * The settings that are expected to differ when a bundle runs locally. For these settings,
   * brokers report local values instead of the generated values.
   */
  private static final Set<String> EXPECTED_LOCAL_CHANGES = Set.of(
      "listeners",
      "log.dirs",
      "metadata.log.dir",
      "log.flush.interval.messages",
      "offsets.topic.num.partitions",
      "transaction.state.log.num.partitions",
      "authorizer.class.name",
      "rejectWritesOnFullDisks",
      "host names",
      "heap",
      "garbage collection log",
      "JVM options",
      "format step");

  @TempDir
  Path run;

  /** The expected topology for a test case's kafka.yaml. */
  private record ExpectedTopology(
      int brokers, int voters, int replicationFactor, int minIsr, Set<String> racks) {}

  private static final Map<String, ExpectedTopology> TOPOLOGY_BY_CASE = Map.of(
      "one-combined",
      new ExpectedTopology(1, 1, 1, 1, Set.of("")),
      "three-combined",
      new ExpectedTopology(3, 3, 3, 2, Set.of("")),
      "dedicated-1-2",
      new ExpectedTopology(2, 1, 2, 1, Set.of("a", "b")));

  /**
   * Returns the test cases: Kafka 3 runs with dedicated controllers and brokers, and later releases
   * run as a single node.
   */
  static Stream<Arguments> cases() {
    return SampleBundles.selectedReleases()
        .map(release ->
            Arguments.of(release.startsWith("3.") ? "dedicated-1-2" : "one-combined", release));
  }

  private LocalCluster prepareLocalCluster(ManifestModel bundle, String release) throws Exception {
    return LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        TestKafkaJars.of(release),
        new LocalSettings(run, Addressing.OWN_ADDRESSES, Optional.empty(), false));
  }

  @Tag("all-releases")
  @ParameterizedTest(name = "{0} on Kafka {1}")
  @MethodSource("cases")
  void clusterMatchesKafkaYaml(String caseName, String release) throws Exception {
    Path files = SampleBundles.bundle(caseName, release);
    try (LocalCluster cluster = prepareLocalCluster(LocalBundles.loadModel(files), release)) {
      LocalBundles.startAndAwaitReady(cluster);
      assertMatchesKafkaYaml(cluster, files, TOPOLOGY_BY_CASE.get(caseName));
    }
  }

  /**
   * Runs a rehearsal, checks the config, and simulates a disk loss and a shutdown, all on the same
   * three-node cluster.
   */
  @Test
  void clusterSurvivesRollingUpdateAndDiskLoss() throws Exception {
    Path files = SampleBundles.bundle("three-combined");
    ManifestModel bundle = LocalBundles.loadModel(files);
    List<ProcessHandle> children;
    try (LocalCluster cluster = prepareLocalCluster(bundle, SampleBundles.RELEASE)) {
      assertRehearsalPassed(RehearsalRun.run(
          bundle,
          bundle.clusters().get(0),
          cluster,
          new RehearsalSettings(
              EnumSet.of(Step.FORM, Step.TOPICS, Step.ROLL, Step.VERIFY), Duration.ofMinutes(20)),
          (line, isMilestone) -> {}));
      assertMatchesKafkaYaml(cluster, files, TOPOLOGY_BY_CASE.get("three-combined"));
      LocalPod pod = cluster.pods().get(0);
      pod.kill();
      assertEquals(State.DOWN, pod.state());
      pod.wipeDisks();
      assertEquals(Optional.empty(), pod.start());
      LocalBundles.await(pod, State.READY);
      pod.terminate();
      LocalBundles.await(pod, State.DOWN);
      assertTrue(Files.isDirectory(run.resolve("pods/kafka-0/volumes/data/kraft")));
      children =
          ProcessHandle.current().children().filter(ProcessHandle::isAlive).toList();
      assertFalse(children.isEmpty());
    }
    for (ProcessHandle child : children) {
      child.onExit().get(30, TimeUnit.SECONDS);
    }
    assertTrue(Files.size(run.resolve("pods/kafka-0/kafka.log")) > 0);
    assertFalse(Files.exists(run.resolve("pods/kafka-0/volumes/data/kraft")));
  }

  private static void assertRehearsalPassed(Rehearsal rehearsal) {
    assertEquals(Verdict.HOLDS, rehearsal.verdict(), rehearsal::toString);
    assertTrue(rehearsal.steps().stream().allMatch(step -> step.outcome() == Outcome.PASSED));
    Traffic traffic = rehearsal.traffic();
    assertTrue(traffic.acknowledged() > 0, traffic::toString);
    assertEquals(traffic.sent(), traffic.acknowledged());
    assertTrue(traffic.read() >= traffic.acknowledged(), traffic::toString);
    assertEquals(0, traffic.lost());
    Timeline timeline = rehearsal.timeline();
    for (PodInfo pod : rehearsal.pods()) {
      List<String> states = timeline.spans().stream()
          .filter(span -> span.pod().equals(pod.name()))
          .map(Span::state)
          .distinct()
          .toList();
      assertEquals(List.of("down", "starting", "ready", "stopping"), states, pod::name);
    }
    assertTrue(timeline.leaders().stream().anyMatch(leader -> !leader.pod().isEmpty()));
    assertEquals(
        Set.of("drill-0", "drill-1", "drill-2"),
        timeline.partitions().stream().map(PartitionChange::partition).collect(Collectors.toSet()));
    // A pod leaves the ISR while it is down, so the timeline must show an ISR of two.
    assertTrue(timeline.partitions().stream().anyMatch(each -> each.inSync().size() == 2));
    assertEquals(
        traffic.acknowledged(),
        timeline.latencies().stream().mapToLong(LatencyBucket::count).sum());
  }

  private void assertMatchesKafkaYaml(LocalCluster cluster, Path files, ExpectedTopology expected)
      throws Exception {
    assertTrue(
        EXPECTED_LOCAL_CHANGES.containsAll(locallyChangedSettings(cluster)),
        () -> "the bundle is not run as it is: " + locallyChangedSettings(cluster));
    Map<String, Properties> emitted = readGeneratedProperties(files);
    Path log = run.resolve("client.log");
    try (LoopbackClient client = new LoopbackClient(
        cluster.startChild(
            LoopbackClientMain.class.getName(),
            "128m",
            List.of(bootstrapServiceAddress(files), controllerAddresses(emitted)),
            log),
        log)) {
      LoopbackClient.Quorum quorum = client.awaitQuorum(expected.voters(), expected.brokers());
      assertEquals(controllerIds(emitted), quorum.voters());

      LoopbackClient.Topic byDefault = new LoopbackClient.Topic(1, expected.replicationFactor());
      assertEquals(byDefault, client.createTopic("orders"));
      assertEquals(byDefault, client.describeTopic("orders"));
      assertEquals(
          Integer.toString(expected.minIsr()),
          client.topicConfigs("orders").get("min.insync.replicas").value(),
          "effective min.insync.replicas of a topic created with defaults");
      if (expected.brokers() > 1) {
        assertServesClients(client, expected);
      }

      assertEquals(
          emitted.keySet(),
          cluster.pods().stream().map(LocalPod::name).collect(Collectors.toSet()));
      assertAll(cluster.pods().stream()
          .map(pod -> () -> assertGeneratedConfigIsInEffect(pod, emitted.get(pod.name()), client)));
      assertEquals(advertisedBrokers(emitted), client.brokersById());
      assertEquals(
          expected.racks(),
          new TreeSet<>(client.brokersById().values().stream()
              .map(LoopbackClient.Broker::rack)
              .toList()));
    }
    for (LocalPod pod : cluster.pods()) {
      assertTrue(
          Files.readString(pod.log())
              .lines()
              .anyMatch(line -> line.matches("\\[20\\d\\d-.*] INFO .* \\([\\w.]+\\)")),
          () -> pod.name() + " does not write INFO by the emitted pattern");
    }
  }

  /** Asserts that clients work and that the internal topics get the configured replication. */
  private static void assertServesClients(LoopbackClient client, ExpectedTopology expected)
      throws Exception {
    assertEquals(RECORDS, client.produce("orders", RECORDS));
    assertEquals(RECORDS, client.consume("orders", "readers", RECORDS));
    assertEquals(RECORDS, client.produceInTransaction("orders", RECORDS));
    for (String topic : List.of("__consumer_offsets", "__transaction_state")) {
      assertEquals(expected.replicationFactor(), client.describeTopic(topic).replicationFactor());
    }
    assertEquals(
        Integer.toString(expected.minIsr()),
        client.topicConfigs("__transaction_state").get("min.insync.replicas").value());
  }

  private static Set<String> locallyChangedSettings(LocalCluster cluster) {
    return cluster.localChanges().stream()
        .map(LocalChange::subject)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the generated server properties by pod name. */
  private static Map<String, Properties> readGeneratedProperties(Path files) throws IOException {
    Map<String, Properties> emitted = new TreeMap<>();
    for (Manifest manifest : Manifest.readAll(files)) {
      if (manifest.hasKind("ConfigMap") && manifest.root().at("data") instanceof YamlMap data) {
        for (String file : data.byName().keySet()) {
          if (file.endsWith(SUFFIX) && !file.startsWith("log4j")) {
            Properties options = new Properties();
            options.load(new StringReader(data.textAt(file)));
            emitted.put(file.substring(0, file.length() - SUFFIX.length()), options);
          }
        }
      }
    }
    return emitted;
  }

  /** Returns the host and port of the Service that clients use. */
  private static String bootstrapServiceAddress(Path files) throws IOException {
    YamlNode service = Manifest.readAll(files).stream()
        .filter(manifest -> manifest.hasKind("Service"))
        .map(Manifest::root)
        .filter(root -> !root.textAt("spec", "clusterIP").equals("None"))
        .findFirst()
        .orElseThrow();
    return service.textAt("metadata", "name") + "." + service.textAt("metadata", "namespace")
        + ".svc.cluster.local:" + service.textAt("spec", "ports", "0", "port");
  }

  private static String controllerAddresses(Map<String, Properties> propertiesByPod) {
    String voters =
        propertiesByPod.values().iterator().next().getProperty("controller.quorum.voters");
    return voters.replaceAll("[0-9]+@", "");
  }

  /** Asserts that every property in the generated file is in effect with the same value. */
  private static void assertGeneratedConfigIsInEffect(
      LocalPod pod, Properties file, LoopbackClient client) throws Exception {
    int id = Integer.parseInt(file.getProperty("node.id"));
    assertEquals(id, pod.id());
    Map<String, LoopbackClient.ConfigValue> effective =
        hasRole(file, "broker") ? client.brokerConfigs(id) : client.controllerConfigs(id);
    Map<String, String> expected = new TreeMap<>();
    Map<String, String> actual = new TreeMap<>();
    for (String name : file.stringPropertyNames()) {
      if (!EXPECTED_LOCAL_CHANGES.contains(name)) {
        expected.put(name, file.getProperty(name));
        actual.put(name, effective.containsKey(name) ? effective.get(name).value() : "(unknown)");
      }
    }
    assertFalse(expected.isEmpty());
    assertEquals(expected, actual, pod.name());
    // The local pod binds to a loopback address instead of the wildcard address, so remove the
    // address and compare only the listener names, order and ports.
    assertEquals(
        file.getProperty("listeners"),
        effective.get("listeners").value().replaceAll("127(\\.[0-9]+){3}", ""),
        pod.name());
  }

  /** Returns the broker addresses that the generated files advertise to clients. */
  private static Map<Integer, LoopbackClient.Broker> advertisedBrokers(
      Map<String, Properties> propertiesByPod) {
    Map<Integer, LoopbackClient.Broker> nodes = new TreeMap<>();
    for (Properties file : propertiesByPod.values()) {
      for (String listener : file.getProperty("advertised.listeners", "").split(",")) {
        if (listener.startsWith("CLIENT://")) {
          String[] address = listener.substring("CLIENT://".length()).split(":");
          int id = Integer.parseInt(file.getProperty("node.id"));
          nodes.put(
              id,
              new LoopbackClient.Broker(
                  id,
                  address[0],
                  Integer.parseInt(address[1]),
                  file.getProperty("broker.rack", "")));
        }
      }
    }
    return nodes;
  }

  private static Set<Integer> controllerIds(Map<String, Properties> propertiesByPod) {
    return propertiesByPod.values().stream()
        .filter(file -> hasRole(file, "controller"))
        .map(file -> Integer.valueOf(file.getProperty("node.id")))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean hasRole(Properties file, String role) {
    return List.of(file.getProperty("process.roles").split(",")).contains(role);
  }
}
