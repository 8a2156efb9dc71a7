package io.github.kafkak3s.lint.rules.storage;

import static io.github.kafkak3s.core.kafka.DiskDemand.DELETION_WARNING;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.BrokerConfig;
import io.github.kafkak3s.core.kafka.DiskDemand;
import io.github.kafkak3s.lint.ImmutableField;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * KK6002: reports retention settings that can fill the disk, such as time-based retention without a
 * size limit.
 */
public final class UnboundedRetention implements LintRule {
  private static final String RETENTION_BYTES = "log.retention.bytes";
  private static final long BYTES_PER_MIB = 1L << 20;

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    // Consider the topics that scripts create only if the bundle has one cluster. With several
    // clusters, it is unknown which cluster a script connects to.
    List<DeclaredTopic> created =
        bundle.clusters().size() == 1 ? bundle.scriptedTopics() : List.of();
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      KafkaNodeConfig options = node.declaredConfig();
      boolean isUnbounded =
          options.longValue(RETENTION_BYTES).filter(bytes -> bytes < 0).isPresent();
      boolean isCompacted =
          options.value("log.cleanup.policy").filter("compact"::equals).isPresent();
      // An import writes -1 to kafka.yaml, so that the new cluster deletes no more than the old
      // one.
      boolean isChosenInKafkaYaml =
          bundle.hasGeneratedKafka() && options.findExplicit(RETENTION_BYTES).isPresent();
      if (node.isBroker() && isUnbounded && !isCompacted) {
        reporter
            .at(
                options.locationOf(RETENTION_BYTES),
                "log.retention.bytes is -1, so partitions have no size limit")
            .severity(isChosenInKafkaYaml ? Severity.INFO : Severity.WARNING)
            .consequence(
                "a topic that grows faster than expected fills the disk before log.retention.ms deletes old records, and %s. With local-path volumes, the topic fills the whole disk of the Kubernetes node"
                    .formatted(effectOfFullDisk(node)))
            .help(
                "set log.retention.bytes and log.segment.bytes. Their sum should be at most 80% of the disk size divided by the number of partitions per broker"
                    + DELETION_WARNING)
            .about(RETENTION_BYTES);
      }
      if (!node.isBroker()) {
        checkMetadataFitsDisk(node, reporter);
      } else if (!isCompacted) {
        checkPartitionsFitDisk(bundle, created, node, reporter);
      }
    }
  }

  private static String effectOfFullDisk(KafkaNode node) {
    return node.agent().runs(AgentPart.SPACE_GUARD)
        ? "the brokers reject all writes"
        : "the broker exits";
  }

  /** Reports retention size limits that add up to more than the disk can hold. */
  private static void checkPartitionsFitDisk(
      ManifestModel bundle, List<DeclaredTopic> declaredTopics, KafkaNode node, Reporter reporter) {
    BrokerConfig defaults = node.declaredConfig().toBrokerConfigWithDefaults();
    int brokers = Math.max(1, bundle.clusterOf(node).orElseThrow().brokers().size());
    long bytes = defaults.longValue(RETENTION_BYTES);
    long partitions = defaults.longValue("num.partitions");
    long factor = defaults.longValue("default.replication.factor");
    Optional<Long> diskMib = totalDiskMib(node);
    DiskDemand ofTopics = new DiskDemand(defaults, brokers, diskMib.orElse(0L));
    Optional<SourceLocation> firstOwnLimit = Optional.empty();
    for (DeclaredTopic topic : declaredTopics) {
      Optional<Long> own = topic.longValue("retention.bytes");
      // Skip tiered topics, which are only partly on disk, and compacted topics, whose size depends
      // on their keys.
      if (topic.isTiered() || topic.isOnlyCompacted()) {
        continue;
      }
      if (own.orElse(bytes) >= 0) {
        long count = topic.partitions().orElse(partitions)
            * Math.min(brokers, topic.replicationFactor().orElse(factor));
        ofTopics.addTopic(
            count, own.orElse(bytes), defaults.longValue(topic.config(), "segment.bytes"));
        firstOwnLimit = firstOwnLimit.or(() -> own.map(limit -> topic.location()));
      } else if (own.isPresent() && bytes >= 0) {
        reporter
            .at(
                topic.location(),
                "retention.bytes of %s is -1, so its partitions have no size limit"
                    .formatted(topic.name().orElse("a topic")))
            .consequence("if the topic grows faster than expected, it fills the disk, and "
                + effectOfFullDisk(node))
            .help("set retention.bytes to the maximum size of a partition" + DELETION_WARNING);
      }
    }
    // At least one topic with default settings must fit, because any client may create such a
    // topic.
    DiskDemand ofDefault = new DiskDemand(defaults, brokers, diskMib.orElse(0L));
    if (bytes > 0) {
      ofDefault.addTopic(
          partitions * Math.min(brokers, factor), bytes, defaults.longValue("log.segment.bytes"));
    }
    DiskDemand demand = ofTopics.findExcess().isPresent() ? ofTopics : ofDefault;
    if (diskMib.isPresent() && demand.findExcess().isPresent()) {
      String withoutCommonLimit = demand == ofTopics
          ? DiskDemand.INDIVIDUAL_LIMITS_HELP
          : "enlarge the volumes, or lower num.partitions. Otherwise, lower log.retention.bytes and log.segment.bytes";
      boolean hasOwnLimits = demand == ofTopics && firstOwnLimit.isPresent();
      reporter
          .at(
              firstOwnLimit.orElse(node.declaredConfig().locationOf(RETENTION_BYTES)),
              demand.findExcess().get())
          .consequence("the disk fills up before size-based retention deletes any records, and "
              + effectOfFullDisk(node))
          .help((hasOwnLimits
                  ? demand.topicLimitsHelp()
                  : demand.brokerLimitsHelp().orElse(withoutCommonLimit))
              + DELETION_WARNING)
          .about(RETENTION_BYTES);
    }
  }

  /**
   * Reports a controller disk that is too small for the metadata log. An idle Kafka 4.3.1
   * controller writes 12 MB a day.
   */
  private static void checkMetadataFitsDisk(KafkaNode node, Reporter reporter) {
    long needed = DiskDemand.metadataMib(node.declaredConfig().toBrokerConfigWithDefaults());
    Optional<Long> disk = totalDiskMib(node);
    if (disk.isPresent()
        && disk.get() < needed
        && node.declaredConfig().value("metadata.max.retention.bytes").isPresent()) {
      reporter
          .at(
              node.logDirectories().get(0).volumeLocation(),
              "the metadata log needs up to %s MiB, but the disk of %s has only %s MiB"
                  .formatted(needed, node.podName(), disk.get()))
          .consequence(
              "the metadata log grows by 12 MB a day even in an idle cluster. After some days the disk is full, and the controller exits")
          .help(
              "request a volume of at least 1Gi. An existing PVC grows only if you expand it, which its storage class must allow")
          .editsIf(!node.workload().claimTemplates().isEmpty(), ImmutableField.CLAIM_TEMPLATES);
    }
  }

  /** Returns the total size of a node's disks, or empty if any size is unknown. */
  private static Optional<Long> totalDiskMib(KafkaNode node) {
    BigDecimal disk = BigDecimal.ZERO;
    for (LogDirectory directory : node.logDirectories()) {
      if (directory.size().isEmpty()) {
        return Optional.empty();
      }
      disk = disk.add(directory.size().get().amount());
    }
    return disk.signum() > 0
        ? Optional.of((long) (disk.doubleValue() / BYTES_PER_MIB))
        : Optional.empty();
  }
}
