package io.github.kafkak3s.core.kafka;

import java.util.Locale;

/**
 * A Kafka node's role in {@code process.roles}. Generated config lists the roles in the order of
 * these constants.
 */
public enum Role {
  /** Stores partitions and serves clients. */
  BROKER,
  /** Votes in the metadata quorum. */
  CONTROLLER;

  /** Returns the name used in {@code process.roles}: {@code broker} or {@code controller}. */
  public String configValue() {
    return name().toLowerCase(Locale.ROOT);
  }
}
