package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.ReplicationProperties;
import io.github.kafkak3s.core.kafka.ReplicationRemedy;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.List;
import java.util.Optional;

/**
 * KK3506: reports topic defaults that differ between brokers and dedicated controllers. The
 * controller's values apply to topics that an admin client creates.
 */
public final class MinIsrOnlyOnBrokers implements ClusterRule {
  private static final String TIERED_STORAGE_PROPERTY = "remote.log.storage.system.enable";
  private static final List<String> TOPIC_DEFAULT_PROPERTIES = List.of(
      ReplicaCounts.MIN_ISR,
      ReplicaCounts.DEFAULT_REPLICATION_FACTOR,
      "num.partitions",
      TIERED_STORAGE_PROPERTY);

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    for (KafkaNode node : cluster.controllers()) {
      if (node.isBroker()) {
        continue;
      }
      for (String option : TOPIC_DEFAULT_PROPERTIES) {
        boolean isReadFromBrokers = option.equals(ReplicaCounts.MIN_ISR)
            && !cluster.oldestRelease().isAtLeast(Threshold.ELIGIBLE_LEADERS);
        if (!isReadFromBrokers) {
          checkBrokersMatchController(option, node.declaredConfig(), cluster.brokers(), reporter);
        }
      }
    }
  }

  private static void checkBrokersMatchController(
      String option, KafkaNodeConfig controller, List<KafkaNode> brokers, Reporter reporter) {
    Optional<String> applied = normalizedValue(option, controller);
    Optional<NodeProperty> differing = brokers.stream()
        .map(KafkaNode::declaredConfig)
        .filter(
            options -> applied.isPresent() && normalizedValue(option, options).isPresent())
        .filter(options -> !normalizedValue(option, options).equals(applied))
        .flatMap(options -> options.findOrDefault(option).stream())
        .filter(property -> property.isExplicit() || blocksWrites(option, controller))
        .findFirst();
    if (differing.isEmpty()) {
      return;
    }
    NodeProperty fact = differing.get();
    Reporter.FindingBuilder report = reporter
        .at(
            controller.locationOf(option),
            "%s is %s on the controllers, but %s on the brokers"
                .formatted(
                    option, applied.orElseThrow(), fact.value().orElse("?").trim()))
        .about(option)
        .related(fact.keyLocation(), "the brokers' value")
        .consequence(describeConsequence(option))
        .help("on controllers and brokers, "
            + helpText(fact, controller, brokers.size(), reporter.bundle()));
    // A differing replication factor is not a latent problem, because topics may already be created
    // with a single replica, as in KK3503.
    if (!fact.isExplicit()) {
      report
          .severity(Severity.WARNING)
          .consequence(
              "the controllers' value applies to all topics, so every broker restart blocks writes with acks=all");
    } else if (!option.equals(ReplicaCounts.DEFAULT_REPLICATION_FACTOR)
        && !option.equals(TIERED_STORAGE_PROPERTY)) {
      report.markLatent();
    }
  }

  /** Advises the safer of the two values. */
  private static String helpText(
      NodeProperty ofBrokers, KafkaNodeConfig controller, int brokers, ManifestModel bundle) {
    String option = ofBrokers.name();
    if (option.equals(TIERED_STORAGE_PROPERTY)) {
      return "set " + option + " to true";
    }
    long value = ofBrokers.value().flatMap(KafkaNodeConfig::parseLong).orElseThrow();
    Optional<ReplicaCounts> defaults = ReplicaCounts.ofTopicDefaults(controller);
    if (!option.equals(ReplicaCounts.MIN_ISR) || defaults.isEmpty()) {
      return "set %s to %s"
          .formatted(option, Math.max(value, controller.longValue(option).orElseThrow()));
    }
    ReplicationProperties topics = new ReplicationProperties(
        ReplicaCounts.DEFAULT_REPLICATION_FACTOR, option, defaults.get().settings());
    return new ReplicationRemedy(ReplicaCounts.sourceOf(bundle), List.of(topics), brokers)
            .helpToAlignMinIsr(value)
        + ". A running cluster keeps its minimum until you change it with kafka-configs (KK3507)";
  }

  /** Returns whether a controller's minimum ISR leaves its topics no spare replica. */
  private static boolean blocksWrites(String option, KafkaNodeConfig controller) {
    return option.equals(ReplicaCounts.MIN_ISR)
        && ReplicaCounts.ofTopicDefaults(controller)
            .filter(counts -> counts.settings().needsEveryReplica())
            .isPresent();
  }

  private static Optional<String> normalizedValue(String option, KafkaNodeConfig options) {
    return option.equals(TIERED_STORAGE_PROPERTY)
        ? options.booleanValue(option).map(String::valueOf)
        : options.longValue(option).map(String::valueOf);
  }

  private static String describeConsequence(String option) {
    return switch (option) {
      case ReplicaCounts.MIN_ISR ->
        "the active controller's value applies to all topics. Writes with acks=all are acknowledged by fewer replicas than the brokers' value requires";
      case TIERED_STORAGE_PROPERTY ->
        "if only the brokers enable tiered storage, the controller rejects topics with remote.storage.enable=true. If only the controllers enable it, no broker uploads the segments of those topics";
      default ->
        "topics that an admin client creates get the controllers' value, but auto-created topics get the brokers' value";
    };
  }
}
