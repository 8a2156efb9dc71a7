package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import java.util.List;

/** Checks that the current JDK can run a Kafka release. */
final class JavaVersionCheck {
  /**
   * The first Java version that does not support {@code Subject.getSubject} (JEP 411 and JEP 486).
   */
  private static final int FIRST_JAVA_WITHOUT_GET_SUBJECT = 23;

  private JavaVersionCheck() {}

  /**
   * Checks that a Java version can run a Kafka release. The check runs before startup, because on
   * an unsupported version the brokers start normally but cannot authenticate any client.
   *
   * @param java the major Java version
   * @throws LocalException if this Java version is unsupported; the message suggests a fix
   */
  static void requireSupportedVersion(KafkaRelease release, List<KafkaNode> nodes, int java)
      throws LocalException {
    if (java >= FIRST_JAVA_WITHOUT_GET_SUBJECT
        && !release.isAtLeast(Threshold.SASL_ON_JAVA_23)
        && nodes.stream()
            .flatMap(node -> node.listeners().stream())
            .anyMatch(NodeListener::isSasl)) {
      throw new LocalException(
          "Kafka %s cannot authenticate clients on Java %s. Set JAVA_HOME to Java 17 to %s, or use Kafka %s or later"
              .formatted(
                  release.version(),
                  java,
                  FIRST_JAVA_WITHOUT_GET_SUBJECT - 1,
                  Threshold.SASL_ON_JAVA_23.since()));
    }
  }
}
