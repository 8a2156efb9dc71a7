package io.github.kafkak3s.provision.changes;

import java.util.Objects;

/** A topic, a user or a part of the cluster. Subjects are applied independently of each other. */
public final class Subject {
  public static final Subject KAFKA = new Subject("cluster", "kafka");
  public static final Subject DEFAULTS = new Subject("cluster", "defaults");
  public static final Subject TOPICS = new Subject("cluster", "topics");
  public static final Subject USERS = new Subject("cluster", "users");
  public static final Subject GROUPS = new Subject("cluster", "groups");
  public static final Subject FEATURES = new Subject("cluster", "features");
  public static final Subject QUORUM = new Subject("cluster", "quorum");
  public static final Subject REPLICAS = new Subject("cluster", "replicas");
  public static final Subject RESTORE = new Subject("cluster", "restore");

  private final String kind;
  private final String name;

  private Subject(String kind, String name) {
    this.kind = kind;
    this.name = name;
  }

  public static Subject topic(String name) {
    return new Subject("topic", name);
  }

  public static Subject user(String name) {
    return new Subject("user", name);
  }

  boolean isUser() {
    return kind.equals("user");
  }

  public String kind() {
    return kind;
  }

  public String name() {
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
