package io.github.kafkak3s.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.MetadataVersions;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests that the plugin's release table matches this Kafka release's classes. */
class ReleaseFactsTest {
  private final KafkaRelease release =
      KafkaReleases.find(System.getProperty("kafka")).orElseThrow();

  @Test
  void theReleaseUnderTestIsOnTheClassPath() throws IOException {
    Properties kafka = new Properties();
    try (InputStream in = getClass().getResourceAsStream("/kafka/kafka-version.properties")) {
      kafka.load(in);
    }
    assertEquals(release.version(), kafka.getProperty("version"));
  }

  @Test
  void defaultMetadataVersionMatchesKafka() {
    assertEquals(release.metadataVersion(), KafkaDefinitions.metadataVersion().toString());
  }

  /**
   * Tests that the valid metadata versions range from 3.3-IV3, which all releases accept, to the
   * latest production version.
   */
  @Test
  void acceptsOnlyProductionMetadataVersions() {
    List<String> all =
        KafkaDefinitions.metadataVersionsByAge().stream().map(Object::toString).toList();
    int oldest = all.indexOf("3.3-IV3");
    int newest = all.indexOf(release.metadataVersion());
    assertTrue(oldest >= 0 && oldest < newest);
    for (int i = 0; i < all.size(); i++) {
      boolean isGood = i >= oldest && i <= newest;
      String version = all.get(i);
      assertEquals(isGood, MetadataVersions.findProblem(release, version).isEmpty(), version);
    }
  }

  @Test
  void shareGroupSupportMatchesKafka() {
    String option = "share.coordinator.state.topic.replication.factor";
    assertEquals(release.isAtLeast(Threshold.SHARE_GROUPS), KafkaDefinitions.brokerConfigDef().names().contains(option));
  }

  @Test
  void eligibleLeaderReplicasDefaultMatchesKafka() {
    int level = KafkaDefinitions.defaultFeatureLevel("ELIGIBLE_LEADER_REPLICAS_VERSION");
    assertEquals(release.isAtLeast(Threshold.ELIGIBLE_LEADERS), level > 0);
  }

  /**
   * Compares the default level of every feature except {@code kraft.version}, which stays at 0 in
   * clusters with static voters.
   */
  @Test
  void defaultFeatureLevelsMatchKafka() {
    SortedMap<String, Integer> levels = new TreeMap<>();
    levels.put("metadata.version", KafkaDefinitions.metadataLevel());
    for (String feature : List.of(
        "group.version",
        "transaction.version",
        "eligible.leader.replicas.version",
        "share.version",
        "streams.version")) {
      String constant = feature.replace('.', '_').toUpperCase(Locale.ROOT);
      int level = KafkaDefinitions.defaultFeatureLevel(constant);
      if (level > 0) {
        levels.put(feature, level);
      }
    }
    assertEquals(levels, MetadataVersions.featureLevelsOf(release.metadataVersion()));
  }

  /**
   * Detects the Log4j version from Kafka's {@code Log4jConfiguration} class. The Docker image
   * writes log4j2.yaml if that class exists, and log4j.properties otherwise.
   */
  @Test
  void log4jVersionMatchesKafka() {
    String yaml = "/kafka/docker/Log4jConfiguration.class";
    assertEquals(release.isAtLeast(Threshold.LOG4J2), getClass().getResource(yaml) != null);
  }
}
