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
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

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
          if (!isInBoth
              || differ(was, now)
              || (isGuarded && !withdrawnLosses(was, now).isEmpty())) {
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
        || !was.retention().changesTo(now.retention()).isEmpty()
        || !requestedLosses(was, now).isEmpty();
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

  /** Returns the new replication factor, if the provisioner adds or removes replicas. */
  public OptionalInt changedReplicas() {
    if (kind == DifferenceKind.CHANGED) {
      DeclaredTopic now = after.orElseThrow();
      if (now.getsMissingReplicas() && now.replicas() > before.orElseThrow().replicas()) {
        return OptionalInt.of(now.replicas());
      }
    }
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

  /** Returns the changes of the declared retention, whether the topic sets or inherits it. */
  public List<Change> retentionChanges() {
    return compare((was, now) -> was.retention().changesTo(now.retention()));
  }

  private List<Change> compare(BiFunction<DeclaredTopic, DeclaredTopic, List<Change>> comparison) {
    return kind == DifferenceKind.CHANGED
        ? comparison.apply(before.orElseThrow(), after.orElseThrow())
        : List.of();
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
   * Returns the losses that new requests permit beyond {@link #losses}, for an added topic too.
   * They come from a confirmation or an intermediate commit, and occur only if the live topic has a
   * higher limit.
   */
  public List<Change> requestedLosses() {
    if (kind == DifferenceKind.ADDED) {
      return permittedLosses(after.orElseThrow().requests().stream(), after.orElseThrow());
    }
    return compare(TopicDifference::requestedLosses);
  }

  private static List<Change> requestedLosses(DeclaredTopic was, DeclaredTopic now) {
    return permittedLosses(
            now.requests().stream().filter(request -> !was.requests().contains(request)), now)
        .stream()
        .filter(loss -> loss.before() != was.retention().amount(loss.limit()))
        .filter(loss -> loss.before() != now.defaults().with(was.config()).amount(loss.limit()))
        .toList();
  }

  /** Returns the losses that only the old bundle has a request for. */
  public List<Change> withdrawnLosses() {
    return compare(TopicDifference::withdrawnLosses);
  }

  private static List<Change> withdrawnLosses(DeclaredTopic was, DeclaredTopic now) {
    return permittedLosses(
        was.requests().stream()
            .filter(old -> now.requests().stream()
                .noneMatch(request -> request.covers(old.limit(), old.replacedAmount()))),
        now);
  }

  /** Returns the largest loss that the requests permit for each limit. */
  private static List<Change> permittedLosses(
      Stream<RetentionRequest> requests, DeclaredTopic topic) {
    Map<RetentionLimit, Long> replaced = new EnumMap<>(RetentionLimit.class);
    requests.forEach(
        request -> replaced.merge(request.limit(), request.replacedAmount(), Math::max));
    return replaced.keySet().stream()
        .map(limit -> new Change(limit, replaced.get(limit), topic.retention().amount(limit)))
        .filter(Change::keepsLess)
        .toList();
  }

  public boolean keepsLess() {
    return !losses().isEmpty() || !requestedLosses().isEmpty();
  }
}
