package io.github.kafkak3s.loopback;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.brokers.local.BareNodeEnvironment;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One Kafka node in a {@link BareNodes} environment, with its properties file, directory and
 * processes. Every method that waits has a timeout, and its failure message includes the tail of
 * the node's log.
 */
public final class BareNode {
  /** The exit code and output of a finished process. */
  public record ProcessResult(int exitCode, String output) {
    /** Returns whether the process failed and its output contains the given text. */
    public boolean failedWith(String text) {
      return exitCode != 0 && output.contains(text);
    }

    @Override
    public String toString() {
      return "exit code " + exitCode + "\n" + tailOf(output);
    }
  }

  private static final long TIMEOUT_SECONDS = 300;

  private BareNodeEnvironment machine;
  private final String address;
  private final Path directory;
  private PropertiesLines options;
  private Map<String, String> environment = Map.of();
  private Process process;
  private int logs;
  private int tools;

  /** Creates the node's directory and properties file. */
  BareNode(BareNodeEnvironment machine, String address, Path directory, PropertiesLines options)
      throws IOException {
    this.machine = machine;
    this.address = address;
    this.directory = Files.createDirectories(directory);
    configure(options);
  }

  /** Rewrites the properties file. A running process is not affected. */
  public BareNode configure(PropertiesLines newOptions) throws IOException {
    options = newOptions;
    Files.write(propertiesFile(), newOptions.lines(), StandardCharsets.UTF_8);
    return this;
  }

  /** Sets the node's JVM options, as {@code KAFKA_OPTS} does in a pod. */
  public BareNode configureJvm(String kafkaOpts) {
    environment = Map.of("JDK_JAVA_OPTIONS", kafkaOpts);
    return this;
  }

  /** Returns the JVM option that runs {@code node.jar} as an agent of this node. */
  public String agentJvmOption() {
    return "-javaagent:" + CaseFiles.runtimeJar("node") + "=" + propertiesFile() + ","
        + directory.resolve("readiness");
  }

  /** Uses another Kafka release for subsequent starts. */
  public BareNode switchRelease(BareNodeEnvironment newMachine) {
    machine = newMachine;
    return this;
  }

  /** Adds an environment variable for subsequent starts. Call it after {@link #configureJvm}. */
  public void addVariable(String name, String value) {
    environment = new HashMap<>(environment);
    environment.put(name, value);
  }

  public PropertiesLines options() {
    return options;
  }

  /** Returns the directory with the properties file, which also stands for {@code /tmp}. */
  public Path directory() {
    return directory;
  }

  public String address() {
    return address;
  }

  /** Returns the directory in {@code log.dirs}. */
  public Path dataDirectory() {
    return Path.of(options.get("log.dirs"));
  }

  /** Formats the disk with the default test cluster ID. */
  public BareNode format(String... extraArguments) throws IOException, InterruptedException {
    ProcessResult ended = tryFormat(BareNodes.CLUSTER_ID, extraArguments);
    if (ended.exitCode() != 0) {
      throw new IllegalStateException("format failed: " + ended);
    }
    return this;
  }

