package io.github.kafkak3s.mojo;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.ArgumentMatchers.startsWith;
import static org.mockito.Mockito.verify;

import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.InjectMojo;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the {@code upgrade} goal, and the notices that lead to it, on released bundles. */
@MojoTest
@Basedir("src/test/resources/goals")
class UpgradeMojoTest extends GitProjectCases {
  private UpgradeMojo upgrade;

  @BeforeEach
  void configureUpgrade(@InjectMojo(goal = "upgrade", pom = "pom.xml") UpgradeMojo goal)
      throws Exception {
    upgrade = goal;
    MojoExtension.setVariableValueToObject(upgrade, "project", new MavenProject());
  }

  @Test
  void generateAndCheckWarnUntilTheBundleIsUpgraded() throws Exception {
    Map<String, String> released = copyReleasedCase("upgrade");
    String warning = "deploy/kafka: this plugin has a newer provisioner";
    assertContainsAll(run(check), warning, "access that was revoked by hand", ":upgrade");
    run(generate);
    verify(generate.getLog()).warn(startsWith(warning));
    verify(generate.getLog()).warn(contains("can fill the disks and stop all brokers"));
    assertEquals(released, manifests());

    String output = run(upgrade);

    assertContainsAll(
        output,
        "keeps manual lockouts",
        "configmap/kafka-placement-program",
        "provisioner.undeclaredUsers",
        "leaks connections or producers");
    for (String irrelevant : List.of(
        "-c mover",
        "renewed certificate needs",
        "certificate alert",
        "PruneLast",
        "restarter: true")) {
      assertFalse(output.contains(irrelevant), output);
    }
    assertFalse(run(check).contains(warning));
    MojoExtension.setVariableValueToObject(upgrade, "restartKafka", true);
    assertContainsAll(
        run(upgrade), "max.connections.per.ip not set -> 600, above which an address");
    assertFalse(run(check).contains("this plugin has"));
    Map<String, String> upgraded = manifests();
    assertContainsAll(run(upgrade), "are up to date");
    assertEquals(upgraded, manifests());
  }

  @Test
  void warnsThatDefaults10CanLoseRecords() throws Exception {
    copyReleasedCase("power-cut");

    run(check);

    verify(check.getLog()).warn(contains("producer.id.expiration.ms can lose or duplicate"));
  }

  @Test
  void warnsThatDefaults12CanLoseRecords() throws Exception {
    copyReleasedCase("dns-outages");

    run(check);

    for (String bug : List.of(
        "damaged or old disk",
        "zero a time index",
        "clock is far ahead",
        "If a transaction ends")) {
      verify(check.getLog()).warn(contains(bug));
    }
  }

  @Test
  void dryRunPrintsTheStepsAndLimitationsOfAnOldBundle() throws Exception {
    Map<String, String> released = copyReleasedCase("drill");
    MojoExtension.setVariableValueToObject(upgrade, "upgradeDryRun", true);

    assertContainsAll(
        run(upgrade), "declare the manual changes", "A renewed certificate needs", "replaced disk");
    assertEquals(released, manifests());
  }

  @Test
  void adoptsPodDefaultsOnRequestAndOneRollingUpdateAtATime() throws Exception {
    copyReleasedCase("drill");
    run(upgrade);
    assertContainsAll(run(check), "deploy/kafka: this plugin has newer pod defaults");

    MojoExtension.setVariableValueToObject(upgrade, "restartKafka", true);

    assertContainsAll(
        run(upgrade), "loads a renewed certificate", "this plugin has newer pod defaults");
    assertContainsAll(
        assertThrows(MojoFailureException.class, upgrade::execute).getMessage(),
        "needs two rolling updates");
    commit();
    assertContainsAll(run(upgrade), "StatefulSet kafka", "node.jar has a ConfigMap of its own");
    assertFalse(run(check).contains("this plugin has"));
  }

  @Test
  void upgradesOnlyTheSelectedEnvironment() throws Exception {
    Map<String, String> released = copyReleasedCase("end-to-end");
    Map<String, String> both = new TreeMap<>(released);
    released.forEach((name, text) -> both.put(name.replace("kafka/", "other/"), text));
    CaseFiles.replaceContents(directory.resolve("deploy"), both);
    appendToKafkaYaml(
        "environments: {kafka: {spec: {clusterId: So_eEqz5kGMDS6JgOEPPXw}}, other: {}}\n");
    MojoExtension.setVariableValueToObject(upgrade, "environment", "kafka");

    Map<String, String> other = CaseFiles.readFiles(directory.resolve("deploy/other"));

    assertContainsAll(run(upgrade), "Plan for kafka,", "new version");
    assertEquals(other, CaseFiles.readFiles(directory.resolve("deploy/other")));
  }

  @Test
  void refusesToIncludeAPendingEdit() throws Exception {
    Map<String, String> released = copyReleasedCase("upgrade");
    appendToKafkaYaml("  serviceMesh: exclude\n");

    assertContainsAll(
        assertThrows(MojoFailureException.class, upgrade::execute).getMessage(),
        "would include other changes");
    assertEquals(released, manifests());
  }

  @Test
  void namesThePatchThatPreventsTheUpgrade() throws Exception {
    Map<String, String> released = copyReleasedCase("upgrade");
    appendToKafkaYaml("""
          patches:
            - target: {kind: Deployment, name: kafka-provision}
              patch: [{op: test, path: /spec/template/spec/volumes/1/configMap/name, value: kafka-provision-program}]
        """);

    assertContainsAll(
        assertThrows(MojoFailureException.class, upgrade::execute).getMessage(),
        "line 36 of kafka.yaml");
    assertEquals(released, manifests());
  }

  @Test
  void newJarHeadersAndGitAttributesLeaveReleasedBundleUnchanged() throws Exception {
    Map<String, String> released = copyReleasedCase("declared-volumes");

    String output = run(check) + run(generate);

    assertFalse(output.contains("Plan for"), output);
    assertEquals(released, manifests());
  }

  private void appendToKafkaYaml(String text) throws IOException {
    Files.writeString(directory.resolve("kafka.yaml"), text, StandardOpenOption.APPEND);
  }
}
