package io.github.kafkak3s.core.kafka;

/**
 * A partition's retention and segment sizes in bytes. Both limit disk usage, because Kafka never
 * deletes the active segment.
 */
public record RetentionLimits(long retention, long segment) {

  /** Returns limits such that the given number of full partitions uses 80% of the disk. */
  public static RetentionLimits forDiskSize(long mebibytes, long partitions) {
    long share = Math.max(2, mebibytes * 8 / 10 / partitions);
    long segment = Math.max(1, Math.min(1024, share / 4));
    return new RetentionLimits((share - segment) << 20, segment << 20);
  }

  /**
   * Returns help text for setting these limits. Use the prefix {@code log.} for broker properties.
   */
  public String help(String prefix) {
    return "set %1$sretention.bytes=%2$s and %1$ssegment.bytes=%3$s"
        .formatted(prefix, retention, segment);
  }
}
