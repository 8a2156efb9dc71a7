package io.github.kafkak3s.core.kafka;

/**
 * The checks that Kafka's {@code LogConfig} applies to the local retention of tiered storage topics
 * (KIP-405).
 */
public final class LocalRetention {
  /** The special value that makes local retention equal to total retention. */
  public static final long SAME_AS_TOTAL = -2;

  private LocalRetention() {}

  /** Returns whether local retention exceeds total retention, which Kafka rejects. */
  public static boolean exceedsTotalRetention(long local, long total) {
    return total >= 0 && local != SAME_AS_TOTAL && (local < 0 || local > total);
  }
}
