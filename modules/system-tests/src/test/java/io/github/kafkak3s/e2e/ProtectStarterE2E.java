package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.StarterCommits;
import io.github.kafkak3s.loopback.Runbook;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows "Protect a running starter" in docs/production.md while a client writes. */
@OnCluster
@Tag(Lab.TAG)
class ProtectStarterE2E {
  private static final TestCluster testCluster = TestCluster.inNamespace("kafka");
  private static final ProductionChecks checks = new ProductionChecks(testCluster);

  private Runbook page;
  private ClientDeployment plaintextClient;

  @BeforeAll
  static void reserveNamespace() throws IOException {
    checks.open();
  }

  @AfterAll
  static void deleteCluster() throws IOException {
    checks.deleteCluster();
  }

  @Test
  void fourCommitsProtectTheStarterWithoutMovingOrLosingRecords() throws IOException {
    page = Runbook.of("docs/production.md");
    String repository = checks.startStorage();
    testCluster.runScenario("starter: first apply", ExpectedRestarts.none(), this::deployStarter);
    List<String> files = firstSegments();

    testCluster.runScenario("starter 1: volumes", ExpectedRestarts.none(), this::declareVolumes);
    testCluster.runScenario(
        "starter 2: TLS and backups",
        ExpectedRestarts.rolling(),
        () -> addTlsAndBackups(repository));
    testCluster.runScenario("starter 3: Kafka uses TLS", ExpectedRestarts.rolling(), () -> {
      generateAndDeploy(StarterCommits.switchKafkaToTls(kafkaYaml()));
      testCluster.startClient(testCluster.namespace(), "kafka-user-shop");
    });
    testCluster.runScenario("starter 4: plaintext is closed", ExpectedRestarts.rolling(), () -> {
      testCluster.stopClient(plaintextClient);
      generateAndDeploy(StarterCommits.closePlaintext(kafkaYaml()));
    });

    assertEquals("5", run("git rev-list --count HEAD").strip(), "the starter and four commits");
    assertEquals(files, firstSegments());
    checks.assertProtected();
  }

  private void deployStarter() throws IOException {
    TestProject project = testCluster.project();
    project.startWithOnlyPom();
    project.mvn("init", "-Dkafka-k3s.name=kafka");
    project.replaceInKafkaYaml(
        "      storage:", "      " + TestCluster.QUICK_START_FIELD + "\n      storage:");
    run("git init -q -b main");
    generateAndDeploy(kafkaYaml() + "  topics: {" + ClientProgram.TOPIC + ": {partitions: 3}}\n");
    plaintextClient = testCluster.startPlaintextClient();
  }

  private void declareVolumes() {
    String printed = run(page.findBlock("kafka-k3s.volumes"));
    String key = "storage:\n";
    // Maven ends even a quiet run with escape codes.
    String fields =
        printed.substring(printed.indexOf(key) + key.length(), printed.lastIndexOf('\n'));
    testCluster.project().write("kafka.yaml", StarterCommits.declareVolumes(kafkaYaml(), fields));
    String plan = run(page.findBlock("accept=KK9501"));
    List<String> commands = ProductionChecks.commandsIn(plan, "kubectl");
    assertEquals(2, commands.size(), plan);
    commands.forEach(ProtectStarterE2E::run);
    deploy();
  }

  private void addTlsAndBackups(String repository) throws IOException {
    String file = StarterCommits.addTlsAndBackups(kafkaYaml())
        .replace("greetings", ClientProgram.TOPIC)
        .replace("s3:https://s3.example.com/backups/kafka", repository);
    testCluster.project().write("kafka.yaml", file);
    run(page.findBlock("kafka-k3s:secrets", "FILE", ProductionChecks.CREDENTIALS_FILE));
    deploy();
  }

  private void generateAndDeploy(String file) {
    testCluster.project().write("kafka.yaml", file);
    testCluster.project().mvn("generate");
    deploy();
  }

  private void deploy() {
    System.out.println(run(page.findBlock("git commit")));
  }

  /** Returns the volume of each pod, with the inodes of its partitions' oldest files. */
  private static List<String> firstSegments() {
    TestNamespace namespace = testCluster.namespace();
    String list =
        "ls -i /var/lib/kafka/data/kraft/" + ClientProgram.TOPIC + "-*/00000000000000000000.log";
    return Stream.of("kafka-0", "kafka-1", "kafka-2")
        .map(pod -> namespace.kubectl("get", "pvc", "data-" + pod, "-o", "jsonpath={..volumeName}")
            + namespace.exec(pod, "kafka", list))
        .toList();
  }

  private static String kafkaYaml() {
    return testCluster.project().read("kafka.yaml");
  }

  private static String run(String commands) {
    return testCluster.project().runScript(commands);
  }
}
