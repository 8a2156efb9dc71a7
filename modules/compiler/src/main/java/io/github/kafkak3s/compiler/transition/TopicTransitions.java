package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.PARTITIONS_DECREASED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.PARTITIONS_INCREASED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.REPLICATION_CHANGED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.TOPIC_DROPPED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.USER_DROPPED;

import io.github.kafkak3s.compiler.transition.IndexedBundle.LocatedString;
import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks for topic changes that the provisioner cannot apply, and for topics and users that are no
 * longer declared.
 */
record TopicTransitions(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  private static final String TOPIC_PREFIX = "topic ";
  private static final String USER_PREFIX = "user ";

  private static final Pattern CLEANUP_POLICY = Pattern.compile("(?:^| )cleanup\\.policy=(\\S+)");

  void checkChanges() {
    List<String> reordered = new ArrayList<>();
    before.desiredState().forEach((key, was) -> {
      LocatedString now = after.desiredState().get(key);
      if (key.startsWith(TOPIC_PREFIX)
          && now != null
          && !isDeclaredAbsent(was)
          && !isDeclaredAbsent(now)) {
        compareTopic(key.substring(TOPIC_PREFIX.length()), was, now, reordered);
      }
    });
    if (!reordered.isEmpty()) {
      breaking.addStep(
          PARTITIONS_INCREASED,
          "more partitions cannot be undone, and records with the same key may be read out of order at"
              + " that moment: "
              + String.join(", ", reordered));
    }
    reportRemovedDeclarations(
        TOPIC_PREFIX, TOPIC_DROPPED, "stays in the cluster with all its records");
    reportRemovedDeclarations(
        USER_PREFIX, USER_DROPPED, "keeps its credentials and ACLs in the cluster");
  }

  /**
   * Reports, in a single finding, all the topics or all the users that were removed from
   * kafka.yaml.
   */
  private void reportRemovedDeclarations(String kind, Rule rule, String consequence) {
    Map<String, LocatedString> dropped = new TreeMap<>();
    before.desiredState().forEach((key, was) -> {
      if (key.startsWith(kind)
          && !isDeclaredAbsent(was)
          && !after.desiredState().containsKey(key)) {
        dropped.put(key.substring(kind.length()), was);
      }
    });
    if (!dropped.isEmpty()) {
      breaking.reportChange(
          rule,
          dropped.values().iterator().next().location(),
          "%sremoved from kafka.yaml (%s): each %s"
              .formatted(
                  kind,
                  BrokerTransitions.joinAbbreviated(List.copyOf(dropped.keySet())),
                  consequence),
          "set state: absent to delete it");
    }
  }

  private static boolean isDeclaredAbsent(LocatedString fact) {
    return fact.text().equals("absent");
  }

  private void compareTopic(
      String name, LocatedString was, LocatedString now, List<String> reordered) {
    OptionalInt partitions = parseTopicSetting(was, "partitions");
    OptionalInt fewer = parseTopicSetting(now, "partitions");
    if (partitions.isPresent() && fewer.isPresent() && fewer.getAsInt() < partitions.getAsInt()) {
      breaking.reportChange(
          PARTITIONS_DECREASED,
          was.location(),
          "partitions of %s decrease from %s to %s: Kafka cannot remove partitions"
              .formatted(name, partitions.getAsInt(), fewer.getAsInt()),
          "set partitions: %s, or declare a topic with another name and copy the records"
              .formatted(partitions.getAsInt()));
    }
    int present = partitions.orElse(defaultPartitionCount(before));
    if (fewer.orElse(0) > present) {
      checkPartitionIncrease(name, present, fewer.getAsInt(), was, now).ifPresent(reordered::add);
    }
    int replicas = parseTopicSetting(was, "replicas")
        .orElse(
            Digits.parseOrMinusOne(before.explicitSetting("default.replication.factor", ""), 4));
    int lower = parseTopicSetting(now, "replicas").orElse(replicas);
    if (lower < replicas) {
      breaking.reportChange(
          REPLICATION_CHANGED,
          was.location(),
          "replication factor of %s decreases from %s to %s: the provisioner deletes the other replicas, and %s"
              .formatted(
                  name,
                  replicas,
                  lower,
                  lower == 1
                      ? "one lost disk then loses records"
                      : "the topic survives fewer failures"),
          "restore replicationFactor: %s unless you intend this".formatted(replicas));
    }
  }

  /**
   * Handles a partition increase, which moves most keys to new partitions. For a compacted topic,
   * this method reports a finding. For other topics, it returns a description for the manual step
   * that warns about record order.
   */
  private Optional<String> checkPartitionIncrease(
      String name, int partitions, int newPartitions, LocatedString was, LocatedString now) {
    if (!isCompacted(was, before) && !isCompacted(now, after)) {
      return Optional.of("%s (%s to %s)".formatted(name, partitions, newPartitions));
    }
    breaking.reportChange(
        PARTITIONS_INCREASED,
        was.location(),
        "partitions of %s increase from %s to %s: the topic is compacted, and the last value of a key stays in its old partition forever, while newer values go elsewhere"
            .formatted(name, partitions, newPartitions),
        "restore partitions: %s, or declare a topic with another name and copy the records"
            .formatted(partitions));
    return Optional.empty();
  }

  private static int defaultPartitionCount(IndexedBundle cluster) {
    int partitions = Digits.parseOrMinusOne(cluster.explicitSetting("num.partitions", ""), 9);
    return partitions < 0 ? 1 : partitions;
  }

  private static boolean isCompacted(LocatedString topic, IndexedBundle cluster) {
    Matcher own = CLEANUP_POLICY.matcher(topic.text());
    String policy = own.find() ? own.group(1) : cluster.explicitSetting("log.cleanup.policy", "");
    return policy.contains("compact");
  }

  private static OptionalInt parseTopicSetting(LocatedString topic, String option) {
    Matcher matcher =
        Pattern.compile("(?:^| )" + option + "=([0-9]{1,9})(?: |$)").matcher(topic.text());
    return matcher.find()
        ? OptionalInt.of(Integer.parseInt(matcher.group(1)))
        : OptionalInt.empty();
  }
}
