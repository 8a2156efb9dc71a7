package io.github.kafkak3s.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.Classpath;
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
import org.junit.jupiter.api.function.Executable;

/**
 * The program of the Job, as bundles carry it, on a real broker that all cases share; each has
 * topics of its own.
 */
final class ProvisionCases {
  private static final String DONE = "The cluster matches the declared state.\n";
  private static final Path PROGRAM =
      Path.of("target/classes/io/github/kafkak3s/provision/provision.jar");
  private static final String MAIN = "io.github.kafkak3s.provision.Provision";

  /** Its exit code where somebody has to act. */
  private static final int IMPOSSIBLE = 2;

  private final BareNodes nodes;
  private final Method program;
  private LabClient client;

  /** What a run has come to. */
  private record Ended(int exit, String output) {}

  private ProvisionCases(BareNodes nodes, Method program) {
    this.nodes = nodes;
    this.program = program;
  }

  /** Returns the cases on a release; the broker runs until the stream is closed. */
  static Stream<DynamicTest> on(String release) throws Exception {
    BareNodes nodes = BareNodes.of(release);
    URLClassLoader classes = new URLClassLoader(
        Stream.concat(Stream.of(PROGRAM), Classpath.of("kafka-" + release).jars().stream())
            .map(ProvisionCases::url)
            .toArray(URL[]::new),
        ClassLoader.getPlatformClassLoader());
    ProvisionCases cases = new ProvisionCases(
        nodes, classes.loadClass(MAIN).getMethod("run", String[].class, PrintStream.class));
    return Stream.of(
            cases.named("waits for a cluster that is not up yet", cases::waits),
            cases.named("creates, and writes nothing when nothing differs", cases::creates),
            cases.named("changes options, and removes those taken out", cases::changesOptions),
            cases.named("adds partitions, and refuses to take some away", cases::changesPartitions),
            cases.named(
                "refuses a lower factor, and makes the other changes", cases::refusesFactor),
            cases.named("deletes what is declared absent alone", cases::deletes),
            cases.named("takes awkward names", cases::takesAwkwardNames),
            cases.named("goes on after a failure in the middle", cases::goesOn),
            cases.named("runs twice at once", cases::runsTwiceAtOnce),
            cases.named("raises features by name", cases::raisesFeatures),
            cases.named("waits until every node knows a feature", cases::waitsForNodes),
            cases.named("copies replicas beside a failure", cases::growsBesideAChangeThatFails))
        .onClose(() -> {
          try {
            classes.close();
            nodes.close();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private DynamicTest named(String name, Executable test) {
    return dynamicTest(name, test);
  }

  /** As a process of its own, as in the Job. */
  private void waits() throws Exception {
    String address = nodes.address(0);
    BareNode node = nodes.node(
        0,
        nodes
            .combined(0, 0)
            .with("advertised.listeners", "PLAINTEXT://" + address + ":" + BareNodes.CLIENT_PORT)
            .with("offsets.topic.replication.factor", "1")
            .with("transaction.state.log.replication.factor", "1")
            .with("transaction.state.log.min.isr", "1"));
    node.format("--release-version=3.9");
    Path log = nodes.root().resolve("provision.log");
    Process process = nodes
        .machine()
        .launch(
            nodes
                .machine()
                .command(
                    "-Xmx64m",
                    MAIN,
                    List.of(arguments("kafka-0", "topic first partitions=2 replicas=1"))),
            nodes.root(),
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
    assertTrue(lines.contains(DONE.strip()), lines::toString);
    client = nodes.client(0);
  }

  private void creates() throws Exception {
    String[] state = {
      "default min.insync.replicas=1",
      "topic orders.placed partitions=3 retention.ms=86400000",
      "topic orders.audit"
    };
    assertEquals("""
        all brokers: min.insync.replicas=1
        create topic orders.placed partitions=3 retention.ms=86400000
        create topic orders.audit
        """ + DONE, run(0, state));
    assertEquals(new LabClient.Topic(3, 1), client.describeTopic("orders.placed"));
    assertEquals(new LabClient.Topic(1, 1), client.describeTopic("orders.audit"));
    assertEquals(
        new LabClient.Option("86400000", "DYNAMIC_TOPIC_CONFIG"),
        client.topicOptions("orders.placed").get("retention.ms"));
    assertEquals(DONE, run(0, state));
  }

  private void changesOptions() throws Exception {
    run(0, "topic changed retention.ms=1000000 segment.ms=600000");
    assertEquals(
        "topic changed: cleanup.policy=compact,delete, retention.ms=2000000 (was 1000000),"
            + " segment.ms removed (was 600000)\n"
            + DONE,
        run(0, "topic changed cleanup.policy=compact,delete retention.ms=2000000"));
    assertEquals(
        "DEFAULT_CONFIG", client.topicOptions("changed").get("segment.ms").source());
    // Every type of value comes back as it was written.
    String all = "topic changed compression.type=zstd min.cleanable.dirty.ratio=0.25"
        + " preallocate=false retention.bytes=-1";
    run(0, all);
    assertEquals(DONE, run(0, all));
  }

  private void changesPartitions() throws Exception {
    run(0, "topic wide partitions=2");
    assertEquals("topic wide: 5 partitions (was 2)\n" + DONE, run(0, "topic wide partitions=5"));
    assertEquals(DONE, run(0, "topic wide"));
    assertEquals(
        "create topic made\n"
            + "Everything is applied, except:\n"
            + "Topic wide has 5 partitions, but 4 are declared. Kafka cannot remove partitions. Set"
            + " partitions: 5, or create a topic with another name and copy the records.\n",
        run(IMPOSSIBLE, "topic wide partitions=4", "topic made"));
  }

  private void refusesFactor() throws Exception {
    run(0, "topic single replicas=1");
    assertEquals(
        "topic single: retention.ms=5\n"
            + "Everything is applied, except:\n"
            + "Topic single has the replication factor 1, but 0 is declared. Remove replicas first, with"
            + " kafka-reassign-partitions, or set replicationFactor: 1.\n",
        run(IMPOSSIBLE, "topic single replicas=0 retention.ms=5"));
  }

  private void deletes() throws Exception {
    run(0, "topic kept", "topic gone.soon");
    assertEquals(DONE, run(0, "topic kept"));
    assertEquals(new LabClient.Topic(1, 1), client.describeTopic("gone.soon"));
    // The new name collides with the old one.
    assertEquals(
        "delete topic gone.soon\ncreate topic gone_soon\n" + DONE,
        run(0, "topic gone.soon absent", "topic gone_soon"));
    assertEquals(DONE, run(0, "topic gone.soon absent", "topic gone_soon"));
  }

  private void takesAwkwardNames() throws Exception {
    String[] state = {
      "topic " + "x".repeat(249), "topic -", "topic ...", "topic _hidden", "topic --all", "topic 1"
    };
    run(0, state);
    assertEquals(DONE, run(0, state));
    assertEquals(new LabClient.Topic(1, 1), client.describeTopic("--all"));
  }

  /** A value that the broker refuses; the build refuses it before. */
  private void goesOn() throws Exception {
    String output = run(IMPOSSIBLE, "topic before", "topic broken retention.ms=x", "topic after");
    assertTrue(output.contains("create topic before\n"), output);
    assertTrue(output.contains("create topic after\n"), output);
    assertTrue(output.contains("failed: create topic broken retention.ms=x: "), output);
    assertEquals(
        "create topic broken retention.ms=5\n" + DONE,
        run(0, "topic before", "topic broken retention.ms=5", "topic after"));
  }

  private void runsTwiceAtOnce() throws Exception {
    String[] state = Stream.iterate(0, i -> i < 30, i -> i + 1)
        .map(i -> "topic twice." + i + " partitions=2 retention.ms=100000")
        .toArray(String[]::new);
    CompletableFuture<String> other = CompletableFuture.supplyAsync(() -> run(0, state));
    run(0, state);
    other.get(180, TimeUnit.SECONDS);
    assertEquals(DONE, run(0, state));
  }

  private void raisesFeatures() throws Exception {
    if (!nodes.isAtLeast("4.0")) {
      return;
    }
    String[] state = {"feature metadata.version=25", "feature group.version=1"};
    assertEquals(
        "features: group.version=1 (was 0), metadata.version=25 (was 21)\n" + DONE, run(0, state));
    assertEquals(DONE, run(0, state));
    assertEquals(DONE, run(0, "feature metadata.version=21"));
  }

  private void waitsForNodes() throws Exception {
    runUntil("\nwaiting: features: ", "topic meanwhile", "feature metadata.version=99");
    assertEquals(new LabClient.Topic(1, 1), client.describeTopic("meanwhile"));
  }

  private void growsBesideAChangeThatFails() throws Exception {
    run(0, "topic few replicas=1");
    String output =
        runUntil("\nwaiting for brokers: ", "topic few replicas=2", "topic wrong retention.ms=x");
    assertTrue(output.contains("failed: create topic wrong retention.ms=x: "), output);
  }

  /** Runs the program until it prints a text, then interrupts it. */
  private String runUntil(String text, String... state) throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Thread run = new Thread(() -> start(output, state));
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

  private String run(int exit, String... state) {
    Ended ended = start(state);
    assertEquals(exit, ended.exit(), ended.output());
    return ended.output();
  }

  private Ended start(String... state) {
    return start(new ByteArrayOutputStream(), state);
  }

  private Ended start(ByteArrayOutputStream output, String... state) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    // Kafka looks there for the classes that its options name.
    thread.setContextClassLoader(program.getDeclaringClass().getClassLoader());
    try (PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8)) {
      Object exit = program.invoke(null, arguments(nodes.address(0), state), out);
      return new Ended((int) exit, output.toString(StandardCharsets.UTF_8));
    } catch (ReflectiveOperationException | IOException e) {
      throw new IllegalStateException(output.toString(StandardCharsets.UTF_8), e);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private String[] arguments(String host, String... state) throws IOException {
    Path directory = Files.createTempDirectory(nodes.root(), "provision-");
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
