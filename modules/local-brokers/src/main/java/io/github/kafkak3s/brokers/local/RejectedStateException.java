package io.github.kafkak3s.brokers.local;

/** The provisioner has finished, but Kafka cannot have the declared topics or users. */
public final class RejectedStateException extends LocalException {

  private static final long serialVersionUID = 1L;

  RejectedStateException(String message) {
    super(message);
  }
}
