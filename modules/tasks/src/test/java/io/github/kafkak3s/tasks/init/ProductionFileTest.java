package io.github.kafkak3s.tasks.init;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static io.github.kafkak3s.tasks.init.SimulatedCluster.agent;
import static io.github.kafkak3s.tasks.init.SimulatedCluster.server;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.DocumentationExamples;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.tasks.ProjectPaths;
import io.github.kafkak3s.tasks.SilentLog;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.TaskLog;
import io.github.kafkak3s.tasks.init.SimulatedCluster.Node;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fits the production file to simulated clusters. {@code init} lints each file, and logs warnings.
 */
class ProductionFileTest {
  private static final String CLUSTER_ID = "sgIrFLhlCPAWqn13JGoncA";
  private static final String REPOSITORY = "s3:https://s3.example.com/backups/kafka";
  private static final String ALL_NAMESPACES =
      "podMonitorNamespaceSelector: {}, ruleNamespaceSelector: {}";
  private static final String HELM_RELEASE = "{matchLabels: {release: kube-prometheus-stack}}";

  private final List<String> warnings = new ArrayList<>();

  @TempDir
  private Path project;

  @Test
  void checklistShowsTheFileWithItsExamplesEnabled() throws Exception {
    String file = fitWithoutWarnings(SimulatedCluster.oneServerAndTwoAgents()
        .withPrometheus("podMonitorSelector: %1$s, ruleSelector: %1$s, %2$s"
            .formatted(HELM_RELEASE, ALL_NAMESPACES)));

    assertEquals(
        DocumentationExamples.readExampleFiles(
                CaseFiles.repositoryRoot().resolve("docs/production.md"))
            .get("kafka.yaml"),
        withExamples(file.substring(file.indexOf("apiVersion"))));
  }

  @Test
  void withoutParametersContactsNoClusterAndGenerateAsksForTheMissingValues() throws Exception {
    String file = write(new ProductionOptions(Optional.empty(), Optional.empty(), context -> {
      throw new AssertionError("contacted a cluster");
    }));

    List<String> lines = file.lines().toList();
    assertEquals(
        List.of("nodes", "repository"),
        problemsOf(file).stream()
            .map(finding -> lines.get(finding.location().line() - 1).strip().split(":", -1)[0])
            .distinct()
            .toList());
    String completed =
        file.replace("<repository>", REPOSITORY).replaceAll("<node-([0-9])>", "pi$1");
    assertEquals(List.of(), problemsOf(completed));
  }

  @Test
  void fitsSmallArmBoards() throws Exception {
    String file = fitWithoutWarnings(SimulatedCluster.of(
        board(server("pi1"), "3884376Ki"),
        board(agent("pi2"), "3884376Ki"),
        board(agent("pi3"), "1892264Ki")));

    assertContainsAll(
        file,
        "size: 14Gi",
        "requests: {cpu: 500m, memory: 1Gi}",
        "{name: pi3, role: agent, arch: arm64, cpu: 2, memory: 1847Mi, disk: 29Gi}");
    assertEquals(List.of(), problemsOf(withExamples(file)));
  }

  @Test
  void keepsAllPodsOffNodesThatCannotRunTheImages() throws Exception {
    String file = fitWithoutWarnings(SimulatedCluster.of(
        server("a"),
        agent("b").with("amd64", "arm"),
        agent("c"),
        agent("d").with("linux", "windows"),
        agent("e")));

    assertContainsAll(
        file,
        "nodes: [a, c, e]",
        "nodeSelector: {kubernetes.io/arch: amd64, kubernetes.io/os: linux}");
  }

  @Test
  void warnsIfNoSelectorCanExcludeAnUnsupportedNode() throws Exception {
    String file = fit(SimulatedCluster.of(
        server("a"),
        agent("b").with("amd64", "arm"),
        agent("c").with("amd64", "arm64"),
        agent("d")));

    assertContainsAll(file, "nodes: [a, c, d]");
    assertContainsAll(warnings.toString(), "The node b cannot run Kafka's image");
  }

