package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.FreePorts;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalPod;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.TestKafkaJars;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.secrets.PortForwardClientConfig;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.forward.Forward;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.tasks.live.PortForwardProcess;
import io.github.kafkak3s.tasks.secrets.LocalSecrets;
import java.io.IOException;
import java.io.Reader;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a local client reaches every broker through forwarded ports. */
@Requires(Requirement.LINUX)
class ForwardedPortsTest {
  private static final int PARTITIONS = 3;
  private static final Locale ORIGINAL_LOCALE = Locale.getDefault();

  @TempDir
  private Path directory;

  private final List<String> output = new CopyOnWriteArrayList<>();

  /**
   * Switches to a locale with Latin digits. Kafka's client formats the numbers in SCRAM messages
   * with the default locale, and brokers reject other digits.
   */
  @BeforeAll
  static void useLatinDigits() {
    Locale.setDefault(Locale.ROOT);
  }

  @AfterAll
  static void restoreLocale() {
    Locale.setDefault(ORIGINAL_LOCALE);
  }

  @Tag("slow")
  @Test
  void clientWritesToAllBrokersBeforeAndAfterRestart() throws Exception {
    assertClientReachesAllBrokers("secured", SampleBundles.RELEASE);
  }

  @Tag("all-releases")
  @Reproduces(
      value = {},
      from = "4.3")
  void forwardsSecuredListenerOnEachRelease(String release) throws Exception {
    assertClientReachesAllBrokers("secured", release);
  }

  @Tag("all-releases")
  @Test
  void forwardsPlaintextListener() throws Exception {
    assertClientReachesAllBrokers("smallest", SampleBundles.RELEASE);
  }

