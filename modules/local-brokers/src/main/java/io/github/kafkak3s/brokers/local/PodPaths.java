package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.brokers.local.secure.ProviderPaths;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.objects.Workload;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Maps container paths to local paths. Files from ConfigMaps and Secrets go under {@code files},
 * other volumes under {@code volumes}, and paths outside any volume under {@code container}.
 */
final class PodPaths {
  private static final Set<String> FILE_VOLUME_TYPES =
      Set.of("configMap", "secret", "projected", "downwardAPI");

  private final Workload workload;
  private final Container container;
  private final Path directory;
  private final Pattern mounted;

  PodPaths(Workload workload, Container container, Path directory) {
    this.workload = workload;
    this.container = container;
    this.directory = directory;
    String paths = container.mounts().stream()
        .map(Mount::path)
        .filter(path -> path.length() > 1)
        .distinct()
        .sorted(Comparator.comparingInt(String::length).reversed())
        .map(Pattern::quote)
        .collect(Collectors.joining("|"));
    this.mounted = Pattern.compile(
        paths.isEmpty() ? "(?!)" : "(?<![\\w./-])(?:" + paths + ")(?![\\w.-])(?:/[\\w./@-]*)?");
  }

  Path toLocalPath(String path) {
    Optional<Mount> mount = container.mountOf(path);
    if (mount.isEmpty()) {
      return resolveWithin(directory.resolve("container"), path);
    }
    if (FILE_VOLUME_TYPES.contains(workload.volumeSourceType(mount.get().volume()))) {
      return resolveWithin(directory.resolve("files"), path);
    }
    Path volume = resolveWithin(directory.resolve("volumes"), mount.get().volume());
    Path sub = resolveWithin(volume, mount.get().subPath());
    return resolveWithin(sub, path.substring(Math.min(mount.get().path().length(), path.length())));
  }

  /** Replaces each mounted container path in a text with its local path. */
  String replaceMountedPaths(String text) {
    return mounted
        .matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(ProviderPaths.forReference(toLocalPath(found.group()))));
  }

  /** Resolves a path segment by segment, dropping {@code ..} so that it cannot escape the root. */
  private static Path resolveWithin(Path root, String path) {
    Path result = root;
    for (String step : List.of(path.split("/"))) {
      if (!step.isEmpty() && !step.equals(".") && !step.equals("..")) {
        result = result.resolve(step);
      }
    }
    return result;
  }
}
