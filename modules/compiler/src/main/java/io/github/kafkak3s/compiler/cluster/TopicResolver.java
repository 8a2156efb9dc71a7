package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.CompilerRules.MIN_ISR_ONE;
import static io.github.kafkak3s.core.diagnostics.CompilerRules.NO_SPARE_REPLICA_FOR_WRITES;
import static io.github.kafkak3s.core.diagnostics.CompilerRules.TOO_FEW_BROKERS;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;
import static io.github.kafkak3s.core.diagnostics.TopicRules.COLLIDING_NAMES;
import static io.github.kafkak3s.core.diagnostics.TopicRules.RETENTION_WITHOUT_EFFECT;

import io.github.kafkak3s.compiler.spec.DisruptionBudgetSpec;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.Option;
import io.github.kafkak3s.compiler.spec.TopicSpec;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.kafka.OptionScope;
import io.github.kafkak3s.core.kafka.ReplicaSettings;
import io.github.kafkak3s.core.kafka.ReplicationRemedy;
import io.github.kafkak3s.core.kafka.ReplicationSource;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.TopicReplication;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Resolves the declared topics and reports settings that Kafka would reject. */
final class TopicResolver {
  private static final String CLEANUP_POLICY = "cleanup.policy";
  private static final String RETENTION_MS = "retention.ms";
  private static final String RETENTION_BYTES = "retention.bytes";
  private static final long MEBI = 1L << 20;

  private final KafkaSpec cluster;
  private final OptionCatalogue catalogue;
  private final Findings findings;

  /** The broker config, which supplies topic defaults. */
  private final BrokerConfig defaults;

  private final int brokers;
  private final RetentionCapacityCheck demand;
  private final TieredTopicChecks tiered;

  /**
   * Creates a resolver.
   *
   * @param pools the resolved pools, with at least one broker
   */
  TopicResolver(KafkaSpec cluster, OptionCatalogue catalogue, List<Pool> pools, Findings findings) {
    this.cluster = cluster;
    this.catalogue = catalogue;
    this.findings = findings;
    List<Pool> storing = pools.stream().filter(pool -> pool.has(Role.BROKER)).toList();
    this.defaults = new BrokerConfig(storing.get(0).nodes().get(0).options(), catalogue);
    this.brokers = Pool.nodesOf(storing).size();
    ClusterNode controller = Pool.nodesOf(pools, Role.CONTROLLER).get(0);
    this.tiered =
        new TieredTopicChecks(pools, new BrokerConfig(controller.options(), catalogue), findings);
    this.demand = new RetentionCapacityCheck(storing, defaults, findings);
  }

  /** Returns the topics, sorted by name. */
  List<Topic> resolve() {
    Map<String, Located<TopicSpec>> specs = cluster.value(KafkaSpec.TOPICS);
    rejectCollidingTopicNames(specs);
    new StateTopicCheck(specs, defaults, findings).check(cluster);
    List<Topic> topics = new ArrayList<>();
    new TreeMap<>(specs).forEach((name, topic) -> topics.add(resolveTopic(name, topic)));
    demand.checkTotalAgainstVolumes(cluster);
    return List.copyOf(topics);
  }

  /** Returns the disk space that resolved topics can use. */
  RetentionCapacityCheck sumRetentionLimits(List<Topic> topics) {
    Map<String, Located<TopicSpec>> specs = cluster.value(KafkaSpec.TOPICS);
    for (Topic topic : topics) {
      if (!topic.isAbsent()) {
        checkRetention(topic.name(), specs.get(topic.name()), topic.config());
      }
    }
    return demand;
  }

  /**
   * Reports topic names that differ only in '.' and '_'. Kafka rejects them because their metric
   * names would collide.
   */
  private void rejectCollidingTopicNames(Map<String, Located<TopicSpec>> specs) {
    Map<String, String> seen = new HashMap<>();
    specs.forEach((name, spec) -> {
      if (spec.value().find(TopicSpec.STATE).isEmpty()) {
        String other = seen.putIfAbsent(Topic.metricNameOf(name), name);
        if (other != null) {
          findings.add(
              COLLIDING_NAMES,
              spec.location(),
              "the topic names \"%s\" and \"%s\" differ only in '.' and '_', so Kafka would reject the second topic"
                  .formatted(other, name),
              "rename one of the two topics");
        }
      }
    });
  }

