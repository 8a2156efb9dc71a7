package io.github.kafkak3s.loopback;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalPod;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.brokers.local.TestKafkaJars;
import io.github.kafkak3s.brokers.rehearse.LiveTraffic;
import io.github.kafkak3s.manifests.ManifestModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * A local cluster for rolling update tests. It runs from a generated bundle, and its replication
 * can be throttled.
 */
public final class RollingUpdateCluster implements AutoCloseable {
  private static final String THROTTLE_RATE_PROPERTY = "leader.replication.throttled.rate";
  private static final int LARGE_RECORD_BYTES = 500_000;

  private final LocalCluster cluster;
  private final Path directory;
  private final LoopbackClient client;

  private RollingUpdateCluster(LocalCluster cluster, Path directory) throws Exception {
    this.cluster = cluster;
    this.directory = directory;
    LocalBundles.startAndAwaitReady(cluster);
    Path log = directory.resolve("client.log");
    client = new LoopbackClient(
        cluster.startChild(LoopbackClientMain.class.getName(), "96m", List.of("", ""), log), log);
    client.loadConfig(clientConfigFile());
  }

  /** Starts every pod of a bundle and waits until all are ready. */
  public static RollingUpdateCluster startFromBundle(ManifestModel bundle, String release)
      throws Exception {
    Path runs = Files.createDirectories(Path.of("target", "broker-runs").toAbsolutePath());
    Path directory = Files.createTempDirectory(runs, "updated-" + release + "-");
    LocalCluster cluster = LocalCluster.prepare(
        bundle,
        bundle.clusters().get(0),
        TestKafkaJars.of(release),
        new LocalSettings(
            directory.resolve("pods"), Addressing.OWN_ADDRESSES, Optional.empty(), false));
    try {
      return new RollingUpdateCluster(cluster, directory);
    } catch (Exception | AssertionError e) {
      cluster.close();
      throw e;
    }
  }

  private Path clientConfigFile() throws Exception {
    return cluster.writeClientProperties(cluster.preferredClientListener());
  }

  public LoopbackClient client() {
    return client;
  }

  public List<LocalPod> pods() {
    return cluster.pods();
  }

  public LocalPod pod(String name) {
    return pods().stream().filter(pod -> pod.name().equals(name)).findFirst().orElseThrow();
  }

  /** Starts producing to and consuming from a topic. */
  public LiveTraffic startTraffic(String topic) throws Exception {
    Path log = directory.resolve("traffic.log");
    List<String> arguments =
        List.of(clientConfigFile().toString(), Long.toString(System.currentTimeMillis()));
    return LiveTraffic.start(
        cluster.startChild(LiveTraffic.CLIENT_MAIN_CLASS, "96m", arguments, log), log, topic);
  }

  /** Writes the given number of megabytes to a topic. */
  public void fillTopic(String topic, int megabytes) throws Exception {
    for (int i = 0; i < 2 * megabytes; i++) {
      client.produceLargeRecord(topic, LARGE_RECORD_BYTES);
    }
  }

  /**
   * Throttles the replication of the given topics to {@code rate} bytes per second. The throttle
   * applies only to out-of-sync replicas.
   */
  public void throttleReplication(int rate, String... topics) throws Exception {
    for (String topic : topics) {
      client.setTopicConfig(topic, "leader.replication.throttled.replicas", "*");
    }
    client.setClusterWideBrokerConfig(THROTTLE_RATE_PROPERTY, Integer.toString(rate));
  }

  /** Changes the throttle rate after a delay. */
  public CompletableFuture<Void> changeThrottleRateAfter(int seconds, int rate) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            throttleReplication(rate);
          } catch (Exception e) {
            throw new CompletionException(e);
          }
        },
        CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS));
  }

  /**
   * Runs a Kafka tool to describe under-replicated partitions and returns one line per partition.
   */
  List<String> listUnderReplicatedPartitions(String mainClass, String... leadingArguments)
      throws Exception {
    List<String> arguments = new ArrayList<>(List.of(leadingArguments));
    String server = cluster.bootstrapServers().get("CLIENT");
    arguments.addAll(
        List.of("--bootstrap-server", server, "--describe", "--under-replicated-partitions"));
    Process tool = cluster.startChild(mainClass, "64m", arguments, directory.resolve("tool.log"));
    List<String> lines = new String(tool.getInputStream().readAllBytes(), UTF_8)
        .lines()
        .filter(line -> line.contains("Partition: "))
        .toList();
    assertEquals(0, tool.waitFor());
    return lines;
  }

  /**
   * Returns the properties file that a pod reads. This is the pod's private copy of the file or, if
   * the bundle uses older defaults that make no copy, the file mounted from the ConfigMap.
   */
  Path propertiesFile(String pod) {
    Path own = directory.resolve("pods/pods/" + pod);
    Path copy = own.resolve("volumes/config-copy/" + pod + ".properties");
    return Files.exists(copy) ? copy : own.resolve("files/etc/kafka-k3s/" + pod + ".properties");
  }

  /** Kills a pod and starts it with an empty disk. */
  public void restartWithEmptyDisk(LocalPod pod) throws Exception {
    pod.kill();
    pod.wipeDisks();
    pod.allowFormat();
    assertEquals(Optional.empty(), pod.start());
  }

  public interface PodDownAction {
    void run() throws Exception;
  }

  /**
   * Restarts pods from last to first, as a StatefulSet does. After each restart, waits until the
   * pod is ready and {@code minReadyMillis} have passed.
   */
  public static void runRollingUpdate(
      List<LocalPod> pods, long minReadyMillis, PodDownAction whileDown) throws Exception {
    List<LocalPod> all = new ArrayList<>(pods);
    Collections.reverse(all);
    for (LocalPod pod : all) {
      pod.terminate();
      LocalBundles.await(pod, State.DOWN);
      whileDown.run();
      assertEquals(Optional.empty(), pod.start());
      LocalBundles.await(pod, State.READY);
      Thread.sleep(minReadyMillis);
    }
  }

  @Override
  public void close() throws IOException {
    client.close();
    cluster.close();
  }
}
