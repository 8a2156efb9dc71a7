package io.github.kafkak3s.backup.repository;

import java.util.Optional;

/** The part of one snapshot's segments that brings a partition back to a position. */
public final class PartitionBackup {
  /** How well the segments match the restore point, best first. */
  enum Fit {
    EXACT,
    /** Compaction may have replaced records with later ones, so those are restored too. */
    AHEAD,
    /** Kafka deleted records that a group had not yet consumed at the restore point. */
    PURGED,
    /** The partition has the position of its own snapshot, not that of the restore point. */
    OTHER_MOMENT
  }

  public final Snapshot snapshot;
  final Manifest.Position position;

  /** The segments to download, or empty if the partition had no records. */
  public final Optional<Manifest.Partition> segments;

  public final long startOffset;
  public final long endOffset;
  final Fit fit;

  private PartitionBackup(
      Snapshot snapshot,
      Manifest.Position position,
      Optional<Manifest.Partition> segments,
      long startOffset,
      long endOffset,
      Fit fit) {
    this.snapshot = snapshot;
    this.position = position;
    this.segments = segments;
    this.startOffset = startOffset;
    this.endOffset = endOffset;
    this.fit = fit;
  }

  static PartitionBackup withoutRecords(Snapshot snapshot, Manifest.Position position) {
    return new PartitionBackup(
        snapshot, position, Optional.empty(), position.endOffset, position.endOffset, Fit.EXACT);
  }

  /** Cuts segments, which must reach the position's end offset, at that position. */
  static PartitionBackup of(
      Snapshot snapshot,
      Manifest.Partition segments,
      Manifest.Position position,
      boolean isCompacted) {
    long first = segments.firstSegmentOffset();
    long end = Math.max(position.endOffset, isCompacted ? segments.activeSegmentOffset() : 0);
    long start = Math.min(Math.max(position.startOffset, first), end);
    boolean isPurged = position.groupOffsets.values().stream()
        .anyMatch(group -> group.offset() >= position.startOffset && group.offset() < start);
    Fit fit = isPurged ? Fit.PURGED : end > position.endOffset ? Fit.AHEAD : Fit.EXACT;
    return new PartitionBackup(snapshot, position, Optional.of(segments), start, end, fit);
  }

  PartitionBackup atOtherMoment() {
    return new PartitionBackup(
        snapshot, position, segments, startOffset, endOffset, Fit.OTHER_MOMENT);
  }

  long sizeInBytes() {
    return segments.map(Manifest.Partition::sizeInBytes).orElse(0L);
  }
}
