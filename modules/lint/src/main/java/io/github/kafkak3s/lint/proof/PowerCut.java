package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.TemporaryStorage;
import io.github.kafkak3s.manifests.nodes.Agent;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a cluster loses if all its Kubernetes nodes lose power at once and keep their disks.
 * Replication does not help then: a record survives only if a replica has synced it.
 *
 * @param losses the topics that lose acknowledged records, once for each broker
 * @param ignoredInterval the name of a flush interval that is set, but that Kafka never checks
 * @param emptyDiskErasesReplicas whether a broker that returns with an empty disk can become the
 *     leader of partitions that other brokers still have
 * @param splitsTransactions whether Kafka skips the transaction markers of offline partitions
 */
public record PowerCut(
    List<Loss> losses,
    Optional<String> ignoredInterval,
    boolean emptyDiskErasesReplicas,
    boolean splitsTransactions) {

  private static final String BROKER_MESSAGES = "log.flush.interval.messages";
  private static final String BROKER_INTERVAL = "log.flush.interval.ms";
  private static final String SCHEDULER_INTERVAL = "log.flush.scheduler.interval.ms";
  private static final String TOPIC_MESSAGES = "flush.messages";
  private static final String TOPIC_INTERVAL = "flush.ms";

  /** The age at which Linux writes a page to disk, by default. */
  private static final long WRITEBACK_MILLIS = 30_000;

  /**
   * The acknowledged records that a power cut loses.
   *
   * @param topics a description of the affected topics
   * @param millis the approximate age of the oldest lost record
   * @param setting the property that prevents the loss if it is 1
   */
  public record Loss(String topics, long millis, String setting) {
    /** Returns a text such as {@code a power cut of all nodes loses … (default topics)}. */
    public String describe() {
      return describeLoss(millis, topics);
    }
  }

  static String describeLoss(long millis, String topics) {
    long seconds = Math.max(1, Math.round(millis / 1000.0));
    return "a power cut of all nodes loses the acknowledged records of about the last %s (%s)"
        .formatted(seconds == 1 ? "second" : seconds + " seconds", topics);
  }

  /** Returns the topics that lose the most, or empty if no acknowledged record is lost. */
  public Optional<Loss> loss() {
    return losses.stream().reduce((first, next) -> next.millis() > first.millis() ? next : first);
  }

  /** Returns the result, or empty if a setting is unknown or a disk is not persistent. */
  static Optional<PowerCut> of(
      ManifestModel bundle, KafkaCluster cluster, List<DeclaredTopic> topics) {
    if (TemporaryStorage.findAllIn(bundle, cluster).stream()
        .anyMatch(TemporaryStorage::isEmptiedByReboot)) {
      return Optional.empty();
    }
    List<Loss> losses = new ArrayList<>();
    List<String> ignored = new ArrayList<>();
    for (KafkaNode broker : cluster.brokers()) {
      KafkaNodeConfig config = broker.declaredConfig();
      Optional<Long> messages = config.longValue(BROKER_MESSAGES);
      Optional<Long> scheduler = config.longValue(SCHEDULER_INTERVAL);
      Optional<Long> ownInterval = config.longValue(BROKER_INTERVAL);
      if (messages.isEmpty()
          || scheduler.isEmpty()
          || (ownInterval.isEmpty() && config.findExplicit(BROKER_INTERVAL).isPresent())
          || !broker.logDirectories().stream().allMatch(LogDirectory::isPersistent)) {
        return Optional.empty();
      }
      long interval = ownInterval.orElse(scheduler.get());
      boolean isScheduled = scheduler.get() != Long.MAX_VALUE;
      if (messages.get() != 1) {
        long millis = unsyncedMillis(interval, scheduler.get());
        losses.add(new Loss(TopicGroup.DEFAULT_TOPICS_NAME, millis, BROKER_MESSAGES));
        if (!isScheduled && interval != Long.MAX_VALUE) {
          ignored.add(BROKER_INTERVAL);
        }
      }
      for (DeclaredTopic topic : topics) {
        if (topic.longValue(TOPIC_MESSAGES).orElse(messages.get()) != 1) {
          Optional<Long> topicInterval = topic.longValue(TOPIC_INTERVAL);
          long millis = unsyncedMillis(topicInterval.orElse(interval), scheduler.get());
          losses.add(new Loss(TopicGroup.nameOf(topic), millis, TOPIC_MESSAGES));
          if (!isScheduled
              && topicInterval.filter(each -> each != Long.MAX_VALUE).isPresent()) {
            ignored.add(TOPIC_INTERVAL + " of " + TopicGroup.nameOf(topic));
          }
        }
      }
    }
    boolean isUnguarded =
        cluster.brokers().size() > 1 && !Agent.runsOnAll(cluster.brokers(), AgentPart.LOG_GUARD);
    boolean skipsMarkers = cluster.brokers().stream()
        .anyMatch(broker ->
            broker.isReleaseKnown() && broker.release().isAtLeast(Threshold.SKIPS_OFFLINE_MARKERS));
    return Optional.of(new PowerCut(
        losses, ignored.stream().findFirst(), isUnguarded, isUnguarded && skipsMarkers));
  }

  /** A log is synced at the scheduler's first run after its interval has passed. */
  private static long unsyncedMillis(long interval, long scheduler) {
    if (scheduler <= 0 || Math.max(interval, scheduler) >= WRITEBACK_MILLIS) {
      return WRITEBACK_MILLIS;
    }
    long runs = Math.max(1, (interval + scheduler - 1) / scheduler);
    return Math.min(WRITEBACK_MILLIS, runs * scheduler);
  }

  /** Returns the sentences for the details of a proof. */
  List<String> describe() {
    List<String> sentences = new ArrayList<>();
    String condition = emptyDiskErasesReplicas ? ", if all disks return intact" : "";
    sentences.add(loss()
        .map(each -> each.describe() + ". To prevent that, set " + each.setting() + " to 1")
        .orElse("a power cut of all nodes loses no acknowledged record" + condition));
    if (emptyDiskErasesReplicas) {
      sentences.add(
          "after a power cut, one broker with an empty or damaged disk can erase the other replicas");
    }
    if (splitsTransactions) {
      sentences.add(
          "after a power cut, Kafka can commit or abort only part of a transaction (KAFKA-20734)");
    }
    return sentences;
  }

  /** Returns a sentence about the {@link #ignoredInterval}, if there is one. */
  public Optional<String> describeIgnoredInterval() {
    return ignoredInterval.map(
        name -> "Kafka ignores " + name + ", because the brokers do not set " + SCHEDULER_INTERVAL);
  }
}
