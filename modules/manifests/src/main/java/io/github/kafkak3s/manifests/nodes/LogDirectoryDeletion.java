package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.shell.Command;
import io.github.kafkak3s.manifests.start.ContainerFiles;
import io.github.kafkak3s.manifests.start.ContainerRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A command that wipes a Kafka log directory on every pod start, before Kafka runs.
 *
 * @param container the container that runs the command
 * @param command the command line, for messages
 * @param directory the wiped log directory
 */
public record LogDirectoryDeletion(
    Container container, String command, SourceLocation location, LogDirectory directory) {
  /** The {@code find} tests that restrict deletion to some files. */
  private static final Set<String> FIND_FILTERS = Set.of(
      "-name", "-iname", "-path", "-regex", "-mtime", "-mmin", "-newer", "-size", "-empty",
      "-user");

  /** Typical entries of a log directory, used to test whether a glob matches all of its content. */
  private static final List<String> SAMPLE_ENTRIES = List.of("orders-0", "meta.properties");

  /**
   * Returns the first command that always wipes a log directory of the node. Conditional and
   * partial deletions are ignored. Only the first pod of a workload is checked.
   */
  public static Optional<LogDirectoryDeletion> findIn(KafkaNode node) {
    if (node.index() > 0) {
      return Optional.empty();
    }
    for (ContainerRun run : node.runs()) {
      for (Command command : run.commands()) {
        for (LogDirectory directory : node.logDirectories()) {
          if (command.alwaysRuns() && wipesDirectory(run.container(), command, directory)) {
            return Optional.of(new LogDirectoryDeletion(
                run.container(), command.text(), command.location(), directory));
          }
        }
      }
    }
    return Optional.empty();
  }

  private static boolean wipesDirectory(
      Container container, Command command, LogDirectory directory) {
    String program = command.name();
    List<Command.Word> arguments = command.words().subList(1, command.words().size());
    if (program.startsWith("mkfs") || program.equals("mke2fs") || program.equals("wipefs")) {
      return directory.isOnPersistentVolume() && !program.equals("wipefs")
          || argumentTexts(arguments).contains("-a")
          || argumentTexts(arguments).contains("--all");
    }
    boolean deletes = program.equals("rm") && hasRecursiveFlag(argumentTexts(arguments))
        || program.equals("find") && isUnfilteredFindDeletion(argumentTexts(arguments));
    if (!deletes) {
      return false;
    }
    for (Command.Word word : arguments) {
      String target = resolveTargetPath(command, word.text().valueIfKnown().orElse(""));
      if (target.startsWith("/")) {
        for (String path : pathsInContainer(container, directory)) {
          if (targetCoversDirectory(target, word.isGlob(), path)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** Resolves a relative file name against the command's working directory, if that is known. */
  private static String resolveTargetPath(Command command, String name) {
    boolean isRelative = !name.isEmpty() && !name.startsWith("/") && !name.startsWith("-");
    return isRelative
        ? command
            .directory()
            .valueIfKnown()
            .map(directory -> directory + "/" + name)
            .orElse(name)
        : name;
  }

  private static List<String> argumentTexts(List<Command.Word> words) {
    return words.stream().map(word -> word.text().valueIfKnown().orElse("")).toList();
  }

  /**
   * Returns whether the arguments of {@code rm} include the recursive flag, alone or combined with
   * other flags.
   */
  private static boolean hasRecursiveFlag(List<String> words) {
    return words.contains("--recursive")
        || words.stream()
            .filter(word -> word.startsWith("-") && !word.startsWith("--"))
            .anyMatch(options -> options.contains("r") || options.contains("R"));
  }

  private static boolean isUnfilteredFindDeletion(List<String> words) {
    boolean deletes = false;
    String before = "";
    for (String text : words) {
      deletes |= text.equals("-delete") || text.equals("rm") && before.startsWith("-exec");
      if (FIND_FILTERS.contains(text) && !before.equals("!") && !before.equals("-not")) {
        return false;
      }
      before = text;
    }
    return deletes;
  }

  private static List<String> pathsInContainer(Container container, LogDirectory directory) {
    List<String> paths = new ArrayList<>();
    if (directory.mount().isEmpty()) {
      return paths;
    }
    Mount home = directory.mount().get();
    String inVolume = ContainerFiles.toPathInVolume(home, directory.path());
    for (Mount mount : container.mounts()) {
      String root = ContainerFiles.toPathInVolume(mount, mount.path());
      boolean isBelow = root.isEmpty() || inVolume.equals(root) || inVolume.startsWith(root + "/");
      if (mount.volume().equals(home.volume()) && isBelow) {
        String below = inVolume.substring(Math.min(inVolume.length(), root.length()));
        paths.add(mount.path() + (below.isEmpty() || below.startsWith("/") ? "" : "/") + below);
      }
    }
    return paths;
  }

  /**
   * Returns whether the target is the directory, an ancestor of it, or a glob that matches all its
   * content.
   */
  private static boolean targetCoversDirectory(String target, boolean isPattern, String path) {
    String[] wanted =
        target.replaceAll("/+([.]/+)*", "/").replaceAll("/[.]?$", "").split("/");
    String[] segments = path.split("/+");
    if (wanted.length > segments.length + 1) {
      return false;
    }
    for (int i = 0; i < wanted.length; i++) {
      List<String> names = i < segments.length ? List.of(segments[i]) : SAMPLE_ENTRIES;
      for (String name : names) {
        if (!(isPattern
            ? globToPattern(wanted[i]).matcher(name).matches()
            : wanted[i].equals(name))) {
          return false;
        }
      }
    }
    return true;
  }

  private static Pattern globToPattern(String glob) {
    StringBuilder pattern = new StringBuilder();
    for (char c : glob.toCharArray()) {
      pattern.append(c == '*' ? ".*" : c == '?' ? "." : Pattern.quote(String.valueOf(c)));
    }
    return Pattern.compile(pattern.toString());
  }
}
