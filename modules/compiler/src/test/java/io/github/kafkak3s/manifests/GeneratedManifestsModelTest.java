package io.github.kafkak3s.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.start.KafkaStartMethod;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that generated manifests can be analyzed completely, with no unknown values. */
class GeneratedManifestsModelTest {
  static List<String> bundles() throws IOException {
    return CaseFiles.cases(GoldenBundles.GROUP).stream()
        .map(each -> each.getFileName().toString())
        .toList();
  }

  @ParameterizedTest
  @MethodSource("bundles")
  void generatedBundleHasNoUnknownValues(String name) throws IOException {
    Findings findings = new Findings();
    List<ManifestSet> sets =
        ManifestReader.readBundles(GoldenBundles.compileToDirectory(name), "deploy", findings);
    assertEquals(List.of(), findings.sorted());
    assertFalse(sets.isEmpty());
    for (ManifestSet set : sets) {
      assertNoUnknownValues(ManifestModel.of(set, LintContext.NONE, new OptionCatalogues()));
    }
  }

  private static void assertNoUnknownValues(ManifestModel bundle) {
    assertEquals(List.of(), bundle.unresolvedConstructs());
    assertEquals(1, bundle.clusters().size());
    KafkaCluster cluster = bundle.clusters().get(0);
    assertTrue(cluster.isFullyAnalyzed());
    Set<Integer> ids = new HashSet<>();
    for (KafkaNode node : cluster.nodes()) {
      assertTrue(ids.add(node.nodeId().orElseThrow()), node.podName());
      assertEquals(KafkaStartMethod.Mechanism.COMMAND, node.startMethod().mechanism());
      assertTrue(node.isReleaseKnown());
      assertTrue(
          node.propertiesFileInUse().orElseThrow().path().endsWith(node.podName() + ".properties"));
      assertEquals(List.of(), node.unreadFiles());
      assertEquals(
          node.declaredConfig().allProperties().stream()
              .map(NodeProperty::value)
              .toList(),
          node.effectiveConfig().allProperties().stream()
              .map(NodeProperty::value)
              .toList());
      assertTrue(node.environment().knownValue("KAFKA_HEAP_OPTS").orElseThrow().startsWith("-Xms"));
      assertFalse(node.listeners().isEmpty());
      assertEquals(node.voters().orElseThrow().ids(), idsOf(cluster.controllers()));
      node.logDirectories().forEach(directory -> {
        assertTrue(directory.isPersistent() || cluster.isSingleNode(), directory.path());
        assertFalse(directory.isVolumeRoot());
      });
      assertEquals(1, bundle.policiesOf(node.workload()).size());
      assertTrue(bundle.servicesOf(node.workload()).stream().anyMatch(Service::isHeadless));
    }
  }

  private static Set<Integer> idsOf(List<KafkaNode> nodes) {
    Set<Integer> ids = new HashSet<>();
    nodes.forEach(node -> ids.add(node.nodeId().orElseThrow()));
    return ids;
  }

  @Test
  void formatStepQueriesOtherControllersFirst() {
    ManifestModel bundle = TestModels.fromDirectory("bundles/smallest/deploy");
    for (KafkaNode node : bundle.nodes()) {
      assertEquals(FormatCommand.Formatter.SCRIPT, node.formatCommand().formatter());
      assertEquals(
          FormatCommand.EmptyDiskGuard.CONTROLLERS, node.formatCommand().guard());
      assertEquals(22, node.formatCommand().clusterId().orElseThrow().length());
      assertFalse(node.formatCommand().hasRandomClusterId());
      assertEquals("kafka/kafka-configmap.yaml", node.formatCommand().location().file());
    }
  }
}
