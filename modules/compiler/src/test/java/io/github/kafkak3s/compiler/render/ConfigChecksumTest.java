package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which changes restart pods. The checksum value itself is pinned by the golden bundle. */
class ConfigChecksumTest {
  private final String before = checksum(Clusters.withDedicatedControllers(3, "{}"));

  @Test
  void addingBrokersKeepsChecksum() {
    // Use twelve brokers, so that one pod name is a prefix of another.
    assertEquals(before, checksum(Clusters.withDedicatedControllers(12, "{}")));
  }

  @Test
  void perNodeConfigDifferenceChangesChecksum() {
    Cluster cluster = Clusters.withDedicatedControllers(3, "{}");
    cluster.pools().get(1).nodes().get(2).options().put("num.io.threads", "4");
    assertNotEquals(before, checksum(cluster));
  }

  @Test
  void checksumIgnoresFormatPolicyRestartFieldAndLabels() {
    assertEquals(before, checksum(Clusters.withDedicatedControllers(3, """
        metadata: {labels: {team: shop}}
        spec:
          bootstrap: false
          reformat: [orders-brokers-1]
          nodePools: {brokers: {restart: now, podLabels: {tier: data}}}
        """)));
  }

  @Test
  void loggingChangesChecksumButMetadataVersionDoesNot() {
    assertNotEquals(
        before, checksum(Clusters.withDedicatedControllers(3, "{spec: {logging: {root: WARN}}}")));
    assertEquals(
        before,
        checksum(Clusters.withDedicatedControllers(3, "{spec: {metadataVersion: 4.2-IV1}}")));
  }

  @Test
  void patchedConfigMapIsHashedCompletely() {
    String patched = checksum(
        Clusters.withDedicatedControllers(3, "{}"), "{op: add, path: /data/more, value: x}");
    assertNotEquals(before, patched);
    assertNotEquals(
        patched,
        checksum(
            Clusters.withDedicatedControllers(3, "{}"), "{op: add, path: /data/more, value: y}"));
    assertNotEquals(
        patched,
        checksum(
            Clusters.withDedicatedControllers(3, "{}"), "{op: add, path: /data/most, value: x}"));
    assertNotEquals(
        patched,
        checksum(
            Clusters.withDedicatedControllers(4, "{}"), "{op: add, path: /data/more, value: x}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{op: add, path: /metadata/labels/a, value: b}",
        "{op: add, path: /data/format.sh, value: cp -R /etc/kafka-k3s/* $copy}",
        "{op: replace, path: /data/format.policy, value: \"bootstrap=false\\n\"}"
      })
  void patchOfMetadataOrFormatFilesKeepsChecksum(String operation) {
    assertEquals(before, checksum(Clusters.withDedicatedControllers(3, "{}"), operation));
  }

  private static String checksum(Cluster cluster, String... operations) {
    List<ObjectPatch> patches = operations.length == 0
        ? List.of()
        : List.of(TestPatches.parsePatch("ConfigMap", "orders-brokers-config", operations));
    Findings findings = new Findings();
    List<RenderedObject> objects = Renderer.render(cluster, patches, findings);
    assertEquals(List.of(), findings.sorted());
    return Trees.stringMapAt(
            TestPatches.treeOfFile(objects, "orders-brokers-statefulset.yaml"),
            "spec",
            "template",
            "metadata",
            "annotations")
        .get("kafka-k3s/config-sha256");
  }
}
