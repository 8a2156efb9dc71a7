package io.github.kafkak3s.program.retention;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;

import io.github.kafkak3s.program.retention.Decision.Outcome;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides the retention of a topic, for the provisioner and for a restore. The decision is a pure
 * function.
 *
 * <p>Each {@link Limit} gets the larger of its declared and its live amount, unless a request
 * allows the smaller one. This also decides the cleanup policy: {@code delete} keeps every value of
 * a key, and {@code compact} keeps records of any age, so the larger amounts of both delete
 * nothing.
 */
public final class RetentionRules {
  /** A topic that stays tiered keeps its local limits, or it would fill the disks. */
  private static final List<String> TIERED_PROPERTIES = List.of(
      Limit.REMOTE.property(),
      "local.retention.ms",
      "local.retention.bytes",
      "remote.log.copy.disable");

  private final TopicFacts topic;
  private final BrokerDefaults defaults;

  /** The live overrides, without a restore's suspension. */
  private final Map<String, String> current;

  /** The properties that stay suspended in this pass. */
  private final Set<String> suspended;

  private RetentionRules(TopicFacts topic, BrokerDefaults defaults) {
    this.topic = topic;
    this.defaults = defaults;
    this.current = topic.suspension.undo(topic.live);
    boolean resumes = topic.suspension.mayEnd() && !topic.isPaused;
    this.suspended = resumes ? Set.of() : topic.suspension.propertiesIn(topic.live);
  }

  /**
   * Returns the decision if it does not depend on the brokers' defaults, because nothing differs.
   */
  public static Optional<Decision> decideIfUnchanged(TopicFacts topic) {
    if (!Limit.settingsIn(topic.declared).equals(Limit.settingsIn(topic.live))) {
      return Optional.empty();
    }
    return Optional.of(
        topic.isPaused
            ? new Decision(Outcome.PAUSED, topic.live)
            : new Decision(Outcome.APPLY, topic.declared));
  }

  public static Decision decide(TopicFacts topic, BrokerDefaults defaults) {
    return decideIfUnchanged(topic).orElseGet(() -> new RetentionRules(topic, defaults).decide());
  }

  private Decision decide() {
    Map<String, String> wanted = new TreeMap<>(topic.declared);
    boolean keepsCompaction = hasUndeclaredCompaction();
    if (keepsCompaction) {
      copy(List.of(CLEANUP_POLICY_CONFIG), current, wanted);
    }
    Set<Limit> held = unrequestedLosses(wanted);
    // A held policy can activate a limit that the inherited policy would have left unused.
    held.addAll(unrequestedLosses(keepCurrent(held, wanted)));
    Map<String, String> permitted = keepCurrent(held, wanted);
    Map<String, String> config = new TreeMap<>(permitted);
    copy(suspended, topic.live, config);
    if (topic.isPaused) {
      config = protectivePart(config);
    }
    Optional<String> broker = findBrokerThatWouldDelete(config);
    if (broker.isPresent()) {
      config = partThatIsSafeOnEveryBroker(config);
    }

    Map<Limit, Long> kept = amountsAboveDeclared(permitted);
    boolean staysSuspended = !topic.suspension.mayEnd()
        && kept.keySet().stream()
            .map(Limit::property)
            .anyMatch(topic.suspension.propertiesIn(config)::contains);
    Outcome outcome = Outcome.APPLY;
    if (topic.isPaused) {
      outcome = Outcome.PAUSED;
    } else if (keepsCompaction) {
      outcome = Outcome.KEEP_COMPACTION;
    } else if (!held.isEmpty()) {
      outcome = Outcome.HOLD;
    } else if (broker.isPresent()) {
      outcome = Outcome.WAIT;
    } else if (staysSuspended) {
      outcome = Outcome.SUSPENDED;
    }
    return new Decision(outcome, config, kept, broker, staysSuspended);
  }

  private Map<Limit, Long> amountsAboveDeclared(Map<String, String> permitted) {
    Map<Limit, Long> amounts = new EnumMap<>(Limit.class);
    for (Limit limit : Limit.values()) {
      boolean isPostponed = suspended.contains(limit.property()) && lowers(limit, permitted);
      if (isPostponed || amount(limit, permitted) > amount(limit, topic.declared)) {
        amounts.put(
            limit, Math.max(amount(limit, permitted), defaults.largestAmount(limit, current)));
      }
    }
    return amounts;
  }

  /** Kafka Connect and Kafka Streams create compacted topics, and need them even while empty. */
  private boolean hasUndeclaredCompaction() {
    if (topic.declared.containsKey(CLEANUP_POLICY_CONFIG)
        || isEnforced(Limit.VERSIONS, topic.declared)
        || !isEnforced(Limit.VERSIONS, current)
        || isEnforced(Limit.VERSIONS, topic.lastDeclared)) {
      return false;
    }
    Set<Limit> lowered = limitsWhere(limit -> lowers(limit, topic.declared));
    return lowered.isEmpty() || !lowered.stream().allMatch(this::isRequested);
  }

  private Set<Limit> unrequestedLosses(Map<String, String> config) {
    return limitsWhere(limit -> lowers(limit, config) && !mayLower(limit));
  }

