package io.github.kafkak3s.node.clock;

import io.github.kafkak3s.node.clock.PeerClock.Restart;
import java.util.function.BooleanSupplier;

/**
 * Decides when to restart Kafka after its clock has stepped back. Kafka's timers stop until the
 * clock reaches the latest time that they have seen. Nodes take turns in the order of their names.
 * Only one thread may call {@link #observe} and {@link #takeTurn}.
 */
final class FrozenTimers {
  /** A restart is not worth its cost for a shorter freeze. */
  private static final long MAX_FREEZE_MILLIS = 90_000;

  /** The time for the peers to notice that their clocks have stepped too. */
  private static final long SETTLE_MILLIS = 5_000;

  /** The time for a peer's restart to end an outage. */
  private static final long PEER_RESTART_MILLIS = 60_000;

  /** The longest wait for unready peers, which may be unready because of this node's timers. */
  private static final long PATIENCE_MILLIS = 300_000;

  private final String host;
  private final boolean mayRestart;
  private final BooleanSupplier leadsQuorum;
  private long latestWallMillis;
  private long waitingSinceMillis;
  private boolean followsPeer;
  private volatile long remainingMillis;
  private volatile Restart restart = Restart.NONE;

  FrozenTimers(String host, boolean mayRestart, BooleanSupplier leadsQuorum) {
    this.host = host;
    this.mayRestart = mayRestart;
    this.leadsQuorum = leadsQuorum;
  }

  /** Records a time that Kafka may have seen. */
  void observe(ClockReading now) {
    latestWallMillis = Math.max(latestWallMillis, now.wallMillis);
    remainingMillis = latestWallMillis - now.wallMillis;
    if (restart == Restart.NONE && isLongFreeze() && mayRestart) {
      restart = Restart.WAITING;
      waitingSinceMillis = now.monotonicMillis;
      followsPeer = false;
    } else if (restart == Restart.WAITING && !isLongFreeze()) {
      restart = Restart.NONE;
    }
  }

  /** Returns true, once, when Kafka must restart. */
  boolean takeTurn(ClockReading now, ClockComparison comparison) {
    if (restart != Restart.WAITING) {
      return false;
    }
    if (comparison.peers.stream().anyMatch(this::goesFirst)) {
      waitingSinceMillis = now.monotonicMillis;
      followsPeer = true;
    } else if (now.monotonicMillis - waitingSinceMillis >= delayMillis(comparison)) {
      restart = Restart.STOPPING;
    }
    return restart == Restart.STOPPING;
  }

  private boolean goesFirst(PeerClock peer) {
    return peer.restart == Restart.STOPPING
        || (peer.restart == Restart.WAITING && peer.host.compareTo(host) < 0);
  }

  private long delayMillis(ClockComparison comparison) {
    if (comparison.areAllPeersReady()) {
      return SETTLE_MILLIS;
    }
    if (leadsQuorum.getAsBoolean()
        || comparison.peers.stream().anyMatch(peer -> peer.leadsQuorum)) {
      return PATIENCE_MILLIS;
    }
    // The quorum has no leader, and this node may be blocking the election.
    return followsPeer ? PEER_RESTART_MILLIS : SETTLE_MILLIS;
  }

  boolean isLongFreeze() {
    return remainingMillis > MAX_FREEZE_MILLIS;
  }

  long remainingMillis() {
    return remainingMillis;
  }

  Restart restart() {
    return restart;
  }
}
