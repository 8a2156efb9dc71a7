package io.github.kafkak3s.operations.status.diagnosis;

import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;

/**
 * The checks of the diagnosis, and the one place that states which problem explains which. Causes
 * come before their consequences: problems are reported in this order, and each check names the
 * earlier problems that make its own redundant.
 */
enum Check {
  DEPLOYMENT(ExplainedBy.NOTHING),
  FINALIZERS(ExplainedBy.NOTHING),
  /** No other problem causes it, and no other repair ends it. */
  REJECTED_WRITES(ExplainedBy.NOTHING),
  KUBERNETES_NODES(ExplainedBy.NOTHING),
  DNS(ExplainedBy.NOTHING),
  POLICIES_BETWEEN_PODS(ExplainedBy.NOTHING),
  /** Skipped if a NetworkPolicy explains the failed probes. */
  POD_NETWORK(ExplainedBy.NOTHING),
  STOPPED_BY_CLOCK(ExplainedBy.NOTHING),
  FAILING_DISKS(ExplainedBy.NOTHING),
  /** Skips the pods whose disk fails. */
  REPORTED_DAMAGE(ExplainedBy.NOTHING),
  LOGGED_DAMAGE(ExplainedBy.NOTHING),
  CERTIFICATE_ERRORS(ExplainedBy.NOTHING),
  CLIENT_CONNECTION(ExplainedBy.SAME_RULE),
  MISSING_VOTERS(ExplainedBy.NOTHING),
  LOST_DISKS(ExplainedBy.NOTHING),
  HELD_BROKERS(ExplainedBy.NOTHING),
  HUNG_DISKS(ExplainedBy.NOTHING),
  /** Skips the pods that have an earlier error, such as a failing disk. */
  FAILED_FETCHERS(ExplainedBy.NOTHING),
  MISSING_PODS(ExplainedBy.NOTHING),
  /** Skips the pods for which an earlier check has found a problem that is as severe. */
  KAFKA_PODS(ExplainedBy.NOTHING),
  SERVICES(ExplainedBy.NOTHING),
  HELD_UPDATES(ExplainedBy.NOTHING),
  RESTARTER(ExplainedBy.NOTHING),
  UPDATES_IN_PROGRESS(ExplainedBy.ANY_AS_SEVERE),
  /** Skips the differences that an earlier problem mentions. */
  DRIFT(ExplainedBy.REPORTED_DRIFT),

  REPEATED_WARNINGS(ExplainedBy.ANY_AS_SEVERE),
  /** Skips the pods that have an earlier warning or error, such as a broken link. */
  FENCED_BROKERS(ExplainedBy.NOTHING),
  QUORUM_AND_PARTITIONS(ExplainedBy.NOTHING),
  OUT_OF_SYNC_BROKERS(ExplainedBy.ANY_AS_SEVERE),
  /** A restore, or a cluster that waits for one, explains why topics are missing. */
  RESTORE(ExplainedBy.NOTHING),
  PROVISIONER(ExplainedBy.ANY_AS_SEVERE),
  PROVISIONER_PASSES(ExplainedBy.ANY_AS_SEVERE),
  TOPICS_AND_USERS(ExplainedBy.NOTHING),
  PROVISIONING_PROGRESS(ExplainedBy.ANY_AS_SEVERE),
  CLOCK_OFFSETS(ExplainedBy.NOTHING),
  TRUNCATIONS(ExplainedBy.NOTHING),
  LOST_RECORDS(ExplainedBy.NOTHING),
  BACKUPS(ExplainedBy.NOTHING),
  BLOCKED_CLIENTS(ExplainedBy.NOTHING),
  REJECTED_CLIENTS(ExplainedBy.NOTHING),
  REJECTED_TIMESTAMPS(ExplainedBy.NOTHING),
  /**
   * Less certain than the earlier causes, so it precedes only the problems that have
   * {@code Trait.FOLLOWS_CPU_SHORTAGE}.
   */
  CPU_SHORTAGE(ExplainedBy.NOTHING),
  /** Precedes only the problems that are not errors, because it explains no outage. */
  DISK_BOTTLENECK(ExplainedBy.NOTHING),
  SLOW_RESPONSE(ExplainedBy.ANY_AS_SEVERE),
  OTHER_DEPLOYMENTS(ExplainedBy.ANY_AS_SEVERE),
  /** Comes late, so that a crash in the past hides no current problem. */
  RECENT_CRASHES(ExplainedBy.NOTHING),
  /** Comes late, so that a lasting warning about a disk hides no other problem. */
  CAPACITY(ExplainedBy.NOTHING),
  SLOW_DISKS(ExplainedBy.NOTHING),
  FAILED_CLEANERS(ExplainedBy.NOTHING),
  FUTURE_TIMESTAMPS(ExplainedBy.NOTHING),
  DECLARED_VOLUMES(ExplainedBy.NOTHING),
  PVC_TEMPLATES(ExplainedBy.NOTHING),
  WAITING_UPDATE(ExplainedBy.NOTHING),
  UNAPPLIED_CHANGES(ExplainedBy.NOTHING),
  EXCESS_ACCESS(ExplainedBy.NOTHING),
  CERTIFICATE_WARNINGS(ExplainedBy.SAME_RULE),
  FRAGILE_TOPICS(ExplainedBy.NOTHING),
  MISSED_HOOKS(ExplainedBy.NOTHING),
  /** Comes after every possible cause, and so hides none. */
  FAILING_TASKS(ExplainedBy.NOTHING),
  OPEN_BOOTSTRAP(ExplainedBy.NOTHING),
  FORGOTTEN_STEPS(ExplainedBy.NOTHING),
  INTERNAL_TOPICS(ExplainedBy.NOTHING),
  FEATURES(ExplainedBy.NOTHING),
  SURVIVING_DISKS(ExplainedBy.NOTHING),
  CORRECTIONS(ExplainedBy.NOTHING),
  FREQUENT_SYNCS(ExplainedBy.NOTHING),
  SEGMENT_SIZES(ExplainedBy.NOTHING),
  UNDECLARED_TOPICS(ExplainedBy.NOTHING),
  UNDECLARED_USERS(ExplainedBy.NOTHING);

  private enum ExplainedBy {
    NOTHING,
    SAME_RULE,
    ANY_AS_SEVERE,
    REPORTED_DRIFT
  }

  private final ExplainedBy explainedBy;

  Check(ExplainedBy explainedBy) {
    this.explainedBy = explainedBy;
  }

  /** Returns whether a problem of an earlier check explains a problem of this check. */
  boolean explains(Problem earlier, Problem own) {
    return switch (explainedBy) {
      case NOTHING -> false;
      case SAME_RULE -> !own.rule().isEmpty() && earlier.rule().equals(own.rule());
      case ANY_AS_SEVERE -> earlier.isAsSevereAs(own.severity());
      case REPORTED_DRIFT -> earlier.hasTrait(Trait.REPORTS_DRIFT);
    };
  }

  /**
   * Returns whether the problems of this check are reported before a problem of an earlier check.
   */
  boolean precedes(Problem earlier) {
    if (this == DISK_BOTTLENECK) {
      return !earlier.isError();
    }
    return this == CPU_SHORTAGE && earlier.hasTrait(Trait.FOLLOWS_CPU_SHORTAGE);
  }
}
