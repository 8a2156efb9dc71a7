package io.github.kafkak3s.manifests.strimzi;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A {@code Kafka} resource with its node pools, topics and users.
 *
 * @param members the resources whose {@code strimzi.io/cluster} label names this cluster
 */
public record StrimziCluster(K8sObject kafka, List<K8sObject> members) {
  public static final String API_GROUP = "kafka.strimzi.io";

  private static final String CLUSTER_LABEL = "strimzi.io/cluster";

  public StrimziCluster {
    members = List.copyOf(members);
  }

  public static List<StrimziCluster> findAllIn(List<K8sObject> objects) {
    return objects.stream()
        .filter(StrimziCluster::isKafka)
        .map(kafka -> new StrimziCluster(kafka, List.of()).withMembersFrom(objects))
        .toList();
  }

  /** Returns whether an object is a {@code Kafka} resource that can be read. */
  public static boolean isKafka(K8sObject object) {
    return isResource(object, "Kafka") && object.node().at("spec", "kafka") instanceof YamlMap;
  }

  public static boolean isPool(K8sObject object) {
    return isResource(object, "KafkaNodePool");
  }

  public static boolean isTopic(K8sObject object) {
    return isResource(object, "KafkaTopic");
  }

  public static boolean isPoolOrTopic(K8sObject object) {
    return isPool(object) || isTopic(object);
  }

  /** Returns whether an object is a node pool, a topic or a user. */
  public static boolean isMemberKind(K8sObject object) {
    return isPoolOrTopic(object) || isResource(object, "KafkaUser");
  }

  /** Returns whether the operator has been told to stop applying changes of a resource. */
  public static boolean isPaused(K8sObject object) {
    return "true".equalsIgnoreCase(object.annotations().get("strimzi.io/pause-reconciliation"));
  }

  private static boolean isResource(K8sObject object, String kind) {
    return object.hasKind(kind) && object.group().equals(API_GROUP);
  }

  /** Returns a copy that also has those of the given objects that belong to this cluster. */
  public StrimziCluster withMembersFrom(List<K8sObject> objects) {
    List<K8sObject> candidates =
        Stream.concat(members.stream(), objects.stream().filter(this::manages)).toList();
    // Node pools are always in the namespace of their Kafka resource.
    String namespace = ownOrSharedNamespace(candidates.stream().filter(StrimziCluster::isPool));
    return new StrimziCluster(
        kafka,
        candidates.stream()
            .filter(member -> K8sObject.mayBeSameNamespace(
                member.namespace(), watchedNamespace(member.kind()).orElse(namespace)))
            .toList());
  }

  /**
   * Returns the namespace of the {@code Kafka} resource, or else the only namespace of its members.
   * Returns an empty string if the namespace is unknown.
   */
  public String namespace() {
    return ownOrSharedNamespace(
        members.stream().filter(member -> watchedNamespace(member.kind()).isEmpty()));
  }

  private String ownOrSharedNamespace(Stream<K8sObject> objects) {
    List<String> namespaces = objects
        .map(K8sObject::namespace)
        .filter(each -> !each.isEmpty())
        .distinct()
        .toList();
    return kafka.namespace().isEmpty() && namespaces.size() == 1
        ? namespaces.get(0)
        : kafka.namespace();
  }

  /**
   * Returns whether an object has this cluster's label and is in the namespace that its operator
   * watches.
   */
  public boolean manages(K8sObject object) {
    return object.group().equals(API_GROUP)
        && kafka.name().equals(object.labels().get(CLUSTER_LABEL))
        && K8sObject.mayBeSameNamespace(
            object.namespace(), watchedNamespace(object.kind()).orElse(kafka.namespace()));
  }

  /**
   * Returns whether an object would become a member. Unlike {@link #manages}, this also uses the
   * namespace of the node pools.
   */
  public boolean accepts(K8sObject object) {
    return manages(object) && withMembersFrom(List.of(object)).members().contains(object);
  }

  /** Returns whether an object and this cluster both name the same namespace. */
  public boolean watchesNamespaceOf(K8sObject object) {
    return !object.namespace().isEmpty()
        && object.namespace().equals(watchedNamespace(object.kind()).orElseGet(this::namespace));
  }

  private Optional<String> watchedNamespace(String kind) {
    String watched = switch (kind) {
      case "KafkaTopic" ->
        kafka.node().textAt("spec", "entityOperator", "topicOperator", "watchedNamespace");
      case "KafkaUser" ->
        kafka.node().textAt("spec", "entityOperator", "userOperator", "watchedNamespace");
      default -> "";
    };
    return Optional.of(watched).filter(namespace -> !namespace.isEmpty());
  }

  /** Returns {@code spec.kafka}. */
  public YamlNode spec() {
    return kafka.node().at("spec", "kafka");
  }

  /**
   * Returns the running Kafka version if the resource has a status, or else the requested version.
   */
  public Optional<String> version() {
    return Stream.of(kafka.node().textAt("status", "kafkaVersion"), spec().textAt("version"))
        .filter(version -> !version.isEmpty())
        .findFirst();
  }

  public boolean usesZooKeeper() {
    return kafka.node().has("spec", "zookeeper") && !isEnabled("strimzi.io/kraft");
  }

  /** Returns whether Strimzi ignores the replicas and the storage in {@code spec.kafka}. */
  public boolean usesNodePools() {
    if (usesZooKeeper()) {
      return isEnabled("strimzi.io/node-pools");
    }

    return isEnabled("strimzi.io/node-pools")
        || !spec().has("replicas")
        || !nodePools().isEmpty();
  }

  private boolean isEnabled(String annotation) {
    return "enabled".equals(kafka.annotations().get(annotation));
  }

  public List<StrimziPool> nodePools() {
    return members.stream()
        .filter(member -> isPool(member) && member.node().at("spec") instanceof YamlMap)
        .map(pool -> new StrimziPool(pool, pool.node().at("spec")))
        .toList();
  }

  public List<StrimziListener> listeners() {
    return spec().itemsAt("listeners").stream().map(StrimziListener::new).toList();
  }

  /** Returns the brokers that {@code spec.kafka} defines in a cluster without node pools. */
  public StrimziPool inlinePool() {
    return new StrimziPool(kafka, spec());
  }

  public List<StrimziTopic> topics() {
    return members.stream()
        .filter(StrimziCluster::isTopic)
        .map(StrimziTopic::new)
        .toList();
  }

  /**
   * Returns the topics that the Topic Operator applies. Of several resources for one topic, the
   * operator applies the oldest.
   */
  public List<StrimziTopic> appliedTopics() {
    Map<String, StrimziTopic> byName = new LinkedHashMap<>();
    topics().stream()
        .filter(StrimziTopic::isManaged)
        .forEach(topic -> byName.merge(
            topic.name(), topic, (first, later) -> later.isOlderThan(first) ? later : first));
    return byName.values().stream().filter(topic -> !isPaused(topic.object())).toList();
  }

  /** Returns the users that the User Operator applies. */
  public List<K8sObject> appliedUsers() {
    return members.stream()
        .filter(member -> member.hasKind("KafkaUser") && !isPaused(member))
        .toList();
  }
}
