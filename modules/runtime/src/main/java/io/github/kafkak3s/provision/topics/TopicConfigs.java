package io.github.kafkak3s.provision.topics;

import io.github.kafkak3s.program.admin.DynamicConfigs;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.retention.BrokerDefaults;
import io.github.kafkak3s.program.retention.Decision;
import io.github.kafkak3s.program.retention.Decision.Outcome;
import io.github.kafkak3s.program.retention.Limit;
import io.github.kafkak3s.program.retention.RetentionRules;
import io.github.kafkak3s.program.retention.TopicFacts;
import io.github.kafkak3s.program.retention.TopicMemory;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Compares the config overrides of existing topics, and carries out the decisions of
 * {@link RetentionRules}. An instance serves one pass.
 */
public final class TopicConfigs {
  /** Removes the overrides that the provisioner must leave alone for now from both maps. */
  interface Exclusions {
    void apply(String topic, Map<String, String> declared, Map<String, String> live);
  }

  /** The decision about one broker's view of a topic. */
  private static final class Comparison {
    private final Map<String, String> declared;
    private final Map<String, String> live;
    private final Decision decision;

    Comparison(Map<String, String> declared, Map<String, String> live, Decision decision) {
      this.declared = declared;
      this.live = live;
      this.decision = decision;
    }

    boolean needsWrite() {
      return !decision.config().equals(live);
    }
  }

  /** If brokers disagree, the view with the most to lose counts, and then a view that differs. */
  private static final Comparator<Comparison> PRIORITY = Comparator.<Comparison>comparingInt(
          each -> each.decision.keptAmounts().size())
      .thenComparing(Comparison::needsWrite)
      .thenComparing(each -> !each.declared.equals(each.live));

  private final Admin admin;
  private final DesiredState state;
  private final ChangeSet changes;
  private final BrokerViews brokers;
  private final TopicMemory memory;
  private final BackupGuard guard;
  private final boolean isPaused;
  private final Map<String, Comparison> comparisons = new LinkedHashMap<>();

  /** Null until a topic's retention differs, which is rare. */
  private BrokerDefaults defaults;

  public TopicConfigs(
      Admin admin,
      DesiredState state,
      ChangeSet changes,
      BrokerViews brokers,
      TopicMemory memory,
      BackupGuard guard) {
    this.admin = admin;
    this.state = state;
    this.changes = changes;
    this.brokers = brokers;
    this.memory = memory;
    this.guard = guard;
    this.isPaused = state.hasItem("corrections", "paused");
  }

  void recordMissing(String topic, Map<String, String> declared) {
    memory.recordMissing(topic, declared);
  }

  /**
   * Compares the given topics, and the undeclared topics whose retention resumes after a restore.
   */
  void compare(
      Map<String, Map<String, String>> declaredConfigs,
      Exclusions exclusions,
      EmptyTopics emptyTopics)
      throws ExecutionException, InterruptedException {
    List<String> topics = new ArrayList<>(declaredConfigs.keySet());
    guard.topicsToResume().stream()
        .filter(topic -> !state.hasItem("topic", topic))
        .forEach(topics::add);
    if (topics.isEmpty()) {
      return;
    }
    Map<String, Set<Map<String, String>>> views =
        brokers.read(admin.describeCluster().nodes().get(), topics);
    for (String topic : topics) {
      List<Comparison> candidates = new ArrayList<>();
      for (Map<String, String> view : views.getOrDefault(topic, Set.of())) {
        Map<String, String> live = new TreeMap<>(view);
        Map<String, String> declared;
        if (declaredConfigs.containsKey(topic)) {
          declared = new TreeMap<>(declaredConfigs.get(topic));
          exclusions.apply(topic, declared, live);
        } else {
          declared = guard.suspensionOf(topic).undo(live);
        }
        TopicFacts facts = memory
            .factsOf(topic, declared, live)
            .suspension(guard.suspensionOf(topic))
            .paused(isPaused);
        candidates.add(new Comparison(declared, live, decide(topic, facts, emptyTopics)));
      }
      if (!candidates.isEmpty()) {
        addChange(topic, Collections.max(candidates, PRIORITY));
      } else if (brokers.failures().isEmpty()) {
        changes.report(
            Subject.topic(topic), Code.NOT_COMPARED, "no broker has described topic " + topic);
      }
    }
  }

