package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import io.github.kafkak3s.manifests.strimzi.StrimziPool;
import io.github.kafkak3s.manifests.strimzi.StrimziTopic;
import io.github.kafkak3s.operations.importer.ImportedCluster.ImportedListener;
import io.github.kafkak3s.operations.importer.ImportedNode.Disk;
import io.github.kafkak3s.operations.importer.ImportedNode.PoolProperties;
import io.github.kafkak3s.operations.importer.comparison.AccessFacts;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import io.github.kafkak3s.operations.importer.comparison.StrimziFacts;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;

/** Converts Strimzi clusters to the form of kafka.yaml, and records the fields that it uses. */
final class StrimziClusters {
  private static final String NEXT_NODE_IDS_ANNOTATION = "strimzi.io/next-node-ids";
  private static final List<String> SPEC = List.of("spec");

  /** The size of the node id range reserved for each pool, so that pools can scale up. */
  private static final int IDS_PER_POOL = 100;

  private static final int IMAGE_USER = 1001;

  private static final int MAX_NODES = 1_000;

  /**
   * Patterns that match Strimzi's topic and user operators if they have no settings. The generated
   * provisioner replaces these operators.
   */
  private static final String DEFAULT_OPERATOR_FIELDS =
      "entityOperator={} entityOperator/(topic|user)Operator={}";

  private final ManifestSet set;
  private final StrimziModel model;
  private final StrimziCluster cluster;
  private final K8sObject kafka;
  private final YamlNode spec;
  private final Notes notes = new Notes();
  private final SourceInventory inventory;
  private final ConsumedFields source;

  private StrimziClusters(ManifestSet set, StrimziModel model) {
    this.set = set;
    this.model = model;
    this.cluster = model.resources();
    this.kafka = cluster.kafka();
    this.spec = cluster.spec();
    this.inventory = new SourceInventory(set, cluster.namespace());
    this.source = inventory.fields();
  }

  static ImportedCluster read(ManifestSet set, StrimziModel model) {
    return new StrimziClusters(set, model).readCluster();
  }

  private ImportedCluster readCluster() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("version", resolveKafkaVersion());
    fields.put("metadataVersion", statusOrSpecValue("kafkaMetadataVersion", "metadataVersion"));
    fields.put(ImportedCluster.CLUSTER_ID, kafka.node().textAt("status", "clusterId"));
    ClusterDomainField.addForStrimzi(set, kafka.name(), fields, notes);
    inventory.markReplaced(kafka);
    source.consumeMatching(kafka.node().at("spec"), DEFAULT_OPERATOR_FIELDS);
    source.consumeMatching(spec, "authorization/type=simple");
    source.consumeMatching(
        kafka.node(), "metadata/annotations/strimzi\\.io.(kraft|node-pools)=enabled");
    List<ImportedNode> nodes = readNodes();
    AccessFacts access = new StrimziAccess(cluster, source, notes).read();
    StrimziListeners read = new StrimziListeners(source, nodes, notes);
    List<ImportedListener> listeners = SecurityFields.addSecurityFields(
        read.read(spec), access.isOpen(), read.readOAuthFields(spec), kafka.name(), fields, notes);
    String namespace = DeployedNamespace.of(set, cluster.namespace(), notes);
    if (namespace.isEmpty()) {
      DeployedNamespace.reportUnknown(notes);
    }
    listeners = NetworkRestrictions.of(cluster)
        .apply(listeners, namespace.isEmpty() ? kafka.name() : namespace, fields, notes);
    Map<String, Map<String, Object>> users = Map.of();
    if (fields.get("authentication") instanceof String authentication) {
      users = UserFields.of(access);
      cluster.appliedUsers().forEach(user -> markUserReplaced(user, authentication));
    } else {
      access
          .users()
          .keySet()
          .forEach(user -> notes.listItem(
              "Users that were left out, because no listener had authentication", user));
    }
    if (kafka.node().has("spec", "kafkaExporter")) {
      notes.explain("To run a metrics exporter, add metrics: {}.", SPEC);
    }
    Map<String, Map<String, Object>> topics = readTopics();

