package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.LoopbackClientMain;
import io.github.kafkak3s.manifests.ManifestModel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that brokers launched by the {@code start} goal accept OAuth tokens without contacting the
 * configured identity provider.
 */
@Tag("slow")
class LocalTokensTest {
  @TempDir
  Path run;

  @Test
  void enforcesAclsForTokenUsers() throws Exception {
    ManifestModel bundle =
        LocalBundles.loadModel(GoldenBundles.compileToDirectory("oauth").resolve("alone"));
    try (LocalCluster cluster = LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        TestKafkaJars.of(SampleBundles.RELEASE),
        new LocalSettings(run, Addressing.OWN_PORTS, Optional.empty(), true))) {
      assertTrue(
          cluster.untestedParts().stream().noneMatch(each -> each.contains("OAUTHBEARER")),
          () -> cluster.untestedParts().toString());
      LocalBundles.startAndAwaitReady(cluster);
      Provisioner provisioner = Provisioner.start(bundle, cluster).orElseThrow();
      Polling.until("the provisioner is done", provisioner::isDone);
      provisioner.stopAndGetChanges();
      Path log = run.resolve("client.log");
      try (LoopbackClient client = new LoopbackClient(
          cluster.startChild(LoopbackClientMain.class.getName(), "96m", List.of("", ""), log),
          log)) {
        client.loadConfig(cluster.userConfigDirectory().orElseThrow().resolve("shop.properties"));
        assertEquals(5, client.produce("orders.placed", 5));
        String refusal = client.expectFailure("produce", "orders.audit", "1");
        assertTrue(refusal.contains("TopicAuthorization"), refusal);
      }
    }
  }
}