  @ParameterizedTest
  @CsvSource({"CriticalAddonsOnly, NoExecute", "node-role.kubernetes.io/control-plane, NoSchedule"})
  void toleratesTaintedServerOnlyIfItIsNeeded(String key, String effect) throws Exception {
    Node server = server("a").tainted(key, effect);

    assertFalse(fitWithoutWarnings(SimulatedCluster.of(server, agent("b"), agent("c"), agent("d")))
        .contains("tolerations"));
    assertContainsAll(
        fit(SimulatedCluster.of(server, agent("b"), agent("c"))),
        "nodes: [a, b, c]",
        "- {key: %s, operator: Exists, effect: %s}".formatted(key, effect));
    assertEquals(1, warnings.size(), warnings::toString);
    assertContainsAll(warnings.get(0), "tolerates the server's taint " + key);
  }

  @Test
  void prefersAgentsWithMoreMemoryAmongManyNodes() throws Exception {
    String file = fitWithoutWarnings(SimulatedCluster.of(
        server("a").withMemory("64Gi"),
        agent("b").withMemory("4Gi"),
        agent("c").tainted("soft", "PreferNoSchedule"),
        agent("d").withMemory("64Gi").tainted("gpu", "NoSchedule"),
        agent("e"),
        agent("f").withMemory("16Gi")));

    assertContainsAll(
        file,
        "nodes: [c, e, f]",
        "limits: {memory: 2Gi}",
        "{name: d, role: agent, cpu: 4, memory: 64Gi, disk: 100Gi, schedulable: false}");
  }

  @Test
  void spreadsOverZones() throws Exception {
    String file = fitWithoutWarnings(SimulatedCluster.of(
        server("a").inZone("1"),
        agent("b").inZone("2"),
        agent("c").inZone("2"),
        agent("d").inZone("3")));

    assertContainsAll(file, "nodes: [a, b, d]", "{name: a, role: server, zone: \"1\",");
  }

  @Test
  void volumesUseTheHostnameLabelOfANode() throws Exception {
    Node renamed = agent("7").with("\"name\": \"7\"", "\"name\": \"c.example.com\"");

    assertContainsAll(
        fitWithoutWarnings(SimulatedCluster.of(server("a"), agent("b"), renamed)),
        "nodes: [\"7\", a, b]");
  }

  @Test
  void oldKubernetesGetsNoAdmissionPolicy() throws Exception {
    String file =
        fit(SimulatedCluster.of(server("a"), agent("b").with("v1.34.3", "v1.29.9"), agent("c")));

    assertContainsAll(file, "validatingAdmissionPolicy: false", "kubernetes: \"1.29\"");
    assertContainsAll(warnings.toString(), "Upgrade Kubernetes");
  }

