package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Describes a change of replication settings, and its effects on a cluster that holds records.
 *
 * @param targets the new values for each kind of topic, in the order of the help text
 */
record ReplicationEdit(
    ReplicationSource source, Map<ReplicationProperties, ReplicaSettings> targets) {
  boolean isEmpty() {
    return targetsWhere((from, to) -> !from.equals(to)).isEmpty();
  }

  long requiredBrokers() {
    return targets.values().stream().mapToLong(ReplicaSettings::factor).max().orElse(1);
  }

  /**
   * Returns the edit, followed by its effects and by the steps for existing topics. An empty edit
   * names the values to keep.
   */
  String describe() {
    List<String> sentences = new ArrayList<>(List.of(describeSettings()));
    describeLostDurability().ifPresent(sentences::add);
    describeHigherMinimum().or(this::describeReassignment).ifPresent(sentences::add);
    targetsWhere((from, to) -> to.minIsr() != from.minIsr()).stream()
        .findFirst()
        .flatMap(
            to -> source.stepForExistingTopic("min.insync.replicas", Long.toString(to.minIsr())))
        .ifPresent(sentences::add);
    // Kafka caps the minimum at the number of replicas, and counts a new replica at once.
    if (!source.hasProvisioner()
        && !targetsWhere((from, to) -> from.isMinIsrCapped() && to.minIsr() > from.factor())
            .isEmpty()) {
      sentences.add("Writes with acks=all fail until the new replicas are in sync");
    }
    return String.join(". ", sentences);
  }

  private String describeSettings() {
    // The compiler derives a minimum of one less than the factor, so other pairs must be explicit.
    boolean namesAll = isEmpty()
        || source == ReplicationSource.DECLARED_CONFIG
            && !targetsWhere((from, to) -> !from.equals(to) && to.spareReplicas() > 1)
                .isEmpty();
    List<String> settings = new ArrayList<>();
    Set<String> minimums = new LinkedHashSet<>();
    targets.forEach((topics, to) -> {
      if (namesAll || to.factor() != topics.values().factor()) {
        settings.add(source.formatFactor(topics.factorName(), to.factor()));
      }
      if (namesAll || to.minIsr() != topics.values().minIsr()) {
        minimums.add(source.formatMinIsr(topics.minIsrName(), to.minIsr()));
      }
    });
    settings.addAll(minimums);
    return "set " + Texts.joinWithAnd(settings);
  }

  /** Describes the cost of a lower minimum ISR or of a lower replication factor. */
  Optional<String> describeLostDurability() {
    Optional<String> ofMinimum = targetsWhere((from, to) -> to.minIsr() < from.minIsr()).stream()
        .map(ReplicaSettings::minIsr)
        .min(Long::compare)
        .map(disks -> "An acknowledged record can then be on only " + describeDisks(disks));
    return ofMinimum.or(() -> targetsWhere((from, to) -> to.factor() < from.factor()).stream()
        .findFirst()
        .map(to -> "Each record is then on only " + describeDisks(to.factor())));
  }

  private Optional<String> describeHigherMinimum() {
    return targetsWhere((from, to) -> to.minIsr() > from.minIsr()).stream()
        .findFirst()
        .map(to -> describeHigherMinimum(to.minIsr()));
  }

  private String describeHigherMinimum(long minIsr) {
    String cost = "Writes then stop while fewer than %s replicas are in sync".formatted(minIsr);
    return source
        .reassignmentMethod()
        .filter(method -> source.isClusterWide() || addsReplicas())
        .map(method -> "%s, so first give %s at least %s replicas %s"
            .formatted(cost, existingTopics(), minIsr + 1, method))
        .orElse(cost);
  }

  private Optional<String> describeReassignment() {
    return source
        .reassignmentMethod()
        .filter(method -> addsReplicas())
        .map(method -> "Add replicas to %s %s".formatted(existingTopics(), method));
  }

  private boolean addsReplicas() {
    return !targetsWhere((from, to) -> to.factor() > from.factor()).isEmpty();
  }

  private String existingTopics() {
    return source.isClusterWide() ? "existing topics" : "an existing topic";
  }

  private List<ReplicaSettings> targetsWhere(BiPredicate<ReplicaSettings, ReplicaSettings> change) {
    return targets.entrySet().stream()
        .filter(entry -> change.test(entry.getKey().values(), entry.getValue()))
        .map(Map.Entry::getValue)
        .toList();
  }

  private static String describeDisks(long disks) {
    return disks == 1 ? "one disk" : disks + " disks";
  }
}