  /** Reports the topics that a hold has left without any limit, and that are no longer declared. */
  void reportAbandonedHolds(Set<String> existing) throws ExecutionException, InterruptedException {
    Set<String> topics = memory.rememberedTopics();
    state.itemsOfKind("topic").stream()
        .filter(line -> !line.isAbsent())
        .forEach(line -> topics.remove(line.name()));
    for (String topic : topics) {
      if (existing.contains(topic) && !state.hasItem("topic", topic) && hasLostItsLimits(topic)) {
        changes.report(
            Subject.topic(topic), Code.ABANDONED_HOLD, RetentionMessages.abandoned(topic));
      } else {
        memory.forgetDeclaration(topic);
      }
    }
  }

  private boolean hasLostItsLimits(String topic) throws ExecutionException, InterruptedException {
    ConfigResource resource = DynamicConfigs.topicResource(topic);
    Map<String, String> live =
        new DynamicConfigs(admin).fetchOverrides(List.of(resource)).get(resource);
    Map<String, String> inherited = fetchDefaults().declared();
    return Limit.keepsEverything(guard.suspensionOf(topic).undo(live), inherited)
        && !Limit.keepsEverything(memory.lastDeclarationOf(topic), inherited);
  }

  private BrokerDefaults fetchDefaults() throws ExecutionException, InterruptedException {
    if (defaults == null) {
      defaults = BrokerDefaults.fetch(admin, state);
    }
    return defaults;
  }

  private Decision decide(String topic, TopicFacts facts, EmptyTopics emptyTopics)
      throws ExecutionException, InterruptedException {
    Optional<Decision> unchanged = RetentionRules.decideIfUnchanged(facts);
    if (unchanged.isPresent()) {
      return unchanged.get();
    }
    Decision decision = RetentionRules.decide(facts, fetchDefaults());
    if (decision.outcome() == Outcome.HOLD && emptyTopics.contains(topic)) {
      return RetentionRules.decide(facts.empty(true), defaults);
    }
    return decision;
  }

  private void addChange(String topic, Comparison comparison)
      throws ExecutionException, InterruptedException {
    Decision decision = comparison.decision;
    Subject subject = Subject.topic(topic);
    Outcome outcome = decision.outcome();
    if (outcome == Outcome.HOLD || outcome == Outcome.KEEP_COMPACTION) {
      changes.report(
          subject,
          Code.KEEPS_LESS,
          RetentionMessages.held(topic, comparison.declared, decision, defaults));
    } else if (outcome == Outcome.WAIT) {
      changes.report(
          subject,
          Code.AWAITING_BROKER_DEFAULTS,
          RetentionMessages.waiting(topic, comparison.declared, decision, defaults));
    } else if (outcome == Outcome.SUSPENDED) {
      changes.report(subject, Code.RETENTION_SUSPENDED, RetentionMessages.suspended(topic));
    } else if (outcome == Outcome.PAUSED
        && !comparison.declared.equals(decision.config())
        && !comparison.declared.equals(guard.suspensionOf(topic).undo(decision.config()))) {
      changes.report(
          subject,
          Code.PAUSED,
          ConfigChanges.describe("topic " + topic, comparison.declared, decision.config()));
    }
    boolean isPostponed = new ConfigChanges(admin, changes, isPaused ? Stage.KEEP_MORE : Stage.SET)
        .compare(
            DynamicConfigs.topicResource(topic),
            "topic " + topic,
            decision.config(),
            comparison.live);
    if (!isPostponed) {
      comparisons.put(topic, comparison);
    }
  }

  /** Records the decisions that the pass has carried out, and reads its writes back. */
  public void finish(Log log) throws ExecutionException, InterruptedException {
    ConfigReadBack readBack = new ConfigReadBack(brokers);
    List<String> resumed = new ArrayList<>();
    comparisons.forEach((topic, comparison) -> {
      if (comparison.needsWrite() && changes.hasUnappliedChange(Subject.topic(topic))) {
        return;
      }
      memory.recordApplied(topic, comparison.declared, comparison.decision);
      readBack.expect(topic, comparison.live, comparison.decision.config());
      if (comparison.decision.isFinal() && guard.suspensionOf(topic).mayEnd()) {
        resumed.add(topic);
      }
    });
    guard.endSuspensions(resumed, log);
    readBack.verify(admin, state, changes, log);
    brokers
        .failures()
        .forEach((id, error) -> changes.report(
            Subject.TOPICS,
            Code.NOT_COMPARED,
            "broker " + id + " has not described the topics: " + error));
  }
}
