package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.shell.Command;

/**
 * KK8008: reports a glob on a volume that may be empty. If the pattern matches no file, the shell
 * passes it to the command unchanged, and the command fails.
 */
public final class GlobOnEmptyVolume implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    for (ProgramCall call : ProgramCall.findAllIn(node)) {
      if (call.command().failureHandling() == Command.FailureHandling.STOPS) {
        call.command().words().stream()
            .filter(Command.Word::isGlob)
            .forEach(word -> call.mountOf(word)
                .filter(mount -> mayBeEmpty(node.workload(), mount))
                .ifPresent(mount -> report(reporter, call, word, mount)));
      }
    }
  }

  /**
   * Returns whether a mounted volume may be empty. This applies to a Secret, whose content is
   * unknown, and to an optional ConfigMap.
   */
  private static boolean mayBeEmpty(Workload workload, Mount mount) {
    return SecretVolumes.isSecretVolume(workload, mount.volume())
        || workload
            .volume(mount.volume())
            .filter(volume -> volume.textAt("configMap", "optional").equals("true"))
            .isPresent();
  }

  private static void report(Reporter reporter, ProgramCall call, Command.Word word, Mount mount) {
    reporter
        .at(
            call.command().location(),
            "\"%s\" fails if %s matches nothing"
                .formatted(
                    Texts.shortenForDisplay(call.command().text()),
                    Texts.shortenForDisplay(word.text().toString())))
        .consequence(
            "if the volume is empty, the container exits with code 1, and the pod is in CrashLoopBackOff")
        .help("copy the directory with cp -rL " + Texts.shortenForDisplay(mount.path())
            + "/. <target> instead, or remove the command")
        .related(mount.location(), "the mount of the volume");
  }
}
