package io.github.kafkak3s.core.kafka;

import java.util.Optional;
import java.util.Set;

/**
 * A script in Kafka's {@code bin} directory that exists in every release from 3.9 to 4.4.
 *
 * @param name the name without {@code .sh}, such as {@code kafka-topics}
 */
public record KafkaTool(String name) {
  private static final String SCRIPT_SUFFIX = ".sh";
  private static final Set<String> NAMES = Set.of("""
      kafka-acls kafka-broker-api-versions kafka-cluster kafka-configs kafka-console-consumer \
      kafka-console-producer kafka-consumer-groups kafka-delete-records kafka-features kafka-get-offsets \
      kafka-leader-election kafka-log-dirs kafka-metadata-quorum kafka-metadata-shell \
      kafka-reassign-partitions kafka-run-class kafka-server-start kafka-server-stop kafka-storage \
      kafka-topics kafka-transactions \
      """.split(" "));

  /** Returns the tool for a file name without a directory. The {@code .sh} suffix is optional. */
  public static Optional<KafkaTool> of(String file) {
    String name = file.endsWith(SCRIPT_SUFFIX)
        ? file.substring(0, file.length() - SCRIPT_SUFFIX.length())
        : file;
    return NAMES.contains(name) ? Optional.of(new KafkaTool(name)) : Optional.empty();
  }
}
