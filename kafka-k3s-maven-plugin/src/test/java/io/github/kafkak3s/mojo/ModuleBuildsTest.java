package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the goals in projects with several modules or several executions. */
class ModuleBuildsTest extends EmbeddedBuildCases {
  private static final String SAME_CLUSTER_WARNING =
      "shop.yaml and billing.yaml both describe the cluster bus-dev/bus";

  @Test
  void teamFilesCompileToTheManifestsOfOneFile() throws Exception {
    copyProject("teams");
    mvn("kafka-k3s:generate -Dkafka-k3s.file=unsplit.yaml").passed();

    mvn("verify kafka-k3s:secrets kafka-k3s:explain -Dkafka-k3s.fix -Dschema=team")
        .passed()
        .prints("platform/deploy is up to date with platform/kafka.yaml")
        .prints(" billing/kafka-team.yaml:5:73: warning KK6002 ");

    JsonNode schema = JsonMapper.shared().readTree(read("kafka-team.schema.json"));
    assertEquals("KafkaTeam", schema.at("/properties/kind/const").asString());
    assertTrue(exists("platform/target/kafka-k3s/secrets/prod/bus-user-orders.yaml"));
    assertTrue(exists("platform/target/kafka-k3s/secrets/prod/bus-user-billing.yaml"));
    assertFalse(read("orders/kafka-team.yaml").contains("kafka-k3s:ignore"), "the fix was applied");
  }

  @Test
  void teamMayNotReadTopicOfAnotherTeamWithoutException() throws Exception {
    copyProject("teams");

    mvn("kafka-k3s:generate -Dkafka-k3s.file=strict.yaml -Dkafka-k3s.outputDirectory=strict")
        .failed()
        .prints(" billing/kafka-team.yaml:7:23: error KK0019 ");

    assertFalse(exists("platform/strict"));
  }

  /** The POM selects dev for all goals, and only its executions name the files. */
  @Test
  void commandLineSelectsEnvironmentThatThePomLeavesOut() throws Exception {
    copyProject("selection");

    Outcome build =
        mvn("kafka-k3s:generate verify kafka-k3s:lint kafka-k3s:start -Dkafka-k3s.failOn=error");

    build
        .failed()
        .prints("Using only the environment dev of shop.yaml, and leaving out prod")
        .prints(
            "check covers only one environment, because pom.xml sets <environment> for all goals")
        .prints("lint ignores \"-Dkafka-k3s.failOn=error\", because pom.xml sets <failOn> to never")
        .prints("shop.yaml was not started, because only the execution \"shop\" names it");
    assertEquals(1, build.count(SAME_CLUSTER_WARNING));
    mvn("verify -Dkafka-k3s.environment=prod")
        .failed()
        .prints("k8s/shop is out of date with shop.yaml")
        .omits(SAME_CLUSTER_WARNING);
    assertFalse(exists("deploy"));
  }

  /** The saved output keeps the goal from calling kubectl. */
  @Test
  void statusListsTheExecutionsToChooseFrom() throws Exception {
    copyProject("selection");
    mvn("kafka-k3s:generate").passed();

    mvn("kafka-k3s:status -Dkafka-k3s.status=.")
        .failed()
        .prints("billing.yaml (mvn kafka-k3s:status@billing)")
        .omits(SAME_CLUSTER_WARNING);

    assertFalse(exists("deploy"));
  }

  /** The invalid port keeps the goal from calling kubectl. */
  @Test
  void fileOnCommandLineSelectsItsExecutionAndOutputDirectory() throws Exception {
    copyProject("selection");

    mvn("kafka-k3s:generate kafka-k3s:forward -Dkafka-k3s.file=billing.yaml"
            + " -Dkafka-k3s.environment=prod -Dkafka-k3s.forward.port=none")
        .failed()
        .prints("is not a port")
        .omits(SAME_CLUSTER_WARNING);

    assertTrue(exists("k8s/billing/prod"));
    assertFalse(exists("k8s/shop/prod"));
    assertFalse(exists("deploy"));
  }

  @Test
  void moduleEnablesGoalsThatItsParentSkips() throws Exception {
    copyProject("parent-skip");

    mvn("kafka-k3s:lint").failed().prints("is out of date");
    mvn("kafka-k3s:generate kafka-k3s:check kafka-k3s:lint kafka-k3s:explain -Drule=KK0001")
        .passed()
        .prints("platform/deploy is up to date with platform/kafka.yaml")
        .prints("# KK0001");
    // An invalid parameter shows that the goal was not skipped, without starting brokers.
    mvn("kafka-k3s:rehearse -Dkafka-k3s.rehearse.timeout=never")
        .failed()
        .prints("kafka-k3s.rehearse.timeout: \"never\"");
    mvn("kafka-k3s:run -Dkafka-k3s.local.nodes=2").failed().prints("kafka-k3s.local.nodes: \"2\"");
    mvn("kafka-k3s:lint -Dkafka-k3s.manifests=platform/deploy").passed().omits("Skipping lint");

    assertTrue(exists("platform/target/kafka-k3s/lint.json"));
    assertTrue(exists("target/kafka-k3s/lint.json"));
    assertFalse(exists("checks/target"));
  }

  @Test
  void skipOnCommandLineAppliesToAllModules() throws Exception {
    copyProject("parent-skip");

    Outcome build = mvn("kafka-k3s:lint kafka-k3s:explain kafka-k3s:run -Dkafka-k3s.skip");

    build.passed().prints("Skipping explain").prints("Skipping run");
    assertEquals(3, build.count("Skipping lint: kafka-k3s.skip is set"));
    assertFalse(exists("checks/target"));
  }
}
