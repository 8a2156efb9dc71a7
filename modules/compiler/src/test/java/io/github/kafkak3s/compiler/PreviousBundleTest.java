package io.github.kafkak3s.compiler;

import static io.github.kafkak3s.compiler.ReleasedProjects.compileProject;
import static io.github.kafkak3s.compiler.ReleasedProjects.editKafkaYaml;
import static io.github.kafkak3s.compiler.ReleasedProjects.readCommittedBundles;
import static io.github.kafkak3s.compiler.ReleasedProjects.writeReleasedProject;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.CommittedTopics;
import io.github.kafkak3s.compiler.cluster.PreviousState;
import io.github.kafkak3s.compiler.cluster.ReplicaMoves;
import io.github.kafkak3s.compiler.cluster.Topic;
import io.github.kafkak3s.compiler.legacy.OlderDefaults;
import io.github.kafkak3s.compiler.plan.Planner;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.previous.ParentCommit;
import io.github.kafkak3s.compiler.previous.PreviousBundle;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.Part;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.bundle.GeneratedFileMarkers;
import io.github.kafkak3s.manifests.bundle.ManifestFile;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the compiler reads its own output back, and refuses output that it cannot read. */
class PreviousBundleTest {
  private static final ReleasedBundle MEMORY = new ReleasedBundle("memory", Level.LIVE_READINESS);
  private static final String STATEFUL_SET = "kafka-statefulset.yaml";

  @TempDir
  private Path project;

  @TestFactory
  Stream<DynamicTest> readsBackUpgradedBundleOfEachDefaultsVersion() throws IOException {
    return ReleasedBundle.sample()
        .map(each -> each.toDynamicTest(() -> assertReadsBackAfterUpgrade(each)));
  }

  @Tag("slow")
  @TestFactory
  Stream<DynamicTest> readsBackOtherUpgradedBundles() throws IOException {
    return ReleasedBundle.allExceptSample()
        .map(each -> each.toDynamicTest(() -> assertReadsBackAfterUpgrade(each)));
  }

  private void assertReadsBackAfterUpgrade(ReleasedBundle bundle) throws IOException {
    Random random = new Random(bundle.toString().hashCode());
    writeReleasedProject(bundle, project);
    UpgradeScope scope = UpgradeScope.values()[random.nextInt(UpgradeScope.values().length)];
    assertReadsBack(compileProject(project, CompileOptions.upgrading(scope)));
  }

  @Test
  void readsBackScaleUpRequestsAndAcceptedChanges() throws IOException {
    writeReleasedProject(MEMORY, project);
    editKafkaYaml(
        project,
        text -> text.replace("replicas: 1", "replicas: 3")
            .replace("{segment.ms: 20000}", "{segment.ms: 20000, retention.ms: 1d}"));
    Compilation compilation =
        compileProject(project, CompileOptions.GENERATE.accepting(Map.of("kafka", "KK9501")));

    assertReadsBack(compilation);

    PreviousBundle read = read(compilation.clusters().get("kafka"));
    assertTrue(read.state().quorum().isDynamic());
    assertEquals(
        Set.of("payments"), read.state().topics().generated().requests().keySet());
    assertEquals("KK9501", read.acceptedRuleIds());
  }

  private void assertReadsBack(Compilation compilation) throws IOException {
    // The rendered state can refer to the old files, so evaluate it before they are replaced.
    Map<String, ReplicaMoves> moves = new HashMap<>();
    compilation.clusters().forEach((name, cluster) -> moves.put(name, ReplicaMoves.of(cluster)));
    CaseFiles.replaceContents(project.resolve("deploy"), GoldenBundles.outputFiles(compilation));
    Compilation again = compileProject(project);
    assertEquals(compilation.bundles(), again.bundles());
    compilation.clusters().forEach((name, cluster) -> {
      PreviousBundle read = read(cluster);
      assertSameVersions(
          cluster, compilation.versionsOf(cluster), read.versions().orElseThrow());
      assertSameState(cluster, read.state());
      assertEquals(moves.get(name), ReplicaMoves.of(again.clusters().get(name)));
    });
  }

