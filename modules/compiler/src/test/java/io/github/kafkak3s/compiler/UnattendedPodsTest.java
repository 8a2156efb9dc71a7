package io.github.kafkak3s.compiler;

import static io.github.kafkak3s.compiler.ReleasedProjects.addSpecFields;
import static io.github.kafkak3s.compiler.ReleasedProjects.editKafkaYaml;
import static io.github.kafkak3s.compiler.ReleasedProjects.findingsOf;
import static io.github.kafkak3s.compiler.ReleasedProjects.generate;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the scripts and voter lists of pods without the agent, over several commits. */
class UnattendedPodsTest {
  private static final String STATEFUL_SET = "kafka/kafka-statefulset.yaml";
  private static final OptionCatalogues CATALOGUES = new OptionCatalogues();

  @TempDir
  private Path project;

  @ParameterizedTest
  @CsvSource({"500, true", "5000, true", "0, false", "60000, false"})
  void probeWatchesMetadataOnlyIfIdleQuorumWrites(int interval, boolean isWatched)
      throws IOException {
    writeCluster("4.3.1", 3);
    addSpecFields(project, "config: {metadata.max.idle.interval.ms: " + interval + "}");
    assertEquals(
        List.of(isWatched, isWatched, isWatched),
        generateNodes().stream().map(InSyncProbe::watchesMetadataLog).toList());
  }

  @Test
  void cleansUpOnlyAfterAgentHasRun() throws IOException {
    writeCluster("4.3.1", 3);
    assertEquals(List.of(), podsThatDeleteAgentFiles());
    edit("agent: false", "agent: true");
    generateText();
    edit("agent: true", "agent: false");
    String bundle = generateText();
    assertEquals(List.of("kafka-0", "kafka-1", "kafka-2"), podsThatDeleteAgentFiles());
    assertEquals(bundle, generateText());
  }

  @Test
  void reformatRemovesVoterListOfFirstControllerWithoutRestart() throws IOException {
    Map<String, String> scaled = scaleUp();
    assertEquals(List.of("kafka-0"), podsThatElectThemselves());
    assertTrue(generateNodes().get(0).resolvedPod().runs().stream()
        .flatMap(container -> container.runs().stream())
        .flatMap(script -> script.executedScripts().stream())
        .anyMatch(script -> script.contains("would form a second cluster")));

    addSpecFields(project, "reformat: [kafka-0]");
    Map<String, String> reformatting = generate(project, UpgradeScope.NONE);
    assertEquals(List.of(), podsThatElectThemselves());
    assertEquals(scaled.get(STATEFUL_SET), reformatting.get(STATEFUL_SET));
    assertEquals(reformatting, generate(project, UpgradeScope.NONE));

    edit("reformat: [kafka-0]", "reformat: [kafka-1]");
    assertEquals(List.of("kafka-0"), podsThatElectThemselves());
    edit("reformat: [kafka-1]", "");
    assertEquals(scaled, generate(project, UpgradeScope.NONE));
  }

  @Test
  void olderDefaultsRejectReformatOfFirstControllerUntilUpgraded() throws IOException {
    String set = scaleUp().get(STATEFUL_SET);
    Files.writeString(
        project.resolve("deploy").resolve(STATEFUL_SET),
        set.replace("defaults: \"17\"", "defaults: \"15\""));
    addSpecFields(project, "reformat: [kafka-0]");
    assertEquals(List.of("KK0021 ERROR"), findings());

    edit("reformat: [kafka-0]", "");
    generate(project, UpgradeScope.PROGRAMS_AND_PODS);
    addSpecFields(project, "reformat: [kafka-0]");
    assertEquals(List.of(), podsThatElectThemselves());
  }

  @Test
  void rejectsReformatOfOnlyControllerDuringScaleUp() throws IOException {
    prepareScaleUp("4.3.1");
    addSpecFields(project, "reformat: [kafka-0]");
    assertEquals(List.of("KK0021 ERROR"), findings());
  }

  @Test
  void addingControllersNeedsAutoJoinOrAgent() throws IOException {
    prepareScaleUp("4.1.2");
    assertEquals(List.of("KK0021 ERROR"), findings());
    edit("agent: false", "agent: true");
    generateText();
    edit("agent: true", "agent: false");
    assertEquals(List.of("KK0021 ERROR"), findings());
  }

  private Map<String, String> scaleUp() throws IOException {
    prepareScaleUp("4.3.1");
    return generate(project, UpgradeScope.NONE);
  }

  private void prepareScaleUp(String version) throws IOException {
    writeCluster(version, 1);
    generateText();
    edit("replicas: 1", "replicas: 3");
    addSpecFields(project, "bootstrap: false");
  }

  private void writeCluster(String version, int replicas) throws IOException {
    Files.writeString(project.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka, namespace: kafka}
        spec:
          version: %s
          agent: false
          nodePools:
            kafka: {replicas: %s, storage: {size: 10Gi}}
        """.formatted(version, replicas));
  }

  private void edit(String text, String replacement) throws IOException {
    editKafkaYaml(project, file -> file.replace(text, replacement));
  }

  private String generateText() throws IOException {
    return generate(project, UpgradeScope.NONE).toString();
  }

  private List<String> findings() throws IOException {
    return findingsOf(project).stream()
        .map(finding -> finding.rule().id() + " " + finding.severity().name())
        .toList();
  }

  /** Generates the bundle, and returns its Kafka nodes as their pods would start. */
  private List<KafkaNode> generateNodes() throws IOException {
    generate(project, UpgradeScope.NONE);
    return ManifestReader.readBundles(project.resolve("deploy"), "", new Findings()).stream()
        .map(set -> ManifestModel.of(set, LintContext.NONE, CATALOGUES))
        .flatMap(bundle -> bundle.nodes().stream())
        .toList();
  }

  private List<String> podsThatDeleteAgentFiles() throws IOException {
    return podsWhere(node -> node.resolvedPod().runs().stream()
        .flatMap(container -> container.commands().stream())
        .filter(command -> command.name().equals("rm"))
        .anyMatch(
            command -> command.text().contains(node.logDirectories().get(0).path() + "/lineage")));
  }

  private List<String> podsThatElectThemselves() throws IOException {
    return podsWhere(node -> node.effectiveConfig()
        .value("controller.quorum.voters")
        .filter(voters -> voters.matches(node.nodeId().orElseThrow() + "@[^,]*"))
        .isPresent());
  }

  private List<String> podsWhere(Predicate<KafkaNode> condition) throws IOException {
    return generateNodes().stream().filter(condition).map(KafkaNode::podName).toList();
  }
}
