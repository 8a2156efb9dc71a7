package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.ConfigKey;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.PodIdentity;
import io.github.kafkak3s.manifests.shell.LocatedText;
import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The files visible in a container, as far as they can be derived from the bundle.
 *
 * @param configs the files from ConfigMaps and Secrets, mounted or copied by earlier containers, by
 *     path
 * @param contentsByPath the content of all known files by path, including files written by earlier
 *     containers
 * @param unknownMounts the mounts whose content is not in the bundle
 */
public record ContainerFiles(
    Map<String, ConfigFile> configs,
    Map<String, LocatedText> contentsByPath,
    List<Mount> unknownMounts) {

  /** Collects the files that a container's volume mounts provide. */
  static ContainerFiles of(
      PodIdentity pod,
      Container container,
      Environment environment,
      ConfigObjectCache objects,
      PodStartupTracer.VolumeWrites earlierWrites) {
    ContainerFiles files =
        new ContainerFiles(new LinkedHashMap<>(), new LinkedHashMap<>(), new ArrayList<>());
    for (Mount mount : container.mounts()) {
      Optional<String> subPath =
          Placeholders.expandLikeKubelet(mount.subPath(), environment::get).valueIfKnown();
      Optional<YamlMap> volume = pod.workload().volume(mount.volume());
      boolean isMisspelt =
          volume.isEmpty() && pod.workload().findClaimTemplate(mount.volume()).isEmpty();
      if (isMisspelt || earlierWrites.volumesWithUnknownWrites().contains(mount.volume())) {
        files.unknownMounts.add(mount);
      }
      if (subPath.isEmpty()) {
        files.unknownMounts.add(mount);
        continue;
      }
      if (volume.isPresent()) {
        int known = files.contentsByPath.size();
        new MountReader(pod, mount, subPath.get(), objects, files).readVolume(volume.get());
        boolean isOfKeys =
            volume.get().at("configMap") != null || volume.get().at("secret") != null;
        if (isOfKeys && !subPath.get().isEmpty() && files.contentsByPath.size() == known) {
          // The content of the mount is unknown, because the key named by subPath is missing or its
          // value is not text.
          files.unknownMounts.add(mount);
        }
      }
      Map<String, LocatedText> earlier =
          earlierWrites.writtenFiles().getOrDefault(mount.volume(), Map.of());
      for (Map.Entry<String, LocatedText> file : earlier.entrySet()) {
        Optional<String> location = files.toContainerPath(mount, subPath.get(), file.getKey());
        if (location.isPresent()) {
          ConfigFile original = earlierWrites.copies().get(file.getValue());
          files.contentsByPath.put(
              location.get(), original == null ? file.getValue() : original.text());
          if (original != null) {
            files.configs.put(location.get(), original.withPathAndMount(location.get(), mount));
          }
        }
      }
    }
    return files;
  }

  /**
   * Maps a path in a volume to its path in the container. Returns empty if the mount's subPath
   * excludes it.
   */
  private Optional<String> toContainerPath(Mount mount, String subPath, String pathInVolume) {
    String sub = normalizeSubPath(subPath);
    if (sub.isEmpty()) {
      return Optional.of(joinPath(mount.path(), pathInVolume));
    }
    if (pathInVolume.equals(sub)) {
      return Optional.of(mount.path());
    }
    return pathInVolume.startsWith(sub + "/")
        ? Optional.of(joinPath(mount.path(), pathInVolume.substring(sub.length() + 1)))
        : Optional.empty();
  }

  /** Maps a path in the container to its path in the mounted volume. */
  public static String toPathInVolume(Mount mount, String path) {
    String below = path.equals(mount.path())
        ? ""
        : path.substring(mount.path().equals("/") ? 1 : mount.path().length() + 1);
    String sub = normalizeSubPath(mount.subPath());
    return sub.isEmpty() ? below : below.isEmpty() ? sub : sub + "/" + below;
  }

  /** Returns the entries of {@link #configs} that are Kafka properties files. */
  public List<ConfigFile> kafkaPropertiesFiles() {
    return configs.values().stream().filter(ConfigFile::isKafkaProperties).toList();
  }

  /** Returns whether a path is under a mount whose content is unknown. */
  public boolean isUnderUnknownMount(String path) {
    for (Mount mount : unknownMounts) {
      if (path.equals(mount.path()) || path.startsWith(mount.path() + "/")) {
        return true;
      }
    }
    return false;
  }

  private static String normalizeSubPath(String subPath) {
    String text = subPath.startsWith("./") ? subPath.substring(2) : subPath;
    return text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
  }

  private static String joinPath(String directory, String file) {
    return directory.endsWith("/") ? directory + file : directory + "/" + file;
  }

  private record MountReader(
      PodIdentity pod,
      Mount mount,
      String subPath,
      ConfigObjectCache objects,
      ContainerFiles files) {
    void readVolume(YamlMap volume) {
      readVolumeSource("ConfigMap", volume.at("configMap"), "name");
      readVolumeSource("Secret", volume.at("secret"), "secretName");
      for (YamlNode source : volume.itemsAt("projected", "sources")) {
        readVolumeSource("ConfigMap", source.at("configMap"), "name");
        readVolumeSource("Secret", source.at("secret"), "name");
      }
      if (volume.at("csi") != null) {
        files.unknownMounts.add(mount);
      }
    }

    private void readVolumeSource(String kind, YamlNode source, String nameField) {
      if (!(source instanceof YamlMap map)) {
        return;
      }
      Optional<K8sObject> object = objects.find(kind, pod.namespace(), map.textAt(nameField));
      if (object.isEmpty()) {
        files.unknownMounts.add(mount);
        return;
      }
      Map<String, ConfigKey> keys = ConfigKey.of(object.get());
      List<YamlNode> items = map.itemsAt("items");
      if (items.isEmpty()) {
        for (Map.Entry<String, ConfigKey> key : keys.entrySet()) {
          // Skip the files that belong to other pods. If a ConfigMap has one file per pod, reading
          // all of them for every pod would take quadratic time.
          if (!subPath.isEmpty() || !pod.belongsToOtherHighOrdinalPod(key.getKey())) {
            addFile(key.getKey(), key.getValue());
          }
        }
      }
      for (YamlNode item : items) {
        ConfigKey held = keys.get(item.textAt("key"));
        if (held != null) {
          addFile(item.textAt("path"), held);
        }
      }
    }

    private void addFile(String pathInVolume, ConfigKey configKey) {
      Optional<String> path = files.toContainerPath(mount, subPath, pathInVolume);
      Optional<LocatedText> text = objects.text(configKey);
      boolean isPartial =
          text.filter(each -> each.text().valueIfKnown().isEmpty()).isPresent();
      if (isPartial && SecretPlaceholders.isEntirelyPlaceholder(configKey.text().orElseThrow())) {
        files.unknownMounts.add(mount);
        return;
      }
      if (path.isPresent() && text.isEmpty()) {
        files.contentsByPath.put(
            path.get(), LocatedText.of(ShellText.unknown(), configKey::locationOfLine));
      }
      if (path.isPresent() && text.isPresent()) {
        files.contentsByPath.put(path.get(), text.get());
        files.configs.put(
            path.get(),
            new ConfigFile(
                path.get(),
                configKey.object(),
                configKey.key(),
                configKey.keyLocation(),
                text.get(),
                mount,
                objects.properties(configKey)));
      }
    }
  }
}
