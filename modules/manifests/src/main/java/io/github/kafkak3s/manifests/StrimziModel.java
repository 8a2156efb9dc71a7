package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import io.github.kafkak3s.manifests.strimzi.StrimziPool;
import io.github.kafkak3s.manifests.strimzi.StrimziTopic;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The facts about a Strimzi cluster that lint rules check.
 *
 * @param config the broker settings, with Kafka's defaults
 * @param pools the pools that are known to run at least one Kafka node
 * @param hasAllPools whether {@code pools} covers every Kafka node, assuming that no chart or
 *     remote resource adds a pool
 * @param topics the managed topics whose replication settings are known
 */
public record StrimziModel(
    StrimziCluster resources,
    KafkaNodeConfig config,
    List<StrimziPool> pools,
    boolean hasAllPools,
    List<DeclaredTopic> topics) {
  private static final Set<String> LIMITED_BY_BROKER_COUNT = Set.of(
      "default.replication.factor",
      "offsets.topic.replication.factor",
      "transaction.state.log.replication.factor",
      "transaction.state.log.min.isr");

  static StrimziModel of(StrimziCluster cluster, ManifestSet set, OptionCatalogues catalogues) {
    List<StrimziPool> declared =
        cluster.usesNodePools() ? cluster.nodePools() : List.of(cluster.inlinePool());
    List<StrimziPool> known = declared.stream()
        .filter(pool -> pool.replicas().isPresent() && !pool.roles().isEmpty())
        .toList();
    boolean hasAllPools = known.size() == declared.size()
        && known.stream().anyMatch(pool -> pool.roles().contains(Role.BROKER));
    return new StrimziModel(
        cluster,
        KafkaNodeConfig.ofCustomResource(
            cluster.spec(),
            catalogues.of(releaseOf(cluster)),
            !set.hasUnknownChanges(cluster.kafka())),
        known.stream().filter(pool -> pool.replicas().orElseThrow() > 0).toList(),
        hasAllPools,
        checkableTopics(cluster.members()));
  }

  /** Returns the managed topics among the objects whose replication settings are known. */
  public static List<DeclaredTopic> checkableTopics(List<K8sObject> objects) {
    return objects.stream()
        .filter(StrimziCluster::isTopic)
        .map(StrimziTopic::new)
        .filter(topic -> topic.isManaged() && topic.isReplicationKnown())
        .map(StrimziTopic::toDeclaredTopic)
        .toList();
  }

  private static KafkaRelease releaseOf(StrimziCluster cluster) {
    if (cluster.version().isPresent()) {
      return KafkaReleases.bestMatchFor(cluster.version().get());
    }
    return cluster.usesZooKeeper()
        ? KafkaReleases.lastBefore(KafkaReleases.Threshold.KRAFT_ONLY)
        : KafkaReleases.newest();
  }

  public K8sObject kafka() {
    return resources.kafka();
  }

  public List<StrimziPool> poolsWith(Role role) {
    return pools.stream().filter(pool -> pool.roles().contains(role)).toList();
  }

  /** Returns the number of known Kafka nodes that have a role. */
  public int count(Role role) {
    return poolsWith(role).stream()
        .mapToInt(pool -> pool.replicas().orElseThrow())
        .sum();
  }

  /**
   * Returns whether the operator rejects the {@code Kafka} resource because of a property. It
   * compares some explicit replication settings with the number of brokers.
   */
  public boolean isRejectedBecauseOf(NodeProperty property) {
    return hasAllPools
        && property.isExplicit()
        && LIMITED_BY_BROKER_COUNT.contains(property.name())
        && config.longValue(property.name()).orElse(0L) > count(Role.BROKER);
  }

  public boolean isSingleNode() {
    return pools.size() == 1 && pools.get(0).replicas().orElseThrow() == 1;
  }

  /** Returns whether topics are auto-created, or are declared without a replication factor. */
  public boolean usesDefaultReplicationFactor() {
    return config.booleanValue("auto.create.topics.enable").orElse(true)
        || topics.stream().anyMatch(topic -> topic.replicationFactor().isEmpty());
  }

  /** Returns the authorizer settings that the operator writes for {@code authorization}. */
  public AuthorizerSettings authorizer() {
    YamlNode spec = resources.spec();
    if (!(spec.at("authorization") instanceof YamlMap authorization)) {
      return new AuthorizerSettings(config);
    }
    // Only the presence of an authorizer matters, so the type stands in for its class.
    String type = authorization.textAt("type");
    String superUsers = authorization.textsAt("superUsers").stream()
        .map(AuthorizerSettings.USER_PREFIX::concat)
        .collect(Collectors.joining(";"));
    return new AuthorizerSettings(config
        .withDerivedProperty(AuthorizerSettings.CLASS_NAME_PROPERTY, type, authorization.location())
        .withDerivedProperty(
            AuthorizerSettings.SUPER_USERS_PROPERTY,
            superUsers,
            authorization.keyLocationOf("superUsers")));
  }

  /** Returns whether every broker is also a controller, which Strimzi cannot add to a quorum. */
  public boolean areAllBrokersStaticVoters() {
    List<StrimziPool> brokers = poolsWith(Role.BROKER);
    return !brokers.isEmpty() && poolsWith(Role.CONTROLLER).containsAll(brokers);
  }
}
