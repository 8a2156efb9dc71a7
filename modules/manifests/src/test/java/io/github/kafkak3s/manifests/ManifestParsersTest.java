package io.github.kafkak3s.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.manifests.nodes.DetectedRelease;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.ImageRef;
import io.github.kafkak3s.manifests.objects.Selector;
import io.github.kafkak3s.manifests.start.Environment;
import io.github.kafkak3s.manifests.start.Placeholders;
import io.github.kafkak3s.manifests.start.Placeholders.Reference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.NotEmpty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the small parsers that the manifest model is built from. */
class ManifestParsersTest {
  @Test
  void parsesServerAndAgentCounts() {
    List<KubernetesNode> hosts = LintContext.parseNodes("servers=1, agents=2").orElseThrow();
    assertEquals(
        List.of("server-1", "agent-1", "agent-2"),
        hosts.stream().map(KubernetesNode::name).toList());
    assertTrue(hosts.get(0).isServer());
    assertEquals(
        3, LintContext.NONE.withNodes(hosts).schedulableNodes().orElseThrow().size());
    assertEquals(4, LintContext.parseNodes("agents=4").orElseThrow().size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "servers",
        "servers=",
        "servers=-1",
        "servers=1,servers=2",
        "a=1",
        "servers=0,agents=0",
        "servers=99999",
        "servers=1,"
      })
  void rejectsMalformedNodeCounts(String text) {
    assertEquals(Optional.empty(), LintContext.parseNodes(text));
    assertThrows(IllegalArgumentException.class, () -> LintContext.placeholderNodes(-1, 0));
  }

  @ParameterizedTest
  @CsvSource({
    "apache/kafka:4.1.0, 4.1.0, true",
    "apache/kafka:4.1, 4.1.2, true",
    "apache/kafka, newest, false",
    "apache/kafka:latest, newest, false",
    "apache/kafka:3.7.1, 3.9.2, false",
    "apache/kafka:4.3.9, 4.3.9, true",
    "apache/kafka:4.70.0, 4.70.0, false",
    "apache/kafka:4.90.2, 4.90.2, false",
    "apache/kafka:4.70, newest, false",
    "apache/kafka:5.0.0, newest, false",
    "apache/kafka:4.1.0@sha256:0, 4.1.0, true",
    "bitnami/kafka:4.0.0-debian-12-r3, 4.0.0, true",
    "wurstmeister/kafka:2.13-2.8.1, 3.9.2, false",
    "own/kafka:2.13-3.9.1, 3.9.1, true",
    "own/kafka:17, newest, false",
    "own/kafka:main, newest, false",
    "confluentinc/cp-kafka:7.6.0, 3.9.2, false",
    "confluentinc/cp-kafka:7.9.2, 3.9.2, true",
    "confluentinc/cp-kafka:8.1.0, 4.1.2, true",
    "confluentinc/cp-kafka:5.5.1, 3.9.2, false",
    "confluentinc/cp-kafka:latest, newest, false"
  })
  void derivesKafkaReleaseFromImageTag(String image, String version, boolean isKnown) {
    ImageRef reference = ImageRef.parse(image);
    DetectedRelease read = DetectedRelease.of(reference, Optional.empty());
    assertEquals(
        version.replace("newest", KafkaReleases.newest().version()),
        read.release().version());
    assertEquals(isKnown, read.isKnown());
  }

  @Test
  void evaluatesLabelSelectorsLikeKubernetes() {
    Map<String, String> labels = Map.of("app", "kafka", "tier", "");
    assertTrue(parseSelector("matchLabels: {app: kafka}").matches(labels));
    assertFalse(parseSelector("matchLabels: {app: kafka, x: y}").matches(labels));
    assertTrue(selectorWithExpression("app", "In", "[zoo, kafka]").matches(labels));
    assertFalse(selectorWithExpression("x", "In", "[kafka]").matches(labels));
    assertTrue(selectorWithExpression("x", "NotIn", "[kafka]").matches(labels));
    assertFalse(selectorWithExpression("app", "NotIn", "[kafka]").matches(labels));
    assertTrue(selectorWithExpression("tier", "Exists", "[]").matches(labels));
    assertTrue(selectorWithExpression("x", "DoesNotExist", "[]").matches(labels));
    assertFalse(selectorWithExpression("app", "Like", "[kafka]").matches(labels));
    assertTrue(Selector.of(null).matches(labels));
    assertTrue(Selector.of(null).isEmpty());
  }

