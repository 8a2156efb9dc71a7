package io.github.kafkak3s.operations.runbook;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.ToolCommands;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that runbooks are adapted to the names, ports and settings of a cluster. */
class RunbookPageTest {
  private static final String DISK_RUNBOOK = "replace-a-disk";

  /** Matches the example cluster's names in runbook commands. */
  private static final Pattern EXAMPLE_NAMES = Pattern.compile(
      "-n kafka\\b|namespace kafka\\b|kafka-k3s[.]kafka\\b|\\bkafka-[0-9]\\b|kafka-bootstrap|kafka-provision|kafka-restarter|(statefulset|deploy|secrets)/kafka\\b|cluster=kafka\\b|(cluster|namespace): kafka\\b");

  private static ManifestModel cluster(String bundle) throws IOException {
    List<CommittedManifests> clusters =
        CommittedManifests.find(GoldenBundles.compileToDirectory(bundle), "deploy", new Findings());
    return clusters.get(0).bundle();
  }

  private static String page(String name) throws IOException {
    return Files.readString(CaseFiles.repositoryRoot().resolve("docs/" + name + ".md"));
  }

  private static String pageWithAgent(String name) throws IOException {
    return AgentVariantTest.readVariant(name).orElse(page(name));
  }

  private static String adaptedPage(String name, String bundle, String pod) throws IOException {
    ManifestModel cluster = cluster(bundle);
    String text = new CommittedManifests(cluster).omitsAgent() ? page(name) : pageWithAgent(name);
    return RunbookPage.adaptRunbook(name, text, cluster, Optional.ofNullable(pod));
  }

  @Test
  void addsClientConfigForSecuredCluster() throws IOException {
    assertContainsAll(
        adaptedPage(DISK_RUNBOOK, "secured", "orders-0"),
        """
        kubectl -n orders exec orders-1 -c kafka -- env KAFKA_HEAP_OPTS=-Xmx128m /opt/kafka/bin/kafka-topics.sh \\
          --bootstrap-server orders-1.orders.orders.svc.cluster.local:9094 --command-config /etc/kafka-k3s/client.properties --describe""",
        "kubectl -n orders delete pvc data-orders-0 --wait=false\n",
        "kubectl -n orders exec <chosen-pod> -c format -- touch /var/lib/kafka/data/kraft/may-format\n",
        "reformat: [orders-0]");
  }

  @Test
  void passesClientConfigToOlderElectionTool() {
    ToolCommands older =
        new ToolCommands("kafka", "kafka-0", KafkaImage.APACHE, "host:9094", true, false);

    assertContainsAll(
        older.connectionArguments("kafka-leader-election"), "host:9094 --admin.config /");
  }

  @Test
  void usesClusterTlsSecretName() throws IOException {
    assertContainsAll(adaptedPage("security", "secured", null), "tls: {secret: orders-tls}");
  }

  @Test
  void runsToolsInBrokerWhenControllerIsAffected() throws IOException {
    assertContainsAll(
        adaptedPage(DISK_RUNBOOK, "cert-manager", "events-controllers-2"),
        "exec events-brokers-0 -c kafka -- env KAFKA_HEAP_OPTS=-Xmx128m /opt/kafka/bin/kafka-topics.sh",
        "reformat: [events-controllers-2]");
    assertContainsAll(
        adaptedPage(DISK_RUNBOOK, "confluent-image", null), " /usr/bin/kafka-topics \\\n");
  }

  @Test
  void checksReplicasOfTheAffectedNodeId() throws IOException {
    assertContainsAll(
        adaptedPage(DISK_RUNBOOK, "cert-manager", "events-brokers-1"),
        "node_id=101\n",
        "drain: [events-brokers-1]");
  }

  @Test
  void listsHangingTransactionsOfHealthyBroker() throws IOException {
    assertContainsAll(
        adaptedPage("power-cut", "smallest", "kafka-0"), "find-hanging --broker-id 1\n");
    assertContainsAll(
        adaptedPage("power-cut", "cert-manager", null), "find-hanging --broker-id 100\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {DISK_RUNBOOK, "kubernetes-nodes"})
  void warnsThatSingleBrokerHoldsTheOnlyCopy(String name) throws IOException {
    String warning = "It has one broker, whose disk holds the only copy of every record.";
    assertContainsAll(adaptedPage(name, "single", null), warning);
    assertFalse(adaptedPage(name, "smallest", null).contains(warning));
  }

  @Test
  void replacesExampleNamesInCommandsOfAllRulePages() throws IOException {
    ManifestModel cluster = cluster("cert-manager");
    for (RuleTable.Row row : RuleTable.rows()) {
      String page =
          RunbookPage.adaptCommands(RuleTable.readPageBody(row.rule()), cluster, Optional.empty());
      assertFalse(page.contains("kubectl -n kafka "), page);
      page.lines()
          .filter(line -> line.contains("kubectl -n "))
          .forEach(line -> assertFalse(EXAMPLE_NAMES.matcher(line).find(), line));
    }
  }

  @Test
  void usesRealNodeIdInRulePageCommand() throws IOException {
    assertContainsAll(rulePage("KK9520"), "exec events-brokers-0 -c kafka", "--entity-name 100 ");
  }

  @Test
  void usesRealStatefulSetInRulePageCommand() throws IOException {
    assertContainsAll(rulePage("KK9501"), "delete statefulset events-brokers --cascade=orphan");
  }

  @Test
  void keepsExampleNamesInRulePageText() throws IOException {
    assertContainsAll(rulePage("KK9513"), "it restarts `kafka-2`", "-l kafka-k3s/cluster=events");
  }

  private static String rulePage(String id) throws IOException {
    return RunbookPage.adaptCommands(
        RuleTable.readPageBody(RuleTable.rule(id)), cluster("cert-manager"), Optional.empty());
  }

  @Test
  void usesFuturePodNamesForSingleNodeCluster() throws IOException {
    assertContainsAll(adaptedPage("scaling", "single", null), "-1` and `", "-2`");
  }
}