  private static void assertSameVersions(
      Cluster cluster, OutputVersions written, OutputVersions read) {
    Map<Part, Boolean> isPresent = Map.of(
        Part.PODS,
        true,
        Part.FIRST_DEPLOYMENT,
        true,
        Part.NODE_JAR,
        true,
        Part.PROVISIONER,
        cluster.needsProvisioner(),
        Part.BACKUP,
        cluster.backup().isPresent(),
        Part.RESTARTER,
        true,
        Part.ADMISSION_POLICY,
        cluster.hasAdmissionPolicy(),
        Part.DECLARED_VOLUMES,
        cluster.hasDeclaredVolumes());
    Stream.of(Part.values())
        .filter(isPresent::get)
        .forEach(part -> assertEquals(written.of(part), read.of(part), part.name()));
    if (cluster.hasAgent() && cluster.release().isAtLeast(Threshold.GUARDED_FORMAT)) {
      assertEquals(
          cluster.detectsBootstrapAutomatically(),
          new OlderDefaults(read).agentParts().contains(AgentPart.FORMAT_GUARD));
    }
  }

  private static void assertSameState(Cluster cluster, PreviousState read) {
    assertEquals(
        cluster.brokers().stream().collect(Collectors.toMap(ClusterNode::podName, ClusterNode::id)),
        read.placement().brokers());
    assertEquals(cluster.isScaledUp(), read.quorum().isScaledUp());
    assertTrue(read.quorum().images().contains(cluster.image().reference()));
    for (ClusterNode node : cluster.nodes()) {
      assertEquals(
          node.options().get("controller.quorum.voters"),
          read.quorum().voters().get(node.podName()));
    }
    CommittedTopics topics = read.topics().generated();
    for (Topic topic : cluster.topics()) {
      assertEquals(topic.isAbsent(), topics.deletions().containsKey(topic.name()));
      assertEquals(topic.isAbsent() ? List.of() : List.of(topic), topics.declarationsOf(topic));
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      kafka-statefulset.yaml                 | defaults: "9"      | defaults: nine       | is not a version number
      kafka-statefulset.yaml                 | defaults: "9"      | defaults: "0"        | is not a version number
      kafka-statefulset.yaml                 | defaults: "9"      | defaults:            | is not a version number
      kafka-statefulset.yaml                 | defaults: "9"      | defaults: [9]        | is not a string
      kafka-statefulset.yaml                 | k3s/brokers:       | k3s/formed-with-defaults: | is not a version number
      kafka-statefulset.yaml                 | k3s/brokers:       | k3s/accepted:        | is not a list of rule ids
      kafka-statefulset.yaml                 | kind: StatefulSet  | kind: Pod            | contains no StatefulSet
      kafka-statefulset.yaml                 | kind: StatefulSet  | <<<<<<< HEAD         | conflict
      kafka-configmap.yaml                   | node.id=0          | node.id=zero         | node.id of pod kafka-0
      kafka-provision-configmap.yaml         | partitions=4       | partitions=four      | invalid value
      kafka-provision-configmap.yaml         | backup enabled     | drain kafka-0        | invalid value
      kafka-provision-configmap.yaml         | backup enabled     | replaces orders id=1 | invalid value
      kafka-provision-program-configmap.yaml | .jar: UEsD         | .jar: UE?D           | is not valid Base64
      """)
  void unreadableValueIsErrorInItsFile(String file, String text, String damage, String message)
      throws IOException {
    writeReleasedProject(MEMORY, project);
    edit(file, text, damage);

    Finding error = onlyError(readCommittedBundles(project));

    assertEquals("deploy/kafka/" + file, error.location().file());
    assertTrue(error.message().contains(message), error.message());
  }

  @ParameterizedTest
  @CsvSource({
    "kafka-statefulset.yaml, defaults",
    "kafka-provision-program-configmap.yaml, program-version",
    "kafka-restarter.jar-configmap.yaml, program-version",
    "kafka-validatingadmissionpolicy.yaml, policy-version"
  })
  void refusesNewerBundleButChecksItsRevert(String file, String key) throws IOException {
    writeReleasedProject(MEMORY, project);
    List<Bundle> reverted = compileProject(project).bundles();
    if (file.equals(STATEFUL_SET)) {
      edit(file, "defaults: \"9\"", "defaults: \"99\"");
    } else {
      edit(file, "\n  annotations:\n", "\n  annotations:\n    kafka-k3s/" + key + ": \"99\"\n");
    }

    Finding error = onlyError(readCommittedBundles(project));
    assertEquals(InputRules.UNSUPPORTED_VERSION, error.rule());
    assertEquals("deploy/kafka/" + file, error.location().file());
    assertTrue(error.help().startsWith("update kafka-k3s-maven-plugin"), error.help());

    Findings findings = new Findings();
    Transitions.compareBundles(
        readCommittedBundles(project), reverted, Set.of(), findings, new Planner());
    assertEquals(List.of(), findings.sorted());
  }

  @Test
  void damagedLastCommitIsErrorOnlyIfAnEditedTopicNeedsIt() throws IOException {
    writeReleasedProject(MEMORY, project);
    CommittedBundles onDisk = readCommittedBundles(project);
    CommittedBundles damaged = onDisk.ofOtherCommit(
        "HEAD:deploy",
        Map.of(
            "kafka",
            Map.of(
                "kafka-provision-configmap.yaml",
                ManifestFile.of(GeneratedFileMarkers.HEADER + "\ndata: ["))),
        Map.of());
    CommittedBundles previous =
        onDisk.withParents(() -> List.of(new ParentCommit("HEAD", damaged)));
    assertTrue(compile(previous, new Findings()).isPresent());

    editKafkaYaml(project, text -> text.replace("{segment.ms: 20000}", "{retention.ms: 1d}"));

    assertEquals(
        "HEAD:deploy/kafka/kafka-provision-configmap.yaml",
        onlyError(previous).location().file());
  }

  @Test
  void readsBothSidesOfMergeConflict() throws IOException {
    writeReleasedProject(MEMORY, project);
    Cluster cluster = compileProject(project).clusters().get("kafka");
    String conflict = "<<<<<<< HEAD\n    %s\n=======\n    %s\n>>>>>>> other";
    edit(
        "kafka-provision-configmap.yaml",
        "    backup enabled",
        conflict.formatted("drain 3", "drain 4"));
    edit(
        STATEFUL_SET,
        "    kafka-k3s/defaults: \"9\"",
        conflict.formatted("kafka-k3s/defaults: '8'", "kafka-k3s/defaults: '9'"));

    PreviousBundle read = read(cluster);

    assertEquals(Set.of(3, 4), read.state().placement().addedOrDrainingNodeIds());
    assertEquals(Level.PROGRAM_CONFIG_MAPS, read.versions().orElseThrow().level());
  }

  private PreviousBundle read(Cluster cluster) {
    return PreviousBundle.read(cluster.file(), readCommittedBundles(project), Set.of());
  }

  private void edit(String name, String text, String replacement) throws IOException {
    Path file = project.resolve("deploy/kafka").resolve(name);
    String content = Files.readString(file);
    assertTrue(content.contains(text), text);
    Files.writeString(file, content.replace(text, replacement));
  }

  private Optional<Compilation> compile(CommittedBundles previous, Findings findings) {
    return KafkaCompiler.compile(
        new SourceFiles(project, project.resolve("kafka.yaml")),
        previous,
        CompileOptions.GENERATE,
        findings);
  }

  private Finding onlyError(CommittedBundles previous) {
    Findings findings = new Findings();
    assertTrue(compile(previous, findings).isEmpty());
    assertEquals(1, findings.sorted().size(), findings.sorted()::toString);
    return findings.sorted().get(0);
  }
}
