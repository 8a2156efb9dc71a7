package io.github.kafkak3s.core.diagnostics;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The rules about changes that a running cluster rejects or ignores. */
public final class TransitionRules {
  private static final Set<String> IDS = new TreeSet<>();

  public static final Rule IMMUTABLE_CHANGE = rule("KK9501");
  public static final Rule CLUSTER_ID_CHANGE = rule("KK9502");
  public static final Rule NODE_ID_CHANGE = rule("KK9503");
  public static final Rule QUORUM_CHANGE = rule("KK9504");
  public static final Rule BROKER_REMOVED = rule("KK9505");
  public static final Rule STORAGE_SHRINK = rule("KK9506");
  public static final Rule PARTITIONS_DECREASED = rule("KK9507");
  public static final Rule TOPIC_DROPPED = rule("KK9509");
  public static final Rule REPLICATION_CHANGED = rule("KK9508");
  public static final Rule USER_DROPPED = rule("KK9518");
  public static final Rule SECRET_NEEDED = rule("KK9519");
  public static final Rule MIN_ISR_CHANGE_IGNORED = rule("KK9510");
  public static final Rule DIGEST_KEPT = rule("KK4016");
  public static final Rule DOWNGRADE = rule("KK9511");
  public static final Rule ROLL = rule("KK9513");
  public static final Rule SIMULTANEOUS_ROLL = rule("KK9514");
  public static final Rule NOT_RETROACTIVE = rule("KK9516");
  public static final Rule RETENTION_LOWERED = rule("KK9517");
  public static final Rule OLD_CLIENTS = rule("KK9520");
  public static final Rule PARTITIONS_INCREASED = rule("KK9521");
  public static final Rule NEVER_FORMED = rule("KK2121");
  public static final Rule REFORMAT_LEFT_ON = rule("KK2119");
  public static final Rule LISTENER_MOVED = rule("KK9512");
  public static final Rule TWO_PHASE_NEEDED = rule("KK9515");

  private TransitionRules() {}

  private static Rule rule(String id) {
    IDS.add(id);
    return RuleTable.rule(id);
  }

  /** Returns the ids of all transition rules, which users can accept individually. */
  public static List<String> ids() {
    return List.copyOf(IDS);
  }
}
