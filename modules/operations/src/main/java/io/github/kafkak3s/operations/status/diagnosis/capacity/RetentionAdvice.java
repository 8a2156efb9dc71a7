package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.diagnosis.capacity.LiveRetention.Kind;
import io.github.kafkak3s.operations.status.diagnosis.capacity.RoomPlan.Reduction;
import io.github.kafkak3s.operations.status.model.DeclaredState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.text.Sizes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Turns the reductions of a {@link RoomPlan} into an edit of kafka.yaml, or into commands. */
record RetentionAdvice(StatusContext context) {

  /** Returns why retention cannot shrink a topic safely, or an empty text if it can. */
  static String describeObstacle(LiveRetention live) {
    return switch (live.kind()) {
      case EXPIRING -> "";
      case COMPACTED, INTERNAL ->
        "retention does not apply to topic " + live.topic()
            + ", because it is compacted. Check the log cleaner and the number of keys"
            + " (docs/full-disks.md, \"Compacted topics\")";
      case TIERED ->
        "topic " + live.topic() + " uses tiered storage. Check that its uploads work, and lower"
            + " local.retention.bytes (docs/tiered-storage.md)";
    };
  }

  String describe(List<Reduction> reductions) {
    List<Reduction> missing =
        reductions.stream().filter(reduction -> !isInEffect(reduction)).toList();
    if (missing.isEmpty()) {
      return "wait, because the retention that is now in effect frees enough. By default, Kafka"
          + " checks it every five minutes, and removes the files a minute later";
    }
    DeclaredState declared = DeclaredState.of(context.committed());
    List<String> steps = new ArrayList<>();
    steps.add("stop the application that writes too much, or it will fill the disks again");
    boolean editsFile = false;
    for (Reduction reduction : missing) {
      boolean isDeclared = declared.topics().containsKey(reduction.topic());
      steps.add(isDeclared ? describeEdit(reduction) : describeCommand(reduction));
      editsFile |= isDeclared;
    }
    if (editsFile) {
      steps.add(
          "run mvn kafka-k3s:generate -Dkafka-k3s.accept=KK9517, commit the result and deploy it");
    }
    steps.add("wait up to six minutes. Writes resume by themselves");
    if (missing.stream().anyMatch(Reduction::emptiesTopic)) {
      steps.add("raise the limit again at once, because it also deletes new records");
    }
    List<String> lines =
        new ArrayList<>(missing.stream().map(this::describeCost).toList());
    lines.add(Help.steps(steps));
    return Help.lines(lines);
  }

  private boolean isInEffect(Reduction reduction) {
    return LiveRetention.of(context, reduction.topic()).settings().amount(reduction.limit())
        <= reduction.amount();
  }

  private String describeCost(Reduction reduction) {
    String records = reduction.emptiesTopic()
        ? "all records of %s".formatted(reduction.topic())
        : "the oldest records of %s, beyond %s in each partition"
            .formatted(reduction.topic(), reduction.limit().describe(reduction.amount()));
    List<String> lines = new ArrayList<>();
    lines.add("the steps below permanently delete %s. That frees up to %s on each broker"
        .formatted(records, Sizes.format(reduction.freedBytes())));
    if (reduction.emptiesTopic()) {
      lines.add("no size limit would free enough, because it keeps a partition's last segment");
    }
    if (isCompacted(reduction)) {
      lines.add(
          "the topic is compacted, so this also deletes the latest value of each key in those records");
    }
    return Help.lines(lines);
  }

  private boolean isCompacted(Reduction reduction) {
    return LiveRetention.of(context, reduction.topic()).kind() == Kind.COMPACTED;
  }

  /** Returns the topic's new settings, as Kafka's tools expect them. */
  private Map<String, String> settingsOf(Reduction reduction) {
    Map<String, String> settings = new LinkedHashMap<>();
    if (isCompacted(reduction)) {
      // The new policy must not activate the other limit, which has had no effect so far.
      settings.put(TopicRetention.CLEANUP_POLICY, "[compact,delete]");
      settings.put(RetentionLimit.TIME.property(), "-1");
      settings.put(RetentionLimit.SIZE.property(), "-1");
    }
    settings.put(reduction.limit().property(), Long.toString(reduction.amount()));
    return settings;
  }

  private String describeEdit(Reduction reduction) {
    Map<String, String> settings = settingsOf(reduction);
    settings.put(
        reduction.limit().property(),
        reduction.limit() == RetentionLimit.TIME
            ? reduction.amount() / 60_000 + "min"
            : (reduction.amount() >> 20) + "Mi");
    return settings.entrySet().stream()
        .map(setting -> "set topics.%s.config.\"%s\" to %s in kafka.yaml"
            .formatted(reduction.topic(), setting.getKey(), setting.getValue()))
        .collect(Collectors.joining("\n"));
  }

  private String describeCommand(Reduction reduction) {
    String settings = settingsOf(reduction).entrySet().stream()
        .map(setting -> setting.getKey() + "=" + setting.getValue())
        .collect(Collectors.joining(","));
    return "topic " + reduction.topic() + " is not in kafka.yaml, so run "
        + new PodCommands(context)
            .tool(
                "kafka-configs",
                "",
                "--alter --entity-type topics --entity-name " + reduction.topic() + " --add-config "
                    + (isCompacted(reduction) ? "'" + settings + "'" : settings));
  }
}