  @Test
  void tooFewNodesAreExplained() {
    SimulatedCluster cluster = SimulatedCluster.of(
        server("a"),
        server("b").withMemory("2Gi"),
        agent("c").with("\"True\"", "\"Unknown\""),
        agent("d").with("\"spec\": {}", "\"spec\": {\"unschedulable\": true}"),
        agent("e").tainted("gpu", "NoSchedule"),
        server("f").tainted("node.kubernetes.io/disk-pressure", "NoSchedule"),
        agent("g").with("amd64", "arm"),
        agent("h"));

    assertContainsAll(
        failureOf(cluster),
        "the cluster has 2 that can run it",
        "b has 522 MiB of memory beside K3s, but needs 1536 MiB",
        "c is not ready",
        "d is cordoned",
        "e has the taint gpu:NoSchedule",
        "f has the taint node.kubernetes.io/disk-pressure:NoSchedule",
        "g has the architecture arm");
    assertContainsAll(failureOf(SimulatedCluster.of(server("a"))), "has 1", "kafka-k3s.singleNode");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "The connection to the server 10.0.0.1:6443 was refused | 10.0.0.1:6443 was refused",
        "error: context \"prod\" does not exist | does not exist",
        "Error from server (Forbidden): nodes is forbidden | You may not list the cluster's nodes"
      })
  void failedQueryIsExplained(String error, String message) {
    for (String output : List.of("", "{\"kind\": \"List\", \"items\": []}")) {
      assertContainsAll(
          failureOf(SimulatedCluster.failing(new QueryResult(output, error))),
          "No file was written for the context prod",
          message,
          "omit kafka-k3s.context");
    }
  }

  @Test
  void answerOfAnotherServerIsExplained() {
    assertContainsAll(
        failureOf(SimulatedCluster.failing(new QueryResult("<html>Sign in</html>", ""))),
        "is not the output of kubectl get");
  }

  @Test
  void addsTheLabelsOfAllSelectorsOfPrometheus() throws Exception {
    String file = fitWithoutWarnings(SimulatedCluster.oneServerAndTwoAgents().withPrometheus("""
        podMonitorSelector: {matchExpressions: [{key: team, operator: In, values: [data, web]}]},
        ruleSelector: {matchLabels: {role: alert-rules}},
        podMonitorNamespaceSelector: {matchLabels: {monitored: "true"}},
        ruleNamespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kafka}}"""));

    assertContainsAll(
        file, "labels: {monitored: \"true\", role: alert-rules, team: data}", "\n    alerts: true");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "podMonitorSelector: {}, ruleSelector: {}",
        "ruleSelector: {}, " + ALL_NAMESPACES,
        "podMonitorSelector: {matchLabels: {a: b}}, ruleSelector: {matchLabels: {a: c}}, "
            + ALL_NAMESPACES
      })
  void warnsIfPrometheusWouldIgnoreTheAlerts(String fields) throws Exception {
    String file = fit(SimulatedCluster.oneServerAndTwoAgents().withPrometheus(fields));

    assertFalse(file.contains("\n  metrics:"));
    assertContainsAll(warnings.toString(), "No Prometheus selects");
  }

  @Test
  void unreadablePrometheusIsOnlyAWarning() throws Exception {
    String file = fit(new SimulatedCluster(
        SimulatedCluster.oneServerAndTwoAgents().nodes(),
        QueryResult.failure("Error from server (Forbidden): prometheuses is forbidden")));

    assertFalse(file.contains("\n  metrics:"));
    assertContainsAll(warnings.toString(), "The Prometheus objects could not be read");
  }

  @Test
  void mountedRepositoryNeedsNoSecret() throws Exception {
    String file =
        write(new ProductionOptions(Optional.empty(), Optional.of("nfs:nas:/my backups")));

    assertFalse(file.contains(ProductionFile.STORAGE_SECRET));
    assertEquals(List.of(), warnings);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"s3://bucket", "/backups", "s3:x\n  stopped: true", "rest:https://me:hunter2@nas/"
      })
  void invalidRepositoryIsRejected(String repository) {
    ProductionOptions options = new ProductionOptions(Optional.empty(), Optional.of(repository));

    String message =
        assertThrows(TaskFailureException.class, () -> write(options)).getMessage();
    assertTrue(message.contains("repository") && !message.contains("hunter2"), message);
  }

  private static Node board(Node node, String memory) {
    return node.with("amd64", "arm64")
        .with("\"cpu\": \"4\"", "\"cpu\": \"2\"")
        .with("104857600Ki", "30526164Ki")
        .withMemory(memory);
  }

  /** Enables the topic and the users in the comments, and admits their namespace. */
  private static String withExamples(String file) {
    return file.replaceAll("(?m)^  # (topics:|users:|  )", "  $1")
        .replace("[{namespace: kafka}]", "[{namespace: shop}]");
  }

  private String failureOf(SimulatedCluster cluster) {
    return assertThrows(TaskFailureException.class, () -> fit(cluster)).getMessage();
  }

  private String fitWithoutWarnings(SimulatedCluster cluster) throws TaskFailureException {
    String file = fit(cluster);
    assertEquals(List.of(), warnings);
    return file;
  }

  private String fit(SimulatedCluster cluster) throws TaskFailureException {
    return write(
        new ProductionOptions(Optional.of("prod"), Optional.of(REPOSITORY), context -> cluster));
  }

  private String write(ProductionOptions options) throws TaskFailureException {
    return options
        .prepareFile("kafka", CLUSTER_ID, false, this::problemsOf, new WarningLog(warnings))
        .render();
  }

  private List<Finding> problemsOf(String file) {
    return new ImportTask(
            new SilentLog(), new ProjectPaths(project, project), project.resolve("kafka.yaml"))
        .linter().apply(file).stream()
            .filter(finding -> finding.severity() != Severity.INFO)
            .toList();
  }

  private record WarningLog(List<String> warnings) implements TaskLog {
    @Override
    public void debug(String message) {}

    @Override
    public void info(String message) {}

    @Override
    public void warn(String message) {
      warnings.add(message);
    }

    @Override
    public void error(String message) {
      warnings.add(message);
    }

    @Override
    public boolean isInfoEnabled() {
      return false;
    }
  }
}
