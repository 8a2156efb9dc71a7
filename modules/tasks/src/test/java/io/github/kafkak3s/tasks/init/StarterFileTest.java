package io.github.kafkak3s.tasks.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.spec.KafkaFileReader;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.KafkaYamlSchema;
import io.github.kafkak3s.compiler.spec.Metadata;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.ClusterIds;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StarterFileTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void starterFileParsesWithoutFindings(boolean hasAgent) {
    String id = ClusterIds.random(new Random(1));
    Findings findings = new Findings();

    var files = KafkaFileReader.read(
        "kafka.yaml",
        StarterFile.render("orders", id, KafkaYamlSchema.FILE_NAME, hasAgent),
        findings);

    assertEquals(List.of(), findings.sorted());
    assertEquals("orders", files.orElseThrow().get(0).metadata().value(Metadata.NAME));
    assertEquals(hasAgent, files.orElseThrow().get(0).spec().value(KafkaSpec.AGENT));
  }

  @Test
  void mentionsTopicAutoCreation() {
    assertTrue(StarterFile.render("orders", "id", "schema", true)
        .contains("auto.create.topics.enable: true"));
  }

  @Test
  void replacesAllPlaceholders() {
    assertFalse(StarterFile.render("orders", "id", "schema", true).contains("@"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"orders", "a", "kafka-k3s-example", "a1", "x23456789-123456789-123456789-123456789"
      })
  void acceptsValidNames(String name) {
    assertTrue(StarterFile.isValidName(name));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "Orders",
        "a_b",
        "a.b",
        "-a",
        "a-",
        "1",
        "1a",
        "gitops",
        "topics",
        "bestellung-ä",
        "x23456789-123456789-123456789-12345678901"
      })
  void rejectsInvalidNames(String name) {
    assertFalse(StarterFile.isValidName(name));
  }
}
