package io.github.kafkak3s.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.Coverage;
import io.github.kafkak3s.Executables;
import io.github.kafkak3s.Polling;
import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.admin.Admin;

/**
 * A test cluster for backups: brokers on loopback addresses with two disks each, a restic
 * repository, and the backup and provisioner jars.
 */
final class BackupCluster implements AutoCloseable {
  static final String PASSWORD = "correct";

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final String release;
  private final BareNodes nodes;
  private final List<BareNode> brokers = new ArrayList<>();
  private final Admin admin;
  private int runs;
  private Path backupJar = Path.of(
      System.getProperty("kafka-k3s.backupJar", CaseFiles.runtimeJar("backup").toString()));

  /** A started child process and the file that receives its output. */
  record ChildProcess(Process process, Path log) {
    String output() throws IOException {
      return Files.readString(log);
    }

    ChildProcess awaitOutput(String text) throws Exception {
      Polling.until(text, () -> !process.isAlive() || output().contains(text));
      assertTrue(output().contains(text), output());
      return this;
    }

    /**
     * Waits for the process to exit, asserts that it has the given exit code, and returns its
     * output.
     */
    String awaitExit(int exitCode) throws Exception {
      assertTrue(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS), output());
      assertEquals(exitCode, process.exitValue(), output());
      return output();
    }

