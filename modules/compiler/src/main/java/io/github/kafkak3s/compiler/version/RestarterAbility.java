package io.github.kafkak3s.compiler.version;

import io.github.kafkak3s.manifests.nodes.RenewalRestarts;
import java.util.Set;

/** The actions of {@code restarter.jar}, which the variables of its container turn on. */
public enum RestarterAbility {
  REPLACE_PODS("evict or delete outdated Kafka pods"),
  RESTART_AFTER_RENEWAL(
      "read Kafka's public certificates, and after a renewal evict the pods that have no agent"),
  DELETE_STUCK_JOBS("delete backup Jobs that cannot start");

  /** The variable with the label selector of the backup Jobs. */
  public static final String JOB_SELECTOR = "JOB_SELECTOR";

  private final String text;

  RestarterAbility(String text) {
    this.text = text;
  }

  /** Returns a verb phrase to follow "can". */
  public String text() {
    return text;
  }

  /**
   * Returns whether a restarter has this ability.
   *
   * @param variables the names of its container's environment variables
   * @param updatesPods whether it updates a StatefulSet, instead of only watching backup Jobs
   */
  public boolean isEnabled(Set<String> variables, boolean updatesPods) {
    return switch (this) {
      case REPLACE_PODS -> updatesPods;
      case RESTART_AFTER_RENEWAL -> variables.contains(RenewalRestarts.VARIABLE);
      case DELETE_STUCK_JOBS -> variables.contains(JOB_SELECTOR);
    };
  }
}
