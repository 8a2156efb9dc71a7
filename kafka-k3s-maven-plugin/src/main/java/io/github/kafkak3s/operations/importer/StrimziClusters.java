package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kafka.ClusterIds;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.importer.ForeignCluster.ForeignListener;
import io.github.kafkak3s.operations.importer.ForeignNode.Disk;
import io.github.kafkak3s.operations.importer.ForeignNode.Shape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * Reads Strimzi clusters: a {@code Kafka} resource with its node pools, topics and users. Supports
 * the API versions v1 and v1beta2.
 */
final class StrimziClusters {
  private static final String GROUP = "kafka.strimzi.io";
  private static final String OWNER = "strimzi.io/cluster";
  private static final String NEXT_IDS = "strimzi.io/next-node-ids";
  private static final List<String> SPEC = List.of("spec");

  /** The size of the node id range reserved for each pool, so that pools can scale up. */
  private static final int IDS_PER_POOL = 100;

  private static final int IMAGE_USER = 1001;

  private static final int MAX_NODES = 1_000;

  /**
   * Patterns that match Strimzi's topic and user operators if they have no settings. The generated
   * provisioner replaces these operators.
   */
  private static final String OPERATORS =
      "entityOperator={} entityOperator/(topic|user)Operator={}";

  private final ManifestSet set;
  private final K8sObject kafka;
  private final YamlNode spec;
  private final Map<List<String>, List<String>> remarks = new LinkedHashMap<>();
  private final SourceInventory inventory;
  private final ReadFields source;

  private StrimziClusters(ManifestSet set, K8sObject kafka) {
    this.set = set;
    this.kafka = kafka;
    this.spec = kafka.node().at("spec", "kafka");
    this.inventory = new SourceInventory(set, kafka.namespace());
    this.source = inventory.fields();
  }

  static boolean hasKafka(ManifestSet set) {
    return resources(set).findAny().isPresent();
  }

  private static Stream<K8sObject> resources(ManifestSet set) {
    return set.ofKind("Kafka").stream()
        .filter(kafka -> kafka.group().equals(GROUP))
        .filter(kafka -> kafka.node().at("spec", "kafka") instanceof YamlMap);
  }

  static List<ForeignCluster> read(ManifestSet set) {
    return resources(set)
        .map(kafka -> new StrimziClusters(set, kafka).read())
        .filter(cluster -> !cluster.nodes().isEmpty())
        .toList();
  }

  private void remark(String text, List<String> path) {
    remarks.computeIfAbsent(path, about -> new ArrayList<>()).add(text);
  }

