package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.loopback.LoopbackClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Test cases in which the provisioner jar applies topics to a real broker. The cases share one
 * broker, but each case uses its own topics.
 */
final class ProvisionCases {
  private static final String SUCCESS_MESSAGE = "The cluster matches the declared state.\n";
  private static final Path PROVISIONER_JAR = CaseFiles.runtimeJar("provision");
  private static final String MAIN = "io.github.kafkak3s.provision.Provision";

  /** The exit code that indicates an error in the desired state, which the user must correct. */
  private static final int EXIT_INVALID_STATE = 2;

  private final BareNodes nodes;
  private final Method program;
  private LoopbackClient client;

  /** The exit code and output of a provisioner run. */
  private record RunResult(int exit, String output) {}

  private ProvisionCases(BareNodes nodes, Method program) {
    this.nodes = nodes;
    this.program = program;
  }

  /** Returns the cases for a Kafka release; the broker runs until the stream is closed. */
  static Stream<DynamicTest> casesFor(String release) throws Exception {
    BareNodes nodes = BareNodes.of(release);
    URLClassLoader classes = new URLClassLoader(
        Stream.concat(Stream.of(PROVISIONER_JAR), Classpath.of("kafka-" + release).jars().stream())
            .map(ProvisionCases::url)
            .toArray(URL[]::new),
        ClassLoader.getPlatformClassLoader());
    ProvisionCases cases = new ProvisionCases(
        nodes, classes.loadClass(MAIN).getMethod("run", String[].class, PrintStream.class));
    return Stream.of(
            dynamicTest("waits for a cluster that is not up yet", cases::waitsForCluster),
            dynamicTest(
                "creates topics, and changes nothing in a second run", cases::createsTopics),
            dynamicTest("changes configs and removes undeclared overrides", cases::changesConfigs),
            dynamicTest(
                "adds partitions but refuses to remove them",
                cases::addsPartitionsButRefusesToRemoveThem),
            dynamicTest(
                "refuses a lower replication factor but applies other changes",
                cases::refusesLowerReplicationFactor),
            dynamicTest("deletes only topics that are declared absent", cases::deletesAbsentTopics),
            dynamicTest("accepts unusual topic names", cases::acceptsUnusualNames),
            dynamicTest(
                "applies other topics when one fails", cases::createsOtherTopicsWhenOneIsRejected),
            dynamicTest("tolerates a concurrent run", cases::toleratesConcurrentRun),
            dynamicTest("raises features by name", cases::raisesButNeverLowersFeatureLevels),
            dynamicTest(
                "waits until every node supports a feature level",
                cases::createsTopicsWhileWaitingForFeatureSupport),
            dynamicTest(
                "applies topics without waiting for replicas",
                cases::applyOnlyRunFinishesWithoutMovingReplicas))
        .onClose(() -> {
          try {
            classes.close();
            nodes.close();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /** Runs the provisioner as a separate process, as in a pod. */
  private void waitsForCluster() throws Exception {
    String address = nodes.address(0);
    BareNode node = nodes.createNode(
        0,
        nodes
            .combinedNodeConfig(0, 0)
            .with("advertised.listeners", "PLAINTEXT://" + address + ":" + BareNodes.CLIENT_PORT)
            .with("offsets.topic.replication.factor", "1")
            .with("transaction.state.log.replication.factor", "1")
            .with("transaction.state.log.min.isr", "1"));
    node.format("--release-version=3.9");
    Path log = nodes.workingDirectory().resolve("provision.log");
    Process process = nodes
        .machine()
        .launch(
            nodes
                .machine()
                .buildCommandLine(
                    "-Xmx64m",
                    MAIN,
                    List.of(prepareArguments("kafka-0", "topic first partitions=2 replicas=1"))),
            nodes.workingDirectory(),
            Map.of(),
            log);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(120);
    while (!Files.readString(log).contains("waiting for the cluster: ")) {
      assertTrue(process.isAlive() && System.nanoTime() < end, Files.readString(log));
      Thread.sleep(100);
    }
    node.startAndAwaitClientPort();
    assertTrue(process.waitFor(180, TimeUnit.SECONDS), Files.readString(log));
    assertEquals(0, process.exitValue(), Files.readString(log));
    List<String> lines = Files.readAllLines(log);
    assertTrue(lines.contains("create topic first partitions=2 replicas=1"), lines::toString);
    assertTrue(lines.contains(SUCCESS_MESSAGE.strip()), lines::toString);
    client = nodes.startClient(0);
  }

  private void createsTopics() throws Exception {
    String[] state = {
      "default min.insync.replicas=1",
      "topic orders.placed partitions=3 retention.ms=86400000",
      "topic orders.audit"
    };
    assertEquals("""
        all brokers: min.insync.replicas=1
        create topic orders.placed partitions=3 retention.ms=86400000
        create topic orders.audit
        """ + SUCCESS_MESSAGE, runExpectingExitCode(0, state));
    assertEquals(new LoopbackClient.Topic(3, 1), client.describeTopic("orders.placed"));
    assertEquals(new LoopbackClient.Topic(1, 1), client.describeTopic("orders.audit"));
    assertEquals(
        new LoopbackClient.ConfigValue("86400000", "DYNAMIC_TOPIC_CONFIG"),
        client.topicConfigs("orders.placed").get("retention.ms"));
    assertEquals(SUCCESS_MESSAGE, runExpectingExitCode(0, state));
  }

  private void changesConfigs() throws Exception {
    runExpectingExitCode(0, "topic changed retention.ms=1000000 segment.ms=600000");
    assertEquals(
        "topic changed: cleanup.policy=compact,delete, retention.ms=2000000 (was 1000000),"
            + " segment.ms removed (was 600000)\n"
            + SUCCESS_MESSAGE,
        runExpectingExitCode(
            0,
            "topic changed cleanup.policy=compact,delete retention.ms=2000000",
            "replaces changed versions=-1 id=1",
            "replaces changed tombstones=-1 id=2"));
    assertEquals(
        "DEFAULT_CONFIG", client.topicConfigs("changed").get("segment.ms").source());
    // Kafka returns values of every type exactly as they were written, so the second run must
    // change nothing.
    String all = "topic changed compression.type=zstd min.cleanable.dirty.ratio=0.25"
        + " preallocate=false retention.bytes=-1";
    runExpectingExitCode(0, all);
    assertEquals(SUCCESS_MESSAGE, runExpectingExitCode(0, all));
  }

  private void addsPartitionsButRefusesToRemoveThem() throws Exception {
    runExpectingExitCode(0, "topic wide partitions=2");
    assertEquals(
        "topic wide: 5 partitions (was 2)\n" + SUCCESS_MESSAGE,
        runExpectingExitCode(0, "topic wide partitions=5"));
    assertEquals(SUCCESS_MESSAGE, runExpectingExitCode(0, "topic wide"));
    assertEquals(
        "create topic made\n"
            + "Everything is applied, except:\n"
            + "Topic wide has 5 partitions, but 4 are declared. Kafka cannot remove partitions. Set"
            + " partitions: 5, or create a topic with another name and copy the records.\n",
        runExpectingExitCode(EXIT_INVALID_STATE, "topic wide partitions=4", "topic made"));
  }

  private void refusesLowerReplicationFactor() throws Exception {
    runExpectingExitCode(0, "topic single replicas=1");
    assertEquals(
        "topic single: segment.ms=600000\n"
            + "Everything is applied, except:\n"
            + "Topic single has the replication factor 1, but 0 is declared. Set replicationFactor: 1."
            + " To remove replicas, lower it again in a later commit.\n",
        runExpectingExitCode(EXIT_INVALID_STATE, "topic single replicas=0 segment.ms=600000"));
  }

  private void deletesAbsentTopics() throws Exception {
    runExpectingExitCode(0, "topic kept", "topic gone.soon");
    assertEquals(SUCCESS_MESSAGE, runExpectingExitCode(0, "topic kept"));
    assertEquals(new LoopbackClient.Topic(1, 1), client.describeTopic("gone.soon"));
    // Kafka treats the topic names gone.soon and gone_soon as colliding, so the old topic must be
    // deleted first.
    assertEquals(
        "delete topic gone.soon\ncreate topic gone_soon\n" + SUCCESS_MESSAGE,
        runExpectingExitCode(0, "topic gone.soon absent", "topic gone_soon"));
    assertEquals(
        SUCCESS_MESSAGE, runExpectingExitCode(0, "topic gone.soon absent", "topic gone_soon"));
  }

  private void acceptsUnusualNames() throws Exception {
    String[] state = {
      "topic " + "x".repeat(249), "topic -", "topic ...", "topic _hidden", "topic --all", "topic 1"
    };
    runExpectingExitCode(0, state);
    assertEquals(SUCCESS_MESSAGE, runExpectingExitCode(0, state));
    assertEquals(new LoopbackClient.Topic(1, 1), client.describeTopic("--all"));
  }

  /**
   * Uses a topic config value that the broker rejects. In a real project, the generate goal would
   * already have rejected the value.
   */
  private void createsOtherTopicsWhenOneIsRejected() throws Exception {
    String output = runExpectingExitCode(
        EXIT_INVALID_STATE, "topic before", "topic broken retention.ms=x", "topic after");
    assertTrue(output.contains("create topic before\n"), output);
    assertTrue(output.contains("create topic after\n"), output);
    assertTrue(output.contains("failed: create topic broken retention.ms=x: "), output);
    assertEquals(
        "create topic broken retention.ms=5\n" + SUCCESS_MESSAGE,
        runExpectingExitCode(0, "topic before", "topic broken retention.ms=5", "topic after"));
  }

  private void toleratesConcurrentRun() throws Exception {
    String[] state = Stream.iterate(0, i -> i < 30, i -> i + 1)
        .map(i -> "topic twice." + i + " partitions=2 retention.ms=100000")
        .toArray(String[]::new);
    CompletableFuture<String> other =
        CompletableFuture.supplyAsync(() -> runExpectingExitCode(0, state));
    runExpectingExitCode(0, state);
    other.get(180, TimeUnit.SECONDS);
    assertEquals(SUCCESS_MESSAGE, runExpectingExitCode(0, state));
  }

  private void raisesButNeverLowersFeatureLevels() throws Exception {
    if (!nodes.isAtLeast("4.0")) {
      return;
    }
    String[] state = {"feature metadata.version=25", "feature group.version=1"};
    assertEquals(
        "features: group.version=1 (was 0), metadata.version=25 (was 21)\n" + SUCCESS_MESSAGE,
        runExpectingExitCode(0, state));
    assertEquals(SUCCESS_MESSAGE, runExpectingExitCode(0, state));
    assertEquals(SUCCESS_MESSAGE, runExpectingExitCode(0, "feature metadata.version=21"));
  }

  private void createsTopicsWhileWaitingForFeatureSupport() throws Exception {
    runUntilOutputContains(
        "\nwaiting: features: ", "topic meanwhile", "feature metadata.version=99");
    assertEquals(new LoopbackClient.Topic(1, 1), client.describeTopic("meanwhile"));
  }

  private void applyOnlyRunFinishesWithoutMovingReplicas() throws Exception {
    runExpectingExitCode(0, "topic few replicas=1");
    String[] state = {"topic few replicas=2", "topic another"};
    RunResult ended = runProvisioner(new ByteArrayOutputStream(), List.of("--apply"), state);
    assertEquals(
        new RunResult(0, "create topic another\nTopics and users match the declared state.\n"),
        ended);
    runUntilOutputContains("waiting for brokers: ", state);
  }

  /** Runs the provisioner until it prints the given text, then interrupts it. */
  private String runUntilOutputContains(String text, String... state) throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Thread run = new Thread(() -> runProvisioner(output, List.of(), state));
    run.setUncaughtExceptionHandler((thread, interruption) -> {});
    run.start();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (!output.toString(StandardCharsets.UTF_8).contains(text)) {
      assertTrue(run.isAlive() && System.nanoTime() < end, output::toString);
      Thread.sleep(100);
    }
    run.interrupt();
    run.join();
    return output.toString(StandardCharsets.UTF_8);
  }

  private String runExpectingExitCode(int exit, String... state) {
    RunResult ended = runProvisioner(state);
    assertEquals(exit, ended.exit(), ended.output());
    return ended.output();
  }

  private RunResult runProvisioner(String... state) {
    return runProvisioner(new ByteArrayOutputStream(), List.of(), state);
  }

  private RunResult runProvisioner(
      ByteArrayOutputStream output, List<String> options, String... state) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    // Set the context class loader, because Kafka uses it to load the classes named in its config.
    thread.setContextClassLoader(program.getDeclaringClass().getClassLoader());
    try (PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8)) {
      String[] arguments = Stream.concat(
              options.stream(), Stream.of(prepareArguments(nodes.address(0), state)))
          .toArray(String[]::new);
      Object exit = program.invoke(null, arguments, out);
      return new RunResult((int) exit, output.toString(StandardCharsets.UTF_8));
    } catch (ReflectiveOperationException | IOException e) {
      throw new IllegalStateException(output.toString(StandardCharsets.UTF_8), e);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private String[] prepareArguments(String host, String... state) throws IOException {
    Path directory = Files.createTempDirectory(nodes.workingDirectory(), "provision-");
    Path file = Files.write(
        directory.resolve("cluster.state"),
        Stream.concat(Stream.of("# A comment.", ""), Stream.of(state)).toList());
    Path properties = Files.write(
        directory.resolve("client.properties"),
        List.of("bootstrap.servers=" + host + ":" + BareNodes.CLIENT_PORT));
    return new String[] {file.toString(), properties.toString()};
  }

  private static URL url(Path file) {
    try {
      return file.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new IllegalStateException(e);
    }
  }
}
