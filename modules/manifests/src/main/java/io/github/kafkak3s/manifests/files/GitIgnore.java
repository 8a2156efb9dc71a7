package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.PatternSyntaxException;

/** Matches files against the {@code .gitignore} files of a repository. */
final class GitIgnore {
  /**
   * The maximum number of wildcards in a .gitignore pattern. Patterns with more wildcards are
   * skipped, because matching them can be slow.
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

  private static boolean matches(String pattern, Path path) {
    String glob = (pattern.contains("/") ? "" : "**/") + pattern.replaceFirst("^/", "");
    try {
      return !pattern.isEmpty()
          && pattern.chars().filter(c -> c == '*').count() <= MAX_WILDCARDS
          && path.getFileSystem()
              .getPathMatcher("glob:" + glob.replace("**/", "{,**/}") + "{,/**}")
              .matches(path);
    } catch (PatternSyntaxException e) {
      return false;
    }
  }
}
