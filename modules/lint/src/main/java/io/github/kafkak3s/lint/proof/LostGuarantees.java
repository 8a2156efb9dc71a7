package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Describes the guarantees that a change weakens, by comparing the proofs of the manifests before
 * and after it. Each topic is compared with itself, so that one weak topic hides no other loss. A
 * new topic is compared with the default topics.
 */
public final class LostGuarantees {

  private final TopicProofs before;
  private final TopicProofs after;
  private final Set<String> sentences = new LinkedHashSet<>();
  private final Map<String, TopicGroup> formerTopics = new HashMap<>();

  /** The replication settings of a topic before and after the change, without its name. */
  private record ReplicationChange(TopicGroup was, TopicGroup now) {}

  private LostGuarantees(TopicProofs before, TopicProofs after) {
    this.before = before;
    this.after = after;
    before.topics().forEach(topic -> formerTopics.putIfAbsent(topic.name(), topic));
  }

  /** Returns one sentence for each loss, for the clusters that both bundles have. */
  public static List<String> between(ManifestModel before, ManifestModel after) {
    List<String> sentences = new ArrayList<>();
    for (KafkaCluster now : after.clusters()) {
      before.clusters().stream()
          .filter(was -> after.clusters().size() == 1 || was.name().equals(now.name()))
          .flatMap(was -> TopicProofs.of(before, was).stream())
          .findFirst()
          .ifPresent(former -> sentences.addAll(TopicProofs.of(after, now)
              .map(next -> new LostGuarantees(former, next).describe())
              .orElse(List.of("the failures that the cluster survives can no longer be proved"))));
    }
    return sentences;
  }

  private List<String> describe() {
    comparePremises(before.premises(), after.premises());
    before
        .powerCut()
        .ifPresent(was -> after.powerCut().ifPresent(now -> comparePowerCuts(was, now)));
    Map<String, String> formerExemptions = before.exemptions();
    after.exemptions().forEach((topic, reason) -> {
      if (!formerExemptions.containsKey(topic)) {
        sentences.add(Proof.describeExemption(topic, reason));
      }
    });
    if (after.needsManualRecovery() && !before.needsManualRecovery()) {
      sentences.add(Proof.MANUAL_RECOVERY_CAVEAT);
    }
    Map<ReplicationChange, Set<String>> topicsByChange = new LinkedHashMap<>();
    for (TopicGroup now : after.topics()) {
      TopicGroup was = formerTopics.get(formerNameOf(now.name()));
      topicsByChange
          .computeIfAbsent(
              new ReplicationChange(was.withName(""), now.withName("")),
              any -> new LinkedHashSet<>())
          .add(now.name());
    }
    topicsByChange.forEach((change, names) -> compareReplication(change, join(names)));
    return List.copyOf(sentences);
  }

  private void comparePremises(Premises was, Premises now) {
    for (PremiseResult result : now.all()) {
      if (result.status().compareTo(was.resultOf(result.premise()).status()) < 0) {
        sentences.add(result.reason());
      }
    }
  }

  private String formerNameOf(String topic) {
    return formerTopics.containsKey(topic) ? topic : before.topics().get(0).name();
  }

  private void comparePowerCuts(PowerCut was, PowerCut now) {
    Map<String, Long> formerMillis = new HashMap<>();
    was.losses().forEach(loss -> formerMillis.merge(loss.topics(), loss.millis(), Math::max));
    Map<Long, Set<String>> topicsByMillis = new TreeMap<>();
    for (PowerCut.Loss loss : now.losses()) {
      if (loss.millis() > formerMillis.getOrDefault(formerNameOf(loss.topics()), 0L)) {
        topicsByMillis
            .computeIfAbsent(loss.millis(), any -> new LinkedHashSet<>())
            .add(loss.topics());
      }
    }
    topicsByMillis.forEach(
        (millis, names) -> sentences.add(PowerCut.describeLoss(millis, join(names))));
    if (!now.ignoredInterval().equals(was.ignoredInterval())) {
      now.describeIgnoredInterval().ifPresent(sentences::add);
    }
  }

  private void compareReplication(ReplicationChange change, String names) {
    TopicGroup was = change.was().withName(names);
    TopicGroup now = change.now().withName(names);
    for (Capability guarantee : Capability.values()) {
      describeLoss(
              guarantee,
              before.smallestFailures(was, guarantee),
              failuresAfter(was, now, guarantee))
          .ifPresent(sentences::add);
    }
    // With a minimum of 1, an unclean election needs no fewer failures, but it needs no lost disk.
    if (now.electsUncleanly() && !was.electsUncleanly() && was.minIsr() == 1) {
      sentences.add(
          "an out-of-sync replica can become the leader, which loses acknowledged records (%s)"
              .formatted(names));
    }
    if (now.minIsr() < was.minIsr() && now.minIsr() < now.replicas()) {
      sentences.add("a write can be acknowledged by %s instead of %s replicas (%s)"
          .formatted(now.minIsr(), was.minIsr(), names));
    }
  }

  /** More replicas never weaken a topic, so the results for fewer replicas replace unknown ones. */
  private Map<FailureType, MinimalFailure> failuresAfter(
      TopicGroup was, TopicGroup now, Capability guarantee) {
    Map<FailureType, MinimalFailure> failures =
        new HashMap<>(after.smallestFailures(now, guarantee));
    if (now.replicas() > was.replicas()
        && now.replicas() - now.minIsr() >= was.replicas() - was.minIsr()) {
      after.smallestFailures(was, guarantee).forEach(failures::putIfAbsent);
    }
    return failures;
  }

  /** Describes only the first weakened type of failure, because the later types follow from it. */
  private static Optional<String> describeLoss(
      Capability guarantee,
      Map<FailureType, MinimalFailure> was,
      Map<FailureType, MinimalFailure> now) {
    for (Map.Entry<FailureType, MinimalFailure> former : was.entrySet()) {
      FailureType failure = former.getKey();
      int tolerated = former.getValue().toleratedFailures();
      MinimalFailure next = now.get(failure);
      if (next != null && next.toleratedFailures() < tolerated) {
        return Optional.of(ProofSentences.describeFailure(guarantee, failure, next));
      }
      if (next == null && !now.isEmpty() && tolerated > 0) {
        return Optional.of(
            "pods may share a Kubernetes node or a zone, so fewer failures may break the cluster");
      }
    }
    return Optional.empty();
  }

  private static String join(Set<String> names) {
    return MinimalFailure.joinNames(List.copyOf(names));
  }
}
