package io.github.kafkak3s.lint.scope;

/** The relation of an object to Kafka, from the closest to none. */
public enum Relation {
  /**
   * Kafka's nodes, tools and custom resources, the servers that Kafka calls, and the objects that
   * they use.
   */
  KAFKA,
  /** Only the object's name or location suggests that it is meant for Kafka. */
  PRESUMED,
  /** The ZooKeeper that Kafka connects to, and its objects. */
  ZOOKEEPER,
  /** An application that connects to Kafka, and its objects. */
  CLIENT,
  /** Out of scope. */
  NONE;

  Relation closer(Relation other) {
    return compareTo(other) <= 0 ? this : other;
  }
}
