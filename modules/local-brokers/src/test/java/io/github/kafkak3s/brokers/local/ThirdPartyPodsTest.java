package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how hand-written manifests are converted to local pods. */
@Requires(Requirement.LINUX)
@Tag("slow")
class ThirdPartyPodsTest {
  private static final String RELEASE = "4.0.2";

  @TempDir
  Path directory;

  private LocalCluster prepare(ManifestModel bundle) throws Exception {
    return prepare(bundle, Addressing.OWN_ADDRESSES, false);
  }

  private LocalCluster prepare(ManifestModel bundle, Addressing addressing, boolean singleNode)
      throws Exception {
    return LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        LocalBundles.jars(RELEASE),
        new LocalSettings(directory.resolve("local"), addressing, Optional.empty(), singleNode));
  }

  private String prepareErrorMessage(ManifestModel bundle) {
    return assertThrows(LocalException.class, () -> prepare(bundle).close()).getMessage();
  }

  private static String readServerProperties(LocalPod pod) throws Exception {
    List<String> command = pod.plan().command();
    return Files.readString(Path.of(command.get(command.size() - 1)));
  }

  /**
   * Asserts that every config property matches the manifests, except for reported local overrides.
   */
  private static void assertConfigMatchesManifests(LocalCluster cluster) throws Exception {
    List<String> replaced =
        cluster.localChanges().stream().map(LocalChange::subject).toList();
    for (LocalPod pod : cluster.pods()) {
      Map<String, String> expected = new TreeMap<>();
      for (NodeProperty fact : pod.node().effectiveConfig().allProperties()) {
        if (!replaced.contains(fact.name())) {
          expected.put(fact.name(), fact.value().orElseThrow());
        }
      }
      Map<String, String> options =
          new TreeMap<>(PropertiesText.parse(readServerProperties(pod)).toMap());
      assertEquals(
          PropertiesText.parse(readServerProperties(pod)).toMap().get("log.dirs"),
          pod.plan().disks().get(0).toString());
      replaced.forEach(options::remove);
      assertTrue(expected.size() > 10, expected::toString);
      assertEquals(expected, options, pod::name);
    }
  }

  @Test
  void writesEnvironmentSettingsToPropertiesFile() throws Exception {
    try (LocalCluster cluster = prepare(LocalBundles.loadHandWritten("environment"))) {
      assertEquals(3, cluster.pods().size());
      assertConfigMatchesManifests(cluster);
      LocalPod pod = cluster.pods().get(1);
      assertEquals(
          Map.of("CLIENT", "events-1.events-peers.streaming.svc.cluster.local:9092"),
          pod.endpoints());
      assertTrue(pod.plan().format().isOnlyForEmptyDisks());
      assertTrue(pod.plan()
          .format()
          .command()
          .containsAll(
              List.of("kafka.tools.StorageTool", "format", "--cluster-id=q3mBf0RzTkSVh7nXw2LdYA")));
      assertEquals(Map.of(), pod.plan().environment());
    }
  }

  @Test
  void writesScriptSettingsToPropertiesFile() throws Exception {
    try (LocalCluster cluster = prepare(LocalBundles.loadHandWritten("script"))) {
      assertConfigMatchesManifests(cluster);
      FormatStep format = cluster.pods().get(2).plan().format();
      assertTrue(format.command().contains("kafka.tools.StorageTool"), format::toString);
      assertFalse(format.command().contains("/bin/sh"), "no third-party script is run");
      assertFalse(format.command().contains("bash"), "no third-party script is run");
    }
  }

  @Test
  void keepsMountedFileVerbatimAndPassesItsVariables() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten("file");
    KafkaNode node = bundle.nodes().get(0);
    String verbatim =
        node.propertiesFileInUse().orElseThrow().text().text().valueIfKnown().orElseThrow();
    try (LocalCluster cluster = prepare(bundle)) {
      LocalPod pod = cluster.pods().get(2);
      assertTrue(
          readServerProperties(pod).startsWith(verbatim + "\n\n# "), readServerProperties(pod));
      Map<String, String> added = PropertiesText.parse(
              readServerProperties(pod).substring(verbatim.length()))
          .toMap();
      assertEquals(
          List.of(
              "listeners",
              "offsets.topic.num.partitions",
              "transaction.state.log.num.partitions",
              "log.dirs"),
          List.copyOf(added.keySet()));
      assertEquals(
          "PEERS://" + pod.plan().address() + ":9091,CLIENT://" + pod.plan().address()
              + ":9092,CONTROLLER://" + pod.plan().address() + ":9093",
          added.get("listeners"));
      assertEquals(Map.of("NODE_ID", "2", "POD_NAME", "events-2"), pod.plan().environment());
    }
  }

  @Test
  void keepsExplicitInternalTopicPartitionCounts() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "script",
        directory.resolve("bundle"),
        "num.partitions=6",
        "num.partitions=6\n    offsets.topic.num.partitions=12");
    try (LocalCluster cluster = prepare(bundle)) {
      Map<String, String> options =
          PropertiesText.parse(readServerProperties(cluster.pods().get(0))).toMap();
      assertEquals("12", options.get("offsets.topic.num.partitions"));
      assertEquals("3", options.get("transaction.state.log.num.partitions"));
    }
  }

  @Test
  void initialControllersRequirePerPodAddressesOrSingleNode() throws Exception {
    String controllers =
        "0@events-0.events-peers.streaming.svc.cluster.local:9093:" + "q3mBf0RzTkSVh7nXw2LdYA";
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "script",
        directory.resolve("bundle"),
        "--cluster-id \"$CLUSTER_ID\"",
        "--initial-controllers " + controllers + " --cluster-id \"$CLUSTER_ID\"");
    try (LocalCluster cluster = prepare(bundle)) {
      List<String> command = cluster.pods().get(0).plan().format().command();
      int word = command.indexOf("--initial-controllers");
      assertEquals(controllers, command.get(word + 1));
    }
    try (LocalCluster cluster = prepare(bundle, Addressing.OWN_PORTS, true)) {
      List<String> command = cluster.pods().get(0).plan().format().command();
      assertFalse(command.contains("--initial-controllers"), command::toString);
      assertFalse(command.contains(controllers), command::toString);
      assertTrue(command.contains("--cluster-id=q3mBf0RzTkSVh7nXw2LdYA"), command::toString);
    }
    String message = assertThrows(
            LocalException.class,
            () -> prepare(bundle, Addressing.OWN_PORTS, false).close())
        .getMessage();
    assertTrue(message.matches("deploy/configmap.yaml:\\d+:\\d+: pod events-0 .*"), message);
  }

  @ParameterizedTest
  @CsvSource({"'--initial-controllers '", "--initial-controllers=", "'-I '", "'--feature '"})
  void rejectsPartlyUnknownFormatArgument(String option) throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "script",
        directory.resolve("bundle"),
        "--cluster-id \"$CLUSTER_ID\"",
        option + "\"0@events-0:9093:$(cat /mnt/id)\" --cluster-id \"$CLUSTER_ID\"");
    String message = prepareErrorMessage(bundle);
    assertTrue(
        message.contains(
            "an argument of kafka-storage format of pod events-0 is not in the manifests"),
        message);
    assertTrue(
        message.endsWith("0@events-0:9093:<unknown>. Write its value into the manifests."),
        message);
    if (!option.startsWith("--feature")) {
      // A single node does not use --initial-controllers, so the value may be unknown.
      prepare(bundle, Addressing.OWN_PORTS, true).close();
    }
  }

  @Test
  void supportsConfigFileMountedWithSubPath() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "file",
        directory.resolve("bundle"),
        "mountPath: /etc/events\n",
        "mountPath: /etc/events/server.properties\n          subPath: server.properties\n");
    try (LocalCluster cluster = prepare(bundle)) {
      LocalPod pod = cluster.pods().get(0);
      List<String> command = pod.plan().command();
      assertEquals(
          pod.plan().directory().resolve("files/etc/events/server.properties").toString(),
          command.get(command.size() - 1));
      assertTrue(
          readServerProperties(pod).contains("listeners=PEERS://" + pod.plan().address()),
          readServerProperties(pod));
    }
  }

  @Test
  void resolvesPodIpFieldRef() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "environment", directory.resolve("bundle"), "        - name: CLUSTER_ID\n", """
                - name: POD_IP
                  valueFrom:
                    fieldRef:
                      fieldPath: status.podIP
                - name: KAFKA_SSL_ALLOW_DN_CHANGES
                  value: at $(POD_IP)
                - name: CLUSTER_ID
        """);
    try (LocalCluster cluster = prepare(bundle)) {
      LocalPod pod = cluster.pods().get(0);
      assertEquals(
          "at " + pod.plan().address(),
          PropertiesText.parse(readServerProperties(pod)).toMap().get("ssl.allow.dn.changes"));
    }
  }

  @Test
  void keepsLiteralValueThatLooksLikeUnknownPlaceholder() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "script", directory.resolve("bundle"), "num.partitions=6", "broker.rack=a://<unknown>:1");
    try (LocalCluster cluster = prepare(bundle)) {
      assertConfigMatchesManifests(cluster);
      assertEquals(
          "a://<unknown>:1",
          PropertiesText.parse(readServerProperties(cluster.pods().get(0)))
              .toMap()
              .get("broker.rack"));
    }
  }

  @Test
  void rejectsPartlyUnknownValueThatEnvPassesToEntrypoint() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "command",
        directory.resolve("bundle"),
        "exec /etc/confluent",
        "exec env \"KAFKA_BROKER_RACK=zone-$(cat /mnt/zone)\" /etc/confluent");
    String message = prepareErrorMessage(bundle);
    assertTrue(message.contains("the value of broker.rack of pod"), message);
  }

  @Test
  void rejectsOnlyFormatArgumentsThatAreUnknown() throws Exception {
    try (LocalCluster cluster = prepare(withFormatArgument("'--feature=<unknown>'"))) {
      assertTrue(cluster.pods().get(0).plan().format().command().contains("--feature=<unknown>"));
    }
    String message = prepareErrorMessage(withFormatArgument("--feature=$(features)"));
    assertTrue(message.contains("is not in the manifests: --feature=<unknown>."), message);
  }

  private ManifestModel withFormatArgument(String argument) throws Exception {
    return LocalBundles.loadHandWritten(
        "script",
        directory.resolve("bundle"),
        "kafka-storage.sh format",
        "kafka-storage.sh format " + argument);
  }

  @Test
  void usesPodAddressForHostComputedByScript() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "script", directory.resolve("bundle"), "CLIENT://${host}:", "CLIENT://$(own-address):");
    try (LocalCluster cluster = prepare(bundle)) {
      LocalPod pod = cluster.pods().get(2);
      String client = pod.plan().address() + ":9092";
      assertEquals(
          "PEERS://events-2.events-peers.streaming.svc.cluster.local:9091,CLIENT://" + client,
          PropertiesText.parse(readServerProperties(pod)).toMap().get("advertised.listeners"));
      assertEquals(Map.of("CLIENT", client), pod.endpoints());
    }
  }

  @Test
  void rejectsUnknownNodeIdWithSourceLocation() throws Exception {
    String message = prepareErrorMessage(LocalBundles.loadHandWritten(
        "environment",
        directory.resolve("bundle"),
        "metadata.labels['apps.kubernetes.io/pod-index']",
        "metadata.uid"));
    assertTrue(
        message.matches("deploy/statefulset.yaml:\\d+:\\d+: the id of pod events-0 .*"), message);
  }

  @Test
  void rejectsUnknownValueWithSourceLocation() throws Exception {
    String message = prepareErrorMessage(LocalBundles.loadHandWritten(
        "environment",
        directory.resolve("bundle"),
        "        - name: KAFKA_NUM_PARTITIONS\n          value: \"6\"\n",
        """
                - name: KAFKA_NUM_PARTITIONS
                  valueFrom:
                    fieldRef:
                      fieldPath: spec.nodeName
        """));
    assertTrue(
        message.matches("deploy/statefulset.yaml:\\d+:\\d+: the value of num.partitions .*"),
        message);
  }

  @Test
  void rejectsUnknownStartCommandWithSourceLocation() throws Exception {
    String message = prepareErrorMessage(LocalBundles.loadHandWritten(
        "environment",
        directory.resolve("bundle"),
        "docker.io/apache/kafka:",
        "example.org/own/kafka:"));
    assertTrue(
        message.matches("deploy/statefulset.yaml:\\d+:\\d+: the start command of pod events-0 .*"),
        message);
  }

  @Test
  void rejectsVolumeNameThatIsNotAValidPath() throws Exception {
    String message = prepareErrorMessage(LocalBundles.loadHandWritten(
        "environment",
        directory.resolve("bundle"),
        "name: data\n          mountPath:",
        "name: \"\\0ata\"\n          mountPath:"));
    assertTrue(
        message.matches("deploy/statefulset.yaml:\\d+:\\d+: pod events-0 names \"[^\0]+ata\", which"
            + " is not a valid path on this machine .+"),
        message);
  }

  @Test
  void rejectsPathTraversalInWorkloadName() throws Exception {
    String message = prepareErrorMessage(LocalBundles.loadHandWritten(
        "environment",
        directory.resolve("bundle"),
        "kind: StatefulSet\nmetadata:\n  name: events\n",
        "kind: StatefulSet\nmetadata:\n  name: ../../events\n"));
    assertTrue(
        message.matches("deploy/statefulset.yaml:\\d+:\\d+: the name of StatefulSet ../../events is"
            + " not made of lower-case letters, .*"),
        message);
  }

  @Test
  void releasesDirectoryWhenPreparationFails() throws Exception {
    prepareErrorMessage(LocalBundles.loadHandWritten(
        "environment",
        directory.resolve("bundle"),
        "docker.io/apache/kafka:",
        "example.org/own/kafka:"));
    prepare(LocalBundles.loadHandWritten("environment")).close();
  }

  @Test
  void replacesAndReportsHeapAgentAndGcOptions() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "environment", directory.resolve("bundle"), "        - name: KAFKA_HEAP_OPTS\n", """
                - name: KAFKA_JVM_PERFORMANCE_OPTS
                  value: -server -XX:+UseG1GC -Dorg.example.a=1
                - name: KAFKA_OPTS
                  value: -javaagent:/opt/agent.jar=7071 -Dorg.example.b=/var/lib/kafka/data/x
                - name: KAFKA_GC_LOG_OPTS
                  value: -Xlog:gc*:file=/var/log/gc.log
                - name: KAFKA_HEAP_OPTS
        """);
    try (LocalCluster cluster = prepare(bundle)) {
      Map<String, String> from = new TreeMap<>();
      cluster.localChanges().forEach(each -> from.put(each.subject(), each.from()));
      assertEquals("-Xms1g -Xmx1g", from.get("heap"));
      assertEquals("-server -XX:+UseG1GC", from.get("JVM options"));
      assertEquals("-javaagent:/opt/agent.jar=7071", from.get("JVM agents"));
      assertEquals("-Xlog:gc*:file=/var/log/gc.log", from.get("garbage collection log"));
      assertEquals("", from.get("logging"));
      LocalPod pod = cluster.pods().get(0);
      List<String> command = pod.plan().command();
      assertTrue(command.contains("-Xmx256m"), command::toString);
      assertTrue(command.contains("-Dorg.example.a=1"), command::toString);
      assertTrue(
          command.contains("-Dorg.example.b=" + pod.plan().directory() + "/volumes/data/x"),
          command::toString);
      assertFalse(command.stream().anyMatch(word -> word.contains("agent.jar")), command::toString);
    }
  }

  @Test
  void keepsBundleHeapBelowLocalDefault() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "environment", directory.resolve("bundle"), "-Xms1g -Xmx1g", "-Xms64m -Xmx160m");
    try (LocalCluster cluster = prepare(bundle)) {
      assertTrue(cluster.pods().get(0).plan().command().contains("-Xmx160m"));
      assertFalse(
          cluster.localChanges().stream().anyMatch(each -> each.subject().equals("heap")));
    }
  }

  @Test
  void increasesHeapForLargeLogCleanerBuffer() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "environment", directory.resolve("bundle"), "        - name: KAFKA_HEAP_OPTS\n", """
                - name: KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE
                  value: "536870912"
                - name: KAFKA_HEAP_OPTS
        """);
    try (LocalCluster cluster = prepare(bundle)) {
      assertTrue(cluster.pods().get(0).plan().command().contains("-Xmx640m"));
    }
  }

  private String prepareErrorMessage(String heap, Addressing addressing) {
    ManifestModel bundle = LocalBundles.loadHandWritten("environment");
    LocalSettings settings =
        new LocalSettings(directory.resolve("local"), addressing, Optional.of(heap), false);
    return assertThrows(
            LocalException.class,
            () -> LocalCluster.prepare(
                bundle, bundle.clusters().get(0), LocalBundles.jars(RELEASE), settings))
        .getMessage();
  }

  @Test
  void rejectsHeapLargerThanAvailableMemory() {
    String message = prepareErrorMessage("9999999g", Addressing.OWN_ADDRESSES);
    assertTrue(message.startsWith("The cluster needs about 6442451"), message);
    assertTrue(message.contains("a smaller heap (kafka-k3s.rehearse.heap)"), message);
    assertFalse(message.contains("fold"), message);
    message = prepareErrorMessage("9999999g", Addressing.OWN_PORTS);
    assertTrue(message.contains("run a single node (kafka-k3s.local.nodes=1)"), message);
    assertTrue(message.contains("a smaller heap (kafka-k3s.local.heap)"), message);
  }

  @Test
  void rejectsHeapTooSmallForLogCleaner() {
    assertEquals(
        "kafka-k3s.local.heap: \"128m\" is too small for events-0, whose log cleaner allocates 128 MiB"
            + " when it starts (log.cleaner.dedupe.buffer.size). Set it to at least 256m, or omit the"
            + " parameter.",
        prepareErrorMessage("128m", Addressing.OWN_PORTS));
    String message = prepareErrorMessage("1k", Addressing.OWN_ADDRESSES);
    assertTrue(message.startsWith("kafka-k3s.rehearse.heap: \"1k\" is too small"), message);
  }

  @Test
  void reportsSkippedSidecarContainer() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "environment",
        directory.resolve("bundle"),
        "      - name: kafka\n        image: docker.io/apache",
        "      - name: exporter\n        image: example.org/exporter:1\n"
            + "      - name: kafka\n        image: docker.io/apache");
    try (LocalCluster cluster = prepare(bundle)) {
      assertTrue(
          cluster.untestedParts().stream()
              .anyMatch(each -> each.startsWith("container exporter of StatefulSet")),
          cluster.untestedParts()::toString);
    }
  }

  @Test
  void fallsBackToInterBrokerListenerWhenClientListenerIsExternal() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "environment",
        directory.resolve("bundle"),
        "CLIENT://$(POD_NAME).events-peers.streaming.svc.cluster.local:9092",
        "CLIENT://kafka.example.org:30092");
    try (LocalCluster cluster = prepare(bundle)) {
      assertEquals(
          Map.of("PEERS", "events-0.events-peers.streaming.svc.cluster.local:9091"),
          cluster.pods().get(0).endpoints());
      assertTrue(
          cluster
              .untestedParts()
              .contains("listener CLIENT: advertised as kafka.example.org:30092, which"
                  + " does not resolve to a local broker"),
          cluster.untestedParts()::toString);
    }
  }

  /**
   * Tests how {@code localhost} resolves inside a pod. A listener without a host is reachable on
   * {@code localhost} too, and a listener bound to {@code localhost} is reachable only from its own
   * pod.
   */
  @ParameterizedTest
  @CsvSource({
    "CONTROLLER://:9093, 1@localhost:9093, false",
    "CONTROLLER://:9093, 1@127.0.0.1:9093, false",
    "CONTROLLER://localhost:9093, 1@localhost:9093, true",
    "CONTROLLER://127.0.0.1:9093, 1@[::1]:9093, true"
  })
  void resolvesLocalhostToSamePod(String listener, String voter, boolean isPrivate)
      throws Exception {
    ManifestModel bundle = LocalBundles.loadWithChange(
        Map.of(
            "one-node.yaml",
            Files.readString(CaseFiles.groupDirectory("lint/bases/one-node.yaml"))),
        directory.resolve("bundle"),
        text -> text.replace("CONTROLLER://:9093", listener)
            .replace("1@localhost:9093", voter)
            .replace("PLAINTEXT://events:9092", "PLAINTEXT://127.0.0.1:9092"));
    try (LocalCluster cluster = prepare(bundle)) {
      LocalPod pod = cluster.pods().get(0);
      String address = pod.plan().address();
      Map<String, String> options =
          PropertiesText.parse(readServerProperties(pod)).toMap();
      assertEquals("1@localhost:9093", options.get("controller.quorum.voters"));
      assertEquals(
          "PLAINTEXT://" + address + ":9092,CONTROLLER://" + (isPrivate ? "localhost" : address)
              + ":9093",
          options.get("listeners"));
      assertEquals(Map.of("PLAINTEXT", "localhost:9092"), pod.endpoints());
      List<String> localhost = Files.readAllLines(pod.plan().directory().resolve("hosts")).stream()
          .filter(line -> line.endsWith(" localhost"))
          .map(line -> line.substring(0, line.indexOf(' ')))
          .distinct()
          .toList();
      assertEquals(isPrivate ? 2 : 1, localhost.size(), localhost::toString);
      assertEquals(address, localhost.get(localhost.size() - 1));
    }
  }

  @Test
  void resolvesExternalNameAdvertisedBySinglePod() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "environment",
        directory.resolve("bundle"),
        "CLIENT://$(POD_NAME).events-peers.streaming.svc.cluster.local:9092",
        "CLIENT://$(POD_NAME).example.org:9092");
    try (LocalCluster cluster = prepare(bundle)) {
      LocalPod pod = cluster.pods().get(2);
      assertEquals(Map.of("CLIENT", "events-2.example.org:9092"), pod.endpoints());
      assertTrue(Files.readAllLines(cluster.pods().get(0).plan().directory().resolve("hosts"))
          .contains(pod.plan().address() + " events-2.example.org"));
    }
  }

  @Test
  void leavesWrongClusterDnsNameUnresolved() throws Exception {
    ManifestModel bundle = LocalBundles.loadHandWritten(
        "environment",
        directory.resolve("bundle"),
        "CLIENT://$(POD_NAME).events-peers.streaming.svc.cluster.local:9092",
        "CLIENT://$(POD_NAME).peers.streaming.svc.cluster.local:9092");
    try (LocalCluster cluster = prepare(bundle)) {
      LocalPod pod = cluster.pods().get(1);
      assertEquals(Map.of("CLIENT", pod.plan().address() + ":9092"), pod.endpoints());
      assertEquals(
          List.of(),
          cluster.untestedParts().stream()
              .filter(each -> each.contains("CLIENT"))
              .toList());
      assertFalse(Files.readString(pod.plan().directory().resolve("hosts"))
          .contains("events-1.peers.streaming"));
    }
  }

  @Test
  void preparesGoldenBundles() throws Exception {
    for (String name : List.of(
        "confluent-image",
        "dedicated",
        "kafka-3.9",
        "mixed-roles",
        "single",
        "zones-and-disks",
        "every-field")) {
      ManifestModel bundle = LocalBundles.loadGolden(name);
      try (LocalCluster cluster = prepare(bundle)) {
        assertEquals(bundle.nodes().size(), cluster.pods().size(), name);
        for (LocalPod pod : cluster.pods()) {
          assertTrue(pod.plan().disks().stream()
              .allMatch(disk -> disk.startsWith(pod.plan().directory().resolve("volumes"))));
          assertEquals(pod.node().logDirectories().size(), pod.plan().disks().size(), pod::name);
          assertTrue(pod.plan().format().runsOnEveryStart(), name);
        }
      }
    }
  }
}
