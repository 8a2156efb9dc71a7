package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.model.DeclaredState;
import io.github.kafkak3s.operations.status.model.SpaceReport;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.text.Sizes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Turns a {@link RoomPlan} into an edit of kafka.yaml, or into commands.
 *
 * @param disks the full disks, each of which has some topic
 */
record RetentionAdvice(StatusContext context, List<SpaceReport> disks) {
  private static final int LISTED_TOPICS = 5;

  /** Returns why retention cannot shrink a topic safely, or an empty text if it can. */
  static String describeObstacle(LiveRetention live) {
    if (live.kind() == LiveRetention.Kind.TIERED) {
      return "topic " + live.topic()
          + " uses tiered storage. Check that its uploads work, and lower"
          + " local.retention.bytes (docs/tiered-storage.md)";
    }
    if (live.kind() == LiveRetention.Kind.INTERNAL || live.settings().isOnlyCompacted()) {
      return "retention does not apply to topic " + live.topic()
          + ", because it is compacted. Check the log cleaner and the number of keys"
          + " (docs/full-disks.md, \"Compacted topics\")";
    }
    return "";
  }

  /**
   * Returns the help text.
   *
   * @param withoutLoss the advice that deletes no records, which comes first
   */
  String describe(String withoutLoss) {
    List<LiveRetention> topics = disks.stream()
        .flatMap(disk -> disk.bytesByTopic().keySet().stream())
        .distinct()
        .sorted(Comparator.comparingLong(this::sizeOf)
            .reversed()
            .thenComparing(Comparator.naturalOrder()))
        .map(topic -> LiveRetention.of(context, topic))
        .toList();
    RoomPlan plan = new RoomPlan(disks, topics);
    if (plan.needsNoChange()) {
      return Help.lines(
          "wait, because the retention that is now in effect frees enough. By default, Kafka checks it every five minutes",
          withoutLoss);
    }
    return Help.lines(
        withoutLoss,
        describeObstacle(topics.get(0)),
        "the largest topics on the full disks are:",
        Help.lines(topics.stream()
            .limit(LISTED_TOPICS)
            .map(live -> describeTopic(live, plan))
            .toList()),
        describeReductions(plan.find()));
  }

  private long sizeOf(String topic) {
    return disks.stream().mapToLong(disk -> disk.bytesOf(topic)).max().orElseThrow();
  }

  private String describeTopic(LiveRetention live, RoomPlan plan) {
    String line = "- %s has %s, and is %s"
        .formatted(
            live.topic(), Sizes.format(sizeOf(live.topic())), live.settings().describe());
    return plan.findTrimOf(live.topic())
        .filter(trim -> live.settings().enforcesRetention() && !live.settings().isCompacted())
        .map(trim -> line + ". A retention.bytes of " + trim.value() + " would free enough")
        .orElse(line);
  }

  private String describeReductions(List<Reduction> reductions) {
    if (reductions.isEmpty()) {
      return "a lower retention for the largest topics would not free enough";
    }
    boolean isMild =
        reductions.stream().allMatch(each -> each.harm() == Reduction.Harm.EARLIER_EXPIRY);
    return Help.lines(
        isMild
            ? ""
            : "continue only as a last resort. Deleting old segments that expire anyway would not free enough",
        Help.lines(reductions.stream().map(this::describeCost).toList()),
        describeSteps(reductions));
  }

  private String describeCost(Reduction reduction) {
    String records = reduction.emptiesTopic()
        ? "all records of %s".formatted(reduction.topic())
        : "the oldest records of %s, beyond %s in each partition on any broker"
            .formatted(reduction.topic(), reduction.limit().describe(reduction.amount()));
    return Help.lines(
        "the steps below permanently delete %s. That frees up to %s on each full disk"
            .formatted(records, Sizes.format(reduction.mostFreedOn(disks))),
        reduction.live().settings().isCompacted()
            ? "the topic is compacted, so this also deletes the latest value of each key in those records"
            : "");
  }

  private String describeSteps(List<Reduction> reductions) {
    Set<String> declared = DeclaredState.of(context.committed()).topics().keySet();
    List<Reduction> edits =
        reductions.stream().filter(each -> declared.contains(each.topic())).toList();
    List<Reduction> commands =
        reductions.stream().filter(each -> !edits.contains(each)).toList();
    List<String> steps = new ArrayList<>();
    steps.add("stop the application that writes too much, or it will fill the disks again");
    commands.forEach(each -> steps.add("topic " + each.topic() + " is not in kafka.yaml, so run "
        + command(each.topic(), settingsOf(each))));
    edits.forEach(each -> steps.add(describeEdit(each)));
    if (!edits.isEmpty()) {
      steps.add(
          "run mvn kafka-k3s:generate -Dkafka-k3s.accept=KK9517, commit the result and deploy it");
    }
    steps.add("wait up to six minutes. Writes resume by themselves");
    if (!edits.isEmpty()) {
      steps.add("undo the edit and deploy again, because the limit also deletes new records");
    }
    commands.forEach(each -> steps.add("the limit also deletes new records, so undo it with "
        + command(each.topic(), previousSettingsOf(each))));
    return Help.steps(steps);
  }

  /** Returns the topic's new settings, as Kafka's tools expect them. */
  private static Map<String, String> settingsOf(Reduction reduction) {
    TopicRetention live = reduction.live().settings();
    Map<String, String> settings = new LinkedHashMap<>();
    if (!live.enforcesRetention()) {
      settings.put(
          TopicRetention.CLEANUP_POLICY, live.isCompacted() ? "[compact,delete]" : "delete");
      // The new policy must not activate the other limit, which has had no effect so far.
      settings.put(RetentionLimit.TIME.property(), "-1");
      settings.put(RetentionLimit.SIZE.property(), "-1");
    }
    settings.put(reduction.limit().property(), Long.toString(reduction.value()));
    return settings;
  }

  private static Map<String, String> previousSettingsOf(Reduction reduction) {
    Map<String, String> settings = settingsOf(reduction);
    settings.replaceAll((name, value) -> reduction.live().settings().values().get(name));
    settings.replace(TopicRetention.CLEANUP_POLICY, "", "[]");
    return settings;
  }

  private static String describeEdit(Reduction reduction) {
    return settingsOf(reduction).entrySet().stream()
        .map(setting -> "set topics.%s.config.\"%s\" to %s in kafka.yaml"
            .formatted(reduction.topic(), setting.getKey(), setting.getValue()))
        .collect(Collectors.joining("\n"));
  }

  private String command(String topic, Map<String, String> settings) {
    String list = settings.entrySet().stream()
        .map(setting -> setting.getKey() + "=" + setting.getValue())
        .collect(Collectors.joining(","));
    return new PodCommands(context)
        .tool(
            "kafka-configs",
            "",
            "--alter --entity-type topics --entity-name " + topic + " --add-config "
                + (list.contains("[") ? "'" + list + "'" : list));
  }
}
