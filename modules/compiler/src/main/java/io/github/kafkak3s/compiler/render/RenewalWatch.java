package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Exposure;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Pool;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The restarter's view of the TLS Secrets. It mounts only their certificates, and compares them
 * with the certificates that the Kafka pods present.
 */
record RenewalWatch(Cluster cluster) {
  private static final String DIRECTORY = "/etc/kafka-k3s-certificates/";

  /** A listener on which the pods of a pool present the certificate of a Secret. */
  private record Target(Pool pool, Listener listener, String secret) {
    String describe() {
      return pool.objectName() + " " + listener.port() + " " + DIRECTORY + secret
          + listener.exposure().map(exposure -> " " + exposure.host()).orElse("");
    }
  }

  /** Returns the value of the restarter's environment variable, with one line for each target. */
  String describeTargets() {
    return targets().stream().map(Target::describe).collect(Collectors.joining("\n"));
  }

  /**
   * Returns the ports that are otherwise open only to Kafka pods. Each requires a client
   * certificate.
   */
  List<Integer> internalPorts() {
    return targets().stream()
        .map(Target::listener)
        .filter(listener -> listener.exposure().isEmpty())
        .map(Listener::port)
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * The volumes are optional, so that a missing Secret does not keep the restarter from applying
   * its fix.
   */
  List<Volume> volumes() {
    List<Map<String, String>> items = Stream.of("ca.crt", "tls.crt")
        .map(key -> Map.of("key", key, "path", key))
        .toList();
    return secrets().stream()
        .map(secret -> Volumes.createVolume(
            volumeName(secret),
            "secret",
            Map.of("secretName", secret, "optional", true, "items", items)))
        .toList();
  }

  List<VolumeMount> mounts() {
    return secrets().stream()
        .map(secret -> Volumes.readOnlyMount(volumeName(secret), DIRECTORY + secret))
        .toList();
  }

  private String volumeName(String secret) {
    return "certificate-" + secrets().indexOf(secret);
  }

  private List<String> secrets() {
    return targets().stream().map(Target::secret).distinct().toList();
  }

  private List<Target> targets() {
    List<Target> targets = new ArrayList<>();
    for (Pool pool : cluster.restartsAfterRenewal() ? cluster.pools() : List.<Pool>of()) {
      findInterNodeListener(pool)
          .ifPresent(listener -> targets.add(
              new Target(pool, listener, cluster.security().orElseThrow().secretName())));
      for (Listener listener : Volumes.listenersWithCustomCertificate(cluster, pool)) {
        targets.add(new Target(
            pool, listener, listener.exposure().flatMap(Exposure::certificate).orElseThrow()));
      }
    }
    return targets;
  }

  private Optional<Listener> findInterNodeListener(Pool pool) {
    return cluster.listenersOf(pool.roles()).stream()
        .filter(listener -> listener.purpose() == Listener.Purpose.BROKERS
            || listener.purpose() == Listener.Purpose.CONTROLLERS)
        .filter(Listener::requiresCertificate)
        .findFirst();
  }
}
