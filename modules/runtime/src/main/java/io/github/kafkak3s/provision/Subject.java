package io.github.kafkak3s.provision;

import java.util.Objects;

/** A topic, a user or a part of the cluster. Subjects are applied independently of each other. */
final class Subject {
  static final Subject KAFKA = new Subject("cluster", "kafka");
  static final Subject DEFAULTS = new Subject("cluster", "defaults");
  static final Subject TOPICS = new Subject("cluster", "topics");
  static final Subject USERS = new Subject("cluster", "users");
  static final Subject FEATURES = new Subject("cluster", "features");
  static final Subject QUORUM = new Subject("cluster", "quorum");
  static final Subject REPLICAS = new Subject("cluster", "replicas");
  static final Subject RESTORE = new Subject("cluster", "restore");

  private final String kind;
  private final String name;

  private Subject(String kind, String name) {
    this.kind = kind;
    this.name = name;
  }

  static Subject topic(String name) {
    return new Subject("topic", name);
  }

  static Subject user(String name) {
    return new Subject("user", name);
  }

  String kind() {
    return kind;
  }

  String name() {
    return name;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Subject
        && kind.equals(((Subject) other).kind)
        && name.equals(((Subject) other).name);
  }

  @Override
  public int hashCode() {
    return Objects.hash(kind, name);
  }

  @Override
  public String toString() {
    return kind + " " + name;
  }
}
