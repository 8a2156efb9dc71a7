package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that local brokers get the same topics, users and ACLs as the real cluster. */
@Tag("slow")
class ProvisionerTest {
  private static final Locale LOCALE = Locale.getDefault();

  @TempDir
  Path directory;

  /**
   * Switches to the root locale, because Kafka's SCRAM client formats numbers in the default locale
   * and fails with non-ASCII digits.
   */
  @BeforeAll
  static void useRootLocale() {
    Locale.setDefault(Locale.ROOT);
  }

  @AfterAll
  static void restoreLocale() {
    Locale.setDefault(LOCALE);
  }

  @Test
  void appliesDeclaredStateToSingleNode() throws Exception {
    ManifestModel bundle = LocalBundles.loadGolden("secured");
    Path users;
    try (LocalCluster cluster = LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        TestKafkaJars.of("4.3.1"),
        new LocalSettings(directory, Addressing.OWN_PORTS, Optional.empty(), true))) {
      Workload deployment =
          bundle.workloads().stream().filter(Provisioner::isRunBy).findFirst().orElseThrow();
      String name = deployment.object().displayName();
      assertTrue(
          cluster.untestedParts().stream().noneMatch(each -> each.contains(name)),
          cluster.untestedParts().toString());
      LocalBundles.startAndAwaitReady(cluster);
      Provisioner provisioner = Provisioner.start(bundle, cluster).orElseThrow();
      Polling.until("the provisioner is done", provisioner::isDone);
      List<String> changes = provisioner.stopAndGetChanges();
      assertTrue(
          changes.containsAll(List.of(
              "create topic orders.placed partitions=12 retention.ms=604800000",
              "allow User:totals create topic totals-app-*",
              "user shop: producer_byte_rate=10485760",
              "allow User:shop write topic orders.placed")),
          changes::toString);
      users = cluster.userConfigDirectory().orElseThrow();
      assertAclsEnforced(users);
    }
    assertFalse(Files.exists(users));
  }

  private static void assertAclsEnforced(Path users) throws Exception {
    UserClient shop = UserClient.of(users.resolve("shop.properties"));
    UserClient billing = UserClient.of(users.resolve("billing.properties"));
    assertEquals(UserClient.SUCCESS, shop.produce("orders.placed", "one"));
    assertEquals(UserClient.SUCCESS, shop.produceInTransaction("orders.placed", "one", "shop-1"));
    assertEquals("TopicAuthorizationException", shop.produce("orders.audit", "three"));
    assertEquals("ClusterAuthorizationException", billing.produce("orders.placed", "four"));
    assertEquals("one", billing.consumeFirstRecord("orders.placed", "billing"));
    assertEquals(
        "GroupAuthorizationException", billing.consumeFirstRecord("orders.placed", "shop"));
    assertFalse(Files.exists(users.resolve("reports.properties")));
  }

  @Test
  void capsReplicasAtBrokerCount() {
    assertEquals(
        "default min.insync.replicas=1\n"
            + "topic orders partitions=6 replicas=1 min.insync.replicas=1 retention.ms=5\n",
        Provisioner.adaptStateToLocalCluster(
            StateFile.parse("default min.insync.replicas=2\nhistory guarded\nrestore 1a\ndrain 2\n"
                + "factor 3\nrack 0 a\n"
                + "topic orders partitions=6 replicas=3 min.insync.replicas=2 retention.ms=5\n"),
            1));
  }

  @Test
  void skipsProvisionerWhenNothingIsDeclared() throws Exception {
    assertEquals(Optional.empty(), Provisioner.start(LocalBundles.loadGolden("smallest"), null));
  }
}
