package io.github.kafkak3s.operations.git;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file outside a sparse checkout, or a submodule that is not initialized. A file that the user
 * has deleted does not count.
 */
public record AbsentPath(Path path, boolean isSubmodule) {
  /** Matches an index entry that is a submodule (group 1) or has the skip-worktree bit. */
  private static final Pattern ENTRY = Pattern.compile("(?s)(?:. (160000)|S \\d+) [^\t]+\t(.+)");

  /**
   * Returns the absent paths at or below some absolute paths. Returns none if Git cannot list them.
   */
  public static List<AbsentPath> findBelow(Collection<Path> paths) {
    Map<Path, Set<String>> byRepository = new TreeMap<>();
    for (Path path : paths) {
      GitCheckout.findRoot(path)
          .ifPresent(root -> byRepository
              .computeIfAbsent(root, any -> new TreeSet<>())
              // Only a path that exists can be a submodule, or contain the submodule.
              .add("./" + root.relativize(GitRepository.nearestExistingDirectory(path))));
    }
    List<AbsentPath> absent = new ArrayList<>();
    byRepository.forEach((root, names) -> {
      String[] arguments = Stream.concat(
              Stream.of("--literal-pathspecs", "ls-files", "-z", "-t", "--stage", "--"),
              names.stream())
          .toArray(String[]::new);
      for (String entry : new Git(root).runForOutput(arguments).orElse("").split("\0", -1)) {
        parse(root, entry).filter(each -> !each.exists()).ifPresent(absent::add);
      }
    });
    return absent;
  }

  private static Optional<AbsentPath> parse(Path root, String entry) {
    Matcher match = ENTRY.matcher(entry);
    if (!match.matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(new AbsentPath(root.resolve(match.group(2)), match.group(1) != null));
    } catch (InvalidPathException notOnThisPlatform) {
      return Optional.empty();
    }
  }

  private boolean exists() {
    if (!isSubmodule) {
      return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }
    String[] children = path.toFile().list();
    return children != null && children.length > 0;
  }
}
