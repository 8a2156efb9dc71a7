package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.previous.ManifestPool;
import io.github.kafkak3s.compiler.previous.PreviousBundle;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaFileReader;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.Upgrades;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests older output for combinations of fields that the released fixtures lack. */
class OlderOutputTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: kafka}
      spec:
        version: 4.3.1
        agent: false
        nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
        metrics: {alerts: true}
        backup: {repository: "nfs:nas.example.net:/kafka"}
      """;

  @ParameterizedTest
  @EnumSource(names = {"OPTIONAL_AGENT", "UNATTENDED_KAFKA"})
  void olderDiskAlertsLeaveBackupAlertsUnchanged(Level level) {
    String file = "kafka-backup-prometheusrule.yaml";
    String alerts = render(level, file);

    assertTrue(alerts.contains("KafkaBackupOverdue"), alerts);
    assertEquals(render(Upgrades.NEWEST.level(), file), alerts);
  }

  @Test
  void diskAlertsCountInodesFromVersion17() {
    String file = "kafka-prometheusrule.yaml";

    assertFalse(render(Level.OPTIONAL_AGENT, file).contains("kafka-disks"));
    assertTrue(render(Level.UNATTENDED_KAFKA, file).contains("kafka-disks"));
    assertFalse(render(Level.UNATTENDED_KAFKA, file).contains("inodes"));
    assertTrue(render(Level.AGED_CLUSTERS, file).contains("inodes"));
  }

  private static String render(Level level, String fileName) {
    KafkaFile file = KafkaFileReader.read("kafka.yaml", KAFKA_YAML, new Findings())
        .orElseThrow()
        .get(0);
    OutputVersions newest = Upgrades.NEWEST;
    OutputVersions versions = new OutputVersions(
        level,
        level,
        newest.provisioner(),
        newest.admissionPolicy(),
        newest.volumes(),
        Map.of(),
        true,
        false);
    PreviousBundle none = PreviousBundle.read(file, CommittedBundles.NONE, Set.of());
    return RenderedCluster.render(
            file, none, CompileOptions.NONE, versions, new OptionCatalogues(), new ManifestPool())
        .files()
        .get(fileName)
        .text();
  }
}