  private static Selector selectorWithExpression(String key, String operator, String values) {
    return parseSelector(
        "matchExpressions: [{key: %s, operator: %s, values: %s}]".formatted(key, operator, values));
  }

  private static Selector parseSelector(String yaml) {
    YamlNode node =
        YamlReader.readAll("a", yaml, YamlLimits.MANIFESTS, new Findings()).get(0);
    return Selector.of(node);
  }

  @Test
  void findsVariableReferencesInText() {
    assertEquals(
        List.of(
            new Reference("${A}", "", "A", 1),
            new Reference("$(B_1)", "", "B_1", 6),
            new Reference("{{ .C }}", "", ".C", 12),
            new Reference("${env:D}", "env", "D", 20)),
        Placeholders.findReferences("x${A}-$(B_1){{ .C }}${env:D}"));
    assertEquals("", Placeholders.findReferences("${A:-b}").get(0).provider());
    assertFalse(Placeholders.findReferences("${HOSTNAME##*-}").get(0).isPlainVariableName());
    assertEquals(
        "/a/b:key", Placeholders.findReferences("${file:/a/b:key}").get(0).name());
    assertEquals(List.of(), Placeholders.findReferences("$A ${ $( {{ {A"));
  }

  @Test
  void mapsVariablesToPropertiesPerImage() {
    assertEquals(
        Optional.of("log.retention.bytes"),
        KafkaImage.APACHE.propertyForVariable("KAFKA_LOG_RETENTION_BYTES"));
    assertEquals(Optional.empty(), KafkaImage.APACHE.propertyForVariable("KAFKA_HEAP_OPTS"));
    assertEquals(
        Optional.of("jmx.hostname"),
        KafkaImage.CONFLUENT.propertyForVariable("KAFKA_JMX_HOSTNAME"));
    assertEquals(
        Optional.empty(), KafkaImage.BITNAMI.propertyForVariable("KAFKA_KRAFT_CLUSTER_ID"));
    assertEquals(Optional.of("node.id"), KafkaImage.BITNAMI.propertyForVariable("KAFKA_NODE_ID"));
    assertEquals(Optional.empty(), KafkaImage.UNKNOWN.propertyForVariable("KAFKA_NODE_ID"));
  }

  @Property
  void propertyNamesRoundTripThroughVariableNames(
      @ForAll @NotEmpty @CharRange(from = 'a', to = 'z') String first,
      @ForAll @NotEmpty @CharRange(from = 'a', to = 'z') String second) {
    for (String option :
        List.of(first + "." + second, first + "-" + second, first + "_" + second)) {
      for (KafkaImage image :
          List.of(KafkaImage.APACHE, KafkaImage.CONFLUENT, KafkaImage.BITNAMI)) {
        String variable = image.variableForProperty(option).orElseThrow();
        Optional<String> mapped = image.propertyForVariable(variable);
        assertTrue(mapped.isEmpty() || mapped.get().equals(option), variable);
      }
    }
  }

  @Test
  void expandsOnlyPreviouslyDefinedVariables() {
    ManifestModel bundle = TestModels.fromYaml("""
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: all}
        data: {A: "1"}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: kafka}
        spec:
          template:
            spec:
              containers:
              - name: kafka
                image: apache/kafka:4.3.1
                envFrom: [{prefix: X_, configMapRef: {name: all}}]
                env:
                - {name: B, value: "$(X_A)-$$(X_A)-$(C)-$(HOSTNAME)-$"}
                - {name: C, value: later}
                - {name: D, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                - {name: E, value: "a$(D)"}
        """);
    Environment environment = bundle.nodes().get(0).environment();
    assertEquals(Optional.of("1-$(X_A)-$(C)-$(HOSTNAME)-$"), environment.knownValue("B"));
    assertEquals(Optional.empty(), environment.knownValue("E"));
    assertTrue(environment.get("E").isPresent());
    assertEquals(Optional.empty(), environment.knownValue("HOSTNAME"));
    assertFalse(environment.isDefinitelyUnset("HOSTNAME"));
    assertTrue(environment.isDefinitelyUnset("A"));
  }

