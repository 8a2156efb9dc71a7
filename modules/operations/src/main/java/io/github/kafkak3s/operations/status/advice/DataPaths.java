package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.operations.status.model.PodState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Determines whether the paths in an error message hold a pod's data.
 *
 * @param node the Kafka node that the pod runs; empty for other pods
 */
record DataPaths(PodState pod, Optional<KafkaNode> node, String message) {
  private static final String ABSOLUTE_PATH = "(?<![\\w./-])/[\\w./+@-]++";
  private static final Pattern ANY_PATH = Pattern.compile(ABSOLUTE_PATH);

  /** Matches the path that Java, the JVM or a shell prints directly before the error. */
  private static final Pattern READ_ONLY_PATH =
      Pattern.compile(ABSOLUTE_PATH + "(?=['’\"]?:? \\(?[Rr]ead-only file system)");

  /** The volume types that cannot hold data from before the pod was created. */
  private static final List<String> TEMPORARY_VOLUME_TYPES =
      List.of("emptyDir", "configMap", "secret", "projected", "downwardAPI");

  /**
   * Returns whether the message names a log directory that is not on a writable, persistent volume.
   */
  boolean namesLogDirectoryWithoutWritableVolume() {
    return namedLogDirectories()
        .anyMatch(each -> !each.isPersistent()
            || each.mount().filter(mount -> mount.readOnly()).isPresent());
  }

  /** Returns whether the message names a log directory, or any path on a persistent volume. */
  boolean namesData() {
    return namedLogDirectories().findAny().isPresent()
        || mounts()
            .filter(this::isPersistent)
            .anyMatch(mount -> namedPaths().anyMatch(path -> isWithin(path, mountPath(mount))));
  }

  /**
   * Returns the path that could not be written, if an empty volume at that path or at its parent
   * directory is known to cover neither a log directory nor another volume.
   */
  Optional<String> findPathOnRootFileSystem() {
    if (namesData() || node.filter(each -> each.logDirectories().isEmpty()).isPresent()) {
      return Optional.empty();
    }
    return paths(READ_ONLY_PATH).findFirst().filter(path -> {
      String parent = normalize(path + "/..");
      return logDirectories().noneMatch(each -> isWithin(normalize(each.path()), parent))
          && mounts()
              .noneMatch(mount -> isWithin(path, mountPath(mount))
                  || isPersistent(mount) && isWithin(mountPath(mount), parent));
    });
  }

  /**
   * Returns the log directories that contain a path of the message, or that lie below such a path.
   */
  private Stream<LogDirectory> namedLogDirectories() {
    return logDirectories()
        .filter(each -> namedPaths()
            .anyMatch(path ->
                isWithin(path, normalize(each.path())) || isWithin(normalize(each.path()), path)));
  }

  private Stream<LogDirectory> logDirectories() {
    return node.stream().flatMap(each -> each.logDirectories().stream());
  }

  private Stream<String> namedPaths() {
    return paths(ANY_PATH);
  }

  private Stream<String> paths(Pattern pattern) {
    return pattern.matcher(message).results().map(MatchResult::group).map(DataPaths::normalize);
  }

  /**
   * Returns the mounts of all containers, because an init container may mount the data elsewhere.
   */
  private Stream<YamlNode> mounts() {
    return Stream.of("initContainers", "containers")
        .flatMap(field -> pod.object().node().itemsAt("spec", field).stream())
        .flatMap(container -> container.itemsAt("volumeMounts").stream());
  }

  private boolean isPersistent(YamlNode mount) {
    return pod.object().node().itemsAt("spec", "volumes").stream()
        .filter(volume -> volume.textAt("name").equals(mount.textAt("name")))
        .noneMatch(
            volume -> TEMPORARY_VOLUME_TYPES.stream().anyMatch(type -> volume.at(type) != null));
  }

  private static String mountPath(YamlNode mount) {
    return normalize(mount.textAt("mountPath"));
  }

  private static boolean isWithin(String path, String directory) {
    return (path + "/").startsWith(directory.equals("/") ? "/" : directory + "/");
  }

  /** Normalizes a path of the container, whatever operating system the plugin runs on. */
  private static String normalize(String path) {
    Deque<String> names = new ArrayDeque<>();
    for (String name : path.split("/", -1)) {
      if (name.equals("..")) {
        names.pollLast();
      } else if (!name.isEmpty() && !name.equals(".")) {
        names.add(name);
      }
    }
    return "/" + String.join("/", names);
  }
}
