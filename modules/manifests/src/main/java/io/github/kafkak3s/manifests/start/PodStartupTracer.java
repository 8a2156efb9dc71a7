package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.ImageRef;
import io.github.kafkak3s.manifests.objects.PodIdentity;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import io.github.kafkak3s.manifests.shell.LocatedText;
import io.github.kafkak3s.manifests.shell.ShellSimulator;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Traces the containers of a pod, in startup order, up to the start of Kafka. */
public final class PodStartupTracer {
  /** Programs in init containers that do not change the content of any file. */
  private static final Set<String> CONTENT_PRESERVING_PROGRAMS = Set.of("""
      chown chmod chgrp mkdir rm sleep sysctl echo true nc ls nslookup kafka-storage \
      kafka-storage.sh \
      """.split(" "));

  /** Variables that only brokers and controllers use. */
  private static final Set<String> NODE_VARIABLES = Set.of(
      "KAFKA_PROCESS_ROLES",
      "KAFKA_ADVERTISED_LISTENERS",
      "KAFKA_CONTROLLER_QUORUM_VOTERS",
      "KAFKA_CFG_PROCESS_ROLES",
      "KAFKA_CFG_ADVERTISED_LISTENERS",
      "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS");

  private final ConfigObjectCache objects;
  private final Optional<String> podIp;
  private final Function<Container, Map<String, LocatedText>> imageFiles;
  private final ShellSimulator shell = new ShellSimulator();

  public PodStartupTracer(ConfigObjectCache objects) {
    this(objects, Optional.empty());
  }

  /** Creates a reader that assumes a value for {@code status.podIP}, to trace where it is used. */
  public PodStartupTracer(ConfigObjectCache objects, Optional<String> podIp) {
    this(objects, podIp, container -> Map.of());
  }

  private PodStartupTracer(
      ConfigObjectCache objects,
      Optional<String> podIp,
      Function<Container, Map<String, LocatedText>> imageFiles) {
    this.objects = objects;
    this.podIp = podIp;
    this.imageFiles = imageFiles;
  }

  /** Returns a tracer that assumes the given files, keyed by path, in each container's image. */
  public PodStartupTracer withImageFiles(Function<Container, Map<String, LocatedText>> files) {
    return new PodStartupTracer(objects, podIp, files);
  }

  /**
   * Returns one result for each container of the pod that runs a Kafka node; usually there is only
   * one.
   */
  public List<ResolvedPod> traceKafkaContainers(PodIdentity pod) {
    List<Container> candidates = new ArrayList<>();
    for (Container container : pod.workload().containers()) {
      if (mayRunKafka(container)) {
        candidates.add(container);
      }
    }
    if (candidates.isEmpty()) {
      boolean isOpen = false;
      for (Container container : pod.workload().containers()) {
        if (BrokerDetector.isBrokerCandidate(pod.workload(), container)) {
          candidates.add(container);
          isOpen |= BrokerDetector.needsStartupAnalysis(pod.workload(), container);
        }
      }
      if (!isOpen) {
        return List.of();
      }
    }
    List<ProcessLaunch> inits = new ArrayList<>();
    VolumeWrites volumes = new VolumeWrites();
    for (Container init : pod.workload().initContainers()) {
      inits.add(traceContainer(pod, init, volumes, new ArrayList<>()).launch());
    }
    List<ResolvedPod> servers = new ArrayList<>();
    List<ResolvedPod> likely = new ArrayList<>();
    for (Container container : candidates) {
      List<UnresolvedConstruct> unresolved = new ArrayList<>();
      TracedContainer main = traceContainer(pod, container, volumes, unresolved);
      ProcessLaunch launch = main.launch();
      // Check what the container actually runs, because a sidecar may use the Kafka image only for
      // its CLI tools.
      boolean isKafka = runsKafkaNode(container, launch);
      if (isKafka
          || BrokerDetector.isBrokerCandidate(pod.workload(), container)
              && new BrokerDetector(pod.workload(), container, launch.environment(), main.files())
                  .isBroker(launch)) {
        List<ProcessLaunch> launches = new ArrayList<>(inits);
        launches.add(launch);
        unresolved.addAll(launch.unresolved());
        KafkaImage image = BrokerDetector.imageFamily(container, launch.environment());
        boolean isCertain = isKafka
            && (launch.kind() == ProcessLaunch.Kind.SERVER
                || launch.kind() == ProcessLaunch.Kind.ENTRYPOINT);
        ResolvedPod resolved = new ResolvedPod(
            pod, container, image, main.files(), List.copyOf(launches), launch, unresolved);
        (isCertain ? servers : likely).add(resolved);
      }
    }
    return servers.isEmpty() ? likely.subList(0, Math.min(1, likely.size())) : servers;
  }

