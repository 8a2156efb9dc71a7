package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.LogDirectory.Kind;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.start.BrokerDetector;
import io.github.kafkak3s.manifests.start.ContainerRun;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the log directories of a Kafka node and the volumes behind them. */
record LogDirectoryReader(
    Workload workload, Container container, ManifestSet set, List<ContainerRun> runs) {

  /**
   * Returns the directories from {@code log.dirs} (or {@code log.dir}) and
   * {@code metadata.log.dir}. If a container with an unknown image sets none of these, its data is
   * assumed to be on its persistent volume, or in the container's file system if it has no such
   * volume.
   */
  List<LogDirectory> read(KafkaNodeConfig options, boolean isCustomImage) {
    Map<String, LogDirectory> directories = new LinkedHashMap<>();
    Optional<NodeProperty> dirs = options.findOrDefault("log.dirs");
    if (dirs.isEmpty()
        || dirs.get().value().isPresent() && dirs.get().value().get().isBlank()) {
      dirs = options.findOrDefault("log.dir");
    }
    if (dirs.isPresent()) {
      addDirectoriesOf(dirs.get(), directories);
    }
    Optional<NodeProperty> metadata = options.findExplicit("metadata.log.dir");
    if (metadata.isPresent()) {
      addDirectoriesOf(metadata.get(), directories);
    }
    if (directories.isEmpty() && isCustomImage && dirs.isEmpty()) {
      return List.of(guessLogDirectory(options.locationForMissingProperty()));
    }
    return List.copyOf(directories.values());
  }

  private LogDirectory guessLogDirectory(SourceLocation location) {
    String path = LogDirectory.UNKNOWN_PATH;
    for (Mount mount : BrokerDetector.persistentMounts(workload, container)) {
      if (path.charAt(0) != '/' || mount.path().contains("kafka") && !path.contains("kafka")) {
        path = mount.path() + LogDirectory.UNKNOWN_SUBDIRECTORY;
      }
    }
    return resolveLogDirectory(
        path, NodeProperty.ofDefault("log.dirs", path, location, PropertyOrigin.IMAGE));
  }

  private void addDirectoriesOf(NodeProperty property, Map<String, LogDirectory> directories) {
    for (String item : KafkaNodeConfig.splitCommaList(property.value().orElse(""))) {
      String directory = item.startsWith("/") ? "" : container.node().textAt("workingDir");
      String path = ((directory.isEmpty() ? "" : directory + "/") + item)
          .replaceAll("/(?:[.]?/)++", "/")
          .replaceFirst("(?<=.)/$", "");
      if (container.mountOf(path).isPresent() || !isReplacedBySymlink(path)) {
        directories.putIfAbsent(path, resolveLogDirectory(path, property));
      }
    }
  }

  /**
   * Returns whether a script replaces the directory or an ancestor with a link, in which case the
   * directory's volume is unknown.
   */
  private boolean isReplacedBySymlink(String path) {
    return runs.stream()
        .flatMap(run -> run.commands().stream())
        .filter(command -> command.name().equals("ln"))
        .map(command -> command.words().get(command.words().size() - 1).text().raw())
        .anyMatch(link -> (path + "/").startsWith(link + "/"));
  }

  private LogDirectory resolveLogDirectory(String path, NodeProperty property) {
    Optional<Mount> mount = container.mountOf(path);
    if (mount.isEmpty()) {
      return new LogDirectory(
          path, property, mount, Kind.CONTAINER, Optional.empty(), Optional.empty());
    }
    Optional<YamlMap> template = workload.findClaimTemplate(mount.get().volume());
    Optional<YamlMap> volume =
        template.isPresent() ? template : workload.volume(mount.get().volume());
    Kind kind = template.isPresent()
        ? Kind.CLAIM_TEMPLATE
        : switch (workload.volumeSourceType(mount.get().volume())) {
          case "persistentVolumeClaim" -> Kind.CLAIM;
          case "emptyDir", "ephemeral" -> Kind.EMPTY_DIR;
          case "hostPath" -> Kind.HOST_PATH;
          default -> Kind.OTHER;
        };
    Optional<YamlMap> claim =
        template.isPresent() ? template : volume.flatMap(this::findVolumeClaim);
    return new LogDirectory(
        path,
        property,
        mount,
        kind,
        claim.isPresent() ? claim : volume,
        findShadowingImageVolume(path, mount.get()));
  }

  /**
   * Returns the image {@code VOLUME} that is below the mount and contains the directory, if any.
   */
  private Optional<String> findShadowingImageVolume(String path, Mount mount) {
    String above = mount.path().equals("/") ? "/" : mount.path() + "/";
    for (String volume : container.image().kafkaImageFamily().volumes()) {
      if (volume.startsWith(above) && (path + "/").startsWith(volume + "/")) {
        return Optional.of(volume);
      }
    }
    return Optional.empty();
  }

  /** Returns the PVC or ephemeral claim template behind a volume, if the bundle contains it. */
  private Optional<YamlMap> findVolumeClaim(YamlMap volume) {
    if (volume.at("ephemeral", "volumeClaimTemplate") instanceof YamlMap template) {
      return Optional.of(template);
    }
    String name = volume.textAt("persistentVolumeClaim", "claimName");
    return name.isEmpty()
        ? Optional.empty()
        : set.find("PersistentVolumeClaim", workload.object().namespace(), name)
            .map(K8sObject::node);
  }
}
