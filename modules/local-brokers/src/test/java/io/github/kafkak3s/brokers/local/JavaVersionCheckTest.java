package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class JavaVersionCheckTest {
  private static KafkaRelease release(String text) {
    return KafkaReleases.find(text).orElseThrow();
  }

  /**
   * Tests that the unsupported combination is rejected before startup. Otherwise the brokers would
   * start, and their clients would time out after minutes.
   */
  @Test
  void rejectsSaslWithOldKafkaOnJava23OrLater() throws Exception {
    List<KafkaNode> nodes = LocalBundles.loadGolden("secured").nodes();
    LocalException refused = assertThrows(
        LocalException.class,
        () -> JavaVersionCheck.requireSupportedVersion(release("3.9.0"), nodes, 25));
    assertEquals(
        "Kafka 3.9.0 cannot authenticate clients on Java 25. Set JAVA_HOME to Java 17 to 22, or"
            + " use Kafka 3.9.1 or later",
        refused.getMessage());
    assertDoesNotThrow(() -> JavaVersionCheck.requireSupportedVersion(release("3.9.0"), nodes, 22));
    assertDoesNotThrow(() -> JavaVersionCheck.requireSupportedVersion(release("3.9.1"), nodes, 25));
    List<KafkaNode> plain = LocalBundles.loadGolden("smallest").nodes();
    assertDoesNotThrow(() -> JavaVersionCheck.requireSupportedVersion(release("3.9.0"), plain, 25));
  }
}
