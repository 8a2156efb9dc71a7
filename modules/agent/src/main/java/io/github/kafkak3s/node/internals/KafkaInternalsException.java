package io.github.kafkak3s.node.internals;

/** An internal class or member of Kafka is missing, or a call to it has failed. */
public final class KafkaInternalsException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  KafkaInternalsException(String message) {
    super(message);
  }

  KafkaInternalsException(ReflectiveOperationException cause) {
    super(String.valueOf(cause.getCause() == null ? cause : cause.getCause()), cause);
  }
}
