package io.github.kafkak3s.compiler.version;

import java.util.stream.Stream;

/** The defaults versions, oldest first, each named after its main change. */
public enum Level implements Version {
  INITIAL(1),
  STABLE_ANTI_AFFINITY(2),
  SAFER_STARTUP(3),
  PROVISIONER_DEPLOYMENT(4),
  IN_SYNC_READINESS(5),
  READINESS_AGENT(6),
  CERTIFICATE_RELOAD(7),
  PROGRAM_CONFIG_MAPS(8),
  LIVE_READINESS(9),
  OVERLOAD_PROTECTION(10),
  DISK_FAILURES(11),
  DNS_OUTAGES(12),
  PARTIAL_FAILURES(13),
  AGENT_HEALTH(14),
  OPTIONAL_AGENT(15),
  UNATTENDED_KAFKA(16),
  AGED_CLUSTERS(17);

  private final int number;

  Level(int number) {
    this.number = number;
  }

  public static Level ofNumber(int number) {
    return Stream.of(values())
        .filter(level -> level.number == number)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("Unknown defaults version " + number));
  }

  @Override
  public int number() {
    return number;
  }
}
