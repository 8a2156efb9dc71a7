package io.github.kafkak3s.program.retention;

import java.util.Map;
import java.util.Optional;

/** The config overrides that a topic gets now, and the reason if they are not the declared ones. */
public final class Decision {
  /** The reasons for a decision. */
  public enum Outcome {
    /** Nothing is left to decide. */
    APPLY,
    /** A declared setting would delete records without a request. */
    HOLD,
    /** An application or a person has enabled compaction, and kafka.yaml has no policy. */
    KEEP_COMPACTION,
    /** A setting can be applied once all brokers run with the declared defaults. */
    WAIT,
    /** A requested reduction is applied once {@code restore} is removed. */
    SUSPENDED,
    /** Only a commit that keeps more is applied. */
    PAUSED
  }

  private final Outcome outcome;
  private final Map<String, String> config;
  private final Map<Limit, Long> keptAmounts;
  private final Optional<String> awaitedBroker;
  private final boolean staysSuspended;

  Decision(Outcome outcome, Map<String, String> config) {
    this(outcome, config, Map.of(), Optional.empty(), false);
  }

  Decision(
      Outcome outcome,
      Map<String, String> config,
      Map<Limit, Long> keptAmounts,
      Optional<String> awaitedBroker,
      boolean staysSuspended) {
    this.outcome = outcome;
    this.config = config;
    this.keptAmounts = keptAmounts;
    this.awaitedBroker = awaitedBroker;
    this.staysSuspended = staysSuspended;
  }

  public Outcome outcome() {
    return outcome;
  }

  public Map<String, String> config() {
    return config;
  }

  /**
   * Returns the limits that stay higher than declared, with the amount that a request must name.
   */
  public Map<Limit, Long> keptAmounts() {
    return keptAmounts;
  }

  /** Returns the id of a broker whose defaults postpone a part of the change. */
  public Optional<String> awaitedBroker() {
    return awaitedBroker;
  }

  /** Returns whether a kept amount cannot be lowered before {@code restore} is removed. */
  public boolean staysSuspended() {
    return staysSuspended;
  }

  /** Returns whether no part of the change waits for a broker or for the end of a pause. */
  public boolean isFinal() {
    return outcome != Outcome.PAUSED && awaitedBroker.isEmpty();
  }
}
