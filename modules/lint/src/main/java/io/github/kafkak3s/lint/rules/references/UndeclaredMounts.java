package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.List;

/** Finds volume mounts that refer to an undeclared volume. */
final class UndeclaredMounts {
  private UndeclaredMounts() {}

  /** Returns the mounts whose volumes the pods do not declare. */
  static List<Mount> findUndeclaredMounts(Workload workload) {
    List<Mount> undeclared = new ArrayList<>();
    for (Container container : workload.allContainers()) {
      for (Mount mount : container.mounts()) {
        if (!mount.volume().isEmpty()
            && workload.volume(mount.volume()).isEmpty()
            && workload.findClaimTemplate(mount.volume()).isEmpty()) {
          undeclared.add(mount);
        }
      }
    }
    return undeclared;
  }

  /** Returns help text for a mount whose volume is not declared. */
  static String helpText(Workload workload, Mount mount) {
    List<String> names = new ArrayList<>();
    workload.volumes().forEach(volume -> names.add(volume.textAt("name")));
    workload.claimTemplates().forEach(claim -> names.add(claim.textAt("metadata", "name")));
    workload.allContainers().stream()
        .filter(container -> container.mounts().contains(mount))
        .forEach(container -> container.mounts().forEach(other -> names.remove(other.volume())));
    return (names.isEmpty() ? "" : "mount \"" + String.join("\" or \"", names) + "\" instead, or ")
        + "declare the volume under volumes or volumeClaimTemplates";
  }
}
