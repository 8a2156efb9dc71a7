package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.diagnostics.Checksum;
import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Derives a topic's requests to keep fewer records or replicas from its earlier declarations.
 *
 * <p>A topic that matches the output directory keeps its requests, so Git is rarely needed. An
 * edited topic is compared with the parent commits, so an edit that is undone leaves no request.
 *
 * @param generated the topics in the output directory
 * @param parents the topics of the last commit, or of both sides of a merge, by commit id. Without
 *     Git, the output directory is the only parent
 * @param isReverting whether the next commit is a revert, which requests no deletion
 */
public record TopicHistory(
    CommittedTopics generated,
    Supplier<SortedMap<String, CommittedTopics>> parents,
    BooleanSupplier isReverting) {
  /** The history of a cluster that has no bundle yet. */
  public static final TopicHistory NONE =
      new TopicHistory(CommittedTopics.NONE, TreeMap::new, () -> false);

  private static final int ID_LENGTH = 16;

  /**
   * Returns a topic's requests in the next bundle. Earlier requests are carried forward, because
   * their commits may never have been deployed.
   *
   * @param confirmations the deletions that the user confirms in this run
   */
  public List<RetentionRequest> requestsFor(
      Topic topic, TopicRetention nextDefaults, List<Confirmation> confirmations) {
    if (topic.isAbsent()) {
      return List.of();
    }
    List<RetentionRequest> requests = new ArrayList<>();
    if (generated.hasRetentionOf(topic)
        && generated.defaults().values().equals(nextDefaults.values())) {
      requests.addAll(generated.requestsOf(topic));
    } else {
      requests.addAll(requestsOfParents(topic));
      for (RetentionLimit limit : RetentionLimit.values()) {
        findReduction(topic, limit, nextDefaults)
            .filter(reduction -> !isReverting.getAsBoolean())
            .ifPresent(reduction -> addRequest(topic, reduction, requests));
      }
    }
    for (Confirmation confirmation : confirmations) {
      if (confirmation.topic().equals(topic.name())) {
        confirmation
            .lossesTo(nextDefaults.with(topic.config()))
            .forEach(loss -> addRequest(topic, loss, requests));
      }
    }
    return requests;
  }

  /** Returns whether the line of an absent topic gets the token {@link StateLine#GUARDED}. */
  public boolean isDeletionGuarded(Topic topic) {
    return generated
        .guardOfDeletion(topic)
        .or(() -> parents.get().values().stream()
            .flatMap(parent -> parent.guardOfDeletion(topic).stream())
            .reduce(Boolean::logicalOr))
        .orElseGet(this::isRemembered);
  }

  /**
   * Returns the id under which the provisioner records a topic's deletion. An existing line keeps
   * its id. The lines of earlier releases have none, because their receipts use the topic's name.
   */
  public Optional<String> deletionIdOf(Topic topic) {
    Optional<StateLine> existing = generated
        .deletionOf(topic)
        .or(() -> parents.get().values().stream()
            .flatMap(parent -> parent.deletionOf(topic).stream())
            .findFirst());
    if (existing.isPresent()) {
      return existing.get().id();
    }
    if (isReverting.getAsBoolean()) {
      return Optional.of(StateLine.REVERTED_ID);
    }
    String source = topic.name() + " " + String.join(" ", parents.get().keySet());
    return Optional.of(new Checksum().add(source).toHexAndReset().substring(0, ID_LENGTH));
  }

  private boolean isRemembered() {
    return parents.get().values().stream().anyMatch(CommittedTopics::isRemembered);
  }

  /** Returns the highest replication factor that a topic may still have, or 0 for a new topic. */
  int highestReplicationFactorOf(Topic topic) {
    if (generated.declarationsOf(topic).stream()
        .anyMatch(declared -> declared.replicationFactor().equals(topic.replicationFactor()))) {
      return generated.highestReplicationFactorOf(topic);
    }
    return parents.get().values().stream()
        .mapToInt(parent -> parent.highestReplicationFactorOf(topic))
        .max()
        .orElse(0);
  }

  /** A merge that takes the retention of one side takes only the requests of that side. */
  private List<RetentionRequest> requestsOfParents(Topic topic) {
    Collection<CommittedTopics> all = parents.get().values();
    boolean matchesNone = all.stream().noneMatch(parent -> parent.hasRetentionOf(topic));
    return all.stream()
        .filter(parent -> matchesNone || parent.hasRetentionOf(topic))
        .flatMap(parent -> parent.requestsOf(topic).stream())
        .distinct()
        .toList();
  }

  /**
   * Returns the reduction of a limit, if the topic keeps less than in every parent. If one side of
   * a merge already has the lower value, that side decides whether the value is requested.
   */
  private Optional<TopicRetention.Change> findReduction(
      Topic topic, RetentionLimit limit, TopicRetention nextDefaults) {
    long after = nextDefaults.with(topic.config()).amount(limit);
    List<TopicRetention.Change> reductions = new ArrayList<>();
    for (CommittedTopics parent : parents.get().values()) {
      for (Topic former : parent.declarationsOf(topic)) {
        // The brokers may restart with higher defaults before the provisioner changes the topic.
        long before = Math.max(
            parent.defaults().with(former.config()).amount(limit),
            nextDefaults.with(former.config()).amount(limit));
        // A removed override is a request even if the default keeps as much, because a later commit
        // may lower the default before the removal is deployed.
        boolean removesOverride = former.config().containsKey(limit.property())
            && !topic.config().containsKey(limit.property());
        if (parent.hasRetentionOf(topic) || (after >= before && !removesOverride)) {
          return Optional.empty();
        }
        reductions.add(new TopicRetention.Change(limit, before, after));
      }
    }
    return reductions.stream().max(Comparator.comparingLong(TopicRetention.Change::before));
  }

  /**
   * Adds a request in place of the requests that it covers. Its id depends on the parent commits
   * and on the earlier ids, so that repeating a change is a new request, even after a revert.
   */
  private void addRequest(
      Topic topic, TopicRetention.Change change, List<RetentionRequest> requests) {
    Checksum id = new Checksum()
        .add(topic.name() + " " + change.limit().token() + " " + change.before() + " "
            + change.after());
    requests.forEach(earlier -> id.add(earlier.id()));
    parents.get().keySet().forEach(id::add);
    RetentionRequest request = new RetentionRequest(
        change.limit(),
        change.before(),
        id.toHexAndReset().substring(0, ID_LENGTH),
        isRemembered());
    requests.removeIf(earlier -> request.covers(earlier.limit(), earlier.replacedAmount()));
    requests.add(request);
  }
}
