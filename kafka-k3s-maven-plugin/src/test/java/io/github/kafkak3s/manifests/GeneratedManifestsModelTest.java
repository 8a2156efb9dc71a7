package io.github.kafkak3s.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.files.Manifests;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeOption;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.start.KafkaStart;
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
        Manifests.read(GoldenBundles.compileToDirectory(name), "deploy", findings);
    assertEquals(List.of(), findings.sorted());
    assertFalse(sets.isEmpty());
    for (ManifestSet set : sets) {
      assertIsKnown(ManifestModel.of(set, LintContext.NONE, new OptionCatalogues()));
    }
  }

  private static void assertIsKnown(ManifestModel bundle) {
    assertEquals(List.of(), bundle.unknowns());
    assertEquals(1, bundle.clusters().size());
    KafkaCluster cluster = bundle.clusters().get(0);
    assertTrue(cluster.isComplete());
    Set<Integer> ids = new HashSet<>();
    for (KafkaNode node : cluster.nodes()) {
      assertTrue(ids.add(node.nodeId().orElseThrow()), node.podName());
      assertEquals(KafkaStart.By.COMMAND, node.start().by());
      assertTrue(node.isReleaseKnown());
      assertTrue(
          node.propertiesFileInUse().orElseThrow().path().endsWith(node.podName() + ".properties"));
      assertEquals(List.of(), node.unreadFiles());
      assertEquals(
          node.declared().all().stream().map(NodeOption::value).toList(),
          node.effective().all().stream().map(NodeOption::value).toList());
      assertTrue(node.environment().text("KAFKA_HEAP_OPTS").orElseThrow().startsWith("-Xms"));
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
      assertEquals(FormatCommand.Formatter.SCRIPT, node.format().formatter());
      assertEquals(FormatCommand.Guard.CONTROLLERS, node.format().guard());
      assertEquals(22, node.format().clusterId().orElseThrow().length());
      assertFalse(node.format().isRandom());
      assertEquals("kafka/kafka-configmap.yaml", node.format().place().file());
    }
  }
}
