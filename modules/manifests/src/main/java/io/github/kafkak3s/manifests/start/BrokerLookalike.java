package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.PodIdentity;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A container that looks like a Kafka node but that was not analyzed as one. The evidence is
 * independent of the start command, so that an unusual start cannot hide a broker.
 *
 * @param object the object that defines the container
 */
public record BrokerLookalike(K8sObject object, Container container) {
  /**
   * Returns the first container of each object that looks like a Kafka node.
   *
   * @param kafkaWorkloads the workloads that were analyzed as Kafka nodes, which are skipped
   */
  public static List<BrokerLookalike> findAll(ManifestSet set, List<Workload> kafkaWorkloads) {
    Set<K8sObject> analyzed = new HashSet<>();
    kafkaWorkloads.forEach(workload -> analyzed.add(workload.object()));
    ConfigObjectCache objects = new ConfigObjectCache(set);
    List<BrokerLookalike> found = new ArrayList<>();
    for (K8sObject object : set.distinctObjects()) {
      if (!analyzed.contains(object)) {
        object
            .asWorkload()
            .or(() -> Workload.ofUnsupportedKind(object))
            .flatMap(workload -> findContainer(workload, objects))
            .ifPresent(container -> found.add(new BrokerLookalike(object, container)));
      }
    }
    return List.copyOf(found);
  }

  private static Optional<Container> findContainer(Workload workload, ConfigObjectCache objects) {
    return workload.allContainers().stream()
        .filter(container -> workload.containers().contains(container) || container.isSidecar())
        .filter(container -> !BrokerDetector.isNonBrokerImage(container.image()))
        .filter(container -> looksLikeKafka(workload, container, objects))
        .findFirst();
  }

  private static boolean looksLikeKafka(
      Workload workload, Container container, ConfigObjectCache objects) {
    boolean hasKafkaImage = PodStartupTracer.isKafkaImage(container.image());
    boolean hasPort = BrokerDetector.hasCommonBrokerPort(container);
    boolean hasVolume = !BrokerDetector.persistentMounts(workload, container).isEmpty();
    if (!hasKafkaImage && !hasPort && !hasVolume) {
      return false;
    }
    PodStartupTracer.TracedContainer traced =
        new PodStartupTracer(objects).traceAlone(new PodIdentity(workload, 0), container);
    ProcessLaunch launch = traced.launch();
    boolean isLongRunning = !workload.isBatch();
    boolean isConfigured = PodStartupTracer.hasNodeVariables(container)
        || (hasPort || hasKafkaImage && hasVolume)
            && new BrokerDetector(workload, container, launch.environment(), traced.files())
                .hasNodeConfig();
    return launch.kind() == ProcessLaunch.Kind.SERVER
        || hasKafkaImage && launch.kind() == ProcessLaunch.Kind.ENTRYPOINT
        || isLongRunning && isConfigured
        || isLongRunning
            && hasKafkaImage
            && hasPort
            && !BrokerDetector.runsCliToolOrOtherServer(launch);
  }
}
