package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.List;

/** The messages about partitions that Kafka no longer compacts, replicates or expires. */
final class PartitionMessages {
  private PartitionMessages() {}

  static Problem notCompacted(
      StatusContext context, String pod, String partitions, String restartAdvice) {
    return Problem.warning("The log cleaner of " + pod + " has stopped compacting " + partitions
            + " after an error. The disk fills until the broker restarts")
        .withHelp(
            "correct the cause first, because the error would otherwise return. For a corrupt record, follow docs/damaged-disks.md",
            "to read the error, run " + context.kubectlCommand("logs " + pod + " -c kafka")
                + " | grep -A3 log-cleaner-thread",
            restartAdvice);
  }

  static Problem notFetched(String pod, String partitions, String restartAdvice) {
    return Problem.warning(pod + " has stopped replicating " + partitions + " after an error")
        .withPods(List.of(pod), "will not try again until it restarts or the leader changes")
        .withHelp(
            "do not stop another broker until this broker is in sync again",
            restartAdvice,
            "if the error returns after a restart, look for damaged files (docs/damaged-disks.md)");
  }

  static Problem futureTimestamps(String partitions, String listCommand) {
    return Problem.warning("Retention by time has stopped for " + partitions
            + ", because a record has a timestamp in the future")
        .withHelp(
            "correct the clock or the timestamps of the producer",
            Advice.STEP_CHRONY,
            "the limit in retention.bytes still applies. To restart retention by time, you must give up that segment and all older records")
        .withSteps(
            "find the next segment, whose file name is its first offset: " + listCommand,
            "delete the records before that offset with kafka-delete-records (docs/empty-a-topic.md, step 2). If there is no next segment yet, use the end offset");
  }
}
