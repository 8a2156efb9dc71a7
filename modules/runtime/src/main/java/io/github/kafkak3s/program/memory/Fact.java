package io.github.kafkak3s.program.memory;

/**
 * The kinds of entries in the {@link Memory}. Their tokens are stored in Kafka, so they must never
 * change, and must not contain a hyphen.
 */
public enum Fact {
  /** The first start of the newest provisioner pod. The subject is the time in milliseconds. */
  POD_START("start"),
  /** A fingerprint of the declaration that was last applied to a user. */
  USER("user"),
  /** A fingerprint of the Secret that was last applied to a user. */
  PASSWORD("password"),
  /** The receipt for a request to keep fewer records. The subject is the id of the request. */
  RETENTION_RECEIPT("retention");

  private final String token;

  Fact(String token) {
    this.token = token;
  }

  String token() {
    return token;
  }
}
