package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.brokers.local.secure.RefusedClient;
import io.github.kafkak3s.brokers.local.secure.TestCredentials;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the pods of one Kafka cluster from a bundle as local processes. All processes exit when the
 * cluster is closed or when this JVM exits, even if it crashes.
 */
public final class LocalCluster implements AutoCloseable {
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

  private final RunDirectory directory;
  private final Network network;
  private final LocalSettings settings;
  private final TestCredentials credentials;
  private final ChildProcesses children = new ChildProcesses();
  private final JavaCommand java;
  private final Path hosts;
  private final List<LocalPod> pods;
  private final List<LocalChange> replacements;
  private final List<String> leftOut;

  /**
   * Shutdown hook that closes the cluster, for example on Ctrl-C. After a crash, the child
   * processes exit by themselves.
   */
  private final Thread shutdownHook = new Thread(this::close, "kafka-k3s-exit");

  private Runnable closeAction = () -> {};
  private Optional<Path> users = Optional.empty();
  private volatile boolean hasServed;

  private LocalCluster(
      RunDirectory directory, JavaCommand java, ClusterBuilder builder, List<String> skippedParts)
      throws LocalException, IOException {
    this.directory = directory;
    this.network = builder.network();
    this.settings = builder.settings();
    this.credentials = builder.credentials();
    this.java = java;
    this.pods = builder.build(java).stream()
        .map(plan -> new LocalPod(plan, children, java.archive()))
        .toList();
    this.hosts = Files.write(directory.path().resolve("hosts"), network.hostsFileLines());
    this.replacements = builder.localChanges();
    this.leftOut = Stream.of(
            skippedParts,
            network.unsimulatedPorts(),
            network.unreachableListeners(),
            credentials.describeUnsupportedMechanisms())
        .flatMap(List::stream)
        .toList();
    settings.saved().save();
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  /**
   * Creates the directories and files and reserves addresses, without starting any pod.
   *
   * @throws LocalException if the bundle cannot run locally because a value is unknown, or memory
   *     or addresses are lacking; the message suggests a fix
   */
  public static LocalCluster prepare(
      ManifestModel bundle, KafkaCluster cluster, KafkaJars jars, LocalSettings settings)
      throws LocalException, InterruptedException {
    List<KafkaNode> nodes = ClusterBuilder.selectLocalNodes(cluster, settings);
    JavaVersionCheck.requireSupportedVersion(
        jars.release(), nodes, Runtime.version().feature());
    RunDirectory directory = RunDirectory.acquire(settings.directory());
    Deque<Runnable> undo = new ArrayDeque<>(List.of(directory::close));
    try {
      TestCredentials credentials =
          TestCredentials.of(bundle, nodes, directory.path().resolve("clients"), settings.saved());
      undo.push(credentials::close);
      settings
          .saved()
          .open(directory.path(), ClusterBuilder.describeDiskLayout(jars, nodes, credentials));
      Network network = ClusterBuilder.reserveNetwork(bundle, cluster, nodes, settings);
      undo.push(network::close);
      LocalChanges changes = new LocalChanges(directory.path());
      ClusterBuilder builder = new ClusterBuilder(
          jars, settings, directory.path(), nodes, network, credentials, changes);
      // A simulation writes the class archive in a rehearsal's rolling restart.
      JavaCommand java = settings.isForDevelopment()
          ? JavaCommand.forDevelopment(jars, directory.path(), credentials.hasSecuredListener())
          : JavaCommand.of(jars, directory.path(), settings.usesPerPodAddresses());
      List<String> notRun = ClusterBuilder.describeSkippedParts(bundle, cluster, nodes);
      LocalCluster local = new LocalCluster(directory, java, builder, notRun);
      undo.clear();
      return local;
    } catch (IOException | UncheckedIOException e) {
      throw new LocalException(
          "The files of the pods cannot be written to " + directory.path() + ": " + e, e);
    } finally {
      undo.forEach(Runnable::run);
    }
  }

  /** Returns the pods, sorted by workload and ordinal. */
  public List<LocalPod> pods() {
    return pods;
  }

  /** Returns the topics that have a partition on a disk of this cluster. */
  public Set<String> topicsOnDisks() {
    return pods.stream()
        .flatMap(pod -> pod.plan().disks().stream())
        .flatMap(disk -> Stream.ofNullable(disk.toFile().list()).flatMap(Arrays::stream))
        .filter(name -> name.endsWith("-0"))
        .map(name -> name.substring(0, name.lastIndexOf('-')))
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether the run directory was fully or partly deleted during the run, for example by
   * {@code mvn clean}. The pods have then lost their disks or configuration and cannot restart.
   */
  public boolean isRunDirectoryDeleted() {
    return !directory.isOwned()
        || pods.stream()
            .flatMap(pod -> pod.plan().format().inputFiles().stream())
            .anyMatch(file -> !Files.exists(file));
  }

  /**
   * Sets an action for {@link #close} to run. The action is skipped if this run no longer owns the
   * run directory.
   */
  public synchronized void setCloseAction(Runnable action) {
    this.closeAction = action;
  }

  /** Returns all differences between the bundle and this local cluster, in a stable order. */
  public List<LocalChange> localChanges() {
    return replacements;
  }

  /** Describes each part of the bundle that is not tested locally, such as an external listener. */
  public List<String> untestedParts() {
    return leftOut;
  }

  /**
   * Runs a main class in a child JVM that has Kafka's jars and resolves the bundle's host names.
   * The child exits when its standard input closes, when the cluster is closed or when this JVM
   * exits.
   *
   * @param heap the maximum heap size, such as {@code 96m}
   * @param log the file that stderr is appended to
   */
  public Process startChild(String mainClass, String heap, List<String> arguments, Path log)
      throws LocalException {
    return children.launch(
        java.buildCommandLine(List.of("-Xmx" + heap), hosts, mainClass, arguments),
        directory.path(),
        log);
  }

  /**
   * Writes a client config file for a listener and returns its path. The file contains
   * {@code bootstrap.servers}, {@code security.protocol} and the settings that the protocol
   * requires.
   *
   * @throws LocalException if no pod has such a client listener, or the file cannot be written
   */
  public Path writeClientProperties(String listener) throws LocalException {
    String servers = bootstrapServers().get(listener);
    if (servers == null) {
      throw new LocalException(
          "No pod has a listener " + listener + " that local clients can connect to.");
    }
    Path file = clientPropertiesPath(listener);
    try {
      if (credentials.isSecured(listener)) {
        return Files.copy(
            credentials.writeClientProperties(listener, servers),
            file,
            StandardCopyOption.REPLACE_EXISTING,
            StandardCopyOption.COPY_ATTRIBUTES);
      }
      Map<String, String> options = new LinkedHashMap<>();
      options.put("bootstrap.servers", servers);
      options.put("security.protocol", protocol(listener));
      return Files.writeString(file, PropertiesText.serialize(options));
    } catch (IOException e) {
      throw new LocalException("The file " + file + " cannot be written: " + e, e);
    }
  }

  private Path clientPropertiesPath(String listener) {
    return directory.path().resolve("client-" + listener.toLowerCase(Locale.ROOT) + ".properties");
  }

  /**
   * Returns the first client listener with authentication, or else the first client listener.
   *
   * @throws LocalException if no client listener is reachable locally
   */
  public String preferredClientListener() throws LocalException {
    Set<String> reached = bootstrapServers().keySet();
    return reached.stream()
        .filter(credentials::authenticatesClients)
        .findFirst()
        .or(() -> reached.stream().findFirst())
        .orElseThrow(() -> new LocalException("No client on this machine can connect to a broker"
            + Stream.concat(
                    network.unreachableListeners().stream(),
                    credentials.describeUnsupportedMechanisms().stream())
                .map(each -> " (" + each + ")")
                .collect(Collectors.joining())
            + ". Add a listener that advertises the host name of the pod or its Service."));
  }

  /**
   * Creates local credentials and a client config file for each declared user.
   *
   * @param authenticationMethod the authentication method: {@code mutual-tls} or a SASL mechanism
   *     name
   * @return extra provisioner arguments (the password location and the bootstrap servers); empty if
   *     the users have no passwords
   * @throws LocalException if no client listener supports the authentication method
   */
  List<String> createUserCredentials(List<String> names, String authenticationMethod)
      throws LocalException {
    Map<String, String> servers = bootstrapServers();
    String listener = servers.keySet().stream()
        .filter(each -> credentials.supportsAuthentication(each, authenticationMethod))
        .findFirst()
        .orElseThrow(
            () -> new LocalException("No broker has a listener where users authenticate with "
                + authenticationMethod + "."));
    users = Optional.of(credentials.writeUserConfigs(names, listener, servers.get(listener)));
    try {
      settings.saved().save();
    } catch (IOException e) {
      throw new LocalException(
          "The credentials cannot be saved in " + directory.path() + ": " + e, e);
    }
    return authenticationMethod.startsWith("scram-")
        ? List.of(credentials.writePasswordFiles(names).toString(), servers.get(listener))
        : List.of();
  }

  /**
   * Returns the directory with a {@code <user>.properties} client config for each declared user.
   * Empty if the bundle has no users or they have not been provisioned yet.
   */
  public Optional<Path> userConfigDirectory() {
    return users;
  }

  /**
   * Returns the test clients that the brokers are expected to reject, such as a client with a wrong
   * password.
   */
  public List<RefusedClient> refusedClients() throws LocalException {
    List<RefusedClient> refused = new ArrayList<>();
    for (Map.Entry<String, String> each : bootstrapServers().entrySet()) {
      refused.addAll(credentials.writeRefusedClientConfigs(each.getKey(), each.getValue()));
    }
    return List.copyOf(refused);
  }

  /**
   * Returns the comma-separated {@code host:port} list for each client listener, in listener order.
   */
  public Map<String, String> bootstrapServers() {
    Map<String, String> servers = new LinkedHashMap<>();
    for (LocalPod pod : pods) {
      pod.endpoints()
          .forEach((listener, endpoint) ->
              servers.merge(listener, endpoint, (before, next) -> before + "," + next));
    }
    return servers;
  }

  private String protocol(String listener) {
    return pods.stream()
        .flatMap(pod -> pod.node().listeners().stream())
        .filter(each -> each.name().equals(listener))
        .map(NodeListener::protocol)
        .flatMap(Optional::stream)
        .findFirst()
        .orElse(SecurityProtocol.PLAINTEXT)
        .name();
  }

  /**
   * Returns whether the cluster is closed or closing. From then on, pods are stopped and never
   * restarted.
   */
  public boolean isClosed() {
    return children.isClosed();
  }

  /**
   * Kills all processes, releases the addresses and deletes the disks, unless they are saved. Logs
   * are kept.
   */
  @Override
  public synchronized void close() {
    if (children.isClosed()) {
      return;
    }
    children.rejectLaunches();
    if (settings.isForDevelopment() && directory.isOwned()) {
      stopDevelopmentPods();
    }
    children.close();
    network.close();
    if (directory.isOwned()) {
      closeAction.run();
      if (!settings.saved().isPersistent()) {
        deleteDisks();
      }
      deleteTemporaryFiles();
    } else {
      directory.deleteLeftovers();
    }
    directory.close();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException e) {
      // The hook cannot be removed while the JVM is shutting down, which is harmless.
    }
  }

  private void stopDevelopmentPods() {
    if (settings.saved().isPersistent()) {
      // After a kill, the next start would have to wait until the old broker sessions expire.
      pods.stream().filter(pod -> pod.plan().isBroker()).forEach(LocalPod::terminate);
      long end = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
      pods.stream()
          .filter(pod -> pod.plan().isBroker())
          .forEach(pod -> pod.awaitExit(Duration.ofNanos(end - System.nanoTime())));
    }
    pods.stream().filter(pod -> !pod.isRecordingClasses()).forEach(LocalPod::kill);
    if (hasServed) {
      pods.stream().filter(LocalPod::isRecordingClasses).forEach(LocalPod::haltAndSaveClassArchive);
    }
  }

  /** Records that the start is complete, so that the loaded classes are worth archiving. */
  public void markServing() {
    hasServed = true;
  }

  /** Returns whether {@link #close} takes a few seconds longer, to write the class archive. */
  public boolean writesClassArchive() {
    return hasServed && !isClosed() && pods.stream().anyMatch(LocalPod::isRecordingClasses);
  }

  private void deleteDisks() {
    for (LocalPod pod : pods) {
      try {
        pod.wipeDisks();
      } catch (LocalException | IllegalStateException e) {
        // Ignore the failure, because the next run deletes the disks and kills any remaining
        // process.
      }
    }
  }

  private void deleteTemporaryFiles() {
    try {
      RunDirectory.deleteRecursively(java.tempDirectory());
      for (String listener : bootstrapServers().keySet()) {
        if (credentials.isSecured(listener)) {
          Files.deleteIfExists(clientPropertiesPath(listener));
        }
      }
    } catch (IOException e) {
      // Ignore the failure, because the next run deletes the remaining files.
    }
    credentials.close();
  }
}
