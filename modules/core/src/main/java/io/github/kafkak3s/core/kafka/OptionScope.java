package io.github.kafkak3s.core.kafka;

/** The scope of a Kafka config property. */
public enum OptionScope {
  /** Broker and controller properties, set in a node's properties file. */
  BROKER("Kafka nodes"),
  /** Topic properties, set when a topic is created or altered. */
  TOPIC("topics"),
  /** Properties of consumer, share and streams groups, available since Kafka 4.0. */
  GROUP("groups");

  private final String owners;

  OptionScope(String owners) {
    this.owners = owners;
  }

  /**
   * Returns the scope's name for messages: {@code Kafka nodes}, {@code topics} or {@code groups}.
   */
  public String displayName() {
    return owners;
  }
}
