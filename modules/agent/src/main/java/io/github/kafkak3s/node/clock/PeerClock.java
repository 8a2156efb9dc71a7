package io.github.kafkak3s.node.clock;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One measurement of another Kafka node's clock, with the state of that node. */
final class PeerClock {
  /** A node's progress towards the restart after a backward step. */
  enum Restart {
    NONE,
    WAITING,
    STOPPING
  }

  /** The error of a measurement is at most half of its duration. */
  private static final long MAX_ROUND_TRIP_MILLIS = 4_000;

  /** Later releases may append lines. */
  private static final Pattern PAGE =
      Pattern.compile("([0-9]{1,17}) (true|false) (true|false) (NONE|WAITING|STOPPING)\n");

  final String host;

  /** This node's clock minus the peer's. */
  final long offsetMillis;

  final boolean isReady;
  final boolean leadsQuorum;
  final Restart restart;

  private PeerClock(
      String host, long offsetMillis, boolean isReady, boolean leadsQuorum, Restart restart) {
    this.host = host;
    this.offsetMillis = offsetMillis;
    this.isReady = isReady;
    this.leadsQuorum = leadsQuorum;
    this.restart = restart;
  }

  static String page(long wallMillis, boolean isReady, boolean leadsQuorum, Restart restart) {
    return wallMillis + " " + isReady + " " + leadsQuorum + " " + restart + "\n";
  }

  /**
   * Reads a peer's page, given this node's time before and after the request. Returns empty if the
   * page is malformed, or if a pause or a step of the clock has distorted the measurement.
   */
  static Optional<PeerClock> parse(String host, String page, long sentMillis, long receivedMillis) {
    Matcher fields = PAGE.matcher(page);
    long roundTrip = receivedMillis - sentMillis;
    if (!fields.lookingAt() || roundTrip < 0 || roundTrip > MAX_ROUND_TRIP_MILLIS) {
      return Optional.empty();
    }
    return Optional.of(new PeerClock(
        host,
        sentMillis + roundTrip / 2 - Long.parseLong(fields.group(1)),
        Boolean.parseBoolean(fields.group(2)),
        Boolean.parseBoolean(fields.group(3)),
        Restart.valueOf(fields.group(4))));
  }
}
