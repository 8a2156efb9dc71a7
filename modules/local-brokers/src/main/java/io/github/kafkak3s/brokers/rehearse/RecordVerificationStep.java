package io.github.kafkak3s.brokers.rehearse;

import static io.github.kafkak3s.lint.report.NumberFormat.formatSeconds;

import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rehearsal step that stops the producer, reads every partition and counts the acknowledged
 * records that are missing.
 *
 * @param isDiskStepEnabled whether a later step destroys more disks than the cluster tolerates
 */
record RecordVerificationStep(
    RehearsalContext context, DiskLossSimulator disks, boolean isDiskStepEnabled)
    implements StepRunner {
  private static final long TIMEOUT = 30_000;

  @Override
  public Result run() throws RehearsalTimeoutException, LocalException, InterruptedException {
    List<String> details = new ArrayList<>();
    context.reportProgress(Step.VERIFY, "stopping the producer and reading all records");
    if (!readAllPartitions(context, details)) {
      return new Result(false, "the acknowledged records could not be read", details);
    }
    Map<String, Integer> lost = context.ledger().lostRecordsByPartition();
    lost.forEach((partition, count) ->
        details.add("%s acknowledged records of %s are missing".formatted(count, partition)));
    Rehearsal.Traffic traffic = context.ledger().trafficStatistics(context.now());
    String figure = "%s of %s acknowledged records can be read"
        .formatted(traffic.acknowledged() - traffic.lost(), traffic.acknowledged());
    context
        .predictions()
        .add(new Prediction(
            Capability.DURABILITY,
            "the whole rehearsal",
            List.of(),
            Optional.of(Guarantees.NO_RECORD_LOSS),
            disks.predictRecordsSurvive(),
            Optional.of(lost.isEmpty()),
            figure));
    context.predictions().addAll(disks.predictions(lost.isEmpty(), figure, isDiskStepEnabled));
    return new Result(details.isEmpty(), figure, details);
  }

  /**
   * Stops the producer, reads every partition and stores the records found in the ledger.
   *
   * @param details receives a message for each problem, such as an unreadable partition
   * @return whether the client requests succeeded
   */
  static boolean readAllPartitions(RehearsalContext context, List<String> details)
      throws RehearsalTimeoutException, LocalException, InterruptedException {
    try {
      String waiting = context.sendAndAwaitResponse(TIMEOUT, "stop").get(0).get(0);
      if (!waiting.equals("0")) {
        details.add(waiting + " records were still waiting for an acknowledgement after "
            + formatSeconds(TIMEOUT));
      }
      for (List<String> row : context.sendAndAwaitResponse(TIMEOUT, "verify")) {
        context.ledger().recordFullRead(row.get(0), row.get(1));
        if (!row.get(2).isEmpty()) {
          details.add(row.get(0) + " could not be read to the end: " + row.get(2));
        }
      }
      return true;
    } catch (RehearsalClients.RequestFailedException e) {
      details.add("the records could not be read: " + e.getMessage());
      return false;
    }
  }
}
