package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.brokers.local.child.DevelopmentKafka;
import io.github.kafkak3s.brokers.local.child.ObservedKafka;
import io.github.kafkak3s.brokers.local.secure.TestCredentials;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.Probe;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.KafkaStartMethod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the files of a single pod and builds its command lines. */
final class PodBuilder {
  private static final String KAFKA_MAIN_CLASS = "kafka.Kafka";
  private static final int DEFAULT_PORT = 9092;
  private static final String LOG_DIRS_REASON = "each pod has its own directory";

  private final KafkaNode node;
  private final Path directory;
  private final LocalSettings settings;
  private final LocalChanges replacements;
  private final PodVariables variables;
  private final PodPaths paths;
  private final ServerPropertiesBuilder server;
  private final TestCredentials credentials;

  PodBuilder(
      KafkaNode node,
      String address,
      Path directory,
      LocalSettings settings,
      LocalChanges replacements,
      TestCredentials credentials)
      throws LocalException {
    this.node = node;
    this.directory = directory;
    this.settings = settings;
    this.replacements = replacements;
    this.variables = new PodVariables(node, address);
    this.paths = new PodPaths(node.workload(), node.container(), directory);
    this.server = new ServerPropertiesBuilder(node, variables, replacements);
    this.credentials = credentials;
    requireRunnablePod();
    removeUnsupportedListeners();
  }

  private void requireRunnablePod() throws LocalException {
    if (node.startMethod().mechanism() == KafkaStartMethod.Mechanism.UNKNOWN) {
      throw new LocalException(node.startMethod().location() + ": the start command of pod "
          + node.podName()
          + " is not supported, so the pod cannot run locally. Start Kafka with kafka-server-start and a properties file from the manifests, or with the entrypoint of"
          + " apache/kafka, confluentinc/cp-kafka or bitnami/kafka.");
    }
    if (node.roles().isEmpty()) {
      throw new LocalException(node.declaredConfig().locationForMissingProperty()
          + ": the roles of pod " + node.podName()
          + " are not known, so the pod cannot run locally. Set process.roles.");
    }
    if (node.nodeId().isEmpty()) {
      throw new LocalException(node.nodeIdProperty()
              .map(NodeProperty::valueLocation)
              .orElse(node.declaredConfig().locationForMissingProperty())
          + ": the id of pod " + node.podName()
          + " is not known, so the pod cannot run locally. Set node.id.");
    }
  }

  /**
   * Returns the pod's server properties. Callers may modify them until {@link #build} writes them
   * to a file.
   */
  ServerPropertiesBuilder serverProperties() {
    return server;
  }

  Path directory() {
    return directory;
  }

  /** Removes the listeners for which no test credentials exist. */
  private void removeUnsupportedListeners() throws LocalException {
    for (String option : List.of("listeners", "advertised.listeners")) {
      Optional<String> given = server.bundleValue(option);
      if (given.isPresent()) {
        server.override(
            option,
            withoutUnsupportedListeners(given.get()),
            "there are no test credentials for the other listeners");
      }
    }
  }

  private String withoutUnsupportedListeners(String listeners) {
    return Arrays.stream(listeners.split(",", -1))
        .filter(entry -> !credentials.isOmitted(entry.split("://", 2)[0].strip()))
        .collect(Collectors.joining(","));
  }

  /**
   * Creates test certificates and passwords for the pod's secured listeners.
   *
   * @param names the pod's host names
   * @param addresses the pod's IP addresses
   */
  void writeTestCredentials(Set<String> names, Set<String> addresses) throws LocalException {
    credentials
        .writePodCredentials(node, names, addresses, directory.resolve("secrets"))
        .forEach(server::overrideWithoutReporting);
  }

  /** Writes the pod's files and returns its launch plan. */
  PodPlan build(JavaCommand java, Path hosts, DefaultLogging logging, Network network)
      throws LocalException, IOException {
    List<Path> disks = relocateLogDirectories();
    rewriteMountedPathsInConfig();
    for (ConfigFile file : node.files()) {
      Optional<String> text = file.text().text().valueIfKnown();
      if (text.isPresent()) {
        write(paths.toLocalPath(file.path()), text.get());
      }
    }
    server.reportOverrides();
    String text = server.render();
    Path file = node.propertiesFileInUse()
        .map(read -> paths.toLocalPath(read.path()))
        .orElse(directory.resolve("server.properties"));
    write(file, text);
    Map<String, String> environment = variables.variablesReferencedBy(text);
    List<String> options = new JvmOptions(node, variables, paths, replacements)
        .build(settings, Files.createDirectories(directory.resolve("logs")), logging);
    FormatStepFactory formats = new FormatStepFactory(java, hosts, credentials, settings);
    Optional<Path> readiness = readinessFile();
    FormatStep format;
    List<String> command;
    if (settings.isForDevelopment()) {
      List<String> arguments = new ArrayList<>(List.of(file.toString()));
      arguments.addAll(formats.repeatableArguments(node, file));
      format = FormatStep.inKafkaProcess(file);
      command = java.buildCommandLine(options, hosts, DevelopmentKafka.class.getName(), arguments);
    } else {
      format = formats.create(node, file, environment);
      command = kafkaCommandLine(java, options, hosts, file, readiness);
    }
    recordFormatChanges(format);
    return new PodPlan(
        node,
        server.isBroker(),
        network.address(node),
        directory,
        disks,
        format,
        command,
        environment,
        endpoints(network),
        probedPort(),
        readiness,
        JvmOptions.maxHeapMibOf(options));
  }

