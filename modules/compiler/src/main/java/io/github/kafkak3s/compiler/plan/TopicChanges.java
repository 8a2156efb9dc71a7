package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.compiler.transition.BrokerRetention;
import io.github.kafkak3s.compiler.transition.DeclaredTopic;
import io.github.kafkak3s.compiler.transition.DifferenceKind;
import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.compiler.transition.TopicDifference;
import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the changes of topics, including those that a topic inherits from the brokers. */
record TopicChanges(IndexedBundle before, IndexedBundle after) {
  private static final String PARTITIONS = "partitions";
  private static final String REPLICATION_FACTOR = "replicationFactor";
  private static final String RETENTION = "retention";

  List<Change> list() {
    TopicPermissions permissions = new TopicPermissions(after.desiredState());
    List<Change> changes = new ArrayList<>();
    for (TopicDifference topic : TopicDifference.between(before, after)) {
      if (isRevertedDeletion(topic)) {
        Detail effect = Detail.of("state", "declared absent again, but a revert deletes no topic");
        changes.add(Change.named(
            Section.TOPICS, Action.CHANGE, Subject.TOPIC, topic.name(), List.of(effect)));
        continue;
      }
      List<Detail> details = new ArrayList<>(detailsOf(topic, permissions));
      topic.requestedLosses().forEach(loss -> details.add(describeRequest(topic, loss)));
      if (after.desiredState().isPaused() && waitsWhilePaused(topic)) {
        details.add(ClusterChanges.WAITS_WHILE_PAUSED);
      }
      boolean deletesRecords = topic.kind() == DifferenceKind.DELETED || topic.keepsLess();
      Section section = deletesRecords ? Section.DELETES_RECORDS : Section.TOPICS;
      changes.add(
          Change.named(section, Action.of(topic.kind()), Subject.TOPIC, topic.name(), details));
    }
    loweredDefaults().ifPresent(changes::add);
    return changes;
  }

  private boolean isRevertedDeletion(TopicDifference topic) {
    return after
        .desiredState()
        .find(StateLine.Kind.TOPIC, topic.name())
        .flatMap(StateLine::id)
        .equals(Optional.of(StateLine.REVERTED_ID));
  }

  private static List<Detail> detailsOf(TopicDifference topic, TopicPermissions permissions) {
    return switch (topic.kind()) {
      case ADDED -> describeNewTopic(topic.after().orElseThrow());
      case CHANGED -> describeChangedTopic(topic);
      case DELETED ->
        Stream.concat(
                Stream.of(Detail.of("state", "deleted")),
                permissions.describe(topic.name()).stream())
            .toList();
      case UNDECLARED ->
        List.of(Detail.of("state", "no longer declared, but stays in Kafka with its records"));
      case FORGOTTEN -> List.of(Detail.of("state", "no longer declared absent"));
    };
  }

  private static Detail describeRequest(TopicDifference topic, TopicRetention.Change loss) {
    if (topic.kind() == DifferenceKind.ADDED) {
      return Detail.of("adopted", describe(loss) + ", if the topic already exists");
    }
    return Detail.of(
        RETENTION,
        "deletes records if the live %s is above %s (up to %s)"
                .formatted(loss.limit().label(), loss.describeAfter(), loss.describeBefore())
            + segmentNote(loss));
  }

  private static boolean waitsWhilePaused(TopicDifference topic) {
    boolean onlyKeepsMore = !topic.retentionChanges().isEmpty()
        && !topic.keepsLess()
        && TopicRetention.PROPERTIES.containsAll(topic.changedConfigs());
    return Action.of(topic.kind()) != Action.CHANGE
        || topic.changedPartitions().isPresent()
        || topic.changedReplicas().isPresent()
        || (!topic.changedConfigs().isEmpty() && !onlyKeepsMore)
        || !topic.requestedLosses().isEmpty();
  }

