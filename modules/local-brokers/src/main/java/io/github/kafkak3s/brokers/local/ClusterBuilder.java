package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.brokers.local.secure.TestCredentials;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.Names;
import io.github.kafkak3s.lint.report.NumberFormat;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Writes the files for each pod of a local cluster and builds the pods' command lines. */
record ClusterBuilder(
    KafkaJars jars,
    LocalSettings settings,
    Path directory,
    List<KafkaNode> nodes,
    Network network,
    TestCredentials credentials,
    LocalChanges changes) {
  /** The memory that a broker uses in addition to its heap, in MiB. The value was measured. */
  private static final int BROKER_OVERHEAD_MIB = 34;

  private static final int CONTROLLER_OVERHEAD_MIB = 2;
  private static final int CLIENT_MEMORY_MIB = 150;

  /**
   * The extra memory that a broker uses while it writes the class data sharing archive, in MiB. The
   * value was measured.
   */
  private static final int ARCHIVE_OVERHEAD_MIB = 180;

  /**
   * The disk space that a pod uses in its first minutes, in MiB. It is small because Kafka's index
   * files are sparse.
   */
  private static final int DISK_PER_POD_MIB = 8;

  /** The config properties for the partition counts of the offsets and transaction state topics. */
  private static final List<String> INTERNAL_PARTITION_SETTINGS =
      List.of("offsets.topic.num.partitions", "transaction.state.log.num.partitions");

  /** Settings that only affect the capacity of a Kafka node. The bundle's own values win. */
  private static final List<Map.Entry<String, String>> DEVELOPMENT_DEFAULTS = List.of(
      Map.entry("log.cleaner.dedupe.buffer.size", "8388608"),
      // Each network thread validates the listener's certificate with handshakes of its own.
      Map.entry("num.network.threads", "1"));

  private static final String LOCALHOST = "127.0.0.1";

  /** Returns the Kafka nodes to run locally, after validating their pod names. */
  static List<KafkaNode> selectLocalNodes(KafkaCluster cluster, LocalSettings settings)
      throws LocalException {
    List<KafkaNode> nodes = settings.singleNode()
        ? List.of(SingleNodeConversion.firstBroker(cluster))
        : cluster.nodes();
    Set<String> names = new HashSet<>();
    for (KafkaNode node : nodes) {
      K8sObject object = node.workload().object();
      Optional<String> fault = Names.checkDnsSubdomain(object.name());
      if (fault.isPresent()) {
        // Reject the pod name, because it is used as a directory name and could point outside the
        // run directory.
        throw new LocalException(
            object.locationOf("metadata", "name") + ": the name of " + object.displayName() + " is "
                + fault.get() + ", so Kubernetes creates no pod for it. Correct the name.");
      }
      if (!names.add(node.podName())) {
        throw new LocalException(
            node.workload().replicasLocation() + ": the pods of " + object.displayName()
                + " have no stable names, so they cannot be told apart. Use a StatefulSet.");
      }
    }
    return nodes;
  }

  /** Describes each part of the bundle that is not run locally. */
  static List<String> describeSkippedParts(
      ManifestModel bundle, KafkaCluster cluster, List<KafkaNode> nodes) {
    List<String> sentences = new ArrayList<>();
    List<String> others = cluster.nodes().stream()
        .filter(node -> !nodes.contains(node))
        .map(KafkaNode::podName)
        .toList();
    if (!others.isEmpty()) {
      sentences.add((others.size() == 1 ? "pod " : "pods ") + String.join(", ", others) + ": "
          + nodes.get(0).podName() + " replaces all pods");
    }
    for (Workload workload : bundle.workloads()) {
      if (bundle.nodesOf(workload).isEmpty() && !Provisioner.isRunBy(workload)) {
        sentences.add(workload.object().displayName() + " (" + workload.object().location()
            + "): it is not a Kafka node");
      }
    }
    for (Workload workload : cluster.workloads()) {
      workload.containers().stream()
          .filter(container -> cluster.nodes().stream()
              .noneMatch(node -> node.workload().equals(workload)
                  && node.container().name().equals(container.name())))
          .map(container ->
              "container " + container.name() + " of " + workload.object().displayName() + " ("
                  + container.location() + "): it does not run Kafka")
          .forEach(sentences::add);
    }
    if (!bundle.policies().isEmpty()) {
      sentences.add("network policies: local brokers do not enforce them");
    }
    return List.copyOf(sentences);
  }

  /** Reserves loopback addresses or ports for the Kafka nodes. */
  static Network reserveNetwork(
      ManifestModel bundle, KafkaCluster cluster, List<KafkaNode> nodes, LocalSettings settings)
      throws LocalException {
    return switch (settings.addressing()) {
      case OWN_ADDRESSES -> new LoopbackNetwork(nodes, new HostsFile(bundle, cluster));
      case OWN_PORTS -> new SharedAddressNetwork(settings.ports(), settings.saved());
    };
  }

  /** Writes the files of all pods and returns a launch plan for each pod. */
  List<PodPlan> build(JavaCommand java) throws LocalException, IOException {
    List<PodBuilder> builders = new ArrayList<>();
    for (KafkaNode node : nodes) {
      Path location = Files.createDirectories(
          directory.resolve("pods").resolve(node.podName().replace('?', 'x')));
      builders.add(
          new PodBuilder(node, network.address(node), location, settings, changes, credentials));
    }
    List<ServerPropertiesBuilder> servers =
        builders.stream().map(PodBuilder::serverProperties).toList();
    if (settings.singleNode()) {
      SingleNodeConversion.apply(servers.get(0), network.address(nodes.get(0)));
    } else {
      StaticQuorumConversion.apply(servers);
    }
    network.rewriteAddresses(servers);
    disableSyncing(servers);
    if (settings.isForDevelopment()) {
      shrinkInternalTopics(servers);
      applyDevelopmentDefaults(servers);
      for (ServerPropertiesBuilder server : servers) {
        ClientObservation.apply(
            server, settings.purpose() == LocalSettings.Purpose.PERMISSIVE_DEVELOPMENT);
      }
    }
    if (settings.usesPerPodAddresses()) {
      shrinkInternalTopics(servers);
      for (KafkaNode node : nodes) {
        changes.add(
            node.podName(),
            "host names",
            "the cluster's DNS",
            "a file with the names of Services and pods",
            "local brokers run without Kubernetes");
      }
    }
    DefaultLogging logging = DefaultLogging.writeConfig(jars.release(), directory);
    List<PodPlan> plans = new ArrayList<>();
    for (PodBuilder builder : builders) {
      KafkaNode node = builder.serverProperties().node();
      Path hosts = Files.write(builder.directory().resolve("hosts"), hostsFileLines(node));
      builder.writeTestCredentials(
          hostNamesOf(node), new LinkedHashSet<>(List.of(network.address(node), LOCALHOST)));
      try {
        plans.add(builder.build(java, hosts, logging, network));
      } catch (InvalidPathException e) {
        throw new LocalException(
            node.startMethod().location() + ": pod " + node.podName() + " names \""
                + Texts.escapeInvisible(e.getInput())
                + "\", which is not a valid path on this machine ("
                + e.getReason() + "). Use a different path.");
      }
    }
    requireDiskSpace(plans.size());
    requireEnoughMemory(plans, java.archive());
    return plans;
  }

  /**
   * Reduces the internal topics from 50 partitions to one per broker, unless the count is set
   * explicitly. Creating or loading each partition log costs several fsync calls.
   */
  private static void shrinkInternalTopics(List<ServerPropertiesBuilder> servers)
      throws LocalException {
    List<ServerPropertiesBuilder> brokers = new ArrayList<>();
    for (ServerPropertiesBuilder server : servers) {
      if (server.isBroker()) {
        brokers.add(server);
      }
    }
    for (ServerPropertiesBuilder broker : brokers) {
      for (String option : INTERNAL_PARTITION_SETTINGS) {
        long count = broker.node().effectiveConfig().longValue(option).orElse(0L);
        boolean isIgnored = broker.node().effectiveConfig().findExplicit(option).isPresent();
        if (!isIgnored && count > brokers.size()) {
          broker.override(
              option,
              Integer.toString(brokers.size()),
              "one partition per broker behaves the same and starts faster");
        }
      }
    }
  }

  private static void disableSyncing(List<ServerPropertiesBuilder> servers) throws LocalException {
    String option = "log.flush.interval.messages";
    for (ServerPropertiesBuilder server : servers) {
      if (server.bundleValue(option).isPresent()) {
        server.override(
            option, Long.toString(Long.MAX_VALUE), "test records need not survive a power cut");
      }
    }
  }

  private static void applyDevelopmentDefaults(List<ServerPropertiesBuilder> servers)
      throws LocalException {
    for (ServerPropertiesBuilder server : servers) {
      for (Map.Entry<String, String> setting : DEVELOPMENT_DEFAULTS) {
        if (server.bundleValue(setting.getKey()).isEmpty()) {
          server.override(
              setting.getKey(), setting.getValue(), "for a fast start and little memory");
        }
      }
    }
  }

  /** Describes the properties of a cluster that cannot change once its disks are formatted. */
  static String describeDiskLayout(
      KafkaJars jars, List<KafkaNode> nodes, TestCredentials credentials) {
    List<String> parts =
        new ArrayList<>(List.of(jars.release().version(), credentials.describeFormattedUsers()));
    for (KafkaNode node : nodes) {
      parts.add("%s id=%s broker=%s controller=%s cluster=%s"
          .formatted(
              node.podName(),
              node.nodeId().orElse(-1),
              node.isBroker(),
              node.isController(),
              node.formatCommand().clusterId().orElse("")));
    }
    return String.join("; ", parts);
  }

  private List<String> hostsFileLines(KafkaNode node) {
    List<String> lines = new ArrayList<>(network.hostsFileLines(node));
    lines.addAll(network.hostsFileLines());
    return lines;
  }

  /**
   * Returns the host names that resolve to a pod, including {@code localhost} for local clients.
   */
  private Set<String> hostNamesOf(KafkaNode node) {
    Set<String> names = new LinkedHashSet<>();
    for (String line : hostsFileLines(node)) {
      List<String> words = List.of(line.split(" "));
      if (words.get(0).equals(network.address(node)) || words.contains("localhost")) {
        names.addAll(words.subList(1, words.size()));
      }
    }
    return names;
  }

  /**
   * Fails early if the disk is nearly full. Otherwise the brokers would fail later, and the bundle
   * would appear to be at fault.
   */
  private void requireDiskSpace(int pods) throws LocalException, IOException {
    long left = Files.getFileStore(directory).getUsableSpace() >> 20;
    if (left < (long) pods * DISK_PER_POD_MIB) {
      throw new LocalException("The disk of " + directory + " has " + left
          + " MiB free, but the pods need about " + pods * DISK_PER_POD_MIB
          + " MiB. Free some space, or use a directory on another disk.");
    }
  }

  private void requireEnoughMemory(List<PodPlan> plans, ClassArchive archive)
      throws LocalException {
    long brokers = plans.stream().filter(PodPlan::isBroker).count();
    long controllers = plans.size() - brokers;
    long heaps = plans.stream().mapToLong(PodPlan::heapMib).sum();
    long needed = heaps
        + brokers * BROKER_OVERHEAD_MIB
        + controllers * CONTROLLER_OVERHEAD_MIB
        + CLIENT_MEMORY_MIB;
    String sum = (brokers > 0 ? NumberFormat.countWithNoun(brokers, "broker") + ", " : "")
        + (controllers > 0 ? NumberFormat.countWithNoun(controllers, "controller") + ", " : "")
        + "a client";
    AvailableMemory memory = new AvailableMemory(Path.of("/"));
    memory.requireAvailable(needed, sum, settings.memoryHelp());
    if (memory.availableMib() < needed + ARCHIVE_OVERHEAD_MIB) {
      archive.disableRecording();
    }
  }

  List<LocalChange> localChanges() {
    List<LocalChange> all = new ArrayList<>(changes.list());
    all.addAll(credentials.localChanges());
    return List.copyOf(all);
  }
}
