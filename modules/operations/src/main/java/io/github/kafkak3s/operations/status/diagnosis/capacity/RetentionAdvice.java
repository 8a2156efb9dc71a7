package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.diagnosis.capacity.LiveRetention.Kind;
import io.github.kafkak3s.operations.status.diagnosis.capacity.RoomPlan.Cut;
import io.github.kafkak3s.operations.status.model.DeclaredState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.text.Sizes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Turns the cuts of a {@link RoomPlan} into an edit of kafka.yaml, or into commands. */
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

  String describe(List<Cut> cuts) {
    List<Cut> missing = cuts.stream().filter(cut -> !isInEffect(cut)).toList();
    if (missing.isEmpty()) {
      return "wait, because the retention that is now in effect frees enough. By default, Kafka"
          + " checks it every five minutes, and removes the files a minute later";
    }
    DeclaredState declared = DeclaredState.of(context.committed());
    List<String> steps = new ArrayList<>();
    steps.add("stop the application that writes too much, or it will fill the disks again");
    boolean editsFile = false;
    for (Cut cut : missing) {
      boolean isDeclared = declared.topics().containsKey(cut.topic());
      steps.add(isDeclared ? describeEdit(cut) : describeCommand(cut));
      editsFile |= isDeclared;
    }
    if (editsFile) {
      steps.add(
          "run mvn kafka-k3s:generate -Dkafka-k3s.accept=KK9517, commit the result and deploy it");
    }
    steps.add("wait up to six minutes. Writes resume by themselves");
    if (missing.stream().anyMatch(Cut::emptiesTopic)) {
      steps.add("raise the limit again at once, because it also deletes new records");
    }
    List<String> lines =
        new ArrayList<>(missing.stream().map(this::describeCost).toList());
    lines.add(Help.steps(steps));
    return Help.lines(lines);
  }

  private boolean isInEffect(Cut cut) {
    return LiveRetention.of(context, cut.topic()).settings().amount(cut.limit()) <= cut.amount();
  }

  private String describeCost(Cut cut) {
    String records = cut.emptiesTopic()
        ? "all records of %s".formatted(cut.topic())
        : "the oldest records of %s, beyond %s in each partition"
            .formatted(cut.topic(), cut.limit().describe(cut.amount()));
    List<String> lines = new ArrayList<>();
    lines.add("the steps below permanently delete %s. That frees up to %s on each broker"
        .formatted(records, Sizes.format(cut.freedBytes())));
    if (cut.emptiesTopic()) {
      lines.add("no size limit would free enough, because it keeps a partition's last segment");
    }
    if (isCompacted(cut)) {
      lines.add(
          "the topic is compacted, so this also deletes the latest value of each key in those records");
    }
    return Help.lines(lines);
  }

  private boolean isCompacted(Cut cut) {
    return LiveRetention.of(context, cut.topic()).kind() == Kind.COMPACTED;
  }

  /** Returns the topic's new settings, as Kafka's tools expect them. */
  private Map<String, String> settingsOf(Cut cut) {
    Map<String, String> settings = new LinkedHashMap<>();
    if (isCompacted(cut)) {
      // The new policy must not activate the other limit, which has had no effect so far.
      settings.put(TopicRetention.CLEANUP_POLICY, "[compact,delete]");
      settings.put(RetentionLimit.TIME.property(), "-1");
      settings.put(RetentionLimit.SIZE.property(), "-1");
    }
    settings.put(cut.limit().property(), Long.toString(cut.amount()));
    return settings;
  }

  private String describeEdit(Cut cut) {
    Map<String, String> settings = settingsOf(cut);
    settings.put(
        cut.limit().property(),
        cut.limit() == RetentionLimit.TIME
            ? cut.amount() / 60_000 + "min"
            : (cut.amount() >> 20) + "Mi");
    return settings.entrySet().stream()
        .map(setting -> "set topics.%s.config.\"%s\" to %s in kafka.yaml"
            .formatted(cut.topic(), setting.getKey(), setting.getValue()))
        .collect(Collectors.joining("\n"));
  }

  private String describeCommand(Cut cut) {
    String settings = settingsOf(cut).entrySet().stream()
        .map(setting -> setting.getKey() + "=" + setting.getValue())
        .collect(Collectors.joining(","));
    return "topic " + cut.topic() + " is not in kafka.yaml, so run "
        + new PodCommands(context)
            .tool(
                "kafka-configs",
                "",
                "--alter --entity-type topics --entity-name " + cut.topic() + " --add-config "
                    + (isCompacted(cut) ? "'" + settings + "'" : settings));
  }
}