  /** Runs {@code kafka-storage format} and returns the result, even if it fails. */
  public ProcessResult tryFormat(String clusterId, String... extraArguments)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(
        "kafka.tools.StorageTool",
        "format",
        "--cluster-id=" + clusterId,
        "--config",
        propertiesFile().toString()));
    words.addAll(List.of(extraArguments));
    return runMainClass("-Xmx96m", Map.of(), words);
  }

  /** Runs a Kafka main class and waits for it to exit. */
  public ProcessResult runMainClass(
      String heap, Map<String, String> environment, List<String> mainClassAndArguments)
      throws IOException, InterruptedException {
    tools++;
    Path output = directory.resolve("tool-" + tools + ".log");
    Process tool = launchJvm(heap, environment, mainClassAndArguments, output);
    if (!tool.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      tool.destroyForcibly();
      throw new IllegalStateException(mainClassAndArguments + " did not end in time");
    }
    return new ProcessResult(tool.exitValue(), Files.readString(output));
  }

  /** Starts the node without waiting for it. */
  public BareNode start() throws IOException {
    return start("-Xmx192m");
  }

  /** Starts the node with the given heap option. */
  public BareNode start(String heap) throws IOException {
    if (process != null && process.isAlive()) {
      throw new IllegalStateException("already runs");
    }
    logs++;
    process = launchJvm(
        heap,
        environment,
        List.of("kafka.Kafka", propertiesFile().toString()),
        directory.resolve("kafka-" + logs + ".log"));
    return this;
  }

  /** Starts the node and waits until clients can connect. */
  public BareNode startAndAwaitClientPort() throws IOException, InterruptedException {
    return start().awaitPort(BareNodes.CLIENT_PORT);
  }

  /** Waits until the node accepts connections on a port. */
  public BareNode awaitPort(int port) throws IOException, InterruptedException {
    awaitLogCondition("port " + port, log -> acceptsConnections(port));
    return this;
  }

  /** Waits until the log of the current process contains the given text. */
  public BareNode awaitLog(String text) throws IOException, InterruptedException {
    awaitLogCondition(text, log -> log.contains(text));
    return this;
  }

  /** Waits until the log of the current process contains either of the given texts. */
  public BareNode awaitEitherLogMessage(String firstText, String secondText)
      throws IOException, InterruptedException {
    awaitLogCondition(
        firstText + " or " + secondText,
        log -> log.contains(firstText) || log.contains(secondText));
    return this;
  }

  private void awaitLogCondition(String description, Predicate<String> condition)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (!condition.test(log())) {
      if (!process.isAlive() || System.nanoTime() > end) {
        throw new IllegalStateException(
            (process.isAlive() ? "no " : "ended before ") + description + "; log:\n" + logTail());
      }
      Thread.sleep(100);
    }
  }

  /** Waits until the process exits by itself. */
  public ProcessResult awaitExit() throws IOException, InterruptedException {
    if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new IllegalStateException("still runs; log:\n" + logTail());
    }
    return new ProcessResult(process.exitValue(), log());
  }

  public boolean isRunning() {
    return process.isAlive();
  }

  /** Returns whether the node currently accepts connections on a port. */
  public boolean acceptsConnections(int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, port), 1_000);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the output of the current process so far. */
  public String log() throws IOException {
    return Files.readString(directory.resolve("kafka-" + logs + ".log"));
  }

  /** Kills the process with SIGKILL to simulate a host failure. */
  public BareNode kill() {
    process.destroyForcibly();
    process.onExit().orTimeout(30, TimeUnit.SECONDS).join();
    return this;
  }

  /** Stops the process gracefully with SIGTERM, like the kubelet. */
  public BareNode stop() throws IOException, InterruptedException {
    stop(List.of(this));
    return this;
  }

  /** Stops several nodes concurrently with SIGTERM, as if their pods were deleted. */
  public static void stop(Collection<BareNode> nodes) throws IOException, InterruptedException {
    for (BareNode node : nodes) {
      // Avoid Process.destroy: it closes stdin, which the child interprets as the parent's exit.
      node.process.toHandle().destroy();
    }
    for (BareNode node : nodes) {
      node.awaitExit();
    }
  }

  /** Empties the disk to simulate a new volume. */
  public BareNode wipeDisk() throws IOException {
    try (Stream<Path> files = Files.walk(dataDirectory())) {
      for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
    return this;
  }

  private Path propertiesFile() {
    return directory.resolve("server.properties");
  }

  private String logTail() throws IOException {
    return tailOf(log());
  }

  private static String tailOf(String log) {
    return log.substring(Math.max(0, log.length() - 4_000));
  }

  /**
   * Launches a JVM. The first element of {@code mainClassAndArguments} is the main class, and the
   * remaining elements are its arguments.
   */
  private Process launchJvm(
      String heap, Map<String, String> environment, List<String> mainClassAndArguments, Path output)
      throws IOException {
    return machine.launch(
        machine.buildCommandLine(
            heap,
            mainClassAndArguments.get(0),
            mainClassAndArguments.subList(1, mainClassAndArguments.size())),
        directory,
        environment,
        output);
  }
}
