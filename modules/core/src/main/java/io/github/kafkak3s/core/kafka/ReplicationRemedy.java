package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.diagnostics.Fix;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * Chooses the advice for a finding about a replication factor or a minimum ISR, for every source of
 * these settings.
 *
 * <p>Settings are sound if two replicas must acknowledge a write, and one more replica may be down.
 * The remedy gets there by adding replicas. It lowers a value only if there are too few brokers,
 * and the help then states the cost.
 *
 * @param topics the kinds of topics to change
 * @param brokers the number of brokers that can hold replicas
 * @param areBrokersVoters whether every broker is also a voter of a quorum that cannot grow
 */
public record ReplicationRemedy(
    ReplicationSource source,
    List<ReplicationProperties> topics,
    long brokers,
    boolean areBrokersVoters) {
  private static final int SOUND_MIN_ISR = 2;
  private static final int SOUND_FACTOR = SOUND_MIN_ISR + 1;
  private static final String QUORUM_WARNING =
      ". Warning: the brokers are also controllers, and a running static quorum cannot get more voters (KK2103). Run each new broker with only the broker role, in a separate StatefulSet or node pool";

  public ReplicationRemedy(
      ReplicationSource source, List<ReplicationProperties> topics, long brokers) {
    this(source, topics, brokers, false);
  }

  /**
   * Returns the remedy for a cluster whose brokers may all be voters of a static quorum. That makes
   * no difference for kafka.yaml, because the compiler scales the quorum safely.
   */
  public ReplicationRemedy withBrokersAsVoters(boolean areVoters) {
    return new ReplicationRemedy(source, topics, brokers, areVoters && !source.hasProvisioner());
  }

  /**
   * Returns the remedy for a cluster that may have more brokers than are known. Such a cluster is
   * assumed to have enough brokers for its replication factors, and at least three.
   */
  public static ReplicationRemedy of(
      ReplicationSource source,
      List<ReplicationProperties> topics,
      int knownBrokers,
      boolean hasAllBrokers) {
    if (hasAllBrokers && knownBrokers > 0) {
      return new ReplicationRemedy(source, topics, knownBrokers);
    }
    long assumed = topics.stream()
        .mapToLong(each -> each.values().factor())
        .reduce(Math.max(knownBrokers, SOUND_FACTOR), Math::max);
    return new ReplicationRemedy(source, topics, assumed);
  }

  /**
   * Returns the remedy for the given replication factor properties, and for those that share a
   * minimum ISR with them. Two brokers have no sound settings, so their remedy is never limited.
   */
  public ReplicationRemedy limitedTo(Collection<String> factorNames) {
    if (brokers == 2) {
      return this;
    }
    List<String> minimums = topics.stream()
        .filter(each -> factorNames.contains(each.factorName()))
        .map(ReplicationProperties::minIsrName)
        .toList();
    return new ReplicationRemedy(
        source,
        topics.stream().filter(each -> minimums.contains(each.minIsrName())).toList(),
        brokers,
        areBrokersVoters);
  }

  /** Returns the help text that makes the settings sound. */
  public String help() {
    ReplicationEdit edit = editFor(brokers);
    boolean weakens = edit.describeLostDurability().isPresent();
    String warning = areBrokersVoters ? QUORUM_WARNING : "";
    if (brokers == 2) {
      ReplicationEdit withThree = editFor(SOUND_FACTOR);
      return "run a third broker"
          + (withThree.isEmpty() ? "" : ". Then " + withThree.describe())
          + (weakens ? ". To stay with two brokers, " + edit.describe() : "") + warning;
    }
    if (!weakens) {
      return edit.describe();
    }
    return "%s. To avoid lowering a value, run %s brokers%s"
        .formatted(edit.describe(), editFor(Long.MAX_VALUE).requiredBrokers(), warning);
  }

  /**
   * Returns the help text for sound settings that also meet a requirement, or empty if the existing
   * brokers allow none. The settings keep the minimum ISR if possible, and have the fewest
   * replicas.
   */
  public Optional<String> helpToMeet(Predicate<ReplicaSettings> requirement) {
    Map<ReplicationProperties, ReplicaSettings> targets = new LinkedHashMap<>();
    for (ReplicationProperties each : topics) {
      Optional<ReplicaSettings> target =
          findSettings(nearestSound(each.values(), brokers), requirement);
      if (target.isEmpty()) {
        return Optional.empty();
      }
      targets.put(each, target.get());
    }
    ReplicationEdit edit = new ReplicationEdit(source, targets);
    return edit.isEmpty() ? Optional.empty() : Optional.of(edit.describe());
  }

  /**
   * Returns the help text for a minimum ISR that differs between Kafka nodes. It keeps the higher
   * value if the brokers allow that.
   */
  public String helpToAlignMinIsr(long otherMinIsr) {
    return edit(values -> nearestSound(
            new ReplicaSettings(values.factor(), Math.max(values.minIsr(), otherMinIsr)), brokers))
        .describe();
  }

  /** Returns the automatic fix, if the whole remedy is to lower the given minimum ISR by one. */
  public Optional<Fix> fix(String minIsrName) {
    boolean isDecrement = brokers >= SOUND_FACTOR
        && topics.stream()
            .allMatch(each -> each.values().equals(new ReplicaSettings(brokers, brokers)));
    return isDecrement ? Optional.of(new Fix.Decrement(minIsrName)) : Optional.empty();
  }

  private Optional<ReplicaSettings> findSettings(
      ReplicaSettings start, Predicate<ReplicaSettings> requirement) {
    // Prefer a higher minimum to a lower one, because it weakens no record.
    LongStream higher = LongStream.range(Math.max(start.minIsr(), SOUND_MIN_ISR), brokers);
    LongStream lower =
        LongStream.iterate(start.minIsr() - 1, each -> each >= SOUND_MIN_ISR, each -> each - 1);
    for (long minIsr : LongStream.concat(higher, lower).toArray()) {
      for (long factor = Math.max(start.factor(), minIsr + 1); factor <= brokers; factor++) {
        ReplicaSettings candidate = new ReplicaSettings(factor, minIsr);
        if (requirement.test(candidate)) {
          return Optional.of(candidate);
        }
      }
    }
    return Optional.empty();
  }

  private ReplicationEdit editFor(long availableBrokers) {
    return edit(values -> nearestSound(values, availableBrokers));
  }

  private ReplicationEdit edit(UnaryOperator<ReplicaSettings> change) {
    Map<ReplicationProperties, ReplicaSettings> targets = new LinkedHashMap<>();
    topics.forEach(each -> targets.put(each, change.apply(each.values())));
    return new ReplicationEdit(source, targets);
  }

  /** Raises the values until they are sound, and caps them at what the brokers allow. */
  private static ReplicaSettings nearestSound(ReplicaSettings values, long brokers) {
    long minIsr = Math.min(Math.max(values.minIsr(), SOUND_MIN_ISR), Math.max(1, brokers - 1));
    long factor = Math.min(Math.max(values.factor(), minIsr + 1), brokers);
    return new ReplicaSettings(factor, values.minIsr() == 0 ? 0 : minIsr);
  }
}
