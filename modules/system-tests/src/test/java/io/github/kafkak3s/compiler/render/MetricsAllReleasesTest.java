package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalPod;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.brokers.local.Provisioner;
import io.github.kafkak3s.brokers.local.UserClient;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.manifests.ManifestModel;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that each alert fires for its cause and that none fires during a rolling update. It uses
 * real brokers with TLS and authentication, the real exporter and a real Prometheus.
 */
@Tag("all-releases")
class MetricsAllReleasesTest {
  private static final Locale LOCALE = Locale.getDefault();

  /**
   * The wait after each pod restart. Time is sped up in this test, so the wait corresponds to more
   * than the 30 s of {@code minReadySeconds}.
   */
  private static final long MIN_READY_MILLIS = 10_000;

  /**
   * The number of records left unread. It is one more than the partition count, so that at least
   * one partition gets more than one record.
   */
  private static final int UNREAD_RECORDS = 13;

  private static final String BROKER_COUNT_QUERY_PREFIX = "kafka_brokers == ";

  @TempDir
  Path directory;

  /**
   * Switches to the root locale, because Kafka's SCRAM client formats numbers in the default locale
   * and fails if that locale has non-ASCII digits.
   */
  @BeforeAll
  static void useRootLocale() {
    Locale.setDefault(Locale.ROOT);
  }

  @AfterAll
  static void restoreLocale() {
    Locale.setDefault(LOCALE);
  }

  private interface Scenario {
    void run(LocalCluster cluster, MonitoringFixture lab) throws Exception;
  }

  @Reproduces({})
  void everyReleaseExportsSameMetrics(String release) throws Exception {
    runMonitoredScenario(
        release,
        true,
        (cluster, lab) -> RecordedMetrics.assertMatchesRecordedMetrics(
            MonitoringFixture.exporterVersion(), lab.scrape()));
  }

  @Reproduces({})
  void alertsFireOnlyForTheirCauses(String release) throws Exception {
    runMonitoredScenario(release, false, (cluster, lab) -> {
      lab.beginFailure("a certificate expires within a day");
      lab.awaitAlert("KafkaCertificateExpires");
      performRollingUpdate(cluster, lab);
      String fired = lab.query(
          "max_over_time("
              + "ALERTS{alertstate=\"firing\",alertname!~\"KafkaCertificateExpires|KafkaChangeNotApplied|KafkaUsageNotMonitored\"}[1h])");
      assertFalse(fired.contains("\"value\""), fired);
      lab.beginFailure("a group reads no more");
      for (int record = 0; record < UNREAD_RECORDS; record++) {
        assertEquals(
            UserClient.SUCCESS, createUserClient(cluster, "shop").produce("placed", "unread"));
      }
      lab.awaitAlert("KafkaGroupFallsBehind");
      LocalPod last = cluster.pods().get(cluster.pods().size() - 1);
      createUnreplicatedTopic(cluster, last.id());
      lab.awaitQueryResult("kafka_partition_replicas{topic=\"single\"}");
      lab.beginFailure("a broker is killed");
      last.kill();
      lab.awaitAlert("KafkaPartitionWithoutLeader");
      lab.awaitAlert("KafkaBrokerMissing");
      lab.awaitAlert("KafkaPartitionsLackCopies");
      assertEquals(Optional.empty(), last.start());
      LocalBundles.await(last, State.READY);
      lab.beginFailure("the exporter is killed");
      lab.killExporter();
      lab.awaitAlert("KafkaUnwatched");
      System.out.println("Kafka " + release + "\n" + lab.firedAlertsReport());
    });
  }

  /** Runs a scenario with the bundle's exporter, against either all brokers or a single node. */
  private void runMonitoredScenario(String release, boolean isSingleNode, Scenario scenario)
      throws Exception {
    Requirement.METRICS_PROGRAMS.check();
    Path files = SampleBundles.bundle("metrics", release);
    ManifestModel bundle = LocalBundles.loadModel(files);
    try (LocalCluster cluster = LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        LocalBundles.jars(release),
        new LocalSettings(
            directory.resolve("run"), Addressing.OWN_PORTS, Optional.empty(), isSingleNode))) {
      LocalBundles.startAndAwaitReady(cluster);
      runProvisioner(bundle, cluster);
      assertEquals(UserClient.SUCCESS, createUserClient(cluster, "shop").produce("placed", "one"));
      assertEquals(
          "one", createUserClient(cluster, "billing").consumeFirstRecord("placed", "billing"));
      try (MonitoringFixture lab = new MonitoringFixture(cluster, files, directory)) {
        lab.awaitQueryResult(BROKER_COUNT_QUERY_PREFIX + cluster.pods().size());
        lab.awaitQueryResult("kafka_consumer_group_lag_sum == 0");
        scenario.run(cluster, lab);
      }
    }
  }

  private static void runProvisioner(ManifestModel bundle, LocalCluster cluster) throws Exception {
    Provisioner provisioner = Provisioner.start(bundle, cluster).orElseThrow();
    Polling.until("the provisioner is done", provisioner::isDone);
    provisioner.stopAndGetChanges();
  }

  private static UserClient createUserClient(LocalCluster cluster, String user) throws Exception {
    return UserClient.of(cluster.userConfigDirectory().orElseThrow().resolve(user + ".properties"));
  }

  /** Creates a topic whose only replica is on the given broker. */
  private static void createUnreplicatedTopic(LocalCluster cluster, int broker) throws Exception {
    try (Admin admin = Admin.create(createUserClient(cluster, "ops").options())) {
      admin
          .createTopics(Set.of(new NewTopic("single", Map.of(0, List.of(broker)))))
          .all()
          .get();
    }
  }

  /** Restarts the pods one at a time, from the last to the first. */
  private static void performRollingUpdate(LocalCluster cluster, MonitoringFixture lab)
      throws Exception {
    for (int pod = cluster.pods().size() - 1; pod >= 0; pod--) {
      LocalPod each = cluster.pods().get(pod);
      each.terminate();
      LocalBundles.await(each, State.DOWN);
      assertEquals(Optional.empty(), each.start());
      LocalBundles.await(each, State.READY);
      Thread.sleep(MIN_READY_MILLIS);
      lab.awaitQueryResult(BROKER_COUNT_QUERY_PREFIX + cluster.pods().size());
    }
  }
}
