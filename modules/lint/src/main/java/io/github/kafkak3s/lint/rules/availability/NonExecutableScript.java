package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.start.ContainerScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Detects a container that executes a ConfigMap or Secret file without execute permission. These
 * files have mode 0644 unless {@code defaultMode} or {@code mode} is set (Kubernetes API,
 * "defaultMode").
 */
final class NonExecutableScript {
  private static final int EXECUTE_PERMISSION_BITS = 0111;
  private static final List<String> VOLUME_SOURCE_FIELDS =
      List.of("configMap", "secret", "projected");

  private NonExecutableScript() {}

  /** Returns the container's program if it is a mounted file without execute permission. */
  static Optional<YamlScalar> findProgram(Workload workload, Container container) {
    List<YamlScalar> line = container.commandLine();
    Optional<YamlScalar> program =
        ContainerScript.parseInvocation(line).map(call -> line.get(call.programIndex()));
    if (container.commandWords("command").isEmpty()
        || !program.orElseThrow().text().startsWith("/")) {
      return Optional.empty();
    }
    String path = program.get().text();
    Optional<YamlMap> volume = container
        .mountOf(path)
        .filter(mount -> !mount.path().equals(path) || !mount.subPath().isEmpty())
        .flatMap(mount -> workload.volume(mount.volume()));
    for (String source : VOLUME_SOURCE_FIELDS) {
      if (volume.isPresent() && volume.get().at(source) instanceof YamlMap map) {
        return lacksExecutePermission(map) ? program : Optional.empty();
      }
    }
    return Optional.empty();
  }

  private static boolean lacksExecutePermission(YamlMap source) {
    List<YamlNode> items = new ArrayList<>(source.itemsAt("items"));
    for (YamlNode part : source.itemsAt("sources")) {
      items.addAll(part.itemsAt("configMap", "items"));
      items.addAll(part.itemsAt("secret", "items"));
    }
    if (items.stream().anyMatch(item -> item.at("mode") != null)) {
      return false;
    }
    String mode = source.textAt("defaultMode");
    if (mode.isEmpty()) {
      return true;
    }
    try {
      return (Integer.decode(mode.replace("0o", "0")) & EXECUTE_PERMISSION_BITS) == 0;
    } catch (NumberFormatException e) {
      return false;
    }
  }
}
