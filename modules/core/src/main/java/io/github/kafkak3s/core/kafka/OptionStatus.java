package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.diagnostics.Fix;
import java.util.Optional;

/**
 * The result of looking up a property name in a Kafka release.
 *
 * @param status the classification
 * @param option the definition for validating values; present only for KNOWN and WITHOUT_EFFECT
 * @param message a one-line description of the problem; empty if there is none
 * @param help how to fix it; may be empty
 * @param fix an automatic removal, if removing the property loses nothing
 */
public record OptionStatus(
    Status status, Optional<KafkaOption> option, String message, String help, Optional<Fix> fix) {
  /** The classification of a property name. */
  public enum Status {
    /** The release defines the property. */
    KNOWN,
    /** Kafka does not define the property, but a plugin, config provider or authorizer reads it. */
    OUTSIDE,
    /** The release defines the property, but ignores or rejects it in KRaft mode. */
    WITHOUT_EFFECT,
    /** An earlier release defined the property. This release silently ignores it. */
    REMOVED,
    /** Only a later release defines the property. */
    LATER,
    /** The property belongs to another scope, such as topics, groups, clients or logging. */
    MISPLACED,
    /** No known release defines the property. */
    UNKNOWN
  }

  /** Returns whether Kafka or a plugin reads the property. */
  public boolean isReadByKafkaOrPlugin() {
    return status == Status.KNOWN || status == Status.OUTSIDE;
  }

  static OptionStatus defined(KafkaOption option) {
    return new OptionStatus(Status.KNOWN, Optional.of(option), "", "", Optional.empty());
  }

  static OptionStatus readByPlugin() {
    return new OptionStatus(Status.OUTSIDE, Optional.empty(), "", "", Optional.empty());
  }

  static OptionStatus of(Status status, String message, String help) {
    return new OptionStatus(status, Optional.empty(), message, help, Optional.empty());
  }
}
