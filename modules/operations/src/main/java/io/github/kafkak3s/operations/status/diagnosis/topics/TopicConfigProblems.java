package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.operations.status.advice.RetentionRisk;
import io.github.kafkak3s.operations.status.model.DeclaredState;
import io.github.kafkak3s.operations.status.model.PendingMoves;
import io.github.kafkak3s.operations.status.model.Provisioning;
import io.github.kafkak3s.operations.status.model.TopicSettings;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Compares all settings of a live topic with its declaration. */
record TopicConfigProblems(Provisioning provisioning, PendingMoves moves) {
  List<Problem> findProblems(DeclaredState.Topic topic) {
    if (topic.isAbsent()) {
      return List.of();
    }
    List<Problem> problems = new ArrayList<>();
    Map<String, String> live = provisioning.context().kafka().topics().configs().get(topic.name());
    topic.config().forEach((setting, declared) -> {
      String value = live.getOrDefault(setting, "not set");
      if (!TopicSettings.areEqual(declared, value) && !isTemporary(setting, value)) {
        problems.add(TopicMessages.topicConfig(
            topic.name(),
            setting,
            value,
            declared,
            retentionWarning(setting),
            Correction.step(provisioning)));
      }
    });
    new TopicSettings(provisioning.context())
        .overridesOf(topic.name())
        .forEach((setting, value) -> {
          if (!topic.config().containsKey(setting) && !isTemporary(setting, value)) {
            problems.add(TopicMessages.undeclaredSetting(
                topic.name(), setting, value, describeRemoval(setting)));
          }
        });
    return problems;
  }

  /**
   * The provisioner lowers {@code min.insync.replicas} while a partition has too few replicas, and
   * a restore can suspend retention until it is removed from kafka.yaml.
   */
  private boolean isTemporary(String setting, String value) {
    if (setting.equals("min.insync.replicas")) {
      return moves.isPending() || moves.isBlocked();
    }
    return provisioning.declared().hasRestore()
        && setting.startsWith("retention.")
        && value.equals("-1");
  }

  private String retentionWarning(String setting) {
    if (provisioning.isContinuous() && RetentionRisk.canDeleteRecords(setting)) {
      return "if the topic would keep fewer records, the topic provisioner holds the change."
          + " The status goal then shows how to confirm it";
    }
    return RetentionRisk.warning(Stream.of(setting));
  }

  private String describeRemoval(String setting) {
    if (provisioning.isContinuous()) {
      return Help.lines(
          retentionWarning(setting), "to remove the setting, " + Correction.step(provisioning));
    }
    String removal = "the next run of the topic provisioner removes the setting";
    if (!RetentionRisk.canDeleteRecords(setting)) {
      return removal;
    }
    String inherited = new TopicSettings(provisioning.context())
        .inheritedValues(setting).stream()
            .findFirst()
            .map(value -> " (" + setting + "=" + value + ")")
            .orElse("");
    return Help.sentences(
        removal,
        "Kafka then deletes all records that the brokers' default" + inherited + " does not keep");
  }
}
