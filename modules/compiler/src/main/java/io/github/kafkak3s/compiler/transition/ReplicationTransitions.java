package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.REPLICATION_CHANGED;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.InternalTopicNames;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports what a change of replication settings or zones does to existing topics. The failure proof
 * describes topics as Kafka would create them now, so each difference that remains is named here.
 */
record ReplicationTransitions(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  private static final String DEFAULT_FACTOR = "default.replication.factor";
  private static final String MIN_ISR = "min.insync.replicas";
  private static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";
  private static final String UPGRADE_HELP =
      "run mvn kafka-k3s:upgrade, which restarts no Kafka pod";

  void checkChanges() {
    if (before.nodes().isEmpty()) {
      return;
    }
    checkDefaultFactors();
    checkRaisedMinimum();
    checkZones();
    for (TopicDifference topic : TopicDifference.between(before, after)) {
      if (topic.kind() == DifferenceKind.CHANGED && topic.changedReplicas().isEmpty()) {
        checkInheritedFactor(
            topic.name(), topic.before().orElseThrow(), topic.after().orElseThrow());
      } else if (topic.kind() == DifferenceKind.UNDECLARED) {
        checkUndeclaredTopic(topic.name(), topic.before().orElseThrow());
      }
    }
  }

  private static int number(IndexedBundle bundle, String property) {
    return Digits.parseOrMinusOne(bundle.explicitSetting(property, ""), 4);
  }

  private void checkDefaultFactors() {
    Map<String, String> topicsByProperty = new LinkedHashMap<>();
    InternalTopicNames.BY_PROPERTY_PREFIX.forEach(
        (prefix, topic) -> topicsByProperty.put(prefix + "replication.factor", topic));
    topicsByProperty.put(DEFAULT_FACTOR, StateFile.ALL_OTHER_TOPICS);
    Map<Integer, List<String>> grown = new LinkedHashMap<>();
    Map<FactorChange, List<String>> kept = new LinkedHashMap<>();
    topicsByProperty.forEach((property, topic) -> {
      FactorChange change = new FactorChange(number(before, property), number(after, property));
      boolean isDefault = property.equals(DEFAULT_FACTOR);
      if (change.from() < 0 || change.to() < 0 || change.from() == change.to()) {
        return;
      }
      if (change.to() > change.from() && after.desiredState().has(Kind.REPLICATE, topic)) {
        grown
            .computeIfAbsent(change.to(), any -> new ArrayList<>())
            .add(isDefault ? "every topic that sets no replicationFactor in kafka.yaml" : topic);
      } else {
        kept.computeIfAbsent(change, any -> new ArrayList<>())
            .add(isDefault ? "existing topics with default settings" : topic);
      }
    });
    // A scale-up has a step of its own.
    boolean scalesUp = after.desiredState().replicatesAllTopics()
        && !before.nodes().keySet().containsAll(after.nodes().keySet());
    if (!grown.isEmpty() && !scalesUp) {
      addGrowthStep(grown);
    }
    if (!kept.isEmpty()) {
      List<String> sentences = new ArrayList<>();
      kept.forEach((change, topics) ->
          sentences.add("The replication factor stays at %s instead of %s for %s%s"
              .formatted(
                  change.from(),
                  change.to(),
                  Texts.joinWithAnd(topics),
                  describeRisk(change, number(after, MIN_ISR)))));
      breaking.addStep(
          REPLICATION_CHANGED,
          "the new replication factor applies only to new topics. " + String.join(". ", sentences)
              + ". To change an existing topic, set its replicationFactor in spec.topics");
    }
  }

  /** The replicas that topics have, and the replicas that the proof assumes. */
  private record FactorChange(int from, int to) {}

  private void addGrowthStep(Map<Integer, List<String>> topicsByFactor) {
    List<String> parts = new ArrayList<>();
    topicsByFactor.forEach((factor, topics) ->
        parts.add("%s to %s replicas".formatted(Texts.joinWithAnd(topics), factor)));
    String order = number(after, MIN_ISR) > number(before, MIN_ISR)
        ? ". It raises min.insync.replicas only afterwards"
        : "";
    breaking.addReplicaMoveStep("after you deploy this change, the provisioner brings "
        + String.join(", and ", parts) + ", which needs disk space" + order
        + ". Until then, existing topics survive only the failures that they survive now");
  }

  /** Returns a sentence about the failures that a kept factor does not survive, or no text. */
  private String describeRisk(FactorChange kept, int minIsr) {
    if (kept.from() < kept.to()) {
      return kept.from() <= minIsr
          ? ". Their writes stop whenever a broker restarts"
          : ". They survive fewer failures than lint reports";
    }
    long zones = countZones();
    return zones > 1 && kept.from() > zones
        ? ". Several of these replicas share a zone, so losing a zone can cost more than lint reports"
        : "";
  }

  private void checkRaisedMinimum() {
    int minIsr = number(after, MIN_ISR);
    if (minIsr > number(before, MIN_ISR)
        && number(before, MIN_ISR) > 0
        && !after.desiredState().replicatesAllTopics()
        && number(before, DEFAULT_FACTOR) > minIsr) {
      breaking.addStep(
          REPLICATION_CHANGED,
          "before you deploy, give every topic that kafka.yaml does not declare at least %s replicas, by declaring it. With the new min.insync.replicas, a topic with %s replicas rejects writes whenever a broker restarts"
              .formatted(minIsr + 1, minIsr));
    }
  }

  private void checkZones() {
    Map<Integer, String> racks = after.desiredState().racks();
    if (racks.isEmpty() || racks.equals(before.desiredState().racks())) {
      return;
    }
    if (after.desiredState().lines(Kind.FACTOR).isEmpty()) {
      breaking.reportChange(
          REPLICATION_CHANGED,
          IndexedBundle.configLocationOf(before.nodes().values().iterator().next()),
          "the zones change, but the bundle's provisioner is too old to spread existing replicas over them. Losing one zone can stop the writes of existing partitions, or lose their records",
          UPGRADE_HELP + ". The new provisioner moves the replicas");
    } else if (!before.desiredState().racks().entrySet().containsAll(racks.entrySet())) {
      breaking.addReplicaMoveStep(
          "after you deploy this change, the provisioner spreads the replicas of existing partitions evenly over the zones. Until then, losing one zone can stop their writes, or lose their records");
    }
  }

  private long countZones() {
    return after.nodes(Role.BROKER).values().stream()
        .flatMap(node -> node.declaredConfig().value("broker.rack").stream())
        .filter(rack -> !rack.isEmpty())
        .distinct()
        .count();
  }

  /** Checks a topic whose replicationFactor was removed, and whose replicas stay as they are. */
  private void checkInheritedFactor(String name, DeclaredTopic was, DeclaredTopic now) {
    FactorChange kept = new FactorChange(was.replicas(), now.replicas());
    if (was.line().number(StateLine.REPLICAS).isEmpty() || kept.from() == kept.to()) {
      return;
    }
    int minIsr = Digits.parseOrMinusOne(now.config().getOrDefault(MIN_ISR, ""), 4);
    String risk = describeRisk(kept, minIsr > 0 ? minIsr : number(after, MIN_ISR));
    if (!risk.isEmpty()) {
      breaking.reportChange(
          REPLICATION_CHANGED,
          was.line().location(),
          "the partitions of topic \"%s\" keep %s replicas, although the default is %s%s"
              .formatted(name, kept.from(), kept.to(), risk),
          kept.from() < kept.to()
              ? "set the topic's replicationFactor to " + kept.to()
              : "keep \"replicationFactor: %s\", so that lint checks the real replicas"
                  .formatted(kept.from()));
    }
  }

  private void checkUndeclaredTopic(String name, DeclaredTopic was) {
    List<String> own = new ArrayList<>();
    if (was.line().number(StateLine.REPLICAS).isPresent()
        && was.replicas() != number(after, DEFAULT_FACTOR)) {
      own.add("replication factor " + was.replicas());
    }
    for (String property : List.of(MIN_ISR, UNCLEAN_ELECTION)) {
      if (was.config().containsKey(property)) {
        own.add(property + "=" + was.config().get(property));
      }
    }
    if (!own.isEmpty()) {
      breaking.addStep(
          REPLICATION_CHANGED,
          "declare topic \"%s\" again if the guarantees must cover it. It stays in Kafka with %s, which lint no longer checks"
              .formatted(name, Texts.joinWithAnd(own)));
    }
  }
}
