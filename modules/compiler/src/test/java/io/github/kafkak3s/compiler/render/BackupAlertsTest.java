package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupAlertsTest {
  @Test
  @Requires(Requirement.PROMTOOL)
  @Tag("slow")
  void successInTheFutureSilencesNoAlert(@TempDir Path directory) throws Exception {
    Cluster cluster = Clusters.minimalCluster(
        "{spec: {metrics: {alerts: true}, backup: {repository: 'rest:https://nas/kafka'}}}");
    Object rules = TestPatches.treeOfFile(
            Renderer.render(cluster, List.of(), new Findings()), "kafka-backup-prometheusrule.yaml")
        .get("spec");
    Files.writeString(directory.resolve("rules.yaml"), YamlWriter.write(rules));

    Promtool.assertPasses("backup-alerts-test.yaml", directory);
  }
}
