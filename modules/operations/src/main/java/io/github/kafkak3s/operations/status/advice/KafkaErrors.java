package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.model.KafkaState;
import java.util.Optional;
import java.util.stream.Stream;

/** The known errors of Kafka, its JVM and its start scripts. */
public final class KafkaErrors {
  public static final ErrorTable<ErrorContext> TABLE = new ErrorTable<>(Stream.of(
          DiskErrors.TABLE,
          StartupErrors.TABLE,
          ConnectionErrors.TABLE,
          ConfigErrors.TABLE,
          DiskErrors.METADATA_FAULTS)
      .flatMap(table -> table.entries().stream())
      .toList());

  private KafkaErrors() {}

  /**
   * Returns whether a message may be transient while Kafka starts. Unknown messages count as
   * transient.
   */
  public static boolean mayBeTransient(String message) {
    return TABLE
        .kindOf(message)
        .map(kind -> kind == KnownError.Kind.TRANSIENT_AT_STARTUP)
        .orElse(true);
  }

  /**
   * Returns whether the Kafka query cannot load its own certificate or key. Other clients may still
   * be able to connect.
   */
  public static boolean hasUnusableCertificateFiles(KafkaState kafka) {
    return TABLE
        .kindOf(kafka.query().clientError())
        .equals(Optional.of(KnownError.Kind.UNUSABLE_CERTIFICATE));
  }
}
