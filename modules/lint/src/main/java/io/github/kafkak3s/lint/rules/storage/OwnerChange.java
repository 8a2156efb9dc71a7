package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ContainerRun;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An init container command that changes the owner or permissions of a log directory's volume.
 *
 * @param container the name of the init container
 * @param user the UID of the new owner; empty if the UID is unknown or if the command also grants
 *     access to other users
 * @param location the source location of the command
 */
record OwnerChange(String container, Optional<String> user, SourceLocation location) {
  private static final Set<String> PERMISSION_CHANGING_PROGRAMS =
      Set.of("chown", "chmod", "setfacl");

  /** Returns the last ownership or permission change that a node's init containers make. */
  static Optional<OwnerChange> findLastIn(KafkaNode node) {
    Optional<OwnerChange> last = Optional.empty();
    for (ContainerRun run : node.runs()) {
      for (ScriptRun script : run.isInit() ? run.runs() : List.<ScriptRun>of()) {
        for (Command command : script.commands()) {
          String program = command.program().valueIfKnown().orElse("");
          if (PERMISSION_CHANGING_PROGRAMS.contains(program)
              && targetsLogVolume(node, run.container(), command)) {
            Optional<String> user = program.equals("chown") && command.alwaysRuns()
                ? parseOwnerUid(command)
                : Optional.empty();
            last = Optional.of(new OwnerChange(run.container().name(), user, command.location()));
          }
        }
      }
    }
    return last;
  }

  private static boolean targetsLogVolume(KafkaNode node, Container container, Command command) {
    return command.arguments().stream()
        .flatMap(word -> container.mountOf(word.raw()).stream())
        .anyMatch(mount -> containsLogDirectory(node, mount));
  }

  /** Returns the uid from a command such as {@code chown -R 1000:1000 /data}. */
  private static Optional<String> parseOwnerUid(Command command) {
    return command.arguments().stream()
        .map(ShellText::raw)
        .filter(word -> !word.startsWith("-"))
        .findFirst()
        .map(owner -> owner.split("[:.]", 2)[0])
        .filter(user -> !user.isEmpty() && Digits.containsOnlyDigits(user));
  }

  private static boolean containsLogDirectory(KafkaNode node, Mount mount) {
    return node.logDirectories().stream()
        .flatMap(directory -> directory.mount().stream())
        .anyMatch(own -> own.volume().equals(mount.volume()));
  }
}
