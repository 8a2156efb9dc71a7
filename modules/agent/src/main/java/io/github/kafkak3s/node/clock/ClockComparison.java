package io.github.kafkak3s.node.clock;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** One round of measurements, as a vote on whether this Kafka node's clock is far ahead. */
final class ClockComparison {
  /** Clocks that differ by more than this disagree. */
  static final long LIMIT_MILLIS = 15 * 60_000;

  /**
   * The limit for a held broker is lower, so that a clock near the limit causes no restart loop.
   */
  private static final long RELEASE_LIMIT_MILLIS = LIMIT_MILLIS - 60_000;

  /** The peers that have responded. */
  final List<PeerClock> peers;

  private final int knownPeers;

  ClockComparison(List<PeerClock> peers, int knownPeers) {
    this.peers = List.copyOf(peers);
    this.knownPeers = knownPeers;
  }

  /**
   * Returns whether the peers that are far behind and agree with each other outnumber the nodes
   * that are not far behind, including this node.
   *
   * @param jumpMillis how far this clock has jumped forward. A large jump breaks a tie, unless the
   *     peers are also far behind the time before the jump.
   */
  boolean isFarAhead(long jumpMillis) {
    return isOutvoted(LIMIT_MILLIS, jumpMillis);
  }

  /** Returns whether a held broker may start. The silence of its peers is not enough. */
  boolean allowsStart(long jumpMillis) {
    return votesInFavor(RELEASE_LIMIT_MILLIS) > 1 && !isOutvoted(RELEASE_LIMIT_MILLIS, jumpMillis);
  }

  /** Returns whether most of the known nodes are not far behind this node. */
  boolean confirmsClock() {
    return 2 * votesInFavor(LIMIT_MILLIS) > knownPeers + 1;
  }

  boolean areAllPeersReady() {
    return peers.size() == knownPeers && peers.stream().allMatch(peer -> peer.isReady);
  }

  /** Returns the median that is closest to zero, so that one wrong peer of two has no effect. */
  Optional<Long> medianOffsetMillis() {
    long[] sorted = offsets().sorted().toArray();
    if (sorted.length == 0) {
      return Optional.empty();
    }
    return Optional.of(
        Math.max(sorted[(sorted.length - 1) / 2], Math.min(0, sorted[sorted.length / 2])));
  }

  private boolean isOutvoted(long limit, long jumpMillis) {
    return offsets().filter(offset -> offset > limit).anyMatch(nearest -> {
      long agreeing = offsets()
          .filter(offset -> offset >= nearest && offset <= nearest + LIMIT_MILLIS)
          .count();
      boolean isExplainedByJump = jumpMillis > limit && nearest <= jumpMillis + LIMIT_MILLIS;
      return agreeing + (isExplainedByJump ? 1 : 0) > votesInFavor(limit);
    });
  }

  private long votesInFavor(long limit) {
    return 1 + offsets().filter(offset -> offset <= limit).count();
  }

  private LongStream offsets() {
    return peers.stream().mapToLong(peer -> peer.offsetMillis);
  }
}
