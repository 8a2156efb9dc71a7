package io.github.kafkak3s.tasks;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static io.github.kafkak3s.tasks.ImportedTree.SCRAM;
import static io.github.kafkak3s.tasks.ImportedTree.SIMPLE;
import static io.github.kafkak3s.tasks.ImportedTree.cluster;
import static io.github.kafkak3s.tasks.ImportedTree.field;
import static io.github.kafkak3s.tasks.ImportedTree.resource;
import static io.github.kafkak3s.tasks.ImportedTree.summaryOf;
import static io.github.kafkak3s.tasks.ImportedTree.user;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.operations.importer.ImportResult;
import io.github.kafkak3s.operations.importer.ImportedCluster;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the summary of an import accounts for the whole source. */
class ImportSummaryTest {
  private static final String CLUSTER = cluster(SCRAM, SIMPLE);
  private static final String TOPIC =
      resource("KafkaTopic", "threads", "partitions: 4, config: {retention.ms: -1}");
  private static final String USER =
      user("weaver", "{resource: {type: topic, name: threads}, operation: Read}");

  private ImportedTree tree;

  @BeforeEach
  void createTree(@TempDir Path root) {
    tree = new ImportedTree(root);
  }

  /** Simulates a missing mapping: the converted cluster lacks one value of its source. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      retention.ms: -1 | '' | Topics whose retention.ms was -1 and is now unset: threads
      partitions: 4, | '' | Topics whose partitions was 4 and is now 1: threads
      KafkaTopic | Other | Topics that were not imported: threads
      KafkaUser | Other | Users that were not imported: weaver
      operation: Read | '' | lose the ACL "allow read on the topic named threads": weaver
      log.retention.hours: 900 | '' | log.retention.hours was 900 and is now 168
      size: 8Gi | size: 5Gi | The storage of the brokers was 8Gi and is now 5Gi
      port: 9092 | port: 9099 | The listener apps was internal (port 9092
      """)
  void namesValueThatTheConversionLoses(String value, String replacement, String expected)
      throws IOException {
    ImportResult result =
        tree.task().importCluster(convertWrongly(value, replacement), tree.root());
    assertContainsAll(summaryOf(result), expected);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      operation: Read | operation: All | allow all on the topic named threads
      name: threads} | name: threads, patternType: prefix} | allow read on the topic prefix threads
      {type: simple} | {type: simple, superUsers: [weaver]} | allow all on the cluster
      ', authentication: {type: scram-sha-512}}], authorization: {type: simple}' | }] | full access without authentication
      """)
  void failsIfTheConversionAddsAccess(String value, String replacement, String expected)
      throws IOException {
    ImportedCluster widened = convertWrongly(value, replacement);
    assertContainsAll(
        assertThrows(
                TaskFailureException.class,
                () -> tree.task().generateAndReport(widened, tree.root()))
            .getMessage(),
        expected);
  }

  private ImportedCluster convertWrongly(String value, String replacement) throws IOException {
    String manifests =
        cluster(SCRAM, SIMPLE + ", config: {log.retention.hours: 900}") + TOPIC + USER;
    ClusterFacts source = tree.write("a.yaml", manifests).read().source();
    ImportedCluster wrong =
        tree.write("a.yaml", manifests.replace(value, replacement)).read();
    return new ImportedCluster(
        wrong.name(),
        wrong.namespace(),
        wrong.location(),
        wrong.fields(),
        wrong.nodes(),
        wrong.listeners(),
        wrong.addresses(),
        wrong.users(),
        wrong.topics(),
        List.of(),
        source);
  }

  @Test
  void importsOnlyTheTopicsThatStrimziApplies() throws IOException {
    ImportResult result = tree.write(
            "a.yaml",
            CLUSTER
                + resource("KafkaTopic", "manual, annotations: {strimzi.io/managed: 'false'}", "")
                + resource(
                    "KafkaTopic",
                    "paused, annotations: {strimzi.io/pause-reconciliation: 'true'}",
                    "")
                + resource(
                    "KafkaTopic",
                    "young, creationTimestamp: '2025-01-01T00:00:00Z'",
                    "topicName: a")
                + resource(
                    "KafkaTopic",
                    "old, creationTimestamp: '2024-01-01T00:00:00Z'",
                    "topicName: a, config: {cleanup.policy: [compact, delete]}")
                + TOPIC.replace("loom", "lom"))
        .run();
    assertEquals("{a: {config: {cleanup.policy: compact,delete}}}", field(result, "topics"));
    assertContainsAll(summaryOf(result), "KafkaTopic manual, KafkaTopic paused, KafkaTopic young.");
    assertContainsAll(summaryOf(result), "matches no cluster: KafkaTopic threads (a.yaml).");
  }

  @Test
  void selectedOverlayGetsTopicsAndUsersOfItsEnvironment() throws Exception {
    tree.write("kafka/base/a.yaml", CLUSTER)
        .write("kafka/base/kustomization.yaml", "resources: [a.yaml]");
    tree.write("kafka/live/kustomization.yaml", "resources: [../base]")
        .write("dye/live/a.yaml", TOPIC + USER);
    tree.write("kafka/test/kustomization.yaml", "resources: [../base]")
        .write("dye/test/a.yaml", user("tester", ""));
    String text = tree.task().generateKafkaYaml(tree.root(), "kafka/live");
    assertContainsAll(text, "threads: {partitions: 4");
    assertContainsAll(text, "weaver: {reads: [threads]");
    assertFalse(text.contains("tester"), text);
    assertContainsAll(text, "same name: dye/test/a.yaml");
  }

  @Test
  void takesNamespaceFromPoolsAndReportsResourcesElsewhere() throws IOException {
    tree.write("kafka/a.yaml", CLUSTER.replace("name: nodes", "name: nodes, namespace: mill"));
    tree.write("a/a.yaml", user("weaver, namespace: attic", ""))
        .write("b/a.yaml", USER.replace("weaver", "weaver, namespace: mill") + TOPIC);
    ImportResult result = tree.write("c/a.yaml", TOPIC.replace("4", "6")).run();
    assertContainsAll(result.kafkaYaml(), "namespace: mill");
    assertContainsAll(field(result, "users"), "reads: [threads]");
    assertContainsAll(
        summaryOf(result), "KafkaUser weaver (a/a.yaml), KafkaTopic threads (c/a.yaml).");
  }

  @Test
  void commentsStayShortWhileSummaryIsComplete() throws IOException {
    List<String> names = IntStream.range(100, 200).mapToObj(i -> "t" + i).toList();
    for (String name : names) {
      tree.write(
          name + ".yaml",
          resource("KafkaTopic", name + ", annotations: {team: a}", "replicas: 3")
              + resource("Other", name, ""));
    }
    ImportResult result = tree.write("a.yaml", CLUSTER).run();
    assertContainsAll(summaryOf(result), String.join(", ", names));
    assertTrue(
        result.kafkaYaml().lines().filter(line -> line.strip().startsWith("#")).count() <= 40,
        result.kafkaYaml());
  }
}
