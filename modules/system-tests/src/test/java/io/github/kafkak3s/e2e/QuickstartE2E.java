package io.github.kafkak3s.e2e;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.local.FreePorts;
import io.github.kafkak3s.loopback.Runbook;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Follows docs/quickstart.md with one Kafka node, up to the deployed cluster and its removal, and
 * runs the client of docs/local-brokers.md against that cluster. The build
 * {@code src/it/quickstart} tests the CI gate.
 */
@OnCluster
class QuickstartE2E {
  @RegisterExtension
  static final TestCluster testCluster = TestCluster.inNamespace("quickstart");

  private static final String PAGE = "docs/quickstart.md";
  private static final String CLIENT_PAGE = "docs/local-brokers.md";

  @Test
  void deploysClusterConsumesRecordAndCleansUp() throws IOException {
    Runbook page = Runbook.of(PAGE);
    generateProject(page);
    try {
      assertContainsAll(run(page.findBlock("kafka-k3s:status")), "clients can write");
      testCluster.project().disableBootstrapping();
      run(page.findBlock("Disable bootstrapping"));
      assertContainsAll(run(page.findBlock("kafka-console-producer")), "Hello, Kafka");
      assertContainsAll(runClientThroughForward(), "Consumed: Hello, Kafka");
    } finally {
      // The page says to retry, because the API server applies a deleted policy for a moment.
      Wait.until("the cluster is removed", () -> {
        testCluster.project().sh(page.findBlock("kubectl delete -k")).outputOrFail();
        return true;
      });
    }
    assertFalse(testCluster.namespace().exists());
  }

  private static void generateProject(Runbook page) throws IOException {
    testCluster.project().startWithOnlyPom();
    run(page.findBlock("kafka-k3s:init", ":init", ":init -Dkafka-k3s.singleNode"));
    run(page.findBlock("git init"));
    appendToKafkaYaml("{partitions: 1}");
    run(page.findBlock("kafka-k3s:generate\nmvn verify"));
  }

  /** Appends the page's YAML block that contains the given text. */
  private static void appendToKafkaYaml(String text) throws IOException {
    TestProject project = testCluster.project();
    String block = Runbook.inLanguage(PAGE, "yaml").findBlock(text);
    project.write("kafka.yaml", project.read("kafka.yaml") + block);
  }

  private static String runClientThroughForward() throws IOException {
    Runbook page = Runbook.of(CLIENT_PAGE);
    TestProject project = testCluster.project();
    String dependencies = Runbook.inLanguage(CLIENT_PAGE, "xml").findBlock("slf4j-nop");
    project.write("pom.xml", project.read("pom.xml").replace("<build>", dependencies + "<build>"));
    project.write("Hello.java", Runbook.inLanguage(CLIENT_PAGE, "java").findBlock("class Hello"));
    run(page.findBlock("copy-dependencies", "mvn kafka-k3s:run\n", ""));
    try (Command forward =
        project.startMvn("forward", "-Dkafka-k3s.forward.port=" + FreePorts.reserve())) {
      Wait.until(
          "forward is ready",
          () -> forward.output().contains("Clients can connect with ") || !forward.isAlive());
      assertTrue(forward.isAlive(), forward::output);
      return run(page.findBlock("Hello.java", "/run/", "/forward/"));
    }
  }

  private static String run(String block) {
    return testCluster.project().runScript(block);
  }
}
