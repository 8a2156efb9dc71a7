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
  RETENTION_RECEIPT("retention"),
  /** The retention overrides that were last declared for a topic. */
  DECLARED_RETENTION("topic"),
  /** The id of the only topic that {@code state: absent} may delete. */
  ABSENT_TOPIC("absent"),
  /** A restore has created the topic, so its earlier requests to keep fewer records are void. */
  RESTORED_TOPIC("restored"),
  /** A marker whose absence shows that the memory is new or was lost. */
  KNOWN("known");

  private final String token;

  Fact(String token) {
    this.token = token;
  }

  String token() {
    return token;
  }
}
