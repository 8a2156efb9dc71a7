package io.github.kafkak3s.mojo;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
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
    assertTrue(loggedText().contains("set bootstrap: true, delete deploy/test, and generate"));
    edit(TEST, FORMING_TEST);
    git("clean", "-qfd", "deploy/test");
    run(generate);

    assertTrue(properties().contains(SYNCING) && properties().contains(SIZE_LIMIT));
  }

  @Test
  void allowingBootstrapAddsNoSizeLimitAndRestartsNoPod() throws Exception {
    commit();
    edit(TEST, FORMING_TEST);
    assertBootstrapsWithoutSizeLimit();

    edit(FORMING_TEST, TEST);
    run(generate);
    assertFalse(properties().contains(SIZE_LIMIT));
  }

  /** The runbook for a lost cluster has this step. */
  @Test
  void removingTheFieldAddsNoSizeLimit() throws Exception {
    commit();
    edit("  bootstrap: false\n", "");
    assertBootstrapsWithoutSizeLimit();
  }

  @Test
  void uncommittedBundleMayHaveBeenAppliedToo() throws Exception {
    edit(TEST, FORMING_TEST);
    assertBootstrapsWithoutSizeLimit();
  }

  @Test
  void notesAppearOnlyOnce() throws Exception {
    edit(TEST, FORMING_TEST);
    run(generate);
    commit();

    assertFalse(run(generate).contains("began with bootstrap: false"), this::loggedText);
  }

  private void assertBootstrapsWithoutSizeLimit() throws Exception {
    String podTemplate = podTemplate();
    String output = run(generate);

    assertTrue(properties().contains("bootstrap=true"));
    assertFalse(properties().contains(SIZE_LIMIT));
    assertEquals(podTemplate, podTemplate());
    assertFalse(output.contains("Deletes records"), output);
    assertContainsAll(output, "it does not sync writes", "its partitions get no size limit");
  }

  private String podTemplate() throws Exception {
    String set = Files.readString(directory.resolve("deploy/test/kafka-statefulset.yaml"));
    return set.substring(set.indexOf("\n  template:"));
  }

  private String properties() throws Exception {
    return Files.readString(directory.resolve("deploy/test/kafka-configmap.yaml"));
  }
}