  @Test
  void resolvesSecretVariablesAndMarksThemSecret() {
    ManifestModel bundle =
        TestModels.fromYaml("""
        apiVersion: v1
        kind: Secret
        metadata: {name: s}
        data: {id: cTFTaC05X0lTaWFfendHSU56UnZ5UQ==, broken: "%%%"}
        stringData: {plain: abc}
        ---
        """ + TestModels.podYaml("confluentinc/cp-kafka:8.1.0", """
            env:
            - {name: CLUSTER_ID, valueFrom: {secretKeyRef: {name: s, key: id}}}
            - {name: PLAIN, valueFrom: {secretKeyRef: {name: s, key: plain}}}
            - {name: BROKEN, valueFrom: {secretKeyRef: {name: s, key: broken}}}
            - {name: GONE, valueFrom: {secretKeyRef: {name: s, key: gone, optional: true}}}
        """));
    KafkaNode node = bundle.nodes().get(0);
    assertEquals(Optional.of("q1Sh-9_ISia_zwGINzRvyQ"), node.formatCommand().clusterId());
    assertTrue(node.environment().get("CLUSTER_ID").orElseThrow().isSecret());
    assertEquals(Optional.of("abc"), node.environment().knownValue("PLAIN"));
    assertEquals(Optional.empty(), node.environment().knownValue("BROKEN"));
    assertTrue(node.environment().isDefinitelyUnset("GONE"));
  }

  @ParameterizedTest
  @CsvSource({
    "confluentinc/cp-zookeeper:7.6.1, 0",
    "confluentinc/cp-schema-registry:7.6.1, 0",
    "confluentinc/cp-kafka-connect:7.6.1, 0",
    "confluentinc/cp-kafka:7.6.1, 1",
    "own/broker:1, 1"
  })
  void ignoresOtherConfluentImagesWithSameEntrypoint(String image, int nodes) {
    String direct = "    command: [/etc/confluent/docker/run]\n";
    String script = "    command: [bash, -c, 'export A=$(x); exec /etc/confluent/docker/run']\n";
    assertEquals(
        nodes, TestModels.fromYaml(TestModels.podYaml(image, direct)).nodes().size());
    assertEquals(
        nodes, TestModels.fromYaml(TestModels.podYaml(image, script)).nodes().size());
  }

  @Test
  void usesLastDefinitionOfDuplicateWorkload() {
    String first = TestModels.podYaml("apache/kafka:4.0.0", "");
    String last = TestModels.podYaml("apache/kafka:4.1.0", "");
    ManifestModel model = TestModels.fromYaml(first + "---\n" + last);
    assertEquals(
        List.of("4.1.0"),
        model.nodes().stream().map(node -> node.release().version()).toList());
    assertEquals(2, model.set().objects().size());
  }

  @ParameterizedTest
  @CsvSource({
    "apache/kafka:3.7.0, false",
    "own/kafka:3.6.2, true",
    "own/kafka:2.13-2.8.1, true",
    "own/kafka:main, false",
    "own/kafka:3.99999999999, false",
    "confluentinc/cp-kafka:5.5.1, true",
    "confluentinc/cp-kafka:7.6.1, true",
    "confluentinc/cp-kafka:7.7.0, false",
    "confluentinc/cp-kafka:8.0.0, false",
    "confluentinc/cp-kafka:latest, false"
  })
  void detectsReleasesOlderThanThreshold(String image, boolean isOlder) {
    KafkaNode node = TestModels.fromYaml(TestModels.podYaml(image, "")).nodes().get(0);
    assertEquals(isOlder, node.runsReleaseBefore(Threshold.CLUSTER_ID_AS_TEXT));
  }
}
