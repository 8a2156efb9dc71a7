package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.transition.DifferenceKind;
import java.util.List;
import java.util.Optional;

/**
 * The effects of a deployment on one subject, such as a topic or a user.
 *
 * @param name the name of the subject; empty if a cluster has only one such subject
 */
public record Change(
    Section section, Action action, Subject subject, Optional<String> name, List<Detail> details) {
  /** The sections of a plan, in the order in which they are shown. */
  public enum Section {
    DELETES_RECORDS("Deletes records"),
    GUARANTEES("Weakens guarantees"),
    ACCESS("Access"),
    TOPICS("Topics"),
    GROUPS("Groups"),
    CLUSTER("Cluster"),
    BACKUPS("Backups"),
    SECRETS("Required Secrets"),
    OBJECTS("Other Kubernetes objects");

    private final String title;

    Section(String title) {
      this.title = title;
    }

    public String title() {
      return title;
    }

    /** Returns whether the section is shown as a warning, and never shortened. */
    boolean isWarning() {
      return this == DELETES_RECORDS || this == GUARANTEES;
    }
  }

  /** Whether the subject is added, changed or deleted. */
  public enum Action {
    ADD("+"),
    CHANGE("~"),
    DELETE("-");

    private final String sign;

    Action(String sign) {
      this.sign = sign;
    }

    static Action of(boolean existsBefore, boolean existsAfter) {
      if (!existsBefore) {
        return ADD;
      }
      return existsAfter ? CHANGE : DELETE;
    }

    static Action of(DifferenceKind kind) {
      return switch (kind) {
        case ADDED -> ADD;
        case DELETED -> DELETE;
        case CHANGED, UNDECLARED, FORGOTTEN -> CHANGE;
      };
    }

    public String sign() {
      return sign;
    }
  }

  /** The kinds of subjects. */
  public enum Subject {
    TOPIC("topic"),
    UNDECLARED_TOPICS("undeclared topics"),
    GROUP("group"),
    USER("user"),
    DEFAULT_QUOTAS("default quotas"),
    UNDECLARED_USERS("undeclared users"),
    CLUSTER("cluster"),
    NODE("Kafka node"),
    STATEFUL_SET("StatefulSet"),
    VOLUME("volume"),
    PROGRAM("program"),
    PROVISIONER("provisioner"),
    RESTARTER("restarter"),
    BACKUPS("backups"),
    RESTORE("restore"),
    SECRET("Secret"),
    OBJECT("object"),
    FILE("file");

    private final String label;

    Subject(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  public Change {
    details = List.copyOf(details);
  }

  static Change named(
      Section section, Action action, Subject subject, String name, List<Detail> details) {
    return new Change(section, action, subject, Optional.of(name), details);
  }

  static Change unnamed(Section section, Action action, Subject subject, List<Detail> details) {
    return new Change(section, action, subject, Optional.empty(), details);
  }

  /** Returns the subject with its name, such as {@code topic orders}. */
  public String title() {
    if (subject == Subject.OBJECT) {
      return name.orElseThrow();
    }
    return subject.label() + name.map(each -> " " + each).orElse("");
  }
}