  private boolean lowers(Limit limit, Map<String, String> config) {
    Map<String, String> running = defaults.strictestRunning(limit, current);
    long live = limit.amount(current, running);
    long next = amount(limit, config);
    // Compare on equal defaults, because a lowered default is not the provisioner's change.
    return next < live && (limit.amount(config, running) < live || next < amount(limit, current));
  }

  private boolean mayLower(Limit limit) {
    if (limit.isCompaction() && !isEnforced(limit, topic.declared)) {
      return false; // A request from a skipped commit does not cover an application's compaction.
    }
    return isRequested(limit) || (topic.isEmpty && !topic.isPaused);
  }

  private boolean isRequested(Limit limit) {
    long live = limit.amount(current, defaults.strictestRunning(limit, current));
    return !topic.isPaused && live <= topic.requests.getOrDefault(limit, -1L);
  }

  /**
   * Returns the wanted overrides with the current amounts of the given limits. An inherited amount
   * becomes an override, so that a lower default cannot end the hold.
   */
  private Map<String, String> keepCurrent(Set<Limit> limits, Map<String, String> wanted) {
    Map<String, String> config = new TreeMap<>(wanted);
    for (Limit limit : limits) {
      long amount = defaults.largestAmount(limit, current);
      if (limit == Limit.REMOTE) {
        copy(TIERED_PROPERTIES, current, config);
      } else if (amount != Limit.UNLIMITED || !limit.isCompaction()) {
        config.put(limit.property(), Limit.formatAmount(amount));
      } else if (isEnforced(Limit.TIME, wanted)) {
        config.put(CLEANUP_POLICY_CONFIG, "delete");
      } else {
        config.putAll(Limit.KEEP_EVERYTHING);
      }
    }
    boolean holdsExpiry = limits.contains(Limit.TIME) || limits.contains(Limit.SIZE);
    if (holdsExpiry && isEnforced(Limit.VERSIONS, config) && !isEnforced(Limit.TIME, current)) {
      // Both sides compact. Kafka Connect rejects "compact,delete", even without limits.
      config.put(CLEANUP_POLICY_CONFIG, "compact");
      copy(List.of(Limit.TIME.property(), Limit.SIZE.property()), wanted, config);
    }
    return config;
  }

  /**
   * Returns the overrides for a paused provisioner. A manual change, such as a lower retention for
   * a full disk, stays until a commit raises that limit.
   */
  private Map<String, String> protectivePart(Map<String, String> permitted) {
    Map<String, String> config = new TreeMap<>(topic.live);
    Set<Limit> raised = limitsWhere(limit ->
        limit != Limit.REMOTE && amount(limit, topic.declared) > amount(limit, topic.lastDeclared));
    raised.forEach(limit -> copy(List.of(limit.property()), permitted, config));
    if (raised.stream().anyMatch(limit -> amount(limit, config) < amount(limit, permitted))) {
      // The increase needs another policy, which must not activate a lower limit.
      copy(List.of(CLEANUP_POLICY_CONFIG), permitted, config);
      limitsWhere(limit -> amount(limit, config) < amount(limit, topic.live))
          .forEach(limit -> copy(List.of(limit.property()), permitted, config));
    }
    return config;
  }

  /** Finds a broker on which the topic would keep less than now, and also less than intended. */
  private Optional<String> findBrokerThatWouldDelete(Map<String, String> config) {
    return defaults.byBroker().keySet().stream()
        .filter(id -> keepsTooLittle(config, config, defaults.byBroker().get(id)))
        .findFirst();
  }

  private boolean keepsTooLittle(
      Map<String, String> config, Map<String, String> goal, Map<String, String> inherited) {
    return Stream.of(Limit.values())
        .anyMatch(limit -> limit.amount(config, inherited)
            < Math.min(limit.amount(topic.live, inherited), amount(limit, goal)));
  }

  private Map<String, String> partThatIsSafeOnEveryBroker(Map<String, String> goal) {
    Map<String, String> config = new TreeMap<>(goal);
    copy(Limit.PROPERTIES, topic.live, config);
    for (String name : Limit.PROPERTIES) {
      copy(List.of(name), goal, config);
      if (!unrequestedLosses(config).isEmpty()
          || Stream.concat(Stream.of(defaults.declared()), defaults.byBroker().values().stream())
              .anyMatch(inherited -> keepsTooLittle(config, goal, inherited))) {
        copy(List.of(name), topic.live, config);
      }
    }
    return config;
  }

  private long amount(Limit limit, Map<String, String> config) {
    return limit.amount(config, defaults.declared());
  }

  private boolean isEnforced(Limit limit, Map<String, String> config) {
    return limit.isEnforced(config, defaults.declared());
  }

  private static Set<Limit> limitsWhere(Predicate<Limit> condition) {
    Set<Limit> limits = EnumSet.allOf(Limit.class);
    limits.removeIf(condition.negate());
    return limits;
  }

  private static void copy(
      Collection<String> names, Map<String, String> source, Map<String, String> target) {
    names.forEach(name -> target.compute(name, (key, old) -> source.get(key)));
  }
}
