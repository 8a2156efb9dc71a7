package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.compiler.transition.RetentionTexts.describeLosses;
import static io.github.kafkak3s.compiler.transition.RetentionTexts.quoteSettings;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.RETENTION_LOWERED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.RETENTION_NEEDS_TWO_COMMITS;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.RETENTION_SETTING_REMOVED;

import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.core.kafka.TopicRetention.Change;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reports declared topics that keep less because of their own config. {@link RetentionChange}
 * reports lowered defaults.
 */
final class TopicRetentionTransitions {
  /** A finding without its topics. Topics with the same problem share one finding. */
  private record Problem(Rule rule, String message, String help) {}

  private final TopicRetention oldDefaults;
  private final TopicRetention newDefaults;
  private final boolean isGuarded;
  private final BreakingChanges breaking;

  TopicRetentionTransitions(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
    this.oldDefaults = BrokerRetention.of(before);
    this.newDefaults = BrokerRetention.of(after);
    this.isGuarded = TopicDifference.guardsRetention(after);
    this.breaking = breaking;
  }

  void checkChanges(List<TopicDifference> topics) {
    Map<Problem, List<TopicDifference>> problems = new LinkedHashMap<>();
    for (TopicDifference topic : topics) {
      if (topic.kind() == DifferenceKind.CHANGED) {
        DeclaredTopic was = topic.before().orElseThrow();
        DeclaredTopic now = topic.after().orElseThrow();
        Stream.of(findLoss(topic, was, now), findRace(was, now))
            .flatMap(Optional::stream)
            .forEach(problem ->
                problems.computeIfAbsent(problem, key -> new ArrayList<>()).add(topic));
      }
    }
    problems.forEach((problem, affected) -> breaking.reportChange(
        problem.rule(),
        affected.get(0).before().orElseThrow().line().location(),
        "in "
            + RetentionTexts.nameTopics(
                affected.stream().map(TopicDifference::name).toList()) + ", " + problem.message(),
        problem.help()));
  }

  private Optional<Problem> findLoss(TopicDifference topic, DeclaredTopic was, DeclaredTopic now) {
    if (!topic.keepsLess()) {
      return Optional.empty();
    }
    if (was.retention().lossesTo(now.retention()).isEmpty()) {
      return Optional.of(
          new Problem(
              RETENTION_LOWERED,
              describeLosses(topic.losses())
                  + " if the live topic has the higher value. Kafka then deletes the excess records",
              "to keep these records, restore the deployed manifests from Git and run the generate goal again"));
    }
    if (!preventsLoss(newDefaults.with(was.config()), topic)) {
      return Optional.empty();
    }
    String consequence = ". " + describeConsequence(topic);
    String keep = "to keep the records, set %s in the topic's config"
        .formatted(quoteSettings(was.retention().valuesThatPreventLossesTo(now.retention())));
    Map<String, String> removed = new TreeMap<>(was.config());
    removed.keySet().retainAll(TopicRetention.PROPERTIES);
    removed.keySet().removeAll(now.config().keySet());
    if (!preventsLoss(now.retention().with(removed), topic)) {
      String confirm = topic.isHeld()
          ? ". To delete them, restore the deployed manifests from Git and run the generate goal again"
          : "";
      return Optional.of(new Problem(
          RETENTION_LOWERED, describeLosses(topic.losses()) + consequence, keep + confirm));
    }
    Map<String, String> inherited = new TreeMap<>(newDefaults.values());
    inherited.keySet().retainAll(removed.keySet());
    return Optional.of(new Problem(
        RETENTION_SETTING_REMOVED,
        "%s, because this change removes %s%s"
            .formatted(
                describeLosses(topic.losses()),
                Texts.joinWithAnd(List.copyOf(removed.keySet())),
                consequence),
        "%s. To delete them, set %s".formatted(keep, quoteSettings(inherited))));
  }

  private static String describeConsequence(TopicDifference topic) {
    if (topic.isHeld()) {
      return "The provisioner will keep the current settings, because these manifests were not generated from the deployed ones";
    }
    if (topic.heldLosses().isEmpty()) {
      return "Kafka deletes the excess records within minutes of the deployment";
    }
    return "The provisioner will keep only the current %s, so Kafka still deletes records"
        .formatted(Texts.joinWithAnd(
            topic.heldLosses().stream().map(loss -> loss.limit().label()).toList()));
  }

  /** Returns whether another retention would keep some of the records that a topic loses. */
  private static boolean preventsLoss(TopicRetention other, TopicDifference topic) {
    return topic.losses().stream().anyMatch(loss -> other.amount(loss.limit()) > loss.after());
  }

  /** Finds a loss while only the brokers, or only the topic, have the new settings. */
  private Optional<Problem> findRace(DeclaredTopic was, DeclaredTopic now) {
    List<Change> ifBrokersFirst = temporaryLosses(was, newDefaults.with(was.config()), now);
    if (!ifBrokersFirst.isEmpty()) {
      return Optional.of(new Problem(
          RETENTION_NEEDS_TWO_COMMITS,
          "records are deleted if a broker restarts with its new defaults before the topic has its new config. During that time, "
              + describeLosses(ifBrokersFirst),
          "deploy the topic's config first. Change the brokers in a second commit, once \"%s\" reports no difference"
              .formatted(breaking.statusCommand())));
    }
    List<Change> ifTopicFirst = temporaryLosses(was, oldDefaults.with(now.config()), now);
    if (isGuarded || ifTopicFirst.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            RETENTION_NEEDS_TWO_COMMITS,
            "records are deleted, because the older provisioner in these manifests does not wait for the brokers' new defaults. Until the brokers restart, "
                + describeLosses(ifTopicFirst),
            "deploy the brokers' defaults first. Change the topic's config in a second commit, once all brokers have restarted"));
  }

  private static List<Change> temporaryLosses(
      DeclaredTopic was, TopicRetention between, DeclaredTopic now) {
    return was.retention().lossesTo(between).stream()
        .filter(loss -> loss.after() < now.retention().amount(loss.limit()))
        .toList();
  }
}
