package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** The steps that the two ways to a production cluster have in common. */
final class ProductionChecks {
  /** The file that replaces {@code <file>} in the command that creates the storage Secret. */
  static final String CREDENTIALS_FILE = "storage.env";

  private final TestCluster testCluster;
  private boolean isOnLab;

  ProductionChecks(TestCluster testCluster) {
    this.testCluster = testCluster;
  }

  /** Reserves the namespace. Skips the test outside the lab, whose nodes the test must reach. */
  void open() throws IOException {
    testCluster.open();
    assumeTrue(
        testCluster
            .project()
            .runScript("kubectl config current-context")
            .strip()
            .equals("lab"),
        "the test creates and deletes directories on the nodes of tools/lab");
    isOnLab = true;
  }

  /** Starts an S3 server, writes its credentials, and returns a backup repository on it. */
  String startStorage() {
    TestNamespace storage = new BackupFixture(testCluster).startStorage();
    testCluster
        .project()
        .write(CREDENTIALS_FILE, "AWS_ACCESS_KEY_ID=test-key\nAWS_SECRET_ACCESS_KEY=test-secret\n");
    return "s3:http://s3." + storage.name() + ".svc:9000/backups";
  }

  /** Returns the commands of a program that a goal has printed on lines of their own. */
  static List<String> commandsIn(String log, String programs) {
    return Pattern.compile("(?m)^\\[\\w+] {3,}((?:" + programs + ") .*)$")
        .matcher(log)
        .results()
        .map(command -> command.group(1))
        .toList();
  }

  /** Makes a backup, and fails if a protection is missing or a goal has a warning. */
  void assertProtected() {
    TestNamespace namespace = testCluster.namespace();
    for (int i = 0; i < 3; i++) {
      namespace.kubectl("create", "job", "--from=cronjob/kafka-" + i + "-backup", "now-" + i);
    }
    String lastSuccess = "jsonpath={.items[*].status.lastSuccessfulTime}";
    Wait.until("each broker has a backup", () -> {
      String times = namespace.kubectl("get", "cronjobs", "-o", lastSuccess);
      return times.strip().split(" ", -1).length >= 3;
    });
    assertContainsAll(
        namespace.kubectl("get", "configmap", "kafka-config", "-o", "jsonpath={.data}"),
        "bootstrap=false",
        "inter.broker.listener.name=REPLICATION_TLS");
    assertEquals(
        "kafka-k3s-declared",
        namespace.kubectl("get", "statefulset", "kafka", "-o", "jsonpath={..storageClassName}"));
    for (String goal : List.of("lint", "status")) {
      String log = testCluster.project().mvn(goal, "-Dkafka-k3s.failOn=warning");
      System.out.println(log);
      assertEquals(
          List.of(), log.lines().filter(line -> line.contains("[WARNING]")).toList());
    }
  }

  /** Deletes the namespaces, and then the volumes that outlive them. */
  void deleteCluster() throws IOException {
    testCluster.close();
    if (isOnLab && !testCluster.namespace().exists()) {
      String volumes =
          "kubectl get pv -o jsonpath='{.items[?(@.spec.claimRef.namespace==\"%s\")].metadata.name}'"
              .formatted(testCluster.namespace().name());
      testCluster.project().runScript(volumes + " | xargs -r kubectl delete pv");
      for (int node : Lab.KAFKA_NODES) {
        new Lab(testCluster)
            .runOnNode(
                node,
                "rm -rf /mnt/kafka/%1$s /var/lib/rancher/k3s/storage/*_%1$s_data-kafka-*"
                    .formatted(testCluster.namespace().name()));
      }
    }
  }
}
