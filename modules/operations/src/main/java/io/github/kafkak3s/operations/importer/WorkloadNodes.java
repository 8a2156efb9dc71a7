package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.compiler.cluster.ComputedOptions;
import io.github.kafkak3s.compiler.spec.StorageSpec;
import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kafka.HeapSize;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.manifests.nodes.JaasSource;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.start.EnvVariable;
import io.github.kafkak3s.operations.importer.ImportedNode.Disk;
import io.github.kafkak3s.operations.importer.ImportedNode.PoolProperties;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads the Kafka nodes of a cluster defined by plain workloads, including their disks and
 * settings.
 */
final class WorkloadNodes {
  /**
   * Names that look like Kafka settings but are derived from environment variables that only the
   * image's scripts use.
   */
  static final Set<String> IMAGE_ONLY_SETTINGS =
      Set.of("create.topics", "create.topics.separator", "jmx.hostname", "jmx.port");

  private static final String BITNAMI_LOG_DIR = "/bitnami/kafka/data";
  private static final int BITNAMI_USER = 1001;
  private static final String RACK = "broker.rack";

  private final ManifestModel bundle;
  private final KafkaCluster cluster;
  private final MissingConfig missing;
  private final Notes notes;

  WorkloadNodes(ManifestModel bundle, KafkaCluster cluster, MissingConfig missing, Notes notes) {
    this.bundle = bundle;
    this.cluster = cluster;
    this.missing = missing;
    this.notes = notes;
  }

  List<ImportedNode> read() {
    Map<String, Integer> ids = resolveNodeIds();
    boolean hasControllers =
        !cluster.controllers().isEmpty() && !cluster.brokers().isEmpty();
    if (cluster.nodes().get(0).usesZooKeeper()) {
      notes.explain(
          "The manifests run Kafka with ZooKeeper. The new cluster uses KRaft, so its"
              + " brokers are also controllers"
              + " (KK3019).",
          List.of("spec", "nodePools"));
    }
    List<ImportedNode> nodes = new ArrayList<>();
    for (KafkaNode node : cluster.nodes()) {
      Set<Role> roles = hasControllers && !node.roles().isEmpty()
          ? node.roles()
          : new LinkedHashSet<>(List.of(Role.BROKER, Role.CONTROLLER));
      Set<String> replacedOptions = new HashSet<>();
      Map<String, String> options = readKafkaSettings(node, replacedOptions);
      nodes.add(new ImportedNode(
          node.workload().object().name(),
          ids.get(nodeKey(node)),
          new PoolProperties(
              roles,
              readDisk(node).withProvisioningComment(bundle.set().objects()),
              readResources(node),
              MemoryFields.heapOf(
                  node.environment().knownValue(HeapSize.VARIABLE).orElse("")),
              node.declaredConfig()
                  .findExplicit(RACK)
                  .flatMap(NodeProperty::value)
                  .orElse(""),
              PodFields.copyFrom(node.workload().podSpec())),
          options,
          replacedOptions));
    }
    return nodes;
  }

  private static String nodeKey(KafkaNode node) {
    return node.workload().object().name() + " " + node.index();
  }

  /**
   * Returns the node ids. If they are missing or duplicated, uses the ids from the quorum voters.
   */
  private Map<String, Integer> resolveNodeIds() {
    Map<String, Integer> ids = new TreeMap<>();
    Map<String, Integer> expected = new TreeMap<>();
    int next = 0;
    for (KafkaNode node : cluster.nodes()) {
      node.nodeId().ifPresent(id -> ids.put(nodeKey(node), id));
      expected.put(nodeKey(node), findVoterId(node).orElse(next));
      next = expected.get(nodeKey(node)) + 1;
    }
    if (new HashSet<>(ids.values()).size() == cluster.nodes().size()) {
      return ids;
    }
    if (!ids.isEmpty()) {
      notes.report(
          Harm.OTHER,
          "Several Kafka nodes had the same id, so the ids were taken from the list of"
              + " quorum voters (KK2101).",
          List.of("spec", "nodePools"));
    }
    return expected;
  }

  private Optional<Integer> findVoterId(KafkaNode node) {
    return cluster
        .voters()
        .flatMap(voters -> voters.voters().stream()
            .filter(voter -> (voter.host() + ".").startsWith(node.podName() + "."))
            .map(Voter::id)
            .findFirst());
  }

  private Disk readDisk(KafkaNode node) {
    List<LogDirectory> all = node.logDirectories();
    List<LogDirectory> ofRecords = all.stream()
        .filter(directory -> !directory.property().name().equals("metadata.log.dir"))
        .toList();
    Optional<YamlMap> claim = findLargestClaim(node);
    if (ofRecords.isEmpty() && claim.isPresent()) {
      return Disk.ofClaim(claim, "");
    }
    if (ofRecords.isEmpty() || !ofRecords.stream().allMatch(LogDirectory::isPersistent)) {
      boolean isHidden = ofRecords.stream()
          .anyMatch(directory -> directory.shadowingImageVolume().isPresent());
      return Disk.notReusable(
          "The records were not on a PersistentVolume (%s)"
              .formatted(isHidden ? "KK6010" : "KK6008"),
          claim);
    }
    if (node.isController() && all.size() > ofRecords.size()) {
      return Disk.notReusable(
          "The metadata log was in a separate directory, so a new cluster"
              + " cannot reuse the volumes",
          claim);
    }
    Map<YamlNode, LogDirectory> volumes = new LinkedHashMap<>();
    ofRecords.forEach(directory ->
        directory.volume().ifPresent(volume -> volumes.putIfAbsent(volume, directory)));
    List<String> sizes = volumes.values().stream()
        .flatMap(directory -> directory.size().stream())
        .map(Quantity::toCanonicalForm)
        .toList();
    if (sizes.isEmpty() || sizes.size() < volumes.size()) {
      return Disk.unknown("The manifests do not contain the size of the disks.");
    }
    List<String> logDirs = ofRecords.stream()
        .map(directory -> reusableLogDir(node, directory))
        .distinct()
        .toList();
    boolean isOneEach = volumes.size() == ofRecords.size() && logDirs.size() == 1;
    return Disk.of(
        sizes,
        volumes.values().stream()
            .map(directory -> directory.storageClass().orElse(""))
            .toList(),
        isOneEach ? logDirs.get(0) : "",
        node.runAsUid()
            .map(user -> Digits.parseOrMinusOne(user, 9))
            .orElse(bitnamiMount(node).isPresent() ? BITNAMI_USER : 0));
  }

