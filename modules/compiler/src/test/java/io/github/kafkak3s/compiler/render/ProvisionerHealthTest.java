package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the provisioner's probes in a shell, and its alerts in Prometheus's rule tester. */
@Requires(Requirement.LINUX)
@Tag("slow")
class ProvisionerHealthTest {
  private static final List<RenderedObject> OBJECTS = Renderer.render(
      Clusters.minimalCluster(
          "{spec: {metrics: {alerts: true}, tls: {secret: tls}, authentication: scram-sha-512}}"),
      List.of(),
      new Findings());

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource({
    "0, readinessProbe, ready",
    "0, livenessProbe, report.json",
    "1, readinessProbe, access-enforced"
  })
  void probeSucceedsOnlyWithRecentFile(int container, String probe, String name) throws Exception {
    Map<String, Object> deployment =
        TestPatches.treeOfFile(OBJECTS, "kafka-provision-deployment.yaml");
    String script = Trees.valueAt(
            deployment,
            "spec",
            "template",
            "spec",
            "containers",
            container,
            probe,
            "exec",
            "command",
            2)
        .toString()
        .replace(ProvisionerHealth.REPORT_DIRECTORY, ".");
    assertEquals(1, run(script));
    Path file = Files.createFile(directory.resolve(name));
    assertEquals(0, run(script));
    Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofMinutes(6))));
    assertEquals(1, run(script));
  }

  @Test
  @Requires(Requirement.PROMTOOL)
  void alertsTellHeldChangesFromFailedRevocations() throws Exception {
    Map<String, Object> rules = TestPatches.treeOfFile(OBJECTS, "kafka-prometheusrule.yaml");
    Files.writeString(directory.resolve("rules.yaml"), YamlWriter.write(rules.get("spec")));
    Files.copy(
        CaseFiles.groupDirectory("metrics").resolve("provisioner-alerts-test.yaml"),
        directory.resolve("test.yaml"));
    assertEquals(
        0, run("promtool test rules test.yaml"), Files.readString(directory.resolve("output")));
  }

  private int run(String script) throws IOException, InterruptedException {
    return new ProcessBuilder("sh", "-c", script)
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("output").toFile())
        .start()
        .waitFor();
  }
}
