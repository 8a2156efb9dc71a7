package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the replication, quorum and storage rules on Strimzi's resources. */
class StrimziRulesTest {
  private static final String ALL_BUT_COVERAGE = "(?!KK1015).*";
  private static final String SOUND = "default.replication.factor: 3, min.insync.replicas: 2";
  private static final String SINGLE =
      "offsets.topic.replication.factor: 1, transaction.state.log.replication.factor: 1";
  private static final String DISK = "type: persistent-claim, size: 8Gi";
  private static final String POOL = pool("nodes", 3, "broker, controller", DISK);

  private LintedTree tree;

  @BeforeEach
  void createTree(@TempDir Path root) {
    tree = new LintedTree(root);
  }

  private static String resource(String kind, String name, String spec) {
    return """
        apiVersion: kafka.strimzi.io/v1beta2
        kind: %s
        metadata: {name: %s, labels: {strimzi.io/cluster: shop}}
        spec: {%s}
        """.formatted(kind, name, spec);
  }

  private static String kafka(String config) {
    return resource("Kafka", "shop", "kafka: {version: 4.1.1, config: {%s}}".formatted(config));
  }

  private static String pool(String name, int replicas, String roles, String storage) {
    return resource(
        "KafkaNodePool",
        name,
        "replicas: %s, roles: [%s], storage: {%s}".formatted(replicas, roles, storage));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {name: a, type: loadbalancer}                                        | ''  | KK8001
      {name: a, type: internal}, {name: b, type: internal, tls: true}      | ''  | KK8001
      {name: a, type: ingress, tls: true}                                  | ''  | KK8001
      {name: a, type: nodeport}, {name: b, type: internal, authentication: {type: tls}} | '' | KK8020
      {name: a, type: route, tls: true} | authorization: {type: simple, superUsers: [ANONYMOUS]}, | KK8013
      {name: a, type: route, tls: true} | authorization: {type: simple},     | ''
      {name: a, type: nodeport, authentication: {type: scram-sha-512}}     | ''  | ''
      {name: a, type: internal, networkPolicyPeers: [{podSelector: {matchLabels: {app: a}}}]} | '' | ''
      """)
  void warnsAboutListenersThatAnonymousClientsCanUse(
      String listeners, String authorization, String rule) throws IOException {
    String spec = "kafka: {version: 4.1.1, listeners: [%s], %s config: {%s}}"
        .formatted(listeners, authorization, SOUND);
    tree.write("kafka.yaml", resource("Kafka", "shop", spec), POOL);

    assertEquals(
        rule.isEmpty() ? "" : rule + " WARNING kafka.yaml", tree.findings(ALL_BUT_COVERAGE));
  }

  @ParameterizedTest
  @CsvSource({"'broker, controller', true", "broker, false"})
  void adviceToAddABrokerWarnsIfTheBrokersAreVoters(String roles, boolean warns)
      throws IOException {
    tree.write(
        "kafka.yaml",
        kafka(SINGLE),
        pool("nodes", 2, roles, DISK),
        pool("more", 1, "controller", DISK));

    String help = tree.lint().findings().stream()
        .filter(finding -> finding.rule().id().equals("KK3503"))
        .findFirst()
        .orElseThrow()
        .help();

    assertEquals(warns, help.contains("only the broker role"), help);
  }

  private static String topic(String spec) {
    return resource("KafkaTopic", "orders", spec);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      shop-kafka-bootstrap | KAFKA_ACKS | 1 | KK3514 WARNING app.yaml
      shop-kafka-bootstrap | KAFKA_STREAMS_REPLICATION_FACTOR | 1 | KK3503 WARNING app.yaml
      shop-kafka-bootstrap | KAFKA_STREAMS_REPLICATION_FACTOR | 4 | KK3006 WARNING app.yaml
      other-kafka-bootstrap | KAFKA_ACKS | 1 | ''
      """)
  void checksClientOfTheBootstrapService(String host, String name, int value, String expected)
      throws IOException {
    tree.write("kafka.yaml", kafka(SOUND), POOL);
    tree.write("app.yaml", """
        apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          containers:
            - name: app
              image: example.org/app:1.0.0
              env: [{name: KAFKA_BOOTSTRAP_SERVERS, value: "%s:9092"}, {name: %s, value: "%s"}]
        """.formatted(host, name, value));
    assertEquals(expected, tree.findings("KK3.*"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      replicas: 3 | ''
      partitions: 3 | ''
      config: {max.message.bytes: 104857600} | ''
      config: {max.message.bytes: 209715200} | KK3017 WARNING topic.yaml
      replicas: 2, config: {min.insync.replicas: 1} | KK3504 WARNING topic.yaml
      replicas: 2, config: {min.insync.replicas: "${ISR}"} | ''
      replicas: "${RF}", config: {min.insync.replicas: 3} | ''
      replicas: 2 | KK3501 ERROR topic.yaml
      replicas: 3, config: {min.insync.replicas: "3"} | KK3501 ERROR topic.yaml
      config: {min.insync.replicas: 4} | KK3501 ERROR topic.yaml
      replicas: 4 | KK3006 ERROR topic.yaml
      replicas: 1 | KK3503 WARNING topic.yaml
      replicas: 3, config: {min.insync.replicas: 1} | KK3504 WARNING topic.yaml
      config: {min.insync.replicas: "1"} | KK3504 WARNING topic.yaml
      """)
  void checksTopicAgainstItsCluster(String spec, String expected) throws IOException {
    tree.write("kafka.yaml", kafka(SOUND), POOL);
    tree.write("topic.yaml", topic(spec));
    assertEquals(expected, tree.findings(ALL_BUT_COVERAGE));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      num.partitions: 3 | 3 | ''
      offsets.topic.replication.factor: 5 | 3 | KK3006 WARNING kafka.yaml
      num.partitions: 3 | 4 | KK3006 WARNING topic.yaml
      transaction.state.log.min.isr: 4 | 3 | KK3505 WARNING kafka.yaml
      transaction.state.log.min.isr: 3 | 3 | KK3505 ERROR kafka.yaml
      num.partitions: 3 | 2 | KK3501 ERROR topic.yaml
      """)
  void warnsOfTooFewBrokersIfAChartOrUrlMayAddAPool(String config, int replicas, String expected)
      throws IOException {
    tree.write("kafka.yaml", kafka(SOUND + ", " + config), POOL);
    tree.write("topic.yaml", topic("replicas: " + replicas));
    for (String rest : List.of(
        "], helmCharts: [{name: strimzi-kafka-operator, repo: 'https://charts.example.org'}]}",
        ", 'https://example.org/monitoring.yaml']}")) {
      tree.write("kustomization.yaml", "{resources: [kafka.yaml, topic.yaml" + rest);

      assertEquals(expected, tree.findings("KK1015|KK3.*"), rest);
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      3 | 3 | '' | KK3501 ERROR
      2 | 3 | '' | KK3502 ERROR
      1 | 1 | '' | KK3503 ERROR
      1 | 1 | auto.create.topics.enable: false | KK3503 WARNING kafka.yaml, KK3504 WARNING
      3 | 1 | '' | KK3504 WARNING
      3 | 2 | transaction.state.log.min.isr: 3 | KK3505 ERROR
      3 | 2 | offsets.topic.replication.factor: 5 | KK3006 ERROR
      """)
  void checksBrokerSettings(int factor, int minIsr, String other, String expected)
      throws IOException {
    tree.write(
        "kafka.yaml",
        POOL,
        kafka("default.replication.factor: %s, min.insync.replicas: %s, %s"
            .formatted(factor, minIsr, other)));
    assertEquals(expected + " kafka.yaml", tree.findings(ALL_BUT_COVERAGE));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      2 | controller | type: persistent-claim | ''
      1 | controller | type: persistent-claim | KK2106 WARNING b/pool.yaml
      0 | controller | type: ephemeral | KK2108 WARNING a/kafka.yaml
      2 | controller | type: ephemeral | KK2118 ERROR b/pool.yaml
      2 | controller, broker | type: ephemeral | KK2118 ERROR b/pool.yaml
      2 | controller, broker | type: jbod, volumes: [{id: 1, type: ephemeral}, {id: 0, type: persistent-claim}] | KK6008 ERROR b/pool.yaml
      2 | controller | type: jbod, volumes: [{id: 0, type: ephemeral}, {id: 1, type: persistent-claim, kraftMetadata: shared}] | ''
      """)
  void checksPoolsAcrossDirectories(int replicas, String roles, String storage, String expected)
      throws IOException {
    tree.write(
        "a/kafka.yaml",
        kafka(SOUND),
        pool("brokers", 3, "broker", DISK),
        pool("voter", 1, "controller", DISK));
    tree.write("b/pool.yaml", pool("extra", replicas, roles, storage));
    assertEquals(expected, tree.findings(ALL_BUT_COVERAGE));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      3 | persistent-claim | ''
      4 | persistent-claim | ''
      2 | persistent-claim | KK3006 ERROR kafka.yaml
      3 | ephemeral | KK6008 ERROR kafka.yaml
      """)
  void checksClusterWithoutPoolsButNotItsZooKeeper(int replicas, String storage, String expected)
      throws IOException {
    tree.write(
        "kafka.yaml",
        resource(
            "Kafka",
            "shop",
            "kafka: {replicas: %s, storage: {type: %s}, config: {%s}}, "
                    .formatted(replicas, storage, SOUND)
                + "zookeeper: {replicas: 2, storage: {type: ephemeral}}"));
    assertEquals(expected, tree.findings(ALL_BUT_COVERAGE));
  }

  @Test
  void onlyWarnsAboutThrowawayCluster() throws IOException {
    tree.write(
        "kafka.yaml",
        kafka(SINGLE),
        pool("one", 1, "broker, controller", "type: ephemeral"),
        topic("replicas: 1"));
    assertEquals("KK6008 WARNING kafka.yaml", tree.findings(ALL_BUT_COVERAGE));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      %s | %s
      envs/%s/kafka | envs/%s/topics
      kafka/%s | topics/%s
      kafka-%s | topics-%s
      """)
  void assignsTopicsToTheClusterOfTheirEnvironment(String clusters, String topics)
      throws IOException {
    tree.write(
        clusters.formatted("dev") + "/kafka.yaml",
        kafka(SINGLE),
        pool("nodes", 1, "broker, controller", DISK));
    tree.write(topics.formatted("dev") + "/topic.yaml", topic("replicas: 1"));
    tree.write(clusters.formatted("prod") + "/kafka.yaml", kafka(SOUND), POOL);
    tree.write(topics.formatted("prod") + "/topic.yaml", topic("replicas: 2"));
    assertEquals(
        "KK3501 ERROR " + topics.formatted("prod") + "/topic.yaml",
        tree.findings(ALL_BUT_COVERAGE));
  }

  @Test
  void checksTopicsInTheWatchedNamespaceOnly() throws IOException {
    tree.write(
        "kafka.yaml",
        POOL,
        resource(
            "Kafka",
            "shop, namespace: kafka",
            "kafka: {config: {%s}}, entityOperator: {topicOperator: {watchedNamespace: apps}}"
                .formatted(SOUND)));
    tree.write("watched.yaml", resource("KafkaTopic", "a, namespace: apps", "replicas: 2"));
    tree.write("other.yaml", resource("KafkaTopic", "b, namespace: other", "replicas: 2"));
    assertEquals(
        "KK1015 WARNING other.yaml, KK3501 ERROR watched.yaml", tree.findings("KK1015|KK3501"));
  }

  @Test
  void checksTheOutputOfAnOverlay() throws IOException {
    tree.write("base/all.yaml", kafka(SOUND), POOL, topic("replicas: 3"));
    tree.write("base/kustomization.yaml", "resources: [all.yaml]");
    tree.write("prod/patch.yaml", topic("replicas: 2"));
    tree.write(
        "prod/kustomization.yaml",
        "{resources: [../base], namespace: prod, patches: [{path: patch.yaml}]}");
    assertEquals("KK3501 ERROR prod/patch.yaml", tree.findings(ALL_BUT_COVERAGE));
  }

  @Test
  void checksOwnSettingsOfTopicWithoutCluster() throws IOException {
    tree.write("topic.yaml", topic("replicas: 2, config: {min.insync.replicas: 2}"));
    assertEquals("KK1015 WARNING topic.yaml, KK3501 ERROR topic.yaml", tree.findings(".*"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      false | namePrefix: %s-
      true | namePrefix: %s-
      false | nameSuffix: -%s
      false | patches: [{target: {kind: KafkaTopic}, patch: "[{op: add, path: /spec/topicName, value: %s}]"}]
      """)
  void namesEachTopicThatOverlaysMakeFromOneBase(boolean isOneBuild, String rename)
      throws IOException {
    tree.write("kafka/kafka.yaml", kafka(SOUND), POOL);
    tree.write("topics/base/topic.yaml", topic("replicas: 1"));
    tree.write("topics/base/kustomization.yaml", "resources: [topic.yaml]");
    tree.write(
        "topics/east/kustomization.yaml", "resources: [../base]\n" + rename.formatted("east"));
    tree.write(
        "topics/west/kustomization.yaml", "resources: [../base]\n" + rename.formatted("west"));
    if (isOneBuild) {
      tree.write("topics/kustomization.yaml", "resources: [east, west]");
    }

    List<Finding> found = findingsOf("KK3503");

    assertEquals(2, found.size());
    assertEquals(2, found.stream().map(Finding::identity).distinct().count());
    assertTrue(
        found.toString().contains("east") && found.toString().contains("west"), found::toString);
  }

  private List<Finding> findingsOf(String ruleId) {
    return tree.lint().findings().stream()
        .filter(each -> each.rule().id().equals(ruleId))
        .toList();
  }

  @Test
  void reportsClusterWithoutControllers() throws IOException {
    tree.write("a/kafka.yaml", kafka(SOUND), pool("brokers", 3, "broker", DISK));
    assertEquals("KK2107 ERROR a/kafka.yaml", tree.findings(ALL_BUT_COVERAGE));

    tree.write("b/pool.yaml", pool("voters", 0, "controller", DISK));
    assertEquals("KK2107 ERROR a/kafka.yaml", tree.findings(ALL_BUT_COVERAGE));

    tree.write("b/pool.yaml", pool("voters", 3, "controller", DISK));
    assertEquals("", tree.findings(ALL_BUT_COVERAGE));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true | KK3006 | default.replication.factor: 2
      true | KK3006 | offsets.topic.replication.factor: 3
      true | KK3006 | transaction.state.log.replication.factor: 3
      true | KK3505 | transaction.state.log.replication.factor: 1, transaction.state.log.min.isr: 2
      true | KK3505 | transaction.state.log.min.isr: 2
      false | KK3006 | num.partitions: 3
      false | KK3006 | share.coordinator.state.topic.replication.factor: 3
      """)
  void predictsRejectionOnlyForSettingsThatStrimziValidates(
      boolean isRejected, String ruleId, String config) throws IOException {
    tree.write("kafka.yaml", kafka(config), pool("one", 1, "broker, controller", DISK));

    assertEquals(isRejected, findingsOf(ruleId).get(0).consequence().startsWith("Strimzi rejects"));
  }

  @Test
  void skipsUnmanagedTopic() throws IOException {
    tree.write(
        "kafka.yaml",
        kafka(SOUND),
        POOL,
        resource("KafkaTopic", "old, annotations: {strimzi.io/managed: 'false'}", "replicas: 2"));
    assertEquals("", tree.findings(ALL_BUT_COVERAGE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "replicas: '${N}', roles: [broker]",
        "replicas: 1, roles: 7, storage: []",
        "replicas: 3, roles: [controller]"
      })
  void reportsUnknownBrokerCountInsteadOfGuessing(String poolSpec) throws IOException {
    tree.write(
        "kafka.yaml",
        kafka(SOUND),
        resource("KafkaNodePool", "nodes", poolSpec),
        topic("replicas: 3"));
    assertEquals("", tree.findings(ALL_BUT_COVERAGE));
    assertTrue(tree.lint().findings().stream()
        .anyMatch(each -> each.message().equals("lint cannot count the nodes of Kafka \"shop\"")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "~", ""})
  void treatsNullZooKeeperAsAbsent(String value) throws IOException {
    tree.write(
        "kafka.yaml",
        POOL,
        resource(
            "Kafka",
            "shop",
            "zookeeper: %1$s, kafka: {version: 4.1.1, replicas: %1$s}".formatted(value)));

    assertEquals("KK3503 ERROR kafka.yaml", tree.findings(ALL_BUT_COVERAGE));
  }
}