  private static List<Detail> describeNewTopic(DeclaredTopic topic) {
    List<Detail> details = new ArrayList<>();
    details.add(initialCount(PARTITIONS, topic.partitions(), "partition"));
    details.add(initialCount(REPLICATION_FACTOR, topic.replicas(), "replica"));
    String retention = topic.retention().values().entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .collect(Collectors.joining(" "));
    details.add(Detail.added(RETENTION, retention, topic.retention().describe()));
    for (Detail setting : Detail.between(Map.of(), topic.config())) {
      if (!TopicRetention.PROPERTIES.contains(setting.property())) {
        details.add(setting.asInitialValue());
      }
    }
    return details;
  }

  private static Detail initialCount(String property, int count, String noun) {
    return Detail.added(
        property, Integer.toString(count), count + " " + noun + (count == 1 ? "" : "s"));
  }

  private static List<Detail> describeChangedTopic(TopicDifference topic) {
    DeclaredTopic was = topic.before().orElseThrow();
    DeclaredTopic now = topic.after().orElseThrow();
    Map<String, Detail> settings = new TreeMap<>();
    Detail.between(effectiveConfig(was), effectiveConfig(now))
        .forEach(detail -> settings.put(detail.property(), detail));

    List<Detail> details = new ArrayList<>();
    for (TopicRetention.Change change : topic.retentionChanges()) {
      // A limit also changes without its property, if the cleanup policy starts to enforce it.
      Detail setting = settings.remove(change.limit().property());
      String effect = describe(change);
      details.add(setting == null ? Detail.of(RETENTION, effect) : setting.describedAs(effect));
    }
    if (now.retention().isOnlyCompacted()) {
      Stream.of(RetentionLimit.values())
          .filter(RetentionLimit::needsDeletePolicy)
          .forEach(limit -> settings.computeIfPresent(
              limit.property(),
              (name, setting) -> setting.describedAs(
                  setting.description() + " (no effect, because the topic is only compacted)")));
    }
    details.addAll(settings.values());
    topic
        .changedPartitions()
        .ifPresent(count -> details.add(changedCount(PARTITIONS, was.partitions(), count)));
    topic
        .changedReplicas()
        .ifPresent(count -> details.add(changedCount(REPLICATION_FACTOR, was.replicas(), count)));
    for (TopicRetention.Change loss : topic.heldLosses()) {
      details.add(Detail.of(
          "held",
          "the provisioner holds the change of the %s until you confirm it"
              .formatted(loss.limit().label())));
    }
    if (!topic.withdrawnLosses().isEmpty()) {
      details.add(Detail.of("withdrawn", "withdraws a request to delete records"));
    }
    if (details.isEmpty() && !topic.keepsLess()) {
      details.add(Detail.of("state", "declared differently, but keeps its current values"));
    }
    return details;
  }

  private static Map<String, String> effectiveConfig(DeclaredTopic topic) {
    Map<String, String> config = new HashMap<>(topic.config());
    config.putAll(topic.retention().values());
    return config;
  }

  private static Detail changedCount(String property, int oldCount, int newCount) {
    return Detail.changed(
        property, Optional.of(Integer.toString(oldCount)), Optional.of(Integer.toString(newCount)));
  }

  private Optional<Change> loweredDefaults() {
    if (before.nodes().isEmpty()) {
      return Optional.empty();
    }
    List<Detail> losses = BrokerRetention.lossesBetween(before, after).stream()
        .map(loss -> Detail.of(RETENTION, "default " + describe(loss)))
        .toList();
    if (losses.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Change.unnamed(Section.DELETES_RECORDS, Action.CHANGE, Subject.UNDECLARED_TOPICS, losses));
  }

  private static String describe(TopicRetention.Change change) {
    return change.limit().label() + " " + change.describeBefore() + " -> " + change.describeAfter()
        + segmentNote(change);
  }

  /** Qualifies a lower size limit, which may delete nothing although a partition exceeds it. */
  private static String segmentNote(TopicRetention.Change change) {
    return change.limit() == RetentionLimit.SIZE && change.keepsLess() && change.after() > 0
        ? " (deletes only whole segments, never the newest)"
        : "";
  }
}
