package io.github.kafkak3s.mojo;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests {@code generate} in projects that bind {@code check} to the verify phase. */
class GenerateBuildsTest extends EmbeddedBuildCases {
  private static final String GENERATE_NEW_CLUSTER_ID =
      "kafka-k3s:generate -Dkafka-k3s.file=reborn.yaml";

  @Test
  void badInputFailsBothGoalsAndWritesNothing() throws Exception {
    copyProject("bad-input");

    for (String goal : new String[] {"kafka-k3s:generate", "verify"}) {
      mvn(goal)
          .failed()
          .prints("[ERROR] kafka.yaml:8:7: error KK0002 unknown-field: ")
          .prints("did you mean \"replicas\"?")
          .prints("[ERROR] kafka.yaml:9:23: error KK0003 wrong-type: ")
          .printsMatch("kafka\\.yaml: [23] errors")
          .prints("For an explanation, run: mvn kafka-k3s:explain -Drule=KK0002")
          .omits("Exception in");
    }

    assertFalse(exists("deploy"));
  }

  @Test
  void writesManifestsWithLintErrorsOnlyIfTheCommandLineSaysSo() throws Exception {
    copyProject("bad-input");
    Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          agent: false
          nodePools: {kafka: {replicas: 1, storage: {size: 10Gi}}}
          guarantees: {writes: {nodeFailures: 1}}
        """);

    mvn("kafka-k3s:generate").failed().prints("Remove guarantees.writes in line 8");
    assertFalse(exists("deploy"));

    mvn("kafka-k3s:generate -Dkafka-k3s.failOn=never").passed().prints("error KK3508");
    assertTrue(exists("deploy/kafka/kustomization.yaml"));
  }

  @Test
  void skippedGoalDoesNotReadBadInput() throws Exception {
    copyProject("bad-input");

    mvn("kafka-k3s:generate -Dkafka-k3s.skip")
        .passed()
        .prints("Skipping generate: kafka-k3s.skip is set")
        .omits("Exception in");
    mvn("kafka-k3s:generate -Dkafka-k3s.generate.skip")
        .passed()
        .prints("Skipping generate: kafka-k3s.generate.skip is set")
        .omits("Exception in");

    assertFalse(exists("deploy"));
  }

  @Test
  void checkReportsEveryKindOfDrift() throws Exception {
    copyProject("drift");

    mvn("verify")
        .failed()
        .prints("[ERROR] deploy/kafka/kafka-service.yaml differs from what kafka.yaml compiles to")
        .prints("[ERROR] deploy/kafka/kafka-statefulset.yaml is missing")
        .prints("[ERROR] deploy/kafka/kafka-old-service.yaml is no longer generated")
        .printsMatch(
            "deploy is out of date with kafka\\.yaml: \\d+ missing, 1 edited, 1 stale, 1 gone")
        .prints("[ERROR] Remove or move deploy/gone")
        .prints("[ERROR] Run: mvn kafka-k3s:generate")
        .prints("To keep your edits, make them in these fields of kafka.yaml:")
        .printsMatch("(?m)^\\[ERROR] \\+(kind: Service|spec:)");
  }

  /** The unknown directory may belong to a running cluster, so the user must remove it. */
  @Test
  void generateRepairsDriftButKeepsUnknownDirectory() throws Exception {
    copyProject("drift");

    mvn("kafka-k3s:generate")
        .passed()
        .printsMatch("Generated deploy from kafka\\.yaml: \\d+ written, 0 unchanged, 1 removed");

    assertFalse(exists("deploy/kafka/kafka-old-service.yaml"));
    assertTrue(exists("deploy/gone/kafka-service.yaml"));
    mvn("verify")
        .failed()
        .prints("deploy is out of date with kafka.yaml: 1 gone")
        .omits("Run: mvn");
  }

  @Test
  void checkFailsUntilAllEnvironmentsAreGenerated() throws Exception {
    copyProject("environments");

    mvn("kafka-k3s:generate kafka-k3s:check -Dkafka-k3s.environment=prod").passed();
    mvn("verify").failed().prints("deploy is out of date with kafka.yaml");
    mvn("kafka-k3s:generate verify").passed();

    assertEquals(
        Set.of(".gitattributes", "dev", "images.txt", "prod"),
        Set.of(directory.resolve("deploy").toFile().list()));
    assertContains("namespace: orders-prod", read("deploy/prod/orders-statefulset.yaml"));
    assertContains("replicas: 1", read("deploy/dev/orders-statefulset.yaml"));
  }

  @Test
  void suggestsEnvironmentWithSimilarName() throws Exception {
    copyProject("environments");

    mvn("kafka-k3s:generate -Dkafka-k3s.environment=pord")
        .failed()
        .prints("error KK0010 unknown-environment: ")
        .prints("did you mean \"prod\"?");
  }

  @Test
  void refusesBreakingChangeUnlessItsRuleIsAccepted() throws Exception {
    copyProject("transition");
    mvn("kafka-k3s:generate").passed();

    assertRefusesNewClusterId(mvn(GENERATE_NEW_CLUSTER_ID));
    mvn("verify").passed().prints("deploy is up to date with kafka.yaml");
    assertRefusesNewClusterId(mvn(GENERATE_NEW_CLUSTER_ID + " -Dkafka-k3s.accept=KK9504"));
    mvn(GENERATE_NEW_CLUSTER_ID + " -Dkafka-k3s.accept=KK2595")
        .failed()
        .prints("kafka-k3s.accept: \"KK2595\" is not one of KK2119, KK2121, KK4016, KK9501, ");
    mvn(GENERATE_NEW_CLUSTER_ID + " -Dkafka-k3s.accept=KK9501,KK9502")
        .passed()
        .prints("Generated deploy from reborn.yaml: ")
        .prints("accepts KK9502 cluster-id-change");
    // The default number of partitions does not affect the topics of a running cluster.
    mvn("kafka-k3s:generate -Dkafka-k3s.file=partitions.yaml")
        .passed()
        .printsMatch(
            "\\[WARNING] Manual steps(\\s+\\[WARNING] .*)*?\\s+\\[WARNING] +\\* .*partitions")
        .prints("/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka-bootstrap:9092 --alter");

    assertContains("u8Zc4kqNQ0mJb1T5yPwHdg", read("deploy/kafka/kafka-configmap.yaml"));
  }

  private static void assertRefusesNewClusterId(Outcome generate) {
    generate
        .failed()
        .printsMatch("\\[ERROR] deploy/kafka/kafka-configmap\\.yaml:\\d+:\\d+: error KK9502"
            + " cluster-id-change: ")
        .prints("-Dkafka-k3s.accept=KK9502")
        .omits("Generated");
  }
}
