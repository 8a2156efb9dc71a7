package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.Coverage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A test environment for Kafka nodes that start from plain properties files instead of a bundle. It
 * provides a directory, addresses, host names and child processes, using the same classes as local
 * clusters. Closing it removes everything.
 */
public final class BareNodeEnvironment implements AutoCloseable {
  private final RunDirectory directory;
  private final LoopbackAddresses loopback;
  private final ChildProcesses children;
  private final JavaCommand java;
  private final DefaultLogging logging;
  private final Path hosts;

  private BareNodeEnvironment(
      String release, RunDirectory directory, LoopbackAddresses loopback, List<String> names)
      throws IOException {
    this.directory = directory;
    this.loopback = loopback;
    KafkaJars jars = TestKafkaJars.of(release);
    this.java = JavaCommand.of(jars, directory.path(), false);
    this.logging = DefaultLogging.writeConfig(jars.release(), directory.path());
    List<String> lines = new ArrayList<>();
    for (int number = 0; number < names.size(); number++) {
      lines.add(address(number) + " " + names.get(number));
    }
    this.hosts = Files.write(directory.path().resolve("hosts"), lines);
    this.children = new ChildProcesses();
  }

  private BareNodeEnvironment(String release, BareNodeEnvironment machine) throws IOException {
    KafkaJars jars = TestKafkaJars.of(release);
    Path own = Files.createDirectories(machine.directory().resolve(release));
    this.directory = machine.directory;
    this.loopback = machine.loopback;
    this.java = JavaCommand.of(jars, own, false);
    this.logging = DefaultLogging.writeConfig(jars.release(), own);
    this.children = machine.children;
    this.hosts = machine.hosts;
  }

  /**
   * Returns a view of this environment that runs another Kafka release. The view is valid until
   * this environment is closed.
   */
  public BareNodeEnvironment withRelease(String release) throws IOException {
    return new BareNodeEnvironment(release, this);
  }

  /**
   * Prepares an environment for a Kafka release such as {@code 4.3.1}.
   *
   * @param names the host names of the Kafka nodes, by index; no other name resolves
   */
  public static BareNodeEnvironment of(String release, List<String> names)
      throws IOException, LocalException {
    Path runs = Files.createDirectories(Path.of("target", "broker-runs").toAbsolutePath());
    RunDirectory directory =
        RunDirectory.acquire(Files.createTempDirectory(runs, "bare-" + release + "-"));
    LoopbackAddresses loopback = LoopbackAddresses.reserve(names.size());
    try {
      return new BareNodeEnvironment(release, directory, loopback, names);
    } catch (IOException | RuntimeException e) {
      loopback.close();
      directory.close();
      throw e;
    }
  }

  public Path directory() {
    return directory.path();
  }

  /** Returns the loopback address of the Kafka node with the given index. */
  public String address(int number) {
    return loopback.podAddress(number);
  }

  /**
   * Returns the command line for a main class from Kafka or the tests. The process exits with this
   * JVM or when its standard input closes.
   *
   * @param heap the heap option, such as {@code -Xmx96m}
   */
  public List<String> buildCommandLine(String heap, String mainClass, List<String> arguments) {
    List<String> options = new ArrayList<>(List.of(heap, logging.jvmOption()));
    options.addAll(Coverage.jvmOptions());
    return java.buildCommandLine(options, hosts, mainClass, arguments);
  }

  /** Starts a process in a directory and appends its output to a file. */
  public Process launch(
      List<String> command, Path workDirectory, Map<String, String> environment, Path output)
      throws IOException {
    try {
      return children.launch(command, workDirectory, environment, output);
    } catch (LocalException e) {
      throw new IOException(e);
    }
  }

  /**
   * Starts a client that resolves the Kafka nodes' host names. Its stderr is appended to a file.
   */
  public Process startChild(String heap, String mainClass, List<String> arguments, Path log)
      throws IOException {
    return startChild(buildCommandLine(heap, mainClass, arguments), log);
  }

  /** Starts an external client that resolves only the names in the given hosts file. */
  public Process startExternalClient(Path hosts, String mainClass, List<String> arguments, Path log)
      throws IOException {
    List<String> options = List.of("-Xmx96m", logging.jvmOption());
    return startChild(java.buildCommandLine(options, hosts, mainClass, arguments), log);
  }

  /** Starts a command whose stdout is read by the caller and whose stderr is appended to a file. */
  public Process startChild(List<String> command, Path log) throws IOException {
    try {
      return children.launch(command, directory(), log);
    } catch (LocalException e) {
      throw new IOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    children.close();
    loopback.close();
    directory.close();
    RunDirectory.deleteRecursively(directory.path());
  }
}
