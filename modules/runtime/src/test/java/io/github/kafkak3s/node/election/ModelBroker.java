package io.github.kafkak3s.node.election;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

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
  boolean isRunning = true;
  boolean isFenced;
  boolean syncsByStaticConfig = true;
  int staticMinIsr;

  /** The dynamic config of this broker alone, or 0. */
  int dynamicMinIsr;

  boolean hasNewDiskMarker;
  boolean hasInSyncMarker;

  /** Whether the disk may have lost synced records without a trace, and has not caught up since. */
  boolean hasUndetectableLoss;

  /** Whether a checkpoint, a report's stamp or another replica shows a loss. */
  boolean hasKnownLoss;

  int reportCount;
  private ModelBroker image;

  /** Whether the agent of commit 4d4fc80c6 would have published that the broker is copying. */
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

  /** Loses a part of the unsynced records. The stored high watermark may be outdated. */
  void losePower(Random random) {
    isRunning = false;
    int kept = Math.max(start, syncedEnd);
    truncateTo(kept + random.nextInt(log.size() - kept + 1));
    syncedEnd = log.size();
    highWatermark = Math.max(start, highWatermark - random.nextInt(3));
  }

  /** Cuts the log as Kafka's recovery does, and returns whether the checkpoint shows that. */
  boolean shortenLog(Random random) {
    int checkpoint = highWatermark;
    truncateTo(start + random.nextInt(log.size() - start + 1));
    return log.size() < checkpoint;
  }

  void saveImage() {
    image = new ModelBroker(id, staticMinIsr);
    image.copyDiskFrom(this);
    image.reportCount = reportCount;
  }

  boolean hasImage() {
    return image != null;
  }

  /** Returns to the saved image, and returns whether the stamp of the last report shows that. */
  boolean restoreImage() {
    copyDiskFrom(image);
    return image.reportCount < reportCount;
  }

  private void copyDiskFrom(ModelBroker other) {
    log.clear();
    log.addAll(other.log);
    start = other.start;
    highWatermark = other.highWatermark;
    syncedEnd = log.size();
    hasInSyncMarker = other.hasInSyncMarker;
  }

  void markLoss() {
    hasKnownLoss = true;
    hasInSyncMarker = false;
  }

  /** Returns whether the replica has lost records, and still has its evidence. */
  boolean hasHiddenLoss() {
    return hasUndetectableLoss && hasInSyncMarker;
  }

  void deleteDirectory() {
    truncateTo(0);
    hasInSyncMarker = false;
  }

  ReplicaLog read() {
    ReplicaLog.Epochs epochs =
        offset -> offset < start ? ReplicaLog.NO_EPOCH : log.get((int) offset).epoch();
    int lastEpoch =
        records().isEmpty() ? ReplicaLog.NO_EPOCH : log.get(log.size() - 1).epoch();
    return new ReplicaLog(id, start, highWatermark, log.size(), lastEpoch, epochs);
  }
}
