package io.github.kafkak3s.compiler;

import static io.github.kafkak3s.compiler.ReleasedProjects.addSpecFields;
import static io.github.kafkak3s.compiler.ReleasedProjects.compileProject;
import static io.github.kafkak3s.compiler.ReleasedProjects.editKafkaYaml;
import static io.github.kafkak3s.compiler.ReleasedProjects.findingsOf;
import static io.github.kafkak3s.compiler.ReleasedProjects.generate;
import static io.github.kafkak3s.compiler.ReleasedProjects.readCommittedBundles;
import static io.github.kafkak3s.compiler.ReleasedProjects.writeReleasedProject;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.previous.BundleFiles;
import io.github.kafkak3s.compiler.previous.ManifestPool;
import io.github.kafkak3s.compiler.previous.PreviousBundle;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.upgrade.OutdatedParts;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.ReleasedProgram;
import io.github.kafkak3s.compiler.version.Upgrades;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which changes bring an upgrade along, and that an upgrade of the agent reaches the pods.
 */
class AutomaticUpgradesTest {
  private static final ReleasedBundle WITH_OLDER_PROGRAMS =
      new ReleasedBundle("clock-safe-backups", Level.PARTIAL_FAILURES);

  @TempDir
  private Path project;

  @TestFactory
  Stream<DynamicTest> restartUpgradesNothing() throws IOException {
    return ReleasedBundle.sample()
        .map(bundle -> bundle.toDynamicTest(() -> {
          writeReleasedProject(bundle, project);
          OutputVersions released = versions();
          editKafkaYaml(
              project,
              text -> text.replaceAll("(?m)^ +restart: .*\n", "")
                  .replace("\nspec:\n", "\nspec:\n  restart: incident\n"));

          assertEquals(released, versions());
        }));
  }

  @Test
  void switchLeavesAllUpgradesToTheGoal() throws IOException {
    writeReleasedProject(WITH_OLDER_PROGRAMS, project);
    OutputVersions released = versions();
    addSpecFields(project, "automaticUpgrades: false\nlogging: {root: WARN}");
    editKafkaYaml(project, text -> text.replace("partitions: 4", "partitions: 5"));

    generate(project, UpgradeScope.FORMAT_GUARD);
    assertEquals(released, versions());

    generate(project, UpgradeScope.PROGRAMS);
    assertEquals(List.of(), new OutdatedParts(cluster(), versions()).withoutRestart());
    assertEquals(released.level(), versions().level());

    generate(project, UpgradeScope.PROGRAMS_AND_PODS);
    assertEquals(Upgrades.newestFormedWith(released.level()), versions());
  }

  @Test
  void switchRejectsProvisionerThatWouldIgnoreFields() throws IOException {
    writeReleasedProject(new ReleasedBundle("unattended", Level.LIVE_READINESS), project);
    addSpecFields(project, "automaticUpgrades: false");
    assertEquals("KK0005", findingsOf(project).get(0).rule().id());

    generate(project, UpgradeScope.PROGRAMS);
    assertEquals(List.of(), findingsOf(project));
  }

  @Test
  void upgradeOfPreviousDefaultsChangesThePodTemplate() throws IOException {
    writeReleasedProject(new ReleasedBundle("space-guard", Level.AGENT_HEALTH), project);
    Set<Object> released = podTemplateOf(readCommittedBundles(project).read("kafka"));

    generate(project, UpgradeScope.PROGRAMS_AND_PODS);

    assertNotEquals(released, podTemplateOf(readCommittedBundles(project).read("kafka")));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      agent: true              | PROGRAMS          | false
      restart: now             | FORMAT_GUARD      | false
      logging: {root: WARN}    | FORMAT_GUARD      | true
      automaticUpgrades: false | PROGRAMS_AND_PODS | true
      """)
  void agentUpdateNeedsNoNewDefaultsVersion(String field, UpgradeScope scope, boolean isUpdated)
      throws IOException {
    writeReleasedProject(WITH_OLDER_PROGRAMS, project);
    ReleasedProgram olderAgent = versions().releasedJars().get(BundledProgram.NODE);
    PreviousBundle previous = newestDefaultsWith(olderAgent);
    addSpecFields(project, field);

    RenderedCluster next = render(previous, scope);

    BundledProgram.Jar expected =
        isUpdated ? BundledProgram.NODE.jar() : olderAgent.jars().get(0);
    assertTrue(podTemplateOf(previous.files().withFiles(next.files()))
        .toString()
        .contains(expected.sha256()));
    assertEquals(
        !isUpdated,
        new OutdatedParts(next.cluster().orElseThrow(), next.versions().orElseThrow())
            .hasOlderPodDefaults());
  }

  /** Simulates a release that has the plugin's defaults version, but another agent. */
  private PreviousBundle newestDefaultsWith(ReleasedProgram agent) {
    OutputVersions newest = Upgrades.NEWEST;
    OutputVersions versions = new OutputVersions(
        newest.level(),
        newest.initialLevel(),
        newest.provisioner(),
        newest.admissionPolicy(),
        newest.volumes(),
        Map.of(BundledProgram.NODE, agent),
        true,
        true);
    KafkaFile file = cluster().file();
    PreviousBundle released = PreviousBundle.read(file, readCommittedBundles(project), Set.of());
    RenderedCluster rendering = RenderedCluster.render(
        file, released, CompileOptions.NONE, versions, new OptionCatalogues(), new ManifestPool());
    return new PreviousBundle(
        released.files().withFiles(rendering.files()),
        released.statefulSetFiles(),
        Optional.of(versions),
        released.state(),
        "");
  }

  private RenderedCluster render(PreviousBundle previous, UpgradeScope scope) {
    return new VersionSelector(
            cluster().file(),
            previous,
            CompileOptions.upgrading(scope),
            new OptionCatalogues(),
            new ManifestPool())
        .render();
  }

  private static Set<Object> podTemplateOf(BundleFiles files) {
    return files.valuesAt("kafka-statefulset.yaml", "spec", "template");
  }

  private Cluster cluster() {
    return compileProject(project).clusters().values().iterator().next();
  }

  private OutputVersions versions() {
    return compileProject(project).versions().values().iterator().next();
  }
}