  private void recordFormatChanges(FormatStep format) {
    if (format.runsOnEveryStart()) {
      replacements.add(
          node.podName(),
          "format step",
          "at every start",
          "only if a disk has changed since the last one",
          "otherwise there is nothing to format");
    }
    if (format.refusalMessage().isPresent()) {
      replacements.add(
          node.podName(),
          "format.policy",
          "bootstrap=false",
          "bootstrap=true until the pod has been formatted once",
          "the disks on this machine are new");
    }
  }

  private List<Path> relocateLogDirectories() throws LocalException {
    String given = server
        .bundleValue("log.dirs")
        .or(() -> node.effectiveConfig()
            .findExplicitOrImageDefault("log.dir")
            .flatMap(NodeProperty::value))
        .orElse("/tmp/kafka-logs");
    List<Path> logs = Arrays.stream(given.split(","))
        .filter(path -> !path.isBlank())
        .map(path -> settings.saved().locateDisk(paths.toLocalPath(path.strip())))
        .toList();
    List<String> here = logs.stream().map(this::asListItem).toList();
    server.override("log.dirs", String.join(",", here), LOG_DIRS_REASON);
    Set<Path> disks = new LinkedHashSet<>(logs);
    Optional<String> metadata = server.bundleValue("metadata.log.dir");
    if (metadata.isPresent() && !metadata.get().isBlank()) {
      Path local = settings.saved().locateDisk(paths.toLocalPath(metadata.get().strip()));
      disks.add(local);
      server.override("metadata.log.dir", asListItem(local), LOG_DIRS_REASON);
    }
    return List.copyOf(disks);
  }

  /**
   * Formats a path for a comma-separated list. If the project's path has a comma, the result is
   * relative to the pod's working directory.
   */
  private String asListItem(Path path) {
    return (path.toString().contains(",") ? directory.relativize(path) : path).toString();
  }

  /**
   * Replaces the paths of mounted files with local paths, in every config property that has not
   * already been overridden.
   */
  private void rewriteMountedPathsInConfig() throws LocalException {
    for (NodeProperty fact : node.effectiveConfig().allProperties()) {
      if (!fact.name().equals("log.dir") && !server.isOverridden(fact.name())) {
        String given = server.bundleValue(fact.name()).orElse("");
        server.override(
            fact.name(), paths.replaceMountedPaths(given), "files are in a directory of the pod");
      }
    }
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns the client endpoints, falling back to the inter-broker listener if no client listener
   * is reachable.
   */
  private Map<String, String> endpoints(Network network) throws LocalException {
    if (!server.isBroker()) {
      return Map.of();
    }
    Map<String, String> endpoints = endpoints(network, server.clientListeners());
    return endpoints.isEmpty() ? endpoints(network, server.brokerListeners()) : endpoints;
  }

  private Map<String, String> endpoints(Network network, List<ListenerAddress> listeners)
      throws LocalException {
    Map<String, String> endpoints = new LinkedHashMap<>();
    for (ListenerAddress listener : listeners) {
      network
          .endpoint(server, listener)
          .ifPresent(endpoint -> endpoints.put(listener.name(), endpoint));
    }
    return endpoints;
  }

  /**
   * Returns the file to which the readiness agent writes its status, if the bundle's probe waits
   * for in-sync replicas. Commands from the bundle are never executed, so any other probe is
   * emulated by a TCP check.
   */
  private Optional<Path> readinessFile() {
    return InSyncProbe.isUsedBy(node) && !settings.isForDevelopment()
        ? Optional.of(directory.resolve("readiness"))
        : Optional.empty();
  }

  private List<String> kafkaCommandLine(
      JavaCommand java, List<String> options, Path hosts, Path file, Optional<Path> readiness) {
    return readiness.isEmpty()
        ? java.buildCommandLine(options, hosts, KAFKA_MAIN_CLASS, List.of(file.toString()))
        : java.buildCommandLine(
            options,
            hosts,
            ObservedKafka.class.getName(),
            List.of(file + "," + asListItem(readiness.get()), KAFKA_MAIN_CLASS, file.toString()));
  }

  /** Returns the listener port that the bundle's probes check, or else the first client port. */
  private int probedPort() throws LocalException {
    List<ListenerAddress> listeners = server.listeners();
    Optional<String> asked = Stream.of("readinessProbe", "startupProbe")
        .flatMap(field -> Probe.of(node.container(), field).stream())
        .flatMap(probe -> probe.port(node.container()).stream())
        .findFirst()
        .flatMap(node::listenerAt)
        .map(NodeListener::name);
    List<ListenerAddress> clients = server.clientListeners();
    return listeners.stream()
        .filter(listener -> asked.filter(listener.name()::equals).isPresent())
        .findFirst()
        .or(() -> clients.stream().findFirst())
        .or(() -> listeners.stream().findFirst())
        .map(ListenerAddress::port)
        .orElse(DEFAULT_PORT);
  }
}
