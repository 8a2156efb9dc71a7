package io.github.kafkak3s.node.election;

import io.github.kafkak3s.node.evidence.ReplicaReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** A broker of the {@link ReplicationModel}, with its replica of the model's partition. */
final class ModelBroker {
  /** A record, with the epoch of the leader that appended it. */
  record Entry(int epoch, int id) {}

  final int id;

  /** The records by offset, including the deleted records below {@link #start}. */
  final List<Entry> log = new ArrayList<>();

  int start;
  int highWatermark;
  int syncedEnd;

  /** The high watermark in the checkpoint file of a broker that is down. */
  int checkpoint;

  boolean isRunning = true;
  boolean isFenced;
  boolean syncsByStaticConfig = true;
  int staticMinIsr;

  /** The dynamic config of this broker alone, or 0. */
  int dynamicMinIsr;

  boolean hasNewDiskMarker;
  boolean hasInSyncMarker;
  boolean hasCleanShutdownFile;

  /** Whether the guard could have known of a loss at the start. Catching up resets it. */
  boolean hasStartedWithShownLoss;

  /** Whether the disk may have lost synced records without a trace, and has not caught up since. */
  boolean hasUndetectableLoss;

  /** Whether the guard has put the replica on its list of lost records. */
  boolean isListedAsLost;

  /** Whether the agent stamps its disk, which it did not before defaults version 13. */
  boolean writesStamps = true;

  long stamp;
  long lastReportOffset;
  ReplicaReport lastReport;

  /** Whether the agent has stamped a report that the disk no longer has. */
  private boolean lacksStamp;

  private ModelBroker image;

  /** Whether the agent of defaults version 11 would have published that the broker is copying. */
  boolean isKnownToCatchUp;

  ModelBroker(int id, int staticMinIsr) {
    this.id = id;
    this.staticMinIsr = staticMinIsr;
  }

  int defaultMinIsr() {
    return dynamicMinIsr > 0 ? dynamicMinIsr : staticMinIsr;
  }

  List<Entry> records() {
    return log.subList(start, log.size());
  }

  void truncateTo(int end) {
    log.subList(end, log.size()).clear();
    start = Math.min(start, end);
    highWatermark = Math.min(highWatermark, end);
    syncedEnd = Math.min(syncedEnd, end);
  }

  /** Stops the broker. Its checkpoint may be outdated. */
  void stop(Random random) {
    if (isRunning) {
      isRunning = false;
      hasCleanShutdownFile = true;
      hasStartedWithShownLoss = false;
      highWatermark = Math.max(start, highWatermark - random.nextInt(3));
      checkpoint = highWatermark;
    }
  }

  /** Stops the broker, which loses a part of its unsynced records. */
  void losePower(Random random) {
    stop(random);
    hasCleanShutdownFile = false;
    int kept = Math.max(start, syncedEnd);
    truncateTo(kept + random.nextInt(log.size() - kept + 1));
    syncedEnd = log.size();
  }

  /** Cuts the log as Kafka's recovery does. */
  void shortenLog(Random random) {
    truncateTo(start + random.nextInt(log.size() - start + 1));
    hasUndetectableLoss = !showsLoss();
  }

  /** Returns whether the files of a broker that is down show that it has lost records. */
  boolean showsLoss() {
    return hasNewDiskMarker || isListedAsLost || lacksStamp || log.size() < checkpoint;
  }

  /** Does what the agent's {@code ReportStamps} does, and returns the report to send. */
  ReplicaReport stampDisk(ReplicaReport report, long offset) {
    lastReportOffset = offset;
    lastReport = writesStamps ? report.withStamps(Set.of(0)) : report;
    stamp = writesStamps ? offset : stamp;
    lacksStamp = false;
    return lastReport;
  }

  void saveImage() {
    image = new ModelBroker(id, staticMinIsr);
    image.copyDiskFrom(this);
  }

  boolean hasImage() {
    return image != null;
  }

  void restoreImage() {
    copyDiskFrom(image);
    hasCleanShutdownFile = false;
    lacksStamp = writesStamps && stamp < lastReportOffset;
    hasUndetectableLoss = !showsLoss();
  }

  private void copyDiskFrom(ModelBroker other) {
    log.clear();
    log.addAll(other.log);
    start = other.start;
    highWatermark = other.highWatermark;
    checkpoint = other.highWatermark;
    stamp = other.stamp;
    syncedEnd = log.size();
    hasInSyncMarker = other.hasInSyncMarker;
  }

  void markLoss() {
    isListedAsLost = true;
    hasInSyncMarker = false;
  }

  /** Returns whether the replica has lost records, and still has its evidence. */
  boolean hasHiddenLoss() {
    return hasUndetectableLoss && hasInSyncMarker;
  }

  void deleteDirectory() {
    truncateTo(0);
    checkpoint = 0;
    hasInSyncMarker = false;
  }

  void replaceDisk() {
    deleteDirectory();
    hasNewDiskMarker = true;
    hasCleanShutdownFile = false;
  }

  /** Returns the committed part of the log, which the agent publishes while the broker loads. */
  ReplicaLog readCheckpoint() {
    int epoch =
        highWatermark == 0 ? ReplicaLog.NO_EPOCH : log.get(highWatermark - 1).epoch();
    return ReplicaLog.summary(id, highWatermark, highWatermark, epoch);
  }

  ReplicaLog read() {
    ReplicaLog.Epochs epochs =
        offset -> offset < start ? ReplicaLog.NO_EPOCH : log.get((int) offset).epoch();
    int lastEpoch =
        records().isEmpty() ? ReplicaLog.NO_EPOCH : log.get(log.size() - 1).epoch();
    return new ReplicaLog(id, start, highWatermark, log.size(), lastEpoch, epochs);
  }
}
