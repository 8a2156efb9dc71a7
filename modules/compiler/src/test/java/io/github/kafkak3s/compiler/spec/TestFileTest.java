package io.github.kafkak3s.compiler.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.DocumentationExamples;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestFileTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: shop}
      spec:
        version: 4.3.1
        nodePools: {shop: {replicas: 3, storage: {size: 10Gi}}}
        topics: [placed, paid]
      """;
  private static final String SECURED_YAML = KAFKA_YAML + """
        tls: {secret: shop-tls}
        authentication: scram-sha-512
        users: {billing: {reads: [placed]}}
      """;

  private final Findings findings = new Findings();

  private Optional<KafkaFile> extend(String kafkaYaml, String testYaml) {
    KafkaFile cluster =
        KafkaFileReader.read("kafka.yaml", kafkaYaml, findings).orElseThrow().get(0);
    return TestFile.parse("kafka-test.yaml", testYaml, cluster, findings)
        .flatMap(file -> file.extendCluster(findings));
  }

  @Test
  void addsToProductionAndKeepsTheDefaultGroup() {
    KafkaFile file = extend(
            SECURED_YAML,
            "spec: {topics: [probe], users: {billing: {reads: [paid], groups: [test]}, feeder: {writes: [placed]}}}")
        .orElseThrow();
    assertEquals(
        Set.of("placed", "paid", "probe"), file.spec().value(KafkaSpec.TOPICS).keySet());
    YamlNode users = file.tree().at("spec", "users");
    assertEquals(List.of("placed", "paid"), users.textsAt("billing", "reads"));
    assertEquals(List.of("billing", "test"), users.textsAt("billing", "groups"));
    assertEquals(List.of("placed"), users.textsAt("feeder", "writes"));
  }

  @Test
  void productionAccessKeepsOnlyTheUsersOfTests() {
    KafkaFile cluster =
        KafkaFileReader.read("kafka.yaml", SECURED_YAML, findings).orElseThrow().get(0);
    String text =
        "spec: {topics: [probe], users: {billing: {writes: [paid]}, feeder: {writes: [placed]}}}";
    KafkaFile file = TestFile.parse("kafka-test.yaml", text, cluster, findings)
        .flatMap(tests -> tests.withOnlyTestUsers().extendCluster(findings))
        .orElseThrow();
    assertEquals(Set.of("placed", "paid"), file.spec().value(KafkaSpec.TOPICS).keySet());
    YamlNode users = file.tree().at("spec", "users");
    assertEquals(List.of(), users.textsAt("billing", "writes"));
    assertEquals(List.of("placed"), users.textsAt("feeder", "writes"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "# nothing",
        "spec:",
        "spec: {users: null}",
        "spec: {users: {billing: null}}",
        "spec: {users: {billing: {reads: []}}}"
      })
  void neverRemovesProductionAccess(String text) {
    KafkaFile file = extend(SECURED_YAML, text).orElseThrow();
    assertEquals(List.of("placed"), file.tree().textsAt("spec", "users", "billing", "reads"));
  }

  @Test
  void acceptsTheExampleInTheManual() throws IOException {
    String example = DocumentationExamples.readExampleFiles(
            CaseFiles.repositoryRoot().resolve("docs/local-brokers.md"))
        .get(TestFile.DEFAULT_NAME);
    KafkaFile file = extend(SECURED_YAML, example).orElseThrow();
    assertEquals(Set.of("billing", "test"), file.spec().value(KafkaSpec.USERS).keySet());
  }

  @Test
  void ignoresUsersInAClusterWithoutAuthentication() {
    KafkaFile file =
        extend(KAFKA_YAML, "spec: {users: {feeder: {writes: [placed]}}}").orElseThrow();
    assertEquals(Map.of(), file.spec().value(KafkaSpec.USERS));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[",
        "text",
        "topics: [probe]",
        "spec: []",
        "spec: {config: {}}",
        "spec: {topics: [placed]}",
        "spec: {topics: 3}",
        "spec: {users: {billing: {superUser: true}}}",
        "spec: {users: {feeder: {raeds: [paid]}}}",
        "spec: {}\n---\nspec: {}"
      })
  void reportsErrorsInTheFileForTests(String text) {
    assertEquals(Optional.empty(), extend(SECURED_YAML, text));
    assertEquals("kafka-test.yaml", findings.sorted().get(0).location().file());
  }
}
