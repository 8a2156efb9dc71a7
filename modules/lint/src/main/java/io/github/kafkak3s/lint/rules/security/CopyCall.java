package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.shell.Command.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A parsed call to {@code cp}, {@code mv} or {@code install}.
 *
 * @param flags the flags, as written
 * @param sources the paths to copy
 * @param target the destination path
 */
record CopyCall(ProgramCall call, List<String> flags, List<Word> sources, Word target) {
  private static final Set<String> PROGRAMS = Set.of("cp", "mv", "install");

  /** Parses a program call, or returns empty if it is not a copy command. */
  static Optional<CopyCall> of(ProgramCall call) {
    List<Word> words = call.command().words();
    int first = call.command().name().equals("busybox") ? 1 : 0;
    boolean isCopy = first < words.size()
        && PROGRAMS.contains(baseName(words.get(first).text().valueIfKnown().orElse("")));
    if (!isCopy) {
      return Optional.empty();
    }
    List<String> flags = new ArrayList<>();
    List<Word> paths = new ArrayList<>();
    for (Word word : words.subList(first + 1, words.size())) {
      String text = word.text().toString();
      if (text.startsWith("-") && text.length() > 1) {
        flags.add(text);
      } else {
        paths.add(word);
      }
    }
    return paths.size() < 2
        ? Optional.empty()
        : Optional.of(new CopyCall(
            call, flags, paths.subList(0, paths.size() - 1), paths.get(paths.size() - 1)));
  }

  private static String baseName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Returns whether symbolic links are copied as links. */
  boolean preservesSymlinks() {
    return isCpCommand()
        && hasFlag("rRaPd", "--recursive", "--archive", "--no-dereference")
        && !hasFlag("LH", "--dereference");
  }

  private boolean isCpCommand() {
    return call.command().words().stream()
        .anyMatch(word -> baseName(word.text().toString()).equals("cp"));
  }

  private boolean hasFlag(String letters, String... longOptions) {
    return flags.stream()
        .anyMatch(flag -> flag.startsWith("--")
            ? List.of(longOptions).contains(flag)
            : flag.chars().anyMatch(letter -> letters.indexOf(letter) >= 0));
  }

  /** Returns the volume mount that contains the destination path. */
  Optional<Mount> targetMount() {
    return call.mountOf(target);
  }
}
