package io.github.kafkak3s.brokers.rehearse;

import static java.lang.Long.parseLong;

/**
 * Parses the event lines that {@code local.child.ClientTraffic} and {@code ClusterWatch} print.
 * Other lines are ignored.
 */
record ClientEventParser(RecordLedger ledger, TimelineRecorder recorder) {
  void handleEventLine(String[] line) {
    switch (line[0]) {
      case "sent" -> ledger.recordSend(line[1], parseLong(line[2]), parseLong(line[3]));
      case "acked" ->
        ledger.recordAcknowledgement(
            line[1], (int) parseLong(line[2]), parseLong(line[3]), parseLong(line[4]));
      case "failed" ->
        ledger.recordFailure(line[1], (int) parseLong(line[2]), parseLong(line[4]), line[5]);
      case "read" -> ledger.recordConsumption(line[1], (int) parseLong(line[2]));
      case "found" -> ledger.recordProbeRead(line[1], parseLong(line[2]));
      case "ended" -> recorder.recordClientError("the " + line[1] + " stopped: " + line[2]);
      case "quorum" -> recorder.recordQuorumLeader((int) parseLong(line[2]), parseLong(line[1]));
      case "followed" -> recorder.recordVotersCaughtUp(parseLong(line[1]));
      case "partition" ->
        recorder.recordPartitionState(
            line[2], (int) parseLong(line[3]), line[4], line[5], parseLong(line[1]));
      default -> {
        // Ignore lines that a library wrote to standard output.
      }
    }
  }
}
