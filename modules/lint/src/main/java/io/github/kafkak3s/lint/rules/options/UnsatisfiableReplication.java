package io.github.kafkak3s.lint.rules.options;

import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.ReplicationRemedy;
import io.github.kafkak3s.core.kafka.ReplicationSource;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.TopicReplication;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.clients.ClientFactorCheck;
import io.github.kafkak3s.lint.rules.replication.CreatedTopic;
import io.github.kafkak3s.lint.rules.replication.ReplicaCounts;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** KK3006: reports a replication factor that exceeds the number of brokers. */
public final class UnsatisfiableReplication implements ClusterRule {
  private static final String OFFSETS_REPLICATION_FACTOR = "offsets.topic.replication.factor";
  private static final String SHARE_STATE_REPLICATION_FACTOR =
      "share.coordinator.state.topic.replication.factor";
  private static final String TRANSACTION_LOG_REPLICATION_FACTOR =
      "transaction.state.log.replication.factor";
  private static final List<String> REPLICATION_FACTOR_PROPERTIES = List.of(
      "default.replication.factor",
      OFFSETS_REPLICATION_FACTOR,
      TRANSACTION_LOG_REPLICATION_FACTOR,
      SHARE_STATE_REPLICATION_FACTOR);

  /**
   * Maps the replication factor property of each optional internal topic to the failure that occurs
   * if the topic cannot be created. Many clusters never need these topics.
   */
  private static final Map<String, String> CONSEQUENCE_BY_OPTIONAL_TOPIC_PROPERTY = Map.of(
      TRANSACTION_LOG_REPLICATION_FACTOR,
      "transactional producers time out",
      SHARE_STATE_REPLICATION_FACTOR,
      "share consumers receive no records");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (CreatedTopic created : CreatedTopic.findAll(bundle)) {
      int brokers = created.replication().brokers();
      created
          .replication()
          .findTooFewBrokers()
          .filter(message -> !hasFallback(created.topic(), bundle, brokers))
          .ifPresent(message -> created
              .report(reporter, created.topic().location(), message)
              .consequence(TopicReplication.TOO_FEW_BROKERS_CONSEQUENCE)
              .help(created.remedy().help()));
    }
    ClientFactorCheck.reportTooFewBrokers(reporter);
    ClusterRule.super.check(bundle, reporter);
  }

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    Optional<Integer> brokers = cluster.maxBrokers();
    if (brokers.isPresent() && !cluster.brokers().isEmpty()) {
      Map<String, NodeProperty> tooMany = findFactorsAbove(
          brokers.get(),
          cluster.brokers().stream().map(KafkaNode::declaredConfig).toList(),
          cluster.oldestRelease());
      if (!tooMany.isEmpty()) {
        reportFactors(
                tooMany,
                cluster.brokers().get(0).workload().replicasLocation(),
                describeBrokerCount(cluster, brokers.get()),
                reporter)
            .help(helpText(tooMany.keySet(), cluster, brokers.get(), reporter.bundle()));
      }
      TieredStorageCheck.checkBrokerCount(cluster, brokers.get(), reporter);
    }
  }

  @Override
  public void checkStrimzi(StrimziModel cluster, Reporter reporter) {
    int brokers = cluster.count(Role.BROKER);
    if (!cluster.hasAllPools() || brokers == 0) {
      return;
    }
    KafkaNodeConfig config = cluster.config();
    Map<String, NodeProperty> tooMany =
        findFactorsAbove(brokers, List.of(config), config.catalogue().release());
    if (!tooMany.isEmpty()) {
      Reporter.FindingBuilder report = reportFactors(
              tooMany, config.locationForMissingProperty(), describeBrokerCount(brokers), reporter)
          .help(new ReplicationRemedy(
                  ReplicationSource.BROKER_CONFIG, ReplicaCounts.propertiesOf(config), brokers)
              .withBrokersAsVoters(cluster.areAllBrokersStaticVoters())
              .limitedTo(tooMany.keySet())
              .help());
      if (tooMany.values().stream().anyMatch(cluster::isRejectedBecauseOf)) {
        report.impact(Impact.CANNOT_RUN).consequence(ReplicaCounts.STRIMZI_REJECTION);
      }
    }
  }

  private static String helpText(
      Set<String> factors, KafkaCluster cluster, int brokers, ManifestModel bundle) {
    if (cluster.brokers().size() > brokers) {
      return "give each broker its own node id";
    }
    KafkaNodeConfig config = cluster.brokers().stream()
        .map(KafkaNode::declaredConfig)
        .filter(
            each -> factors.stream().anyMatch(name -> each.longValue(name).orElse(0L) > brokers))
        .findFirst()
        .orElseThrow();
    return new ReplicationRemedy(
            ReplicaCounts.sourceOf(bundle), ReplicaCounts.propertiesOf(config), brokers)
        .withBrokersAsVoters(cluster.areAllBrokersStaticVoters())
        .limitedTo(factors)
        .help();
  }

  /**
   * Returns whether another branch of the script creates the topic with a replication factor that
   * does not exceed the number of brokers.
   */
  private static boolean hasFallback(DeclaredTopic topic, ManifestModel bundle, int brokers) {
    return bundle.scriptedTopics().stream()
        .filter(other ->
            other.replicationFactor().orElse(0L) <= brokers && other.object() == topic.object())
        .anyMatch(other -> other.name().isPresent() && other.name().equals(topic.name()));
  }

  private static Map<String, NodeProperty> findFactorsAbove(
      int brokers, List<KafkaNodeConfig> configs, KafkaRelease release) {
    Map<String, NodeProperty> tooMany = new LinkedHashMap<>();
    for (String factor : REPLICATION_FACTOR_PROPERTIES) {
      for (KafkaNodeConfig config : configs) {
        NodeProperty option = config.findOrDefault(factor).orElse(null);
        if (option != null
            && config.longValue(factor).orElse(0L) > brokers
            && (!factor.equals(SHARE_STATE_REPLICATION_FACTOR)
                || option.isExplicit()
                || release.isAtLeast(Threshold.SHARE_GROUPS_BY_DEFAULT))) {
          tooMany.putIfAbsent(factor, option);
        }
      }
    }
    return tooMany;
  }

  /** Reports replication factors that exceed the broker count. The caller adds the help. */
  private static Reporter.FindingBuilder reportFactors(
      Map<String, NodeProperty> tooMany,
      SourceLocation location,
      String brokerCount,
      Reporter reporter) {
    String factors = tooMany.values().stream()
        .map(ReplicaCounts::describeSetting)
        .collect(Collectors.collectingAndThen(Collectors.toList(), Texts::joinWithAnd));
    boolean isOnDemand =
        CONSEQUENCE_BY_OPTIONAL_TOPIC_PROPERTY.keySet().containsAll(tooMany.keySet());
    Reporter.FindingBuilder report = reporter
        .at(location, "%s, but the %s".formatted(factors, brokerCount))
        .consequence(
            isOnDemand
                ? tooMany.keySet().stream()
                    .map(CONSEQUENCE_BY_OPTIONAL_TOPIC_PROPERTY::get)
                    .collect(Collectors.joining(", and "))
                : "Kafka cannot create topics with this replication factor (InvalidReplicationFactorException)"
                    + (tooMany.containsKey(OFFSETS_REPLICATION_FACTOR)
                        ? ". Without the offsets topic, consumers receive no records and see no error"
                        : ""));
    for (NodeProperty option : tooMany.values()) {
      if (option.isExplicit()) {
        report.related(option.keyLocation(), option.name() + " is set here");
      }
    }
    if (isOnDemand && tooMany.values().stream().noneMatch(NodeProperty::isExplicit)) {
      report.severity(WARNING);
    }
    return report;
  }

  private static String describeBrokerCount(int brokers) {
    return brokers == 1 ? "cluster has one broker" : "cluster has " + brokers + " brokers";
  }

  private static String describeBrokerCount(KafkaCluster cluster, int brokers) {
    if (!cluster.nodesWithUnknownRoles().isEmpty()) {
      return "cluster has at most " + brokers + " brokers";
    }
    int pods = cluster.brokers().size();
    if (pods == brokers) {
      return describeBrokerCount(pods);
    }
    return pods + " pods have only " + brokers + " distinct node " + (brokers == 1 ? "id" : "ids");
  }
}
