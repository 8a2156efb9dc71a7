package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.RetentionLimits;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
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

  private static final String DELETION_WARNING =
      ". Warning: Kafka then deletes the oldest records of any partition that exceeds the limit";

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
      if (node.isBroker() && isUnbounded && !isCompacted) {
        reporter
            .at(
                options.locationOf(RETENTION_BYTES),
                "log.retention.bytes is -1, so partitions have no size limit")
            .consequence(
                "a topic that grows faster than expected fills the disk before log.retention.ms deletes old records. The broker then exits. With local-path volumes, the topic fills the whole disk of the Kubernetes node")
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

  /**
   * Reports retention size limits that add up to more than the disk can hold. Each partition needs
   * its retention size plus the active segment, which Kafka never deletes. The metadata log also
   * needs space on the same disk.
   */
  private static void checkPartitionsFitDisk(
      ManifestModel bundle, List<DeclaredTopic> declaredTopics, KafkaNode node, Reporter reporter) {
    KafkaNodeConfig options = node.declaredConfig();
    int brokers = Math.max(1, bundle.clusterOf(node).orElseThrow().brokers().size());
    long bytes = options.longValue(RETENTION_BYTES).orElse(-1L);
    long segment = options.toBrokerConfigWithDefaults().longValue("log.segment.bytes");
    long partitions = options.toBrokerConfigWithDefaults().longValue("num.partitions");
    long factor = options.toBrokerConfigWithDefaults().longValue("default.replication.factor");
    SourceLocation location = options.locationOf(RETENTION_BYTES);
    boolean hasOwn = false;
    long replicas = 0;
    double needed = 0;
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
        replicas += count;
        needed += (double) count
            * (own.orElse(bytes) + (double) topic.longValue("segment.bytes").orElse(segment));
        location = own.isPresent() && !hasOwn ? topic.location() : location;
        hasOwn |= own.isPresent();
      } else if (own.isPresent() && bytes >= 0) {
        reporter
            .at(
                topic.location(),
                "retention.bytes of %s is -1, so its partitions have no size limit"
                    .formatted(topic.name().orElse("a topic")))
            .consequence(
                "if the topic grows faster than expected, it fills the disk, and the broker exits")
            .help("set retention.bytes to the maximum size of a partition" + DELETION_WARNING);
      }
    }
    // Reserve space for at least one topic with default settings, because any client may create
    // such a topic.
    long ofDefault = partitions * Math.min(brokers, factor);
    if (bytes > 0 && needed < ofDefault * ((double) bytes + segment)) {
      replicas = Math.max(replicas, ofDefault);
      needed = ofDefault * ((double) bytes + segment);
    }
    Optional<BigDecimal> disk = totalDiskBytes(node);
    if (disk.isEmpty() || replicas <= 0) {
      return;
    }
    long onBroker = (replicas + brokers - 1) / brokers;
    long mebibytes = (long)
        ((needed / Math.min(brokers, replicas) + maxMetadataLogBytes(options).doubleValue())
            / BYTES_PER_MIB);
    long size = (long) (disk.get().doubleValue() / BYTES_PER_MIB);
    if (mebibytes > size) {
      RetentionLimits fit = RetentionLimits.forDiskSize(size, onBroker);

      reporter
          .at(
              location,
              "%s up to %s MiB, including active segments and metadata, but the disk has only %s MiB"
                  .formatted(
                      onBroker == 1
                          ? "a partition needs"
                          : "the " + onBroker + " partitions of a broker need",
                      mebibytes,
                      size))
          .consequence(
              "the disk fills up before size-based retention deletes any records, and the broker exits")
          .help(
              (hasOwn ? fit.help("") + " in each topic whose limits are higher" : fit.help("log."))
                  + DELETION_WARNING)
          .about(RETENTION_BYTES);
    }
  }

  /** Returns the maximum size of the metadata log: its retention size plus the active segment. */
  private static BigDecimal maxMetadataLogBytes(KafkaNodeConfig options) {
    return BigDecimal.valueOf(options.longValue("metadata.max.retention.bytes").orElse(0L))
        .multiply(BigDecimal.valueOf(2));
  }

  /**
   * Reports a controller disk that is too small for the metadata log. An idle Kafka 4.3.1
   * controller writes 12 MB a day.
   */
  private static void checkMetadataFitsDisk(KafkaNode node, Reporter reporter) {
    BigDecimal needed = maxMetadataLogBytes(node.declaredConfig());
    Optional<BigDecimal> disk = totalDiskBytes(node);
    if (disk.isPresent() && disk.get().compareTo(needed) < 0) {
      reporter
          .at(
              node.logDirectories().get(0).volumeLocation(),
              "the metadata log needs up to %s bytes, but the disk of %s has only %s bytes"
                  .formatted(needed.toPlainString(), node.podName(), disk.get().toPlainString()))
          .consequence(
              "the metadata log grows by 12 MB a day even in an idle cluster. After some days the disk is full, and the controller exits")
          .help("request a volume of at least 1Gi");
    }
  }

  /** Returns the total size of a node's disks, or empty if any size is unknown. */
  private static Optional<BigDecimal> totalDiskBytes(KafkaNode node) {
    BigDecimal disk = BigDecimal.ZERO;
    for (LogDirectory directory : node.logDirectories()) {
      if (directory.size().isEmpty()) {
        return Optional.empty();
      }
      disk = disk.add(directory.size().get().amount());
    }
    return disk.signum() > 0 ? Optional.of(disk) : Optional.empty();
  }
}
