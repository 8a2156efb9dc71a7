package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.compiler.transition.RetentionTexts.describeLosses;
import static io.github.kafkak3s.compiler.transition.RetentionTexts.quoteSettings;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.RETENTION_LOWERED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.RETENTION_NEEDS_TWO_COMMITS;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.RETENTION_SETTING_REMOVED;

import io.github.kafkak3s.compiler.cluster.Confirmation;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.core.kafka.TopicRetention.Change;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports declared topics that keep less because of their own config. {@link RetentionChange}
 * reports lowered defaults.
 */
final class TopicRetentionTransitions {
  /**
   * A finding without its topics. Topics with the same problem share one finding.
   *
   * @param unconfirmed the losses for which the help ends with the confirming command
   */
  private record Problem(Rule rule, String message, String help, List<Change> unconfirmed) {
    Problem(Rule rule, String message, String help) {
      this(rule, message, help, List.of());
    }
  }

  private final TopicRetention oldDefaults;
  private final TopicRetention newDefaults;
  private final boolean isGuarded;
  private final Supplier<List<StateFile>> parentStates;
  private final BreakingChanges breaking;

  TopicRetentionTransitions(
      IndexedBundle before,
      IndexedBundle after,
      Supplier<List<StateFile>> parentStates,
      BreakingChanges breaking) {
    this.oldDefaults = BrokerRetention.of(before);
    this.newDefaults = BrokerRetention.of(after);
    this.isGuarded = TopicDifference.guardsRetention(after);
    this.parentStates = parentStates;
    this.breaking = breaking;
  }

  void checkChanges(List<TopicDifference> topics) {
    Map<Problem, List<TopicDifference>> problems = new LinkedHashMap<>();
    for (TopicDifference topic : topics) {
      if (topic.kind() == DifferenceKind.CHANGED) {
        DeclaredTopic was = topic.before().orElseThrow();
        DeclaredTopic now = topic.after().orElseThrow();
        Stream.of(
                findLoss(topic, was, now),
                findRequest(topic),
                findWithdrawal(topic),
                findRace(was, now))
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
        problem.help() + confirmingCommand(affected, problem.unconfirmed())));
  }

  private String confirmingCommand(List<TopicDifference> topics, List<Change> losses) {
    if (losses.isEmpty()) {
      return "";
    }
    String confirmations = topics.stream()
        .flatMap(topic -> losses.stream()
            .map(loss -> new Confirmation(topic.name(), loss.limit(), loss.before()).text()))
        .collect(Collectors.joining(","));
    return " \"mvn kafka-k3s:generate -D%s=%s%s\""
        .formatted(Confirmation.PROPERTY, confirmations, breaking.environmentOption());
  }

  private static Optional<Problem> findRequest(TopicDifference topic) {
    if (topic.requestedLosses().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            RETENTION_LOWERED,
            describeLosses(topic.requestedLosses())
                + " if the live topic has the higher value. "
                + RetentionTexts.describeDeletions(topic.requestedLosses()),
            "if you did not intend this, restore the deployed manifests from Git and commit them. Then run the generate goal again, and review its plan"));
  }

  private Optional<Problem> findWithdrawal(TopicDifference topic) {
    // The finding about a held loss already has the confirming command.
    if (!isGuarded || topic.heldLosses().containsAll(topic.withdrawnLosses())) {
      return Optional.empty();
    }
    return Optional.of(new Problem(
        RETENTION_LOWERED,
        "this change withdraws the request that " + describeLosses(topic.withdrawnLosses()),
        "if you still want to delete these records, run",
        topic.withdrawnLosses()));
  }

  private Optional<Problem> findLoss(TopicDifference topic, DeclaredTopic was, DeclaredTopic now) {
    if (!preventsLoss(newDefaults.with(was.config()), topic)) {
      return Optional.empty();
    }
    List<Change> held = topic.heldLosses();
    String losses = describeLosses(topic.losses());
    String keep = RetentionTexts.adviseKeeping(
        was.retention(),
        now.retention(),
        settings -> quoteSettings(settings) + " in the topic's config");
    Map<String, String> removed = new TreeMap<>(was.config());
    removed.keySet().retainAll(TopicRetention.PROPERTIES);
    removed.keySet().removeAll(now.config().keySet());
    if (!preventsLoss(now.retention().with(removed), topic)
        || !isNewRemoval(topic, removed.keySet())) {
      return Optional.of(new Problem(
          RETENTION_LOWERED,
          losses + ". " + describeConsequence(topic),
          held.isEmpty() ? keep : keep + ". To delete the excess records, run",
          held));
    }
    Map<String, String> inherited = new TreeMap<>(newDefaults.values());
    inherited.keySet().retainAll(removed.keySet());
    String help = "%s. To confirm the deletion, set %s".formatted(keep, quoteSettings(inherited));
    return Optional.of(new Problem(
        RETENTION_SETTING_REMOVED,
        "%s, because this change removes %s. %s"
            .formatted(
                losses,
                Texts.joinWithAnd(List.copyOf(removed.keySet())),
                describeConsequence(topic)),
        held.isEmpty() ? help : help + " and run",
        held));
  }

  /**
   * Returns false if a parent commit lacks the settings too, as when an edit is undone or a removal
   * is merged. An accepted removal always counts, so that the manifests record it for
   * {@code check}.
   */
  private boolean isNewRemoval(TopicDifference topic, Set<String> removed) {
    return !isGuarded
        || breaking.isAccepted(RETENTION_SETTING_REMOVED)
        || parentStates.get().stream()
            .allMatch(state -> state
                .find(StateLine.Kind.TOPIC, topic.name())
                .filter(line -> !Collections.disjoint(line.settings().keySet(), removed))
                .isPresent());
  }

  private static String describeConsequence(TopicDifference topic) {
    if (topic.isHeld()) {
      return "If the old config is deployed, the provisioner will hold this change, because no commit requests it";
    }
    if (topic.heldLosses().isEmpty()) {
      return RetentionTexts.describeDeletions(topic.losses());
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
