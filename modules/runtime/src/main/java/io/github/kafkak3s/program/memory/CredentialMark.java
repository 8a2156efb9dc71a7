package io.github.kafkak3s.program.memory;

/**
 * The iteration counts that mark the provisioner's SCRAM credentials. The count is the only part of
 * a credential that Kafka returns, and Kafka's tools use 4096.
 */
public final class CredentialMark {
  /** A password from a Secret. */
  public static final int DECLARED = 4098;

  /** A random password that nothing has stored. */
  public static final int REVOKED = 4099;

  /** A password from a Secret, set by a provisioner that does not yield to a newer pod. */
  private static final int DECLARED_BY_EARLIER_RELEASE = 4097;

  private CredentialMark() {}

  /** Returns whether a provisioner has set a credential from a Secret. */
  public static boolean isFromSecret(int iterations) {
    return iterations == DECLARED || iterations == DECLARED_BY_EARLIER_RELEASE;
  }
}