  /** Returns the largest PVC or claim template of a pod, even if Kafka does not write to it. */
  private Optional<YamlMap> findLargestClaim(KafkaNode node) {
    Stream<YamlMap> templates =
        node.workload().object().node().itemsAt("spec", "volumeClaimTemplates").stream()
            .filter(YamlMap.class::isInstance)
            .map(YamlMap.class::cast);
    Stream<YamlMap> claims = node.workload().volumes().stream()
        .map(volume -> volume.textAt("persistentVolumeClaim", "claimName"))
        .flatMap(
            name -> bundle.set().find("PersistentVolumeClaim", node.namespace(), name).stream())
        .map(K8sObject::node);
    return Stream.concat(templates, claims)
        .filter(claim -> sizeOf(claim).isPresent())
        .max(Comparator.comparing(claim -> sizeOf(claim).orElseThrow().amount()));
  }

  private static Optional<Quantity> sizeOf(YamlMap claim) {
    return Quantity.parse(claim.textAt("spec", "resources", "requests", "storage"));
  }

  /**
   * Returns the log directory of a Kafka node that a Helm chart deployed, relative to its volume.
   * Returns an empty string if kafka.yaml cannot reuse the directory.
   */
  private String reusableLogDir(KafkaNode node, LogDirectory directory) {
    String home = FileNames.parentDirectory(node.workload().object().file());
    Optional<Mount> ofBitnami =
        bitnamiMount(node).filter(mount -> directory.mount().equals(Optional.of(mount)));
    boolean isOfChart = node.image() == KafkaImage.BITNAMI
        || ofBitnami.isPresent()
        || bundle.set().objects().stream()
            .filter(object -> FileNames.parentDirectory(object.file()).equals(home))
            .anyMatch(object -> object.labels().containsKey("helm.sh/chart"));
    String logDir = directory
        .mount()
        .map(mount -> mount.subPath()
            + (ofBitnami.isPresent() ? BITNAMI_LOG_DIR : directory.path())
                .substring(mount.path().length()))
        .map(path -> path.replaceAll("^/+|/+$", ""))
        .map(path -> path.isEmpty() ? "." : path)
        .orElse("");
    return isOfChart && !node.usesZooKeeper() && logDir.matches(StorageSpec.LOG_DIR_PATTERN)
        ? logDir
        : "";
  }

  /**
   * Returns the mount that holds Bitnami's default log directory, if the image is unknown and no
   * other log directory is set. An image with such a mount is treated as a copy of Bitnami's image.
   */
  private static Optional<Mount> bitnamiMount(KafkaNode node) {
    boolean usesDefault = !node.image().hasKnownEntrypoint()
        && node.declaredConfig().findExplicit("log.dirs").isEmpty()
        && node.declaredConfig().findExplicit("log.dir").isEmpty();
    return node.container()
        .mountOf(BITNAMI_LOG_DIR)
        .filter(mount -> usesDefault && mount.path().startsWith("/bitnami"));
  }

  private static Map<String, Map<String, String>> readResources(KafkaNode node) {
    Map<String, Map<String, String>> resources = new LinkedHashMap<>();
    for (String kind : List.of("requests", "limits")) {
      resources.put(kind, K8sObject.toStringMap(node.container().node().at("resources", kind)));
    }
    return resources;
  }

  /**
   * Returns a node's explicitly configured Kafka settings, excluding values from Secrets.
   *
   * @param replaced collects the names of the settings that are omitted because the compiler
   *     generates them
   */
  private Map<String, String> readKafkaSettings(KafkaNode node, Set<String> replaced) {
    boolean isSecretFile = node.propertiesFileInUse()
        .filter(file -> file.source().hasKind("Secret"))
        .isPresent();
    Map<String, String> options = new TreeMap<>();
    for (NodeProperty fact : node.declaredConfig().allProperties()) {
      Optional<KafkaOption> known =
          node.declaredConfig().catalogue().findBrokerProperty(fact.name());
      boolean isSecret = fact.variable().filter(EnvVariable::isSecret).isPresent()
          || known.filter(KafkaOption::isPassword).isPresent()
          || isSecretFile && known.isEmpty();
      if (!fact.isExplicit() || IMAGE_ONLY_SETTINGS.contains(fact.name())) {
        continue;
      }
      boolean isLogin = fact.name().endsWith(JaasSource.JAAS_CONFIG_PROPERTY);
      if (fact.value().isPresent() && !isSecret && !isLogin) {
        options.put(fact.name(), fact.value().get());
      } else if (isLogin
          || !fact.name().equals(RACK)
              && ComputedOptions.controllingFieldOf(fact.name()).isPresent()) {
        replaced.add(fact.name());
      } else if (!missing.suppliesValueOf(fact)) {
        notes.explain(
            "Left out: " + fact.name()
                + (isSecret ? " (from a Secret)" : " (its value is computed when the pod starts)"),
            List.of("spec", "config", fact.name()));
      }
    }
    return options;
  }
}