  private void assertClientReachesAllBrokers(String golden, String release) throws Exception {
    Cluster cluster = cluster(golden);
    ManifestModel bundle = LocalBundles.loadGolden(golden);
    try (LocalCluster local = LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        TestKafkaJars.of(release),
        new LocalSettings(
            directory.resolve("pods"), Addressing.OWN_ADDRESSES, Optional.empty(), false))) {
      LocalBundles.startAndAwaitReady(local);
      int port = FreePorts.reserve();
      Path options = writeClientProperties(cluster, local, port);
      try (PortForwardProcess ports = startPortForwarding(local, cluster, release, port)) {
        assertTrue(ports.awaitFirstConnection(), output::toString);
        produceRecords(options, "before");
        LocalPod restarted = local.pods().get(1);
        restarted.kill();
        assertEquals(Optional.empty(), restarted.start());
        LocalBundles.await(restarted, LocalPod.State.READY);
        produceRecords(options, "after");
        assertEquals(
            List.of("after-0", "after-1", "after-2", "before-0", "before-1", "before-2"),
            consumeRecords(options));
      }
      assertFalse(isOpen(port), "a port is still forwarded");
    }
  }

  @Test
  void rerunOverwritesClientFiles() throws Exception {
    for (String servers : List.of("127.0.0.1:9092", "127.0.0.1:9192")) {
      PortForwardClientConfig.of(cluster("smallest"), Optional.empty(), servers, name -> "")
          .writeClientFiles(directory);
      assertEquals(
          "bootstrap.servers=" + servers + "\nsecurity.protocol=PLAINTEXT\n",
          Files.readString(directory.resolve("client.properties")));
    }
  }

  @Test
  @Tag("slow")
  void reportsMissingKubectlAndPortInUse() throws Exception {
    Path none = Files.createFile(directory.resolve("tls.properties"));
    List<Path> classes = proxyClassPath("4.3.1");
    List<String> missing = List.of(directory.resolve("kubectl").toString());
    int port = FreePorts.reserve();
    try (PortForwardProcess ports =
        PortForwardProcess.start(classes, none, port, cluster("smallest"), missing, output::add)) {
      assertFalse(ports.awaitFirstConnection());
    }
    assertTrue(output.get(0).contains("No such file or directory"), output::toString);
    output.clear();
    try (ServerSocket used =
            new ServerSocket(port, 1, java.net.InetAddress.getByName("127.0.0.1"));
        PortForwardProcess ports = PortForwardProcess.start(
            classes, none, used.getLocalPort(), cluster("smallest"), missing, output::add)) {
      assertFalse(ports.awaitFirstConnection());
    }
    assertEquals(
        List.of("Port " + port
            + " of this machine is in use. Choose another port with -Dkafka-k3s.forward.port"),
        output);
  }

  private static Cluster cluster(String golden) {
    Findings findings = new Findings();
    Path project = CaseFiles.groupDirectory("bundles").resolve(golden);
    Compilation compilation = KafkaCompiler.compile(
            project, project.resolve("kafka.yaml"), findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
    return LocalSecrets.resolveCluster(compilation.files().values().iterator().next())
        .orElseThrow();
  }

  /**
   * Writes a client.properties with the credentials of a user on the local brokers, and returns its
   * path.
   */
  private Path writeClientProperties(Cluster cluster, LocalCluster local, int port)
      throws Exception {
    String secret = Files.readString(local.writeClientProperties(local.preferredClientListener()))
        .lines()
        .map(line -> "    " + line + "\n")
        .collect(Collectors.joining("", "kind: Secret\nstringData:\n  client.properties: |\n", ""));
    String servers = "127.0.0.1:" + port;
    Optional<String> user =
        cluster.security().map(each -> each.presentUsers().get(0).name());
    PortForwardClientConfig.of(cluster, user, servers, name -> secret)
        .writeClientFiles(directory.resolve("client"));
    return directory.resolve("client/client.properties");
  }

  private PortForwardProcess startPortForwarding(
      LocalCluster local, Cluster cluster, String release, int port) throws IOException {
    Properties pods = new Properties();
    for (LocalPod pod : local.pods()) {
      pod.endpoints().values().stream().findFirst().ifPresent(at -> pods.put(pod.name(), at));
    }
    Path addresses = directory.resolve("addresses");
    try (var out = Files.newBufferedWriter(addresses)) {
      pods.store(out, null);
    }
    List<String> kubectl = List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Djdk.net.hosts.file=" + directory.resolve("pods/hosts"),
        "-cp",
        Classpath.locationOf(ForwardedPortsTest.class).toString(),
        KubectlStandIn.class.getName(),
        addresses.toString(),
        "--namespace=" + cluster.namespace());
    assertEquals(
        cluster.brokers().stream().map(ClusterNode::podName).collect(Collectors.toSet()),
        pods.stringPropertyNames());
    return PortForwardProcess.start(
        proxyClassPath(release),
        directory.resolve("client").resolve(PortForwardClientConfig.TLS_PROPERTIES_FILE),
        port,
        cluster,
        kubectl,
        output::add);
  }

  private static Properties loadClientProperties(Path file, Map<String, String> extraProperties)
      throws IOException {
    Properties options = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      options.load(reader);
    }
    options.putAll(extraProperties);
    return options;
  }

  private void produceRecords(Path file, String text) throws Exception {
    try (Admin admin = Admin.create(loadClientProperties(file, Map.of()))) {
      if (!admin.listTopics().names().get().contains("orders")) {
        admin
            .createTopics(List.of(new NewTopic("orders", PARTITIONS, (short) 3)))
            .all()
            .get();
      }
    }
    try (KafkaProducer<String, String> producer = new KafkaProducer<>(
        loadClientProperties(file, Map.of("acks", "all")),
        new StringSerializer(),
        new StringSerializer())) {
      for (int i = 0; i < PARTITIONS; i++) {
        producer.send(new ProducerRecord<>("orders", i, null, text + "-" + i)).get();
      }
    }
  }

  private static List<String> consumeRecords(Path file) throws IOException {
    Map<String, String> group = Map.of("group.id", "billing", "auto.offset.reset", "earliest");
    try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
        loadClientProperties(file, group), new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      TreeSet<String> texts = new TreeSet<>();
      long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
      while (texts.size() < 2 * PARTITIONS && System.nanoTime() < end) {
        for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofSeconds(1))) {
          texts.add(each.value());
        }
      }
      return List.copyOf(texts);
    }
  }

  private static boolean isOpen(int port) {
    try (java.net.Socket socket = new java.net.Socket("127.0.0.1", port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns Kafka's jars and the classes of the proxy, which users get from the plugin's jar. */
  private static List<Path> proxyClassPath(String release) throws IOException {
    List<Path> classPath = new ArrayList<>(LocalBundles.jars(release).classPath());
    classPath.add(Classpath.locationOf(Forward.class));
    return classPath;
  }
}
