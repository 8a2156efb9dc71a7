package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.operations.status.model.DeclaredState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Reports the limits that were advised for a full disk, and are still in effect. Nothing records
 * such a limit, so its value identifies it: one more than a whole number of mebibytes or minutes.
 */
record EmergencyRetention(StatusContext context) {
  private static final long MEBIBYTE = 1L << 20;
  private static final long MINUTE_MILLIS = 60_000;

  /** Returns the value to advise for a whole amount. A size of 0 works only if it is exact. */
  static long mark(long amount) {
    return amount == 0 ? 0 : amount + 1;
  }

  private static boolean isMarked(RetentionLimit limit, long value) {
    if (limit == RetentionLimit.SIZE) {
      return value == 0 || (value > MEBIBYTE && value % MEBIBYTE == 1);
    }
    return value > MINUTE_MILLIS && value % MINUTE_MILLIS == 1;
  }

  List<Problem> findProblems() {
    List<Problem> problems = new ArrayList<>();
    new TreeMap<>(context.kafka().topics().configs()).forEach((topic, config) -> {
      TopicRetention retention = TopicRetention.KAFKA_DEFAULTS.with(config);
      for (RetentionLimit limit : List.of(RetentionLimit.SIZE, RetentionLimit.TIME)) {
        if (isMarked(limit, retention.amount(limit))) {
          problems.add(describe(topic, retention, limit));
        }
      }
    });
    return problems;
  }

  private Problem describe(String topic, TopicRetention retention, RetentionLimit limit) {
    long value = retention.amount(limit);
    boolean isDeclared = DeclaredState.of(context.committed()).topics().containsKey(topic);
    return Problem.warning(
            "Topic " + topic + " still has the retention that was advised for a full disk")
        .withEvidence(limit.property() + " is " + value + ", which keeps deleting records")
        .withHelp(
            isDeclared
                ? "undo that edit in kafka.yaml, then generate, commit and deploy"
                : "restore the previous value with kafka-configs (docs/full-disks.md)",
            retention.isCompacted()
                ? "if its cleanup.policy was compact, restore that in the same change, or Kafka keeps deleting the latest values of old keys"
                : "",
            value == 0
                ? ""
                : "to keep the limit and end this warning, set " + limit.property() + " to "
                    + (value + 1));
  }
}
