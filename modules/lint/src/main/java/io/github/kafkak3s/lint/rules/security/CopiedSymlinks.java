package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.shell.Command.Word;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * KK8006: reports a {@code cp} that copies symbolic links instead of files. The files of a Secret
 * volume are links into the hidden {@code ..data} directory.
 */
public final class CopiedSymlinks implements TemplateRule {
  private static final Set<String> SYMLINKED_VOLUME_TYPES =
      Set.of("secret", "configMap", "projected");

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    for (ProgramCall call : ProgramCall.findAllIn(node)) {
      Optional<CopyCall> copy = CopyCall.of(call);
      if (copy.isPresent() && copy.get().preservesSymlinks()) {
        for (Word source : copy.get().sources()) {
          call.mountOf(source)
              .filter(mount -> isSymlinkInVolume(node, mount, source))
              .ifPresent(mount -> report(reporter, node, call, mount));
        }
      }
    }
  }

  /**
   * Returns whether a source path of {@code cp} is one of the symbolic links in a mounted volume.
   * Returns false for the volume's root, because copying the whole volume also copies the link
   * targets.
   */
  private static boolean isSymlinkInVolume(KafkaNode node, Mount mount, Word source) {
    String path = source.text().valueIfKnown().orElse("");
    String below = path.substring(Math.min(path.length(), mount.path().length()));
    return SYMLINKED_VOLUME_TYPES.contains(node.workload().volumeSourceType(mount.volume()))
        && mount.subPath().isEmpty()
        && !List.of("", "/", "/.").contains(below);
  }

  private static void report(Reporter reporter, KafkaNode node, ProgramCall call, Mount mount) {
    String source = node.workload().volumeSourceType(mount.volume());
    reporter
        .at(
            call.command().location(),
            "\"%s\" copies only the symbolic links in a %s volume, not the files that they point to"
                .formatted(Texts.shortenForDisplay(call.command().text()), source))
        .consequence("the command succeeds, but Kafka exits with NoSuchFileException")
        .help("use cp -rL, or mount the volume where Kafka reads the files")
        .related(mount.location(), "the mount of the volume");
  }
}
