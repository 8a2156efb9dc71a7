package io.github.kafkak3s.compiler.version;

/** The defaults versions, oldest first, each named after its main change. */
public enum Level implements Version {
  INITIAL,
  STABLE_ANTI_AFFINITY,
  SAFER_STARTUP,
  PROVISIONER_DEPLOYMENT,
  IN_SYNC_READINESS,
  READINESS_AGENT,
  CERTIFICATE_RELOAD,
  PROGRAM_CONFIG_MAPS,
  LIVE_READINESS,
  OVERLOAD_PROTECTION,
  DISK_FAILURES,
  DNS_OUTAGES,
  PARTIAL_FAILURES;

  public static Level ofNumber(int number) {
    return values()[number - 1];
  }
}
