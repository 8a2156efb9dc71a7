package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the help of KK4013 and KK4017 from one Kafka image to another. */
class ImageMigrationTest {
  private static final String APACHE = "apache/kafka:4.1.0";
  private static final String BITNAMI = "bitnami/kafka:3.9.0";
  private static final String LOG_DIRS =
      "        - {name: KAFKA_LOG_DIRS, value: \"/bitnami/kafka/data\"}\n";

  /** A cluster of three nodes on apache/kafka, with the records where Bitnami keeps them. */
  private final String onApache;

  private final String onBitnami;

  ImageMigrationTest() throws IOException {
    onApache = MutationBase.read("pod-index")
        .texts()
        .get("kafka.yaml")
        .replace("/var/lib/kafka/data/kraft", "/bitnami/kafka/data")
        .replace("/var/lib/kafka/data", "/bitnami/kafka");
    onBitnami = onApache
        .replace(LOG_DIRS, "")
        .replace(APACHE, BITNAMI)
        .replace("KAFKA_", "KAFKA_CFG_")
        .replace("CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID");
  }

  private static List<Finding> lint(String manifests) {
    return Bundles.runRules(
            RegisteredRule.all(), Bundles.parse(Map.of("kafka.yaml", manifests), LintContext.NONE))
        .stream()
        .map(ObjectFinding::finding)
        .toList();
  }

  private static String helpOf(String rule, String manifests) {
    return lint(manifests).stream()
        .filter(finding -> finding.rule().id().equals(rule))
        .findFirst()
        .orElseThrow()
        .help();
  }

  private static void assertSound(String manifests) {
    assertEquals(
        List.of(),
        lint(manifests).stream()
            .filter(
                each -> each.severity() == Severity.ERROR || each.rule().id().matches("KK401[37]"))
            .toList());
  }

  @ParameterizedTest
  @CsvSource({BITNAMI, "bitnamilegacy/kafka:3.9.0", "public.ecr.aws/bitnami/kafka:4.0"})
  void helpLeadsFromBitnamiToSoundCluster(String image) {
    assertEquals(
        "use apache/kafka. Change the prefix KAFKA_CFG_ of each variable to KAFKA_."
            + " Rename KAFKA_KRAFT_CLUSTER_ID to CLUSTER_ID."
            + " Set KAFKA_LOG_DIRS=/bitnami/kafka/data, which Bitnami's image sets by default."
            + " Run Kafka as user 1000 with fsGroup: 1000, so that it can write to the existing files."
            + " Alternatively, use a copy of the image in your own registry",
        helpOf("KK4013", onBitnami.replace(BITNAMI, image)));

    assertSound(onBitnami
        .replace(BITNAMI, APACHE)
        .replace("KAFKA_CFG_", "KAFKA_")
        .replace("KAFKA_KRAFT_CLUSTER_ID", "CLUSTER_ID")
        .replace("        ports:\n", LOG_DIRS + "        ports:\n")
        .replace(
            "      containers:",
            "      securityContext: {runAsUser: 1000, fsGroup: 1000}\n      containers:"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      KAFKA_KRAFT_CLUSTER_ID | KAFKA_CLUSTER_ID | Rename KAFKA_CLUSTER_ID to CLUSTER_ID
      KAFKA_KRAFT_CLUSTER_ID | UNUSED | Set CLUSTER_ID to the id in the meta.properties file
      KAFKA_CFG_PROCESS_ROLES | KAFKA_CFG_ZOOKEEPER_CONNECT | use confluentinc/cp-kafka:7.9.2
      env: | args: [/opt/bitnami/scripts/kafka/run.sh]NEWLINEenv: | starts with /etc/kafka/docker/run
      """)
  void helpDependsOnTheConfiguration(String from, String to, String step) {
    String help = helpOf("KK4013", onBitnami.replace(from, to.replace("NEWLINE", "\n        ")));

    assertTrue(help.contains(step), help);
  }

  @Test
  void helpDoesNotKeepALogDirectoryThatTheNewImageCannotCreate() {
    String help = helpOf("KK4013", onBitnami.replace("/bitnami/kafka", "/unused"));

    assertTrue(help.contains("Set KAFKA_LOG_DIRS=/var/lib/kafka/data/logs"), help);
    assertFalse(help.contains("/bitnami/kafka"), help);
  }

  @Test
  void namesTheReplicationDefaultsThatOneBrokerNeeds() throws IOException {
    String help = helpOf("KK4013", MutationBase.read("bitnami").texts().get("kafka.yaml"));

    assertTrue(help.contains("KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1"), help);
  }

  @ParameterizedTest
  @CsvSource({APACHE, "confluentinc/cp-kafka:8.1.0"})
  void helpCoversEveryVariableOfBitnami(String image) {
    String halfway = onBitnami
        .replace(BITNAMI, image)
        .replace(
            "        ports:\n",
            LOG_DIRS + "        - {name: BITNAMI_DEBUG, value: x}\n        ports:\n");

    String help = helpOf("KK4017", halfway);

    assertTrue(
        help.startsWith("remove BITNAMI_DEBUG. Then rename KAFKA_KRAFT_CLUSTER_ID to CLUSTER_ID."
            + " Then rename KAFKA_CFG_NODE_ID to KAFKA_NODE_ID, and change the prefix of "),
        help);
    assertTrue(help.endsWith("KAFKA_CFG_TRANSACTION_STATE_LOG_MIN_ISR in the same way"), help);
    assertSound(halfway
        .replace("        - {name: BITNAMI_DEBUG, value: x}\n", "")
        .replace("KAFKA_KRAFT_CLUSTER_ID", "CLUSTER_ID")
        .replace("KAFKA_CFG_", "KAFKA_"));
  }

  @Test
  void helpCoversEveryVariableThatBitnamiIgnores() {
    assertEquals(
        "rename CLUSTER_ID to KAFKA_KRAFT_CLUSTER_ID."
            + " Then rename KAFKA_CONTROLLER_LISTENER_NAMES to KAFKA_CFG_CONTROLLER_LISTENER_NAMES,"
            + " and change the prefix of KAFKA_MIN_INSYNC_REPLICAS in the same way",
        helpOf("KK4017", onApache.replace(APACHE, BITNAMI)));
  }

  @Test
  void warnsIfAnyRenamedVariableMovesTheData() {
    String help = helpOf("KK4017", onApache.replace("KAFKA_", "KAFKA_CFG_"));

    assertTrue(help.endsWith(Reporter.MOVE_WARNING), help);
  }
}