  private Topic resolveTopic(String name, Located<TopicSpec> located) {
    TopicSpec spec = located.value();
    if (spec.find(TopicSpec.STATE).isPresent()) {
      boolean saysMore = spec.find(TopicSpec.PARTITIONS).isPresent()
          || spec.find(TopicSpec.REPLICATION_FACTOR).isPresent()
          || spec.find(TopicSpec.EXEMPT_FROM_GUARANTEES).isPresent()
          || !spec.value(TopicSpec.CONFIG).isEmpty();
      if (saysMore) {
        findings.add(
            WRONG_TYPE,
            spec.find(TopicSpec.STATE).get().location(),
            "topic \"%s\" is marked for deletion with \"state: absent\", but also has other fields"
                .formatted(name),
            "to keep the topic, remove \"state\". To delete the topic and its records, remove the other fields");
      }
      return new Topic(name, true, Optional.empty(), Optional.empty(), Map.of());
    }
    Map<String, String> config = new ConfigOverrides(OptionScope.TOPIC, catalogue, findings)
        .resolve(spec.value(TopicSpec.CONFIG));
    checkReplicas(name, spec, config, located.location());
    checkRetention(name, located, config);
    tiered.check(name, spec.value(TopicSpec.CONFIG), config);
    return new Topic(
        name,
        false,
        spec.optionalValue(TopicSpec.PARTITIONS),
        spec.optionalValue(TopicSpec.REPLICATION_FACTOR),
        config);
  }

  private void checkReplicas(
      String name, TopicSpec spec, Map<String, String> config, SourceLocation topic) {
    SourceLocation location =
        spec.find(TopicSpec.REPLICATION_FACTOR).map(Located::location).orElse(topic);
    String option = Replication.MIN_ISR;
    Option minIsr = spec.value(TopicSpec.CONFIG).get(option);
    TopicReplication replication = new TopicReplication(
        "topic \"" + name + "\"",
        spec.optionalValue(TopicSpec.REPLICATION_FACTOR).map(Long::valueOf),
        Optional.ofNullable(config.get(option)).map(text -> defaults.longValue(config, option)),
        Optional.of(new ReplicaSettings(
            defaults.longValue(Replication.DEFAULT_FACTOR), defaults.longValue(option))),
        brokers,
        true);
    ReplicationRemedy remedy = replication.remedy(ReplicationSource.DECLARED_TOPIC);
    SourceLocation minIsrLocation = minIsr == null ? location : minIsr.location();
    replication
        .findTooFewBrokers()
        .ifPresent(
            message -> findings.add(new Finding(TOO_FEW_BROKERS, location, message, remedy.help())
                .withConsequence(TopicReplication.TOO_FEW_BROKERS_CONSEQUENCE)));
    replication
        .findMinIsrOne()
        .filter(message -> spec.find(TopicSpec.EXEMPT_FROM_GUARANTEES).isEmpty())
        .ifPresent(
            message -> findings.add(new Finding(MIN_ISR_ONE, minIsrLocation, message, remedy.help())
                .withConsequence(TopicReplication.MIN_ISR_ONE_CONSEQUENCE)));
    // A derived budget promises that drains do not block writes. With any other budget, lint warns.
    if (cluster.value(KafkaSpec.BUDGET).kind() == DisruptionBudgetSpec.Kind.AUTO) {
      replication
          .findNoSpareReplica()
          .ifPresent(message -> findings.add(
              new Finding(NO_SPARE_REPLICA_FOR_WRITES, minIsrLocation, message, remedy.help())
                  .withConsequence(TopicReplication.NO_SPARE_REPLICA_CONSEQUENCE)));
    }
  }

  private void checkRetention(String name, Located<TopicSpec> located, Map<String, String> config) {
    TopicSpec spec = located.value();
    String policy =
        config.getOrDefault(CLEANUP_POLICY, defaults.stringValue("log." + CLEANUP_POLICY));
    if (policy.equals("compact")) {
      for (String option : List.of(RETENTION_MS, RETENTION_BYTES)) {
        if (config.containsKey(option)) {
          findings.add(
              RETENTION_WITHOUT_EFFECT,
              spec.value(TopicSpec.CONFIG).get(option).keyLocation(),
              "topic \"%s\" has cleanup.policy=compact, so its %s has no effect. Kafka keeps the last record of each key"
                  .formatted(name, option),
              "remove %s. To delete old records, even the last one of a key, write \"%s: [compact, delete]\" instead"
                  .formatted(option, CLEANUP_POLICY));
        }
      }
      return;
    }
    long millis = defaults.longValue(config, RETENTION_MS);
    long bound = defaults.longValue("log." + RETENTION_BYTES);
    long partitions =
        spec.optionalValue(TopicSpec.PARTITIONS).orElse((int) defaults.longValue("num.partitions"));
    demand.addTopic(name, located, config, partitions * replicationFactorOf(spec));
    if (!config.containsKey(RETENTION_BYTES)
        && bound >= 0
        && config.containsKey(RETENTION_MS)
        && defaults.exceedsDefaultRetention(millis)) {
      findings.add(
          RETENTION_WITHOUT_EFFECT,
          spec.value(TopicSpec.CONFIG).get(RETENTION_MS).location(),
          "topic \"%s\" has retention.ms=%s, but records may be deleted earlier, because the cluster limits each partition to %s MiB"
              .formatted(name, millis, bound / MEBI),
          "set %s in the topic's config to the maximum size of a partition"
              .formatted(RETENTION_BYTES));
    }
  }

  private int replicationFactorOf(TopicSpec spec) {
    return spec.optionalValue(TopicSpec.REPLICATION_FACTOR)
        .orElse((int) defaults.longValue(Replication.DEFAULT_FACTOR));
  }
}
