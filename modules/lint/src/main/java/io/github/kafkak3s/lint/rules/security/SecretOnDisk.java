package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.objects.Workload;

/**
 * KK8007: reports a Secret that is copied to a disk-backed emptyDir. The Secret volume itself is
 * kept in memory.
 */
public final class SecretOnDisk implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    for (ProgramCall call : ProgramCall.findAllIn(node)) {
      CopyCall.of(call)
          .filter(copy -> copiesSecret(node.workload(), copy))
          .flatMap(CopyCall::targetMount)
          .filter(target -> isDiskBackedEmptyDir(node.workload(), target))
          .ifPresent(target -> reportSecretCopiedToDisk(reporter, node.workload(), call, target));
    }
  }

  private static boolean copiesSecret(Workload workload, CopyCall copy) {
    return copy.sources().stream()
        .flatMap(source -> copy.call().mountOf(source).stream())
        .anyMatch(mount -> SecretVolumes.isSecretVolume(workload, mount.volume()));
  }

  private static boolean isDiskBackedEmptyDir(Workload workload, Mount mount) {
    return workload
        .volume(mount.volume())
        .filter(volume -> volume.byName().containsKey("emptyDir"))
        .filter(volume -> !volume.textAt("emptyDir", "medium").equals("Memory"))
        .isPresent();
  }

  private static void reportSecretCopiedToDisk(
      Reporter reporter, Workload workload, ProgramCall call, Mount target) {
    boolean isInit = workload.initContainers().contains(call.container());
    String field = isInit ? "initContainers" : "containers";
    reporter
        .at(
            workload.locationOfPodSpecField(field),
            "container \"%s\" copies a Secret to the emptyDir \"%s\", which is on the node's disk"
                .formatted(
                    Texts.shortenForDisplay(call.container().name()),
                    Texts.shortenForDisplay(target.volume())))
        .consequence(
            "the Secret's content stays on the node's disk until the pod is deleted. When the Secret is renewed, the copy is not updated")
        .help(
            "mount the Secret directly in the Kafka container, with defaultMode: 0440 and an fsGroup. Alternatively, keep the copy in memory with emptyDir: {medium: Memory}")
        .related(call.command().location(), "the copy command");
  }
}
