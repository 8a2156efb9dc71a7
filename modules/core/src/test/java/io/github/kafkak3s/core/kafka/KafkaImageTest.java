package io.github.kafkak3s.core.kafka;

import static io.github.kafkak3s.core.kafka.KafkaImage.APACHE;
import static io.github.kafkak3s.core.kafka.KafkaImage.CONFLUENT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaImageTest {
  private static final KafkaRelease RELEASE = KafkaReleases.find("4.1.2").orElseThrow();

  @ParameterizedTest
  @CsvSource({
    "apache/kafka, apache/kafka",
    "harbor.lan/hub/apache/kafka, apache/kafka",
    "localhost:5000/apache/kafka, apache/kafka",
    "apache/kafka-native, apache/kafka-native",
    "ghcr.io/acme/kafka-native, apache/kafka-native",
    "docker.io/confluentinc/cp-server, confluentinc/cp-kafka",
    "registry.lan/cp-kafka, confluentinc/cp-kafka",
    "public.ecr.aws/bitnami/kafka, bitnami/kafka",
    "bitnamilegacy/kafka, bitnami/kafka",
    "harbor.lan/confluentinc/confluent-local, confluentinc/confluent-local",
    "notapache/kafka, other",
    "quay.io/strimzi/kafka, other",
    "confluentinc/cp-kafka-connect, other",
    "kafka, other",
    "'', other"
  })
  void identifiesImageByRepositorySuffix(String repository, String image) {
    assertEquals(image, KafkaImage.of(repository).toString());
  }

  @ParameterizedTest
  @CsvSource({
    "cp-kafka, 5.0.1, 0, 8, dash",
    "cp-enterprise-kafka, 5.3.1, 0, 8, dash",
    "cp-server, 5.5.0-1-deb8, 0, 8, dash",
    "cp-kafka, 5.5.1-1-ubi8, 1000, 8, bash",
    "cp-kafka, 6.0.0, 1000, 11, bash",
    "cp-kafka, 7.6.1, 1000, 11, bash",
    "cp-kafka, 7, 1000, 17, bash",
    "confluent-local, 8.0.0, 1000, 21, bash",
    "cp-kafka, latest, 1000, 25, bash",
    "bitnami/kafka, 2.3.1, 1001, 8, dash",
    "bitnami/kafka, 2.4.0-debian-9-r30, 1001, 8, dash",
    "bitnami/kafka, 2.8.1, 1001, 11, dash",
    "bitnami/kafka, 3.3.1-debian-11-r19, 1001, 11, dash",
    "bitnami/kafka, 3.2.3-debian-12-r21, 1001, 17, dash",
    "bitnami/kafka, 3.3, 1001, 17, dash",
    "bitnami/kafka, 3.4.1, 1001, 17, dash",
    "bitnami/kafka, 3.4.1-debian-12-r39, 1001, 17, dash",
    "apache/kafka, '', 1000, 21, ash",
    "kafka-native, 4.1.0, 1000, 0, ash",
    "own/kafka, 4.1.0, '', 0, ''"
  })
  void resolvesUserJavaAndShellByTag(
      String repository, String tag, String user, int java, String shell) {
    KafkaImage image = KafkaImage.of(repository);
    assertEquals(
        List.of(user, java, shell),
        List.of(image.userId(tag).orElse(""), image.oldestJavaVersion(tag), image.shell(tag)));
  }

  /** A misspelled key in images.txt would otherwise be ignored silently. */
  @Test
  void everyKeyInImageTableIsUsed() throws IOException {
    String source =
        Files.readString(Path.of("src/main/java/io/github/kafkak3s/core/kafka/KafkaImage.java"));
    for (ImageTableEntry block : ImageTableEntry.readAllByName().values()) {
      block.rows().keySet().forEach(key -> assertTrue(source.contains("(\"" + key + "\""), key));
    }
  }

  @Test
  void omitsDefaultsUnknownToRelease() {
    String option = "share.coordinator.state.topic.min.isr";
    OptionCatalogue old = OptionCatalogue.of(KafkaReleases.all().get(0));
    assertEquals("1", APACHE.defaultOptions(OptionCatalogue.of(RELEASE)).get(option));
    assertFalse(APACHE.defaultOptions(old).containsKey(option));
  }

  @Test
  void supportsOnlyApacheAndCpKafkaImages() {
    assertEquals(Optional.of(APACHE), KafkaImage.findIfSupported("harbor.lan/hub/apache/kafka"));
    assertEquals(Optional.of(CONFLUENT), KafkaImage.findIfSupported("confluentinc/cp-kafka"));
    for (String other :
        List.of("apache/kafka-native", "confluentinc/cp-server", "bitnami/kafka", "own/kafka")) {
      assertEquals(Optional.empty(), KafkaImage.findIfSupported(other));
    }
  }

  @Test
  void resolvesToolPaths() {
    assertEquals("/opt/kafka/bin/kafka-storage.sh", APACHE.toolPath("kafka-storage"));
    assertEquals("/usr/bin/kafka-storage", CONFLUENT.toolPath("kafka-storage"));
  }

  @ParameterizedTest
  @CsvSource({
    "7.9.1, 3.9",
    "8.0.0-1-ubi9, 4.0",
    "8.1, 4.1",
    "8.1.1.arm64, 4.1",
    "8.2.1, 4.2",
    "8.3.0, 4.3"
  })
  void mapsConfluentTagToKafkaVersion(String tag, String line) {
    assertEquals(Optional.of(line), CONFLUENT.kafkaMinorVersion(tag));
  }

  @ParameterizedTest
  @CsvSource({"latest", "latest-ubi9", "9.7.0", "8", "8.10.0", "''"})
  void returnsNoVersionForUnknownTag(String tag) {
    assertEquals(Optional.empty(), CONFLUENT.kafkaMinorVersion(tag));
  }

  @Test
  void reportsTagVersionMismatch() {
    assertEquals(
        Optional.of("cp-kafka 8.0.2 is Kafka 4.0, not 4.1.2"),
        CONFLUENT.describeVersionMismatch("8.0.2", RELEASE));
    assertEquals(
        Optional.of("kafka 4.3.1 is Kafka 4.3, not 4.1.2"),
        APACHE.describeVersionMismatch("4.3.1", RELEASE));
    assertEquals(Optional.empty(), CONFLUENT.describeVersionMismatch("8.1.0", RELEASE));
    assertEquals(Optional.empty(), APACHE.describeVersionMismatch("4.1.2-internal", RELEASE));
    assertEquals(Optional.empty(), CONFLUENT.describeVersionMismatch("latest", RELEASE));
  }
}
