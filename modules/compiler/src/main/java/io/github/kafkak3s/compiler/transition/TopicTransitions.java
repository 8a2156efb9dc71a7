package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.DELETION_DISABLED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.PARTITIONS_DECREASED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.PARTITIONS_INCREASED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.RENAMED_TOPIC_COLLIDES;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.REPLICATION_CHANGED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.TOPIC_DROPPED;

import io.github.kafkak3s.compiler.cluster.Topic;
import io.github.kafkak3s.compiler.previous.BundleFiles;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.core.diagnostics.Memoized;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks for topic changes that the provisioner cannot apply, or that put records at risk. */
record TopicTransitions(
    IndexedBundle before,
    IndexedBundle after,
    CommittedBundles committed,
    String directory,
    BreakingChanges breaking) {
  private static final String DELETE_ON_DISABLE = "remote.log.delete.on.disable";

  void checkChanges() {
    List<TopicDifference> topics = TopicDifference.between(before, after);
    new RetentionChange(before, after, topics, breaking).checkLoweredDefaults();
    new TopicRetentionTransitions(before, after, new Memoized<>(this::readParentStates), breaking)
        .checkChanges(topics);
    List<TopicDifference> changed = ofKind(DifferenceKind.CHANGED, topics);
    checkPartitions(changed);
    changed.forEach(this::checkReplicas);
    changed.forEach(this::checkDisabledTiering);
    checkDeletions(ofKind(DifferenceKind.DELETED, topics));
    checkUndeclared(
        ofKind(DifferenceKind.UNDECLARED, topics), ofKind(DifferenceKind.ADDED, topics));
  }

  private List<StateFile> readParentStates() {
    return committed.parents().stream()
        .map(parent -> parent.read(directory, BundleFiles::desiredState))
        .toList();
  }

  private static List<TopicDifference> ofKind(DifferenceKind kind, List<TopicDifference> topics) {
    return topics.stream().filter(topic -> topic.kind() == kind).toList();
  }

  private static SourceLocation committedLocationOf(TopicDifference topic) {
    return topic.before().orElseThrow().line().location();
  }

  private void checkPartitions(List<TopicDifference> topics) {
    List<String> reordered = new ArrayList<>();
    for (TopicDifference topic : topics) {
      DeclaredTopic was = topic.before().orElseThrow();
      int count = topic.changedPartitions().orElse(was.partitions());
      boolean isCompacted = was.retention().isCompacted()
          || topic.after().orElseThrow().retention().isCompacted();
      if (count < was.partitions()) {
        breaking.reportChange(
            PARTITIONS_DECREASED,
            was.line().location(),
            "the partition count of topic \"%s\" drops from %s to %s, but Kafka cannot remove partitions"
                .formatted(topic.name(), was.partitions(), count),
            ("set the topic's \"partitions\" field back to %s. If you need fewer partitions,"
                    + " declare a new topic with another name and copy the records to it")
                .formatted(was.partitions()));
      } else if (count > was.partitions() && isCompacted) {
        breaking.reportChange(
            PARTITIONS_INCREASED,
            was.line().location(),
            "the partition count of the compacted topic \"%s\" rises from %s to %s. Most keys move to another partition, and their outdated values stay in the old partition forever"
                .formatted(topic.name(), was.partitions(), count),
            ("set the topic's \"partitions\" field back to %s. If you need more partitions, "
                    + "declare a new topic with another name and copy the records to it")
                .formatted(was.partitions()));
      } else if (count > was.partitions()) {
        reordered.add("topic \"%s\" (from %s to %s partitions)"
            .formatted(topic.name(), was.partitions(), count));
      }
    }
    if (!reordered.isEmpty()) {
      breaking.addStep(
          PARTITIONS_INCREASED,
          ("this change adds partitions to %s, which cannot be undone. Keys then map to other "
                  + "partitions, so records with the same key may be read out of order during the change")
              .formatted(String.join(", ", reordered)));
    }
  }

  private void checkReplicas(TopicDifference topic) {
    int replicas = topic.before().orElseThrow().replicas();
    int lower = topic.changedReplicas().orElse(replicas);
    if (lower < replicas) {
      breaking.reportChange(
          REPLICATION_CHANGED,
          committedLocationOf(topic),
          ("the replication factor of topic \"%s\" drops from %s to %s. The surplus "
                  + "replicas are deleted when you deploy this change, so %s")
              .formatted(
                  topic.name(),
                  replicas,
                  lower,
                  lower == 1
                      ? "the loss of one disk then destroys records"
                      : "the topic survives fewer failures"),
          "set replicationFactor back to %s, unless you want fewer replicas".formatted(replicas));
    }
  }

  private void checkDisabledTiering(TopicDifference topic) {
    boolean isDisabled = Stream.concat(topic.losses().stream(), topic.requestedLosses().stream())
        .anyMatch(loss -> loss.limit() == RetentionLimit.REMOTE);
    if (isDisabled
        && !Boolean.parseBoolean(topic.after().orElseThrow().config().get(DELETE_ON_DISABLE))) {
      breaking.reportChange(
          DELETION_DISABLED,
          committedLocationOf(topic),
          "this change turns off tiered storage for topic \"%s\", which Kafka rejects unless it may delete the uploaded records"
              .formatted(topic.name()),
          "to keep the uploaded records, set \"remote.storage.enable: true\" in the topic's config. To delete them, add \"%s: true\""
              .formatted(DELETE_ON_DISABLE));
    }
  }

  private void checkDeletions(List<TopicDifference> deleted) {
    // The active controller decides, so the value on a node that is only a broker has no effect.
    boolean isDisabled = after.nodes(Role.CONTROLLER).values().stream()
        .anyMatch(
            node -> !node.declaredConfig().booleanValue("delete.topic.enable").orElse(true));
    if (!isDisabled || deleted.isEmpty() || before.nodes().isEmpty()) {
      return;
    }
    breaking.reportChange(
        DELETION_DISABLED,
        deleted
            .get(0)
            .before()
            .map(topic -> topic.line().location())
            .orElseGet(() -> IndexedBundle.configLocationOf(
                before.nodes().values().iterator().next())),
        "this change deletes %s, but delete.topic.enable is false, so Kafka would reject the deletion"
            .formatted(RetentionTexts.nameTopics(
                deleted.stream().map(TopicDifference::name).toList())),
        "to keep the records, remove \"state: absent\". To delete them, remove delete.topic.enable from kafka.yaml, which restarts the Kafka pods");
  }

  private void checkUndeclared(List<TopicDifference> undeclared, List<TopicDifference> added) {
    Map<String, String> addedByMetricName = new HashMap<>();
    added.forEach(topic -> addedByMetricName.put(Topic.metricNameOf(topic.name()), topic.name()));
    List<TopicDifference> dropped = new ArrayList<>();
    for (TopicDifference topic : undeclared) {
      String colliding = addedByMetricName.get(Topic.metricNameOf(topic.name()));
      if (colliding == null) {
        dropped.add(topic);
        continue;
      }
      breaking.reportChange(
          RENAMED_TOPIC_COLLIDES,
          committedLocationOf(topic),
          "Kafka would reject the new topic \"%s\", because topic \"%s\" stays in the cluster and the names differ only in '.' and '_'"
              .formatted(colliding, topic.name()),
          "give the new topic another name, such as \"%s\". If you no longer need the records of \"%s\", you can instead list it with \"state: absent\""
              .formatted(colliding.replaceAll("[._]", "-"), topic.name()));
    }
    if (!dropped.isEmpty()) {
      breaking.reportChange(
          TOPIC_DROPPED,
          committedLocationOf(dropped.get(0)),
          "kafka.yaml no longer declares the %s %s. Removing a topic from kafka.yaml does not delete it, so it stays in the cluster with all its records"
              .formatted(
                  dropped.size() == 1 ? "topic" : "topics",
                  BrokerTransitions.joinAbbreviated(
                      dropped.stream().map(topic -> Texts.quote(topic.name())).toList())),
          "to keep the records, do nothing. To delete a topic and its records "
              + "permanently, list it in spec.topics with \"state: absent\"");
    }
  }
}
