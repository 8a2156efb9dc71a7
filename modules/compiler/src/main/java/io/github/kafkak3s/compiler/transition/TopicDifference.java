package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.compiler.cluster.RetentionRequest;
import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.TopicRetention.Change;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/**
 * A topic whose declaration, effective retention or requested reductions differ between two
 * bundles. The methods that return changes return none unless both bundles declare the topic.
 *
 * @param before empty if the topic was absent or undeclared
 * @param after empty if the topic is now absent or undeclared
 * @param heldLosses the losses that the provisioner will hold, because no new request covers them,
 *     as after a plain revert
 */
public record TopicDifference(
    String name,
    DifferenceKind kind,
    Optional<DeclaredTopic> before,
    Optional<DeclaredTopic> after,
    List<Change> heldLosses) {
  /** Returns the differences, sorted by name. Either bundle may be empty. */
  public static List<TopicDifference> between(IndexedBundle before, IndexedBundle after) {
    Map<String, DeclaredTopic> former = DeclaredTopic.byName(before);
    Map<String, DeclaredTopic> next = DeclaredTopic.byName(after);
    boolean isGuarded = guardsRetention(after);
    List<TopicDifference> differences = new ArrayList<>();
    DifferenceKind.byName(StateLine.Kind.TOPIC, before.desiredState(), after.desiredState())
        .forEach((name, kind) -> {
          DeclaredTopic was = former.get(name);
          DeclaredTopic now = next.get(name);
          boolean isInBoth = kind == DifferenceKind.CHANGED;
          if (!isInBoth || differ(was, now)) {
            differences.add(new TopicDifference(
                name,
                kind,
                Optional.ofNullable(was),
                Optional.ofNullable(now),
                isInBoth && isGuarded ? unrequestedLosses(was, now) : List.of()));
          }
        });
    return differences;
  }

  /** Returns whether a bundle's provisioner holds unrequested losses. Released versions do not. */
  public static boolean guardsRetention(IndexedBundle bundle) {
    return !bundle.desiredState().lines(StateLine.Kind.INHERITED).isEmpty();
  }

  private static boolean differ(DeclaredTopic was, DeclaredTopic now) {
    return !was.line().arguments().equals(now.line().arguments())
        || !retentionChanges(was, now).isEmpty();
  }

  private static List<Change> unrequestedLosses(DeclaredTopic was, DeclaredTopic now) {
    SortedSet<String> changed = changedConfigs(was, now);
    return was.retention().lossesTo(now.retention()).stream()
        .filter(loss -> loss.limit().properties().stream().anyMatch(changed::contains))
        .filter(loss -> now.requests().stream()
            .noneMatch(request ->
                request.covers(loss.limit(), loss.before()) && !was.requests().contains(request)))
        .toList();
  }

  /** Returns the new partition count, if it is declared and differs. */
  public OptionalInt changedPartitions() {
    return changedCount(StateLine.PARTITIONS, DeclaredTopic::partitions);
  }

  /** Returns the new replication factor, if it is declared and differs. */
  public OptionalInt changedReplicas() {
    return changedCount(StateLine.REPLICAS, DeclaredTopic::replicas);
  }

  private OptionalInt changedCount(String setting, ToIntFunction<DeclaredTopic> count) {
    if (kind != DifferenceKind.CHANGED) {
      return OptionalInt.empty();
    }
    int former = count.applyAsInt(before.orElseThrow());
    return after.orElseThrow().line().number(setting).stream()
        .filter(next -> next != former)
        .findFirst();
  }

  /** Returns the names of the overrides that are added, changed or removed. */
  public SortedSet<String> changedConfigs() {
    return kind == DifferenceKind.CHANGED
        ? changedConfigs(before.orElseThrow(), after.orElseThrow())
        : new TreeSet<>();
  }

  private static SortedSet<String> changedConfigs(DeclaredTopic was, DeclaredTopic now) {
    SortedSet<String> names = new TreeSet<>(was.config().keySet());
    names.addAll(now.config().keySet());
    names.removeIf(name -> Objects.equals(was.config().get(name), now.config().get(name)));
    return names;
  }

  /**
   * Returns the changes of the effective retention, whatever their cause. A new request that
   * replaces a larger amount than the declared one, which confirms a held deletion, is a change
   * too.
   */
  public List<Change> retentionChanges() {
    return kind == DifferenceKind.CHANGED
        ? retentionChanges(before.orElseThrow(), after.orElseThrow())
        : List.of();
  }

  private static List<Change> retentionChanges(DeclaredTopic was, DeclaredTopic now) {
    List<Change> changes = new ArrayList<>(was.retention().changesTo(now.retention()));
    for (RetentionRequest request : now.requests()) {
      RetentionLimit limit = request.limit();
      Change requested =
          new Change(limit, request.replacedAmount(), now.retention().amount(limit));
      long declared = Math.max(
          was.retention().amount(limit), now.defaults().with(was.config()).amount(limit));
      if (requested.keepsLess()
          && requested.before() > declared
          && !was.requests().contains(request)) {
        changes.removeIf(change -> change.limit() == limit);
        changes.add(requested);
      }
    }
    return changes;
  }

  /** Returns the retention changes that delete records. */
  public List<Change> losses() {
    return retentionChanges().stream().filter(Change::keepsLess).toList();
  }

  /** Returns whether the topic has losses, and the provisioner will hold all of them. */
  public boolean isHeld() {
    return !heldLosses.isEmpty() && heldLosses.containsAll(losses());
  }

  /**
   * Returns the reductions that come with a newly declared topic, because it was generated with
   * higher limits first. They delete records if the topic already exists in Kafka.
   */
  public List<Change> lossesIfAdopted() {
    if (kind != DifferenceKind.ADDED) {
      return List.of();
    }
    DeclaredTopic topic = after.orElseThrow();
    Map<RetentionLimit, Long> replaced = new EnumMap<>(RetentionLimit.class);
    for (RetentionRequest request : topic.requests()) {
      replaced.merge(request.limit(), request.replacedAmount(), Math::max);
    }
    return replaced.keySet().stream()
        .map(limit -> new Change(limit, replaced.get(limit), topic.retention().amount(limit)))
        .filter(Change::keepsLess)
        .toList();
  }

  public boolean keepsLess() {
    return !losses().isEmpty();
  }
}
