package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.PARTITIONS_DECREASED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.PARTITIONS_INCREASED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.REPLICATION_CHANGED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.TOPIC_DROPPED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.USER_DROPPED;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Checks for topic changes that the provisioner cannot apply, and for topics and users that are no
 * longer declared.
 */
record TopicTransitions(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  void checkChanges() {
    List<String> reordered = new ArrayList<>();
    for (StateLine was : declared(Kind.TOPIC)) {
      after
          .desiredState()
          .find(Kind.TOPIC, was.name())
          .filter(now -> !now.isAbsent())
          .ifPresent(now -> compareTopic(was.name(), was, now, reordered));
    }
    if (!reordered.isEmpty()) {
      breaking.addStep(
          PARTITIONS_INCREASED,
          ("this change adds partitions to %s, which cannot be undone. Keys then map to other "
                  + "partitions, so records with the same key may be read out of order during the change")
              .formatted(String.join(", ", reordered)));
    }
    reportRemovedDeclarations(
        Kind.TOPIC,
        TOPIC_DROPPED,
        "Removing a topic from kafka.yaml does not delete it, so it stays in the cluster with"
            + " all its records",
        "to keep the records, do nothing. To delete a topic and its records "
            + "permanently, list it in spec.topics with \"state: absent\"");
    reportRemovedDeclarations(
        Kind.USER,
        USER_DROPPED,
        "Removing a user from kafka.yaml does not delete it, so its credentials and ACLs still work",
        "to delete a user, list it in spec.users with \"state: absent\"");
  }

  /** Returns the committed topics or users that are not declared absent, sorted by name. */
  private List<StateLine> declared(Kind kind) {
    return before.desiredState().lines(kind).stream()
        .filter(line -> !line.isAbsent())
        .sorted(Comparator.comparing(StateLine::name))
        .toList();
  }

  /**
   * Reports, in a single finding, all the topics or all the users that were removed from
   * kafka.yaml.
   */
  private void reportRemovedDeclarations(Kind kind, Rule rule, String consequence, String help) {
    List<StateLine> dropped = declared(kind).stream()
        .filter(line -> !after.desiredState().has(kind, line.name()))
        .toList();
    if (!dropped.isEmpty()) {
      breaking.reportChange(
          rule,
          dropped.get(0).location(),
          "kafka.yaml no longer declares the %s%s %s. %s"
              .formatted(
                  kind.token(),
                  dropped.size() == 1 ? "" : "s",
                  BrokerTransitions.joinAbbreviated(
                      dropped.stream().map(line -> Texts.quote(line.name())).toList()),
                  consequence),
          help);
    }
  }

  private void compareTopic(String name, StateLine was, StateLine now, List<String> reordered) {
    OptionalInt partitions = was.number(StateLine.PARTITIONS);
    OptionalInt fewer = now.number(StateLine.PARTITIONS);
    if (partitions.isPresent() && fewer.isPresent() && fewer.getAsInt() < partitions.getAsInt()) {
      breaking.reportChange(
          PARTITIONS_DECREASED,
          was.location(),
          "the partition count of topic \"%s\" drops from %s to %s, but Kafka cannot remove partitions"
              .formatted(name, partitions.getAsInt(), fewer.getAsInt()),
          ("set the topic's \"partitions\" field back to %s. If you need fewer partitions,"
                  + " declare a new topic with another name and copy the records to it")
              .formatted(partitions.getAsInt()));
    }
    int present = partitions.orElse(defaultPartitionCount(before));
    if (fewer.orElse(0) > present) {
      checkPartitionIncrease(name, present, fewer.getAsInt(), was, now).ifPresent(reordered::add);
    }
    int replicas = was.number(StateLine.REPLICAS)
        .orElse(
            Digits.parseOrMinusOne(before.explicitSetting("default.replication.factor", ""), 4));
    int lower = now.number(StateLine.REPLICAS).orElse(replicas);
    if (lower < replicas) {
      breaking.reportChange(
          REPLICATION_CHANGED,
          was.location(),
          ("the replication factor of topic \"%s\" drops from %s to %s. The surplus "
                  + "replicas are deleted when you deploy this change, so %s")
              .formatted(
                  name,
                  replicas,
                  lower,
                  lower == 1
                      ? "the loss of one disk then destroys records"
                      : "the topic survives fewer failures"),
          "set replicationFactor back to %s, unless you want fewer replicas".formatted(replicas));
    }
  }

  /**
   * Handles a partition increase, which moves most keys to new partitions. For a compacted topic,
   * this method reports a finding. For other topics, it returns a description for the manual step
   * that warns about record order.
   */
  private Optional<String> checkPartitionIncrease(
      String name, int partitions, int newPartitions, StateLine was, StateLine now) {
    if (!isCompacted(was, before) && !isCompacted(now, after)) {
      return Optional.of(
          "topic \"%s\" (from %s to %s partitions)".formatted(name, partitions, newPartitions));
    }
    breaking.reportChange(
        PARTITIONS_INCREASED,
        was.location(),
        "the partition count of the compacted topic \"%s\" rises from %s to %s. Most keys move to another partition, and their outdated values stay in the old partition forever"
            .formatted(name, partitions, newPartitions),
        ("set the topic's \"partitions\" field back to %s. If you need more partitions, "
                + "declare a new topic with another name and copy the records to it")
            .formatted(partitions));
    return Optional.empty();
  }

  private static int defaultPartitionCount(IndexedBundle cluster) {
    int partitions = Digits.parseOrMinusOne(cluster.explicitSetting("num.partitions", ""), 9);
    return partitions < 0 ? 1 : partitions;
  }

  private static boolean isCompacted(StateLine topic, IndexedBundle cluster) {
    return topic
        .settings()
        .getOrDefault("cleanup.policy", cluster.explicitSetting("log.cleanup.policy", ""))
        .contains("compact");
  }
}
