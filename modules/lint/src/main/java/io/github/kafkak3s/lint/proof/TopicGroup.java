package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.ReplicaSettings;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A group of topics with the same replication settings.
 *
 * @param name the description used in messages
 * @param replicas the replication factor, at least 1
 * @param minIsr the effective {@code min.insync.replicas}, between 1 and the replication factor
 * @param electsUncleanly whether a replica that lacks acknowledged records can become the leader
 */
public record TopicGroup(String name, int replicas, int minIsr, boolean electsUncleanly) {
  /** The description of topics that use the default settings. */
  public static final String DEFAULT_TOPICS_NAME = "default topics";

  private static final String REPLICATION_FACTOR_PROPERTY = "default.replication.factor";
  private static final String MIN_ISR = "min.insync.replicas";
  private static final String AUTO_CREATE = "auto.create.topics.enable";
  private static final int MAX_REPLICAS = 10_000;

  private static final String SHARE_STATE_PREFIX = "share.coordinator.state.topic";

  /**
   * Caps {@code minIsr} at the replication factor, as Kafka does. If every replica must acknowledge
   * a write, no replica can lack a record, so an unclean election is harmless.
   */
  public TopicGroup {
    ReplicaSettings settings = new ReplicaSettings(replicas, minIsr);
    minIsr = (int) settings.effectiveMinIsr();
    electsUncleanly &= settings.canElectReplicaThatLacksRecords();
  }

  /** Creates a group without unclean elections. */
  public TopicGroup(String name, int replicas, int minIsr) {
    this(name, replicas, minIsr, false);
  }

  int failuresThatLoseRecords() {
    return (int) new ReplicaSettings(replicas, minIsr).failuresThatLoseRecords(electsUncleanly);
  }

  TopicGroup withName(String otherName) {
    return new TopicGroup(otherName, replicas, minIsr, electsUncleanly);
  }

  /**
   * Returns the default and internal topics, grouped by replication settings, or empty if their
   * settings are unknown. If the Kafka nodes have different settings, every variant is included.
   * The share group state topic counts only if it is configured, because only share consumers need
   * it.
   *
   * <p>Explicitly created topics use the controller's default replication factor, and auto-created
   * topics use the broker's. With Eligible Leader Replicas, the controllers'
   * {@code min.insync.replicas} applies. Before Kafka 4.1, the partition leader's value applies.
   *
   * @param runningMinIsr the {@code min.insync.replicas} in effect on the running cluster, which
   *     overrides the manifests
   */
  public static Optional<List<TopicGroup>> of(
      KafkaCluster cluster, Optional<Integer> runningMinIsr) {
    return of(cluster, runningMinIsr, List.of(), true);
  }

  /**
   * Returns the default and internal topics, plus the topics that the bundle creates with their own
   * settings.
   *
   * @param declaredTopics the topics that the bundle creates in this cluster
   * @param hasDefaults whether any topic uses the default replication factor
   */
  static Optional<List<TopicGroup>> of(
      KafkaCluster cluster,
      Optional<Integer> runningMinIsr,
      List<DeclaredTopic> declaredTopics,
      boolean hasDefaults) {
    return ofEachTopic(cluster, runningMinIsr, declaredTopics, hasDefaults).map(topics -> {
      List<TopicGroup> groups = new ArrayList<>();
      topics.forEach(topic -> addIfDistinct(topic, groups));
      return groups;
    });
  }

  /** Returns the topics of {@link #of}, but does not merge the topics that have equal settings. */
  static Optional<List<TopicGroup>> ofEachTopic(
      KafkaCluster cluster,
      Optional<Integer> runningMinIsr,
      List<DeclaredTopic> declaredTopics,
      boolean hasDefaults) {
    List<Integer> minimums = runningMinIsr.map(List::of).orElseGet(() -> declaredMinIsrs(cluster));
    List<TopicGroup> topics = new ArrayList<>();
    for (int minIsr : minimums) {
      Optional<List<TopicGroup>> builtIn = of(cluster, minIsr, hasDefaults);
      if (builtIn.isEmpty()) {
        return Optional.empty();
      }
      topics.addAll(builtIn.get());
      for (DeclaredTopic topic : declaredTopics) {
        ofDeclared(topic, topics.get(0).replicas(), minIsr, cluster).ifPresent(topics::add);
      }
    }
    return minimums.isEmpty() ? Optional.empty() : Optional.of(topics);
  }

  /** Returns whether a topic has no replication setting of its own. */
  static boolean inheritsAllSettings(DeclaredTopic topic) {
    return topic.replicationFactor().isEmpty()
        && topic.minIsr().isEmpty()
        && topic.allowsUncleanElections().isEmpty();
  }

  private static Optional<TopicGroup> ofDeclared(
      DeclaredTopic topic, long defaultFactor, long defaultMinIsr, KafkaCluster cluster) {
    long replicas = topic.replicationFactor().orElse(defaultFactor);
    // Kafka rejects a replication factor above the broker count, and rule KK3006 reports it.
    if (inheritsAllSettings(topic)
        || replicas < 1
        || replicas > cluster.brokers().size()) {
      return Optional.empty();
    }
    return Optional.of(new TopicGroup(
        nameOf(topic),
        (int) replicas,
        (int) Math.min(topic.minIsr().orElse(defaultMinIsr), replicas),
        topic.allowsUncleanElections().orElseGet(() -> electsUncleanlyByDefault(cluster))));
  }

