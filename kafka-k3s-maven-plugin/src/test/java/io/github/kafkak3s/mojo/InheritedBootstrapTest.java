package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import java.nio.file.Files;
import java.util.Map;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the defaults of a cluster whose first bundle has {@code bootstrap: false} by mistake. */
@MojoTest
@Basedir("src/test/resources/goals")
class InheritedBootstrapTest extends GitProjectCases {
  private static final String SYNCING = "log.flush.interval.messages=1";
  private static final String SIZE_LIMIT = "log.retention.bytes=";
  private static final String TEST = "test: {metadata: {namespace: test}}";
  private static final String FORMING_TEST =
      "test: {metadata: {namespace: test}, spec: {bootstrap: true}}";

  @BeforeEach
  void addEnvironmentToRunningCluster() throws Exception {
    Files.writeString(directory.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          agent: false
          bootstrap: true
          nodePools: {kafka: {replicas: 3, storage: {size: 20Gi}}}
        environments:
          prod: {}
        """);
    commitToMain();
    edit("bootstrap: true", "bootstrap: false");
    edit("prod: {}", "prod: {}\n  " + TEST);
    assertTrue(run(generate).contains("KK2121"), this::loggedText);
  }

  @Test
  void followingTheHelpGivesTheDefaultsOfANewCluster() throws Exception {
    edit(TEST, FORMING_TEST);
    run(generate);
    Map<String, String> corrected = CaseFiles.readFiles(directory.resolve("deploy/test"));

    git("clean", "-qfd", "deploy/test");
    run(generate);

    assertEquals(CaseFiles.readFiles(directory.resolve("deploy/test")), corrected);
    assertTrue(properties().contains(SYNCING) && properties().contains(SIZE_LIMIT));
  }

  @Test
  void clusterThatMayBeRunningGetsNoSizeLimitWithoutAWarning() throws Exception {
    commit();
    edit("version: 4.3.1", "version: 4.3.1\n  restart: later");
    run(generate);
    assertFalse(properties().contains(SIZE_LIMIT));
    commit();

    edit(TEST, FORMING_TEST);
    String output = run(generate);
    assertTrue(output.contains("Deletes records") && output.contains("KK9517"), output);
  }

  private String properties() throws Exception {
    return Files.readString(directory.resolve("deploy/test/kafka-configmap.yaml"));
  }
}
