package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlWriter;
import java.nio.charset.StandardCharsets;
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
    Path test = Files.copy(
        CaseFiles.groupDirectory("metrics").resolve("backup-alerts-test.yaml"),
        directory.resolve("test.yaml"));
    Process promtool = new ProcessBuilder("promtool", "test", "rules", test.toString())
        .redirectErrorStream(true)
        .start();
    String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, promtool.waitFor(), output);
  }
}
