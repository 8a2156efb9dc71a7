package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;

/** Matches files against the {@code .gitignore} files of a repository. */
final class GitIgnore {
  /**
   * The maximum number of wildcards in the pattern for one file or directory name. A pattern with
   * more matches nothing, because matching it can be slow.
   */
  private static final int MAX_WILDCARDS = 4;

  private GitIgnore() {}

  /**
   * Returns whether Git ignores a file, which need not exist. The last matching pattern in the
   * nearest {@code .gitignore} wins.
   */
  static boolean ignores(Path file) {
    Path full = file.toAbsolutePath().normalize();
    for (Path above = full.getParent(); above != null; above = above.getParent()) {
      Path list = above.resolve(".gitignore");
      List<String> lines = Files.isRegularFile(list)
          ? YamlSource.read(list, "", YamlLimits.KAFKA_YAML, new Findings())
              .orElse("")
              .lines()
              .toList()
          : List.of();
      for (int i = lines.size() - 1; i >= 0; i--) {
        if (matches(lines.get(i).strip().replaceAll("^!|/$", ""), above.relativize(full))) {
          return !lines.get(i).startsWith("!");
        }
      }
      if (Files.exists(above.resolve(".git"))) {
        break;
      }
    }
    return false;
  }

  /** Returns whether a pattern matches a path or one of its parent directories. */
  private static boolean matches(String pattern, Path path) {
    String anchored = (pattern.contains("/") ? "" : "**/") + pattern.replaceFirst("^/", "");
    // The numbers of leading names of the path that the segments so far can match.
    int[] depths = {0};
    for (String segment : anchored.split("/", -1)) {
      depths = segment.equals("**")
          ? IntStream.range(depths[0], path.getNameCount()).toArray()
          : IntStream.of(depths)
              .filter(
                  depth -> depth < path.getNameCount() && matchesName(segment, path.getName(depth)))
              .map(depth -> depth + 1)
              .toArray();
      if (depths.length == 0) {
        return false;
      }
    }
    return true;
  }

  private static boolean matchesName(String glob, Path name) {
    try {
      return glob.chars().filter(c -> c == '*').count() <= MAX_WILDCARDS
          && name.getFileSystem().getPathMatcher("glob:" + glob).matches(name);
    } catch (PatternSyntaxException e) {
      return false;
    }
  }
}
