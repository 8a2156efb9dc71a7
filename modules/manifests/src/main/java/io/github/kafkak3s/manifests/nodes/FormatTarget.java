package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.start.ContainerFiles;
import java.util.List;
import java.util.Optional;

/**
 * The result of a {@code kafka-storage format} command, according to the properties file that it
 * reads.
 *
 * @param file the path of the properties file
 * @param container the container that runs the command
 * @param nodeId the node ID that the command stores in {@code meta.properties}, if known
 * @param directories the formatted directories, as the container sees them; empty if unknown
 */
public record FormatTarget(
    String file, Container container, Optional<Long> nodeId, List<LogDirectory> directories) {

  /** Returns whether the command formats any log directory of a node. */
  public boolean includesLogDirectoryOf(KafkaNode node) {
    return directories.stream()
        .anyMatch(formatted -> node.logDirectories().stream()
            .anyMatch(used -> volumeLocationKey(formatted, container)
                .equals(volumeLocationKey(used, node.container()))));
  }

  /**
   * Returns a key that identifies a directory in every container, even if the containers mount its
   * volume at different paths.
   */
  private static List<String> volumeLocationKey(
      LogDirectory directory, Container mountingContainer) {
    return directory
        .mount()
        .map(mount -> List.of(
            "volume", mount.volume(), ContainerFiles.toPathInVolume(mount, directory.path())))
        .orElse(List.of("container", mountingContainer.name(), directory.path()));
  }
}
