package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The launch plan for a local pod whose files have been written.
 *
 * @param node the Kafka node that the pod runs
 * @param isBroker whether the pod has the broker role
 * @param address the IP address that the pod binds to
 * @param directory the directory that holds all of the pod's files
 * @param disks the directories of {@code log.dirs} and {@code metadata.log.dir}
 * @param format the step that formats the disks
 * @param command Kafka's command line
 * @param environment Kafka's environment variables
 * @param endpoints the client addresses, by listener name
 * @param probedPort the port that is checked to detect startup
 * @param readinessFile the file that reports whether replicas are in sync, if readiness depends on
 *     that
 * @param heapMib the maximum heap size, in MiB
 */
record PodPlan(
    KafkaNode node,
    boolean isBroker,
    String address,
    Path directory,
    List<Path> disks,
    FormatStep format,
    List<String> command,
    Map<String, String> environment,
    Map<String, String> endpoints,
    int probedPort,
    Optional<Path> readinessFile,
    int heapMib) {
  Path log() {
    return directory.resolve("kafka.log");
  }
}