  private ForeignCluster read() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("version", version());
    fields.put("metadataVersion", statusOrSpecValue("kafkaMetadataVersion", "metadataVersion"));
    String id = kafka.node().textAt("status", "clusterId");
    fields.put("clusterId", ClusterIds.problem(id).isEmpty() ? id : "");
    inventory.replace(kafka);
    source.consumeMatching(kafka.node().at("spec"), OPERATORS);
    source.consumeMatching(spec, "authorization/type=simple");
    source.consumeMatching(
        kafka.node(), "metadata/annotations/strimzi\\.io.(kraft|node-pools)=enabled");
    List<ForeignNode> nodes = nodes();
    YamlNode authorization = spec.at("authorization");
    List<K8sObject> declared = ownedObjects("KafkaUser");
    StrimziListeners read = new StrimziListeners(source, nodes, this::remark);
    List<ForeignListener> listeners = SecurityFields.put(
        read.read(spec),
        authorization != null,
        authorization != null && !declared.isEmpty(),
        read.oauth(spec),
        kafka.name(),
        fields,
        this::remark);
    Map<String, Map<String, Object>> users = Map.of();
    if (fields.get("authentication") instanceof String authentication) {
      users = new StrimziUsers(source).read(authentication, authorization, declared);
      declared.forEach(inventory::replace);
    } else if (!declared.isEmpty()) {
      remark(
          "Left out, since no listener had authentication: the users %s."
              .formatted(
                  String.join(", ", declared.stream().map(K8sObject::name).toList())),
          List.of("spec", "users"));
    }
    if (kafka.node().at("spec", "kafkaExporter") != null) {
      remark("For an exporter write metrics: {}.", SPEC);
    }
    Map<String, Map<String, Object>> topics = topics();
    inventory.remarks().forEach(text -> remark(text, SourceInventory.END));
    return new ForeignCluster(
        kafka.name(),
        kafka.namespace(),
        kafka.place().toString(),
        fields,
        nodes,
        listeners,
        addresses(),
        users,
        topics,
        remarks);
  }

  /** Returns the addresses of the bootstrap Service that the operator creates. */
  private List<String> addresses() {
    return spec.itemsAt("listeners").stream()
        .filter(listener -> listener.textAt("type").equals("internal"))
        .map(listener -> kafka.name() + "-kafka-bootstrap:" + listener.textAt("port"))
        .toList();
  }

  /** Returns the value from the resource's status if present, or else from its spec. */
  private String statusOrSpecValue(String ofStatus, String ofSpec) {
    String running = kafka.node().textAt("status", ofStatus);
    return running.isEmpty() || running.equals(spec.textAt(ofSpec))
        ? source.text(spec, ofSpec)
        : running;
  }

  private String version() {
    String version = statusOrSpecValue("kafkaVersion", "version");
    Optional<KafkaRelease> release = KafkaReleases.find(version);
    KafkaRelease nearest = release.orElseGet(() -> KafkaReleases.nearest(version));
    if (release.isEmpty()) {
      remark(
          version.isEmpty()
              ? "The manifests leave the release to the operator; this is the newest one."
              : "Kafka " + version + " is not supported; this is the nearest release (KK0005).",
          List.of("spec", "version"));
    }
    return nearest.version();
  }

  private List<ForeignNode> nodes() {
    Map<String, String> options = source.texts(spec, "config");
    List<K8sObject> pools = ownedObjects("KafkaNodePool");
    List<ForeignNode> nodes = new ArrayList<>();
    if (pools.isEmpty()) {
      remark(
          kafka.node().at("spec", "zookeeper") == null
              ? "The manifests have no KafkaNodePool of this cluster: correct the replicas and the"
                  + " storage."
              : "The manifests run Kafka with ZooKeeper; here the nodes are controllers as well"
                  + " (KK3019).",
          List.of("spec", "nodePools"));
      add(kafka.name(), spec, index -> index, options, nodes);
    }
    for (int i = 0; i < pools.size(); i++) {
      K8sObject pool = pools.get(i);
      if (pool.node().at("spec") instanceof YamlMap fields) {
        add(pool.name(), fields, ids(pool, i * IDS_PER_POOL), options, nodes);
        inventory.replace(pool);
        source.consume(pool.node(), "metadata", "annotations", NEXT_IDS);
      }
    }
    return nodes;
  }

  /**
   * Maps a pool's replica index to a node id. Uses the ids in the pool's status first and continues
   * from there. Without a status, starts at the {@code strimzi.io/next-node-ids} annotation.
   *
   * @param otherwise the first id if the manifests specify none
   */
  private static IntUnaryOperator ids(K8sObject pool, int otherwise) {
    List<Integer> running = pool.node().itemsAt("status", "nodeIds").stream()
        .map(id -> Digits.number(id.textAt(), 9))
        .toList();
    String next = pool.annotations().getOrDefault(NEXT_IDS, "");
    int named = Digits.number(next.replaceAll("^\\W*([0-9]*).*", "$1"), 9);
    int first = !running.isEmpty() ? running.get(running.size() - 1) + 1 : Math.max(named, -1);
    int start = first < 0 ? otherwise : first;
    return index -> index < running.size() ? running.get(index) : start + index - running.size();
  }

  private void add(
      String home,
      YamlNode pool,
      IntUnaryOperator ids,
      Map<String, String> options,
      List<ForeignNode> nodes) {
    List<String> named = pool.itemsAt("roles").stream().map(source::text).toList();
    Set<Role> roles = new LinkedHashSet<>();
    for (Role role : Role.values()) {
      if (named.isEmpty() || named.contains(role.word())) {
        roles.add(role);
      }
    }
    YamlNode resources = pool.at("resources") == null ? spec : pool;
    String heap = source.text(pool, "jvmOptions", "-Xmx");
    String heapOfAll = source.text(spec, "jvmOptions", "-Xmx");
    if (pool.textAt("jvmOptions", "-Xms").equals(heap)) {
      source.consume(pool, "jvmOptions", "-Xms");
    }
    Shape shape = new Shape(
        roles,
        disk(pool, pool == spec ? "" : "kafka-log<id>"),
        Map.of(
            "requests", source.texts(resources, "resources", "requests"),
            "limits", source.texts(resources, "resources", "limits")),
        MemoryFields.heap("-Xmx" + (heap.isEmpty() ? heapOfAll : heap)),
        "",
        PodFields.of(pool.at("template", "pod")));
    shape.scheduling().keySet().forEach(name -> source.consume(pool, "template", "pod", name));
    int replicas = Digits.number(source.text(pool, "replicas"), 4);
    for (int i = 0; i < replicas && nodes.size() < MAX_NODES; i++) {
      nodes.add(new ForeignNode(home, ids.applyAsInt(i), shape, options, Set.of()));
    }
  }

  /**
   * Reads the storage of a pool.
   *
   * @param logDir the directory that Strimzi creates on each volume; empty for a ZooKeeper cluster
   */
  private Disk disk(YamlNode pool, String logDir) {
    YamlNode storage = pool.at("storage");
    List<YamlNode> volumes = storage == null
        ? List.of()
        : source.text(storage, "type").equals("jbod")
            ? storage.itemsAt("volumes")
            : List.of(storage);
    for (int i = 0; i < volumes.size(); i++) {
      source.consumeMatching(
          volumes.get(i), "id=" + i + " class type=persistent-claim deleteClaim=false");
    }
    // Kafka keeps the metadata log in its first log directory.
    volumes.stream()
        .limit(1)
        .forEach(first -> source.consumeMatching(first, "kraftMetadata=shared"));
    if (volumes.isEmpty() || !volumes.get(0).textAt("type").equals("persistent-claim")) {
      return Disk.notReusable("The records were not on a PersistentVolume (KK6008)");
    }
    return Disk.of(
        volumes.stream().map(volume -> source.text(volume, "size")).toList(),
        volumes.stream().map(volume -> volume.textAt("class")).toList(),
        logDir,
        IMAGE_USER);
  }

  private Map<String, Map<String, Object>> topics() {
    Map<String, Map<String, Object>> topics = new LinkedHashMap<>();
    for (K8sObject object : ownedObjects("KafkaTopic")) {
      Map<String, Object> topic = new LinkedHashMap<>();
      copy(object.node(), "partitions", "partitions", topic);
      copy(object.node(), "replicas", "replicationFactor", topic);
      Map<String, Object> config = new LinkedHashMap<>();
      source
          .texts(object.node(), "spec", "config")
          .forEach((name, value) -> config.put(name, KafkaYamlComposer.typed(value)));
      if (!config.isEmpty()) {
        topic.put("config", config);
      }
      String written = source.text(object.node(), "spec", "topicName");
      String name = written.isEmpty() ? object.name() : written;
      if (topics.putIfAbsent(name, topic) == null) {
        inventory.replace(object);
      }
    }
    return topics;
  }

  private void copy(YamlNode topic, String from, String to, Map<String, Object> fields) {
    String value = source.text(topic, "spec", from);
    if (!value.isEmpty()) {
      fields.put(to, KafkaYamlComposer.typed(value));
    }
  }

  /** Returns the objects of a kind whose {@code strimzi.io/cluster} label names this cluster. */
  private List<K8sObject> ownedObjects(String kind) {
    return set.ofKind(kind).stream()
        .filter(object -> object.group().equals(GROUP)
            && kafka.name().equals(object.labels().get(OWNER))
            && K8sObject.maybeSameNamespace(object.namespace(), kafka.namespace()))
        .toList();
  }
}