  /** The files and the traced command of a container. */
  public record TracedContainer(ContainerFiles files, ProcessLaunch launch) {}

  /** Traces one container, ignoring the files that init containers write. */
  public TracedContainer traceAlone(PodIdentity pod, Container container) {
    return traceContainer(pod, container, new VolumeWrites(), new ArrayList<>());
  }

  /**
   * The changes that earlier containers made to the pod's volumes.
   *
   * @param writtenFiles the files they wrote, by volume and path in the volume
   * @param copies the written files that are exact copies of a ConfigMap or Secret key
   * @param volumesWithUnknownWrites the volumes that unanalyzed code may have written to
   */
  record VolumeWrites(
      Map<String, Map<String, LocatedText>> writtenFiles,
      Map<LocatedText, ConfigFile> copies,
      Set<String> volumesWithUnknownWrites) {
    VolumeWrites() {
      this(new HashMap<>(), new IdentityHashMap<>(), new HashSet<>());
    }

    void recordWrites(Container container, ProcessLaunch launch) {
      for (Map.Entry<String, LocatedText> file : launch.writtenFiles().entrySet()) {
        Optional<Container.Mount> mount = container.mountOf(file.getKey());
        if (mount.isPresent()) {
          writtenFiles
              .computeIfAbsent(mount.get().volume(), name -> new LinkedHashMap<>())
              .put(ContainerFiles.toPathInVolume(mount.get(), file.getKey()), file.getValue());
          launch
              .findOriginalFile(file.getValue())
              .ifPresent(key -> copies.put(file.getValue(), key));
        }
      }
      boolean isHarmless = launch.isFullyAnalyzed()
          && (!launch.scripts().isEmpty()
              || CONTENT_PRESERVING_PROGRAMS.contains(launch.program().program()));
      if (!isHarmless) {
        for (Container.Mount mount : container.mounts()) {
          if (!mount.readOnly()) {
            volumesWithUnknownWrites.add(mount.volume());
          }
        }
      }
    }
  }

  private TracedContainer traceContainer(
      PodIdentity pod,
      Container container,
      VolumeWrites volumes,
      List<UnresolvedConstruct> unresolved) {
    Environment environment = EnvironmentReader.read(pod, podIp, container, objects, unresolved);
    ContainerFiles files = ContainerFiles.of(pod, container, environment, objects, volumes);
    ProcessLaunch launch = LaunchTracer.traceContainer(
        shell, pod, container, files, imageFiles.apply(container), environment);
    volumes.recordWrites(container, launch);
    return new TracedContainer(files, launch);
  }

  private static boolean runsKafkaNode(Container container, ProcessLaunch launch) {
    return switch (launch.kind()) {
      case SERVER -> true;
      case ENTRYPOINT ->
        hasKafkaImageOrVariables(container)
            || !launch.program().displayName().isEmpty()
                && !BrokerDetector.isNonBrokerImage(container.image());
      case UNKNOWN ->
        hasNodeVariables(container)
            || isKafkaImage(container.image()) && !BrokerDetector.runsCliToolOrOtherServer(launch)
            || mentionsKafka(launch) && !BrokerDetector.isNonBrokerImage(container.image());
      // The main process is not Kafka, but it may be a launcher, such as a Python script, that
      // starts Kafka.
      case OTHER ->
        launch.scripts().isEmpty()
            && isKafkaImage(container.image())
            && hasNodeVariables(container);
    };
  }

  private static boolean mentionsKafka(ProcessLaunch launch) {
    return launch.scripts().stream()
        .map(LocatedText::text)
        .anyMatch(LaunchTracer::containsKafkaStartOutsideComments);
  }

  private static boolean hasKafkaImageOrVariables(Container container) {
    return hasNodeVariables(container) || isKafkaImage(container.image());
  }

  static boolean isKafkaImage(ImageRef image) {
    return image.kafkaImageFamily().hasKnownEntrypoint()
        || image.repository().equals("kafka")
        || image.repository().endsWith("/kafka");
  }

  /**
   * Returns whether a container sets variables that identify it as a Kafka node, regardless of its
   * image.
   */
  static boolean hasNodeVariables(Container container) {
    for (YamlNode variable : container.node().itemsAt("env")) {
      if (NODE_VARIABLES.contains(variable.textAt("name"))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a container may start Kafka. This is a quick check that runs before the
   * container's command is analyzed.
   */
  private static boolean mayRunKafka(Container container) {
    return hasKafkaImageOrVariables(container)
        || container.commandLine().stream()
            .anyMatch(
                word -> LaunchTracer.containsKafkaStartOutsideComments(ShellText.of(word.text())))
        || container.image().repository().contains("kafka")
            && !container.commandWords("command").isEmpty();
  }
}