  static boolean electsUncleanlyByDefault(KafkaCluster cluster) {
    return cluster.nodes().stream()
        .anyMatch(node ->
            node.declaredConfig().booleanValue(DeclaredTopic.UNCLEAN_ELECTION).orElse(false));
  }

  static String nameOf(DeclaredTopic topic) {
    return topic
        .name()
        .map(name -> "topic " + Texts.quote(name))
        .orElse("topics created by a script");
  }

  /**
   * Returns each {@code min.insync.replicas} that can apply, highest first. The list is empty if a
   * value is unknown, or if the controllers are in another bundle.
   */
  private static List<Integer> declaredMinIsrs(KafkaCluster cluster) {
    SortedSet<Integer> minimums = new TreeSet<>(Comparator.reverseOrder());
    for (KafkaNode node : nodesThatDetermineMinIsr(cluster)) {
      Optional<Long> number = readReplicaCount(node.declaredConfig(), MIN_ISR);
      if (number.isEmpty()) {
        return List.of();
      }
      minimums.add(number.get().intValue());
    }
    return List.copyOf(minimums);
  }

  private static Optional<List<TopicGroup>> of(
      KafkaCluster cluster, int minIsr, boolean hasDefaults) {
    List<TopicGroup> topics = new ArrayList<>();
    for (KafkaNode node : cluster.nodes()) {
      Optional<Long> factor = readReplicaCount(node.declaredConfig(), REPLICATION_FACTOR_PROPERTY);
      if (factor.isEmpty()) {
        return Optional.empty();
      }
      // A broker's default.replication.factor applies only to auto-created topics.
      if (hasDefaults
          && (node.isController()
              || node.declaredConfig().booleanValue(AUTO_CREATE).orElse(true))) {
        topics.add(new TopicGroup(DEFAULT_TOPICS_NAME, factor.get().intValue(), minIsr));
      }
    }
    for (KafkaNode broker : cluster.brokers()) {
      KafkaNodeConfig options = broker.declaredConfig();
      boolean isKnown = addInternalTopic(
              topics, "__consumer_offsets", options, "offsets.topic", minIsr)
          && addInternalTopic(topics, "__transaction_state", options, "transaction.state.log", 0);
      if (!isKnown) {
        return Optional.empty();
      }
      if (hasShareGroupState(options, cluster)) {
        addInternalTopic(topics, "__share_group_state", options, SHARE_STATE_PREFIX, 0);
      }
    }
    boolean isUnclean = electsUncleanlyByDefault(cluster);
    topics.replaceAll(each -> new TopicGroup(each.name, each.replicas, each.minIsr, isUnclean));
    return Optional.of(topics);
  }

  private static boolean hasShareGroupState(KafkaNodeConfig options, KafkaCluster cluster) {
    String factor = SHARE_STATE_PREFIX + ".replication.factor";
    return options
            .findFirstExplicit(List.of(factor, SHARE_STATE_PREFIX + ".min.isr"))
            .isPresent()
        && options.longValue(factor).orElse(Long.MAX_VALUE) <= cluster.brokers().size();
  }

  private static List<KafkaNode> nodesThatDetermineMinIsr(KafkaCluster cluster) {
    if (!cluster.oldestRelease().isAtLeast(Threshold.ELIGIBLE_LEADERS)) {
      return cluster.brokers();
    }
    for (KafkaNode node : cluster.controllers()) {
      if (node.formatCommand().mayDisableEligibleLeaders()) {
        return cluster.nodes();
      }
    }
    return cluster.controllers();
  }

  /**
   * Adds an internal topic. Returns false if its settings are unknown.
   *
   * @param minIsr the {@code min.insync.replicas}, or 0 to read the topic's own config property
   */
  private static boolean addInternalTopic(
      List<TopicGroup> topics, String name, KafkaNodeConfig options, String prefix, int minIsr) {
    Optional<Long> factor = readReplicaCount(options, prefix + ".replication.factor");
    Optional<Long> least =
        minIsr > 0 ? Optional.of((long) minIsr) : readReplicaCount(options, prefix + ".min.isr");
    boolean isKnown = factor.isPresent() && least.isPresent();
    if (isKnown) {
      topics.add(new TopicGroup(name, factor.get().intValue(), least.get().intValue()));
    }
    return isKnown;
  }

  /** Adds a group of topics unless the list already has a group with the same settings. */
  private static void addIfDistinct(TopicGroup candidate, List<TopicGroup> topics) {
    for (TopicGroup known : topics) {
      if (known.equals(candidate.withName(known.name))) {
        return;
      }
    }
    topics.add(candidate);
  }

  private static Optional<Long> readReplicaCount(KafkaNodeConfig options, String name) {
    Optional<Long> number = options.longValue(name);
    return number.isPresent() && number.get() >= 1 && number.get() <= MAX_REPLICAS
        ? number
        : Optional.empty();
  }

  AffectedComponent toAffectedComponent() {
    return new AffectedComponent(name, replicas, minIsr, electsUncleanly);
  }
}