    return new ImportedCluster(
            kafka.name(),
            namespace,
            kafka.location().toString(),
            fields,
            nodes,
            listeners,
            bootstrapAddresses(),
            users,
            topics,
            notes.toList(),
            StrimziFacts.of(model, access))
        .withNotes(inventory.buildClosingComments());
  }

  private void markUserReplaced(K8sObject user, String authentication) {
    inventory.markReplaced(user);
    String type = user.node().textAt("spec", "authentication", "type");
    if (StrimziListeners.toAuthentication(type).filter(authentication::equals).isPresent()) {
      source.consume(user.node(), "spec", "authentication", "type");
    } else if (!type.isEmpty()) {
      notes.reportItem(
          Harm.CLIENTS,
          "Users whose authentication was %s and is now %s".formatted(type, authentication),
          user.name());
    }
  }

  /** Returns the addresses of the bootstrap Service that the operator creates. */
  private List<String> bootstrapAddresses() {
    return spec.itemsAt("listeners").stream()
        .filter(listener -> listener.textAt("type").equals("internal"))
        .map(listener -> kafka.name() + "-kafka-bootstrap:" + listener.textAt("port"))
        .toList();
  }

  /** Returns a value from the {@code Kafka} resource's status, falling back to its spec. */
  private String statusOrSpecValue(String statusField, String specField) {
    String running = kafka.node().textAt("status", statusField);
    return running.isEmpty() || running.equals(spec.textAt(specField))
        ? source.consumeText(spec, specField)
        : running;
  }

  private String resolveKafkaVersion() {
    String version = statusOrSpecValue("kafkaVersion", "version");
    Optional<KafkaRelease> release = KafkaReleases.find(version);
    KafkaRelease nearest = release.orElseGet(() -> KafkaReleases.suggestionFor(version));
    if (release.isEmpty()) {
      notes.explain(
          version.isEmpty()
              ? "The manifests do not set a Kafka version, so this is the newest supported release."
              : "Kafka " + version
                  + " is not supported, so this is the nearest supported release (KK0005).",
          List.of("spec", "version"));
    }
    return nearest.version();
  }

  private List<ImportedNode> readNodes() {
    Map<String, String> options = source.consumeStringMap(spec, "config");
    List<StrimziPool> pools = cluster.usesNodePools() ? cluster.nodePools() : List.of();
    List<ImportedNode> nodes = new ArrayList<>();
    if (pools.isEmpty()) {
      notes.explain(
          !cluster.usesZooKeeper()
              ? "The manifests have no KafkaNodePool for this cluster. Check and correct the"
                  + " replicas and the storage."
              : "The manifests run Kafka with ZooKeeper. The new cluster uses KRaft, so its"
                  + " brokers are also controllers"
                  + " (KK3019).",
          List.of("spec", "nodePools"));
      addPoolNodes(cluster.inlinePool(), index -> index, options, nodes);
    }
    for (int i = 0; i < pools.size(); i++) {
      K8sObject pool = pools.get(i).object();
      addPoolNodes(pools.get(i), nodeIdMapping(pool, i * IDS_PER_POOL), options, nodes);
      inventory.markReplaced(pool);
      source.consume(pool.node(), "metadata", "annotations", NEXT_NODE_IDS_ANNOTATION);
    }
    return nodes;
  }

  /**
   * Returns a function that maps a pool's replica index to a node id. The function uses the ids in
   * the pool's status and continues counting from there. If the pool has no status, the ids start
   * at the value of the {@code strimzi.io/next-node-ids} annotation.
   *
   * @param defaultFirstId the first id to use if the manifests specify none
   */
  private static IntUnaryOperator nodeIdMapping(K8sObject pool, int defaultFirstId) {
    List<Integer> running = pool.node().itemsAt("status", "nodeIds").stream()
        .map(id -> Digits.parseOrMinusOne(id.textAt(), 9))
        .toList();
    String next = pool.annotations().getOrDefault(NEXT_NODE_IDS_ANNOTATION, "");
    int named = Digits.parseOrMinusOne(next.replaceAll("^\\W*([0-9]*).*", "$1"), 9);
    int first = !running.isEmpty() ? running.get(running.size() - 1) + 1 : Math.max(named, -1);
    int start = first < 0 ? defaultFirstId : first;
    return index -> index < running.size() ? running.get(index) : start + index - running.size();
  }

  private void addPoolNodes(
      StrimziPool nodePool,
      IntUnaryOperator ids,
      Map<String, String> options,
      List<ImportedNode> nodes) {
    YamlNode pool = nodePool.spec();
    source.consumeMatching(pool, "replicas roles storage/type");
    // The brokers of a cluster with ZooKeeper or without node pools become combined nodes.
    Set<Role> roles =
        nodePool.isInline() || cluster.usesZooKeeper() || nodePool.roles().isEmpty()
            ? EnumSet.allOf(Role.class)
            : nodePool.roles();
    YamlNode resources = pool.has("resources") ? pool : spec;
    String heap = source.consumeText(pool, "jvmOptions", "-Xmx");
    String heapOfAll = source.consumeText(spec, "jvmOptions", "-Xmx");
    if (pool.textAt("jvmOptions", "-Xms").equals(heap)) {
      source.consume(pool, "jvmOptions", "-Xms");
    }
    PoolProperties shape = new PoolProperties(
        roles,
        readDisk(nodePool, nodePool.isInline() || cluster.usesZooKeeper() ? "" : "kafka-log<id>"),
        Map.of(
            "requests", source.consumeStringMap(resources, "resources", "requests"),
            "limits", source.consumeStringMap(resources, "resources", "limits")),
        MemoryFields.heapOf("-Xmx" + (heap.isEmpty() ? heapOfAll : heap)),
        "",
        PodFields.copyFrom(pool.at("template", "pod")));
    shape.scheduling().keySet().forEach(name -> source.consume(pool, "template", "pod", name));
    int replicas = nodePool.replicas().orElse(0);
    for (int i = 0; i < replicas && nodes.size() < MAX_NODES; i++) {
      nodes.add(
          new ImportedNode(nodePool.object().name(), ids.applyAsInt(i), shape, options, Set.of()));
    }
  }

  /**
   * Reads the storage of a pool.
   *
   * @param logDir the directory that Strimzi creates on each volume; empty for a ZooKeeper cluster
   */
  private Disk readDisk(StrimziPool pool, String logDir) {
    List<YamlNode> volumes =
        pool.volumes().stream().map(StrimziPool.Volume::node).toList();
    for (int i = 0; i < volumes.size(); i++) {
      source.consumeMatching(
          volumes.get(i), "id=" + i + " class type=persistent-claim deleteClaim=false");
    }
    // kraftMetadata is preserved only for the first volume, because Kafka keeps the metadata log in
    // its first log directory.
    volumes.stream()
        .limit(1)
        .forEach(first -> source.consumeMatching(first, "kraftMetadata=shared"));
    if (volumes.isEmpty() || !pool.volumes().get(0).isPersistent()) {
      return Disk.notReusable(
          "The records were not on a PersistentVolume (KK6008)", Optional.empty());
    }
    return Disk.of(
            volumes.stream().map(volume -> source.consumeText(volume, "size")).toList(),
            volumes.stream().map(volume -> volume.textAt("class")).toList(),
            logDir,
            IMAGE_USER)
        .withProvisioningComment(set.objects());
  }

  private Map<String, Map<String, Object>> readTopics() {
    Map<String, Map<String, Object>> topics = new LinkedHashMap<>();
    for (StrimziTopic topic : cluster.appliedTopics()) {
      topics.put(topic.name(), TopicImporter.toFields(topic.toDeclaredTopic()));
      inventory.markReplaced(topic.object());
      source.consumeMatching(topic.object().node(), "spec/(topicName|partitions|replicas|config)");
      for (String field : List.of("partitions", "replicas")) {
        if (topic.hasUnreadableCount(field)) {
          notes.report(
              Harm.NOT_COMPARED,
              "Left out: spec.%s of %s, which is not a number."
                  .formatted(field, topic.object().displayName()),
              List.of("spec", "topics", topic.name()));
        }
      }
    }
    return topics;
  }
}
