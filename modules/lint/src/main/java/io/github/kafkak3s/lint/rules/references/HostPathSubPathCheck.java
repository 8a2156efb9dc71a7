package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Set;

/** Reports a subPath mount of a hostPath volume that is a file rather than a directory. */
final class HostPathSubPathCheck {
  /** The hostPath types that are not directories (Kubernetes documentation, "Volumes"). */
  private static final Set<String> NON_DIRECTORY_TYPES =
      Set.of("File", "FileOrCreate", "Socket", "CharDevice", "BlockDevice");

  private HostPathSubPathCheck() {}

  static void check(Workload workload, Mount mount, Reporter reporter) {
    if (mount.subPath().isEmpty()) {
      return;
    }
    workload
        .volume(mount.volume())
        .filter(volume -> NON_DIRECTORY_TYPES.contains(volume.textAt("hostPath", "type")))
        .ifPresent(volume -> reporter
            .at(
                mount.location(),
                "the subPath \"%s\" treats %s as a directory, but it is a file (hostPath type %s)"
                    .formatted(
                        mount.subPath(),
                        volume.textAt("hostPath", "path"),
                        volume.textAt("hostPath", "type")))
            .consequence(
                "the kubelet cannot create the path (\"not a directory\"), so the pod stays in CreateContainerConfigError")
            .help("remove the subPath, or mount the directory of the file")
            .related(volume.location(), "the volume"));
  }
}
