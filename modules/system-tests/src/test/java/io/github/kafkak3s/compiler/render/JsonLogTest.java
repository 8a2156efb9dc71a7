package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalPod;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.TestKafkaJars;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.JsonLog;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.manifests.ManifestModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that each release logs JSON using only its own libraries. The bundle also has a listener
 * with a custom certificate.
 */
@Tag("slow")
class JsonLogTest {
  @TempDir
  Path run;

  @Test
  void logsEachEventAsSingleLineJson() throws Exception {
    assertLogsJson(SampleBundles.RELEASE);
  }

  @Tag("all-releases")
  @Reproduces(
      value = {},
      from = "4.0")
  void logsJsonOnEachRelease(String release) throws Exception {
    assertLogsJson(release);
  }

  private void assertLogsJson(String release) throws Exception {
    ManifestModel bundle = LocalBundles.loadModel(
        GoldenBundles.compileToDirectory("own-certificate").resolve("kafka"));
    try (LocalCluster cluster = LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        TestKafkaJars.of(release),
        new LocalSettings(run, Addressing.OWN_PORTS, Optional.empty(), true))) {
      LocalBundles.startAndAwaitReady(cluster);
      LocalPod pod = cluster.pods().get(0);
      assertTrue(pod.endpoints().containsKey("HOME"), () -> pod.endpoints().toString());
      String log = Files.readString(pod.log());
      List<String> events = log.lines().filter(line -> line.startsWith("{")).toList();
      assertTrue(events.size() > 50, log);
      for (String event : events) {
        Findings faults = new Findings();
        YamlNode read = YamlReader.readSingleDocument("log", event, YamlLimits.MANIFESTS, faults)
            .orElseThrow();
        assertEquals(List.of(), faults.sorted());
        String text = JsonLog.toText(event);
        assertTrue(text.matches("(?s)\\[[0-9-]{10} [0-9:,]{12}] [A-Z]+ .*"), text);
        assertTrue(text.contains(read.textAt("message")), text);
      }
    }
  }
}