    void kill() throws InterruptedException {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroyForcibly().waitFor();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Starts two brokers. */
  BackupCluster(String release) throws Exception {
    this(release, List.of("a", "b"));
  }

  /** Starts one broker in each of the given racks. */
  BackupCluster(String release, List<String> racks) throws Exception {
    this.release = release;
    nodes = BareNodes.of(release);
    for (int id = 0; id < racks.size(); id++) {
      PropertiesLines options = (id == 0
              ? nodes.combinedNodeConfig(0, 0)
              : nodes.brokerConfig(id, 0))
          .with("advertised.listeners", nodes.formatListener("PLAINTEXT", id))
          .with("log.dirs", logDirectory(id, 0) + "," + logDirectory(id, 1))
          .with("broker.rack", racks.get(id))
          .with("auto.create.topics.enable", "false")
          .with("log.cleaner.backoff.ms", "500")
          .with("broker.session.timeout.ms", "18000")
          .with("offsets.topic.replication.factor", "2")
          .with("transaction.state.log.replication.factor", "2")
          .with("transaction.state.log.min.isr", "1");
      brokers.add(nodes.createNode(id, options).format().start());
    }
    for (BareNode broker : brokers) {
      broker.awaitPort(BareNodes.CLIENT_PORT);
    }
    admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()));
    Polling.until(
        "all brokers", () -> admin.describeCluster().nodes().get().size() == racks.size());
  }

  /** Runs an action with the backup program of the first release, from a committed bundle. */
  void withFirstRelease(Callable<?> action) throws Exception {
    Path current = backupJar;
    backupJar = extractReleasedJar("backup", "backup", nodes.workingDirectory());
    try {
      action.call();
    } finally {
      backupJar = current;
    }
  }

  /** Copies a program's jar from a released bundle into a directory. */
  static Path extractReleasedJar(String bundle, String program, Path directory) throws IOException {
    Path configMap = CaseFiles.groupDirectory("released")
        .resolve(bundle + "/deploy/kafka/kafka-" + program + "-program-configmap.yaml");
    Matcher jar =
        Pattern.compile("\\.jar: \\W*?(UEsD[\\w+/=]+)").matcher(Files.readString(configMap));
    assertTrue(jar.find());
    return Files.write(
        directory.resolve(program + ".jar"), Base64.getDecoder().decode(jar.group(1)));
  }

  /**
   * Compiles and starts a class that uses Kafka Streams. Its first argument is the client config.
   */
  ChildProcess startStreamsApplication(String name, String source) throws IOException {
    Path directory = createRunDirectory();
    Path file = Files.writeString(directory.resolve(name + ".java"), source);
    List<Path> classpath = new ArrayList<>(Classpath.of("companions").jars());
    classpath.add(directory);
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-cp", join(classpath), file.toString()));
    return startJava(
        directory,
        "",
        classpath,
        name,
        List.of(directory.resolve("client.properties").toString()));
  }

  static String join(List<Path> classpath) {
    return classpath.stream()
        .map(each -> each.toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  Admin admin() {
    return admin;
  }

  BareNode broker(int id) {
    return brokers.get(id);
  }

  String bootstrapServers() {
    return nodes.address(0) + ":9092," + nodes.address(1) + ":9092";
  }

  Path volume(int broker, int disk) {
    return nodes.workingDirectory().resolve("volume-" + broker + "-" + disk);
  }

  Path logDirectory(int broker, int disk) {
    return volume(broker, disk).resolve("kraft");
  }

  /**
   * Starts the backup program on the volumes of the given broker. If a setting occurs twice, the
   * later value is used.
   */
  ChildProcess startBackupProgram(String command, int broker, String password, String... settings)
      throws IOException {
    Path directory = createRunDirectory();
    List<String> lines = new ArrayList<>(List.of(
        "restic=" + Executables.find("restic").orElseThrow(),
        "repository=" + nodes.workingDirectory().resolve("repository"),
        "cluster=test/kafka",
        "firstBroker=kafka-0",
        "brokers=" + brokers.size(),
        "broker/kafka-0=true",
        "broker/kafka-1=true",
        "keepHours=24"));
    lines.addAll(List.of(settings));
    Files.write(directory.resolve("backup.properties"), lines);
    List<String> arguments =
        new ArrayList<>(List.of(command, directory.toString(), "kafka-" + broker));
    for (int disk = 0; disk < 2; disk++) {
      arguments.add(volume(broker, disk) + "=" + logDirectory(broker, disk));
    }
    return startJava(directory, password, Main.class.getName(), arguments);
  }

  /** Runs restic on the cluster's repository, and returns its output. */
  String restic(String... arguments) throws Exception {
    Path directory = createRunDirectory();
    List<String> command = new ArrayList<>(List.of(
        Executables.find("restic").orElseThrow().toString(),
        "--no-cache",
        "--repo=" + nodes.workingDirectory().resolve("repository")));
    command.addAll(List.of(arguments));
    Path log = directory.resolve("output.log");
    Map<String, String> environment = Map.of("RESTIC_PASSWORD", PASSWORD);
    return new ChildProcess(nodes.machine().launch(command, directory, environment, log), log)
        .awaitExit(0);
  }

  ChildProcess startProvisioner(String... state) throws IOException {
    Path directory = createRunDirectory();
    Path file = Files.write(directory.resolve("cluster.state"), List.of(state));
    return startJava(
        directory,
        "",
        "io.github.kafkak3s.provision.Provision",
        List.of(file.toString(), directory.resolve("client.properties").toString()));
  }

  ChildProcess startWorkload(String command, List<String> topics) throws IOException {
    Path directory = createRunDirectory();
    List<String> arguments =
        new ArrayList<>(List.of(directory.resolve("client.properties").toString(), command));
    arguments.addAll(topics);
    return startJava(directory, "", BackupWorkload.class.getName(), arguments);
  }

  private Path createRunDirectory() throws IOException {
    runs++;
    Path directory = Files.createDirectories(nodes.workingDirectory().resolve("run-" + runs));
    Files.writeString(
        directory.resolve("client.properties"), "bootstrap.servers=" + bootstrapServers());
    return directory;
  }

  private ChildProcess startJava(
      Path directory, String password, String mainClass, List<String> arguments)
      throws IOException {
    List<Path> classpath = new ArrayList<>();
    classpath.addAll(
        mainClass.equals(Main.class.getName())
            ? List.of(backupJar)
            : List.of(CaseFiles.runtimeJar("provision")));
    classpath.add(Classpath.locationOf(BackupWorkload.class));
    classpath.addAll(Classpath.of("kafka-" + release).jars());
    return startJava(directory, password, classpath, mainClass, arguments);
  }

  private ChildProcess startJava(
      Path directory,
      String password,
      List<Path> classpath,
      String mainClass,
      List<String> arguments)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx128m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-Djava.io.tmpdir=" + directory,
        "-cp",
        join(classpath)));
    command.addAll(Coverage.jvmOptions());
    command.add(mainClass);
    command.addAll(arguments);
    Path log = directory.resolve("output.log");
    // Every container has a PATH. restic needs it to run echo when it saves a marker.
    Map<String, String> environment = Map.of(
        "PATH",
        System.getenv("PATH"),
        "RESTIC_PASSWORD",
        password,
        "RESTIC_CACHE_DIR",
        directory.resolve("cache").toString());
    return new ChildProcess(nodes.machine().launch(command, directory, environment, log), log);
  }

  @Override
  public void close() throws IOException {
    admin.close(Duration.ZERO);
    nodes.close();
  }
}
