package io.github.kafkak3s.program.retention;

import java.util.EnumMap;
import java.util.Map;

/** The declared, live and remembered state of one topic, as input for {@link RetentionRules}. */
public final class TopicFacts {
  final Map<String, String> declared;
  final Map<String, String> live;
  final Map<Limit, Long> requests = new EnumMap<>(Limit.class);
  Map<String, String> lastDeclared = Map.of();
  Suspension suspension = Suspension.NONE;
  boolean isEmpty;
  boolean isPaused;

  /** Describes a topic that has records, by its declared and its live config overrides. */
  public TopicFacts(Map<String, String> declared, Map<String, String> live) {
    this.declared = declared;
    this.live = live;
  }

  /** Adds an open request, which allows lowering a limit that is at most the given amount. */
  public TopicFacts request(Limit limit, long replacedAmount) {
    requests.merge(limit, replacedAmount, Math::max);
    return this;
  }

  /** Sets the retention overrides that were declared when a decision was last carried out. */
  public TopicFacts lastDeclared(Map<String, String> overrides) {
    lastDeclared = overrides;
    return this;
  }

  public TopicFacts suspension(Suspension value) {
    suspension = value;
    return this;
  }

  public TopicFacts empty(boolean value) {
    isEmpty = value;
    return this;
  }

  public TopicFacts paused(boolean value) {
    isPaused = value;
    return this;
  }
}
