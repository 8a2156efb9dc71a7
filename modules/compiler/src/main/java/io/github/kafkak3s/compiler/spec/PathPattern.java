package io.github.kafkak3s.compiler.spec;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Expands a glob pattern one path segment at a time, as a shell does. Wildcards skip hidden files,
 * and {@code **} also skips build output and symbolic links.
 */
public final class PathPattern {
  private static final Set<String> BUILD_DIRECTORIES = Set.of("target", "node_modules");

  private PathPattern() {}

  /**
   * Returns the existing paths that match a pattern.
   *
   * @param pattern a relative path with {@code /} as the separator
   * @throws IllegalArgumentException if the pattern is malformed
   */
  static SortedSet<Path> expand(Path directory, String pattern) throws IOException {
    SortedSet<Path> matches = new TreeSet<>(Set.of(directory));
    for (String segment : pattern.split("/", -1)) {
      if (segment.contains("**") && !segment.equals("**")) {
        throw new IllegalArgumentException("** must be a whole path segment");
      }
      SortedSet<Path> next = new TreeSet<>();
      for (Path parent : matches) {
        if (Files.isDirectory(parent)) {
          addMatches(parent, segment, next);
        }
      }
      matches = next;
    }
    return matches;
  }

  private static void addMatches(Path directory, String segment, Set<Path> matches)
      throws IOException {
    if (segment.equals("**")) {
      addDirectoryTree(directory, matches);
    } else if (hasWildcard(segment)) {
      matches.addAll(list(directory, segment));
    } else if (Files.exists(directory.resolve(segment), LinkOption.NOFOLLOW_LINKS)) {
      matches.add(directory.resolve(segment).normalize());
    }
  }

  private static void addDirectoryTree(Path directory, Set<Path> matches) throws IOException {
    if (!matches.add(directory)) {
      return;
    }
    for (Path child : list(directory, "*")) {
      if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)
          && !BUILD_DIRECTORIES.contains(child.getFileName().toString())) {
        addDirectoryTree(child, matches);
      }
    }
  }

  /** Returns whether a name can be converted back to a path in every locale. */
  private static boolean isAscii(String name) {
    return name.chars().allMatch(character -> character < 128);
  }

  private static List<Path> list(Path directory, String glob) throws IOException {
    List<Path> children = new ArrayList<>();
    try (DirectoryStream<Path> entries =
        Files.newDirectoryStream(directory, nameMatcher(directory, glob)::matches)) {
      entries.forEach(children::add);
    }
    return children;
  }

  private static PathMatcher nameMatcher(Path directory, String glob) {
    // Ignore case everywhere, because Java does so on Windows, and every checkout must get the same
    // files.
    PathMatcher matcher =
        directory.getFileSystem().getPathMatcher("glob:" + glob.toLowerCase(Locale.ROOT));
    return entry -> {
      String name = entry.getFileName().toString().toLowerCase(Locale.ROOT);
      boolean isHidden = name.startsWith(".") && !glob.startsWith(".");
      return !isHidden && matcher.matches(isAscii(name) ? Path.of(name) : entry.getFileName());
    };
  }

  private static boolean hasWildcard(String segment) {
    return segment.matches(".*[*?\\[{].*");
  }

  /** Returns the directory that the leading segments without wildcards name. */
  public static Path literalPrefix(Path directory, List<String> segments) {
    Path prefix = directory;
    for (String segment : segments.subList(0, segments.size() - 1)) {
      if (hasWildcard(segment)) {
        break;
      }
      prefix = prefix.resolve(segment);
    }
    return prefix;
  }

  /**
   * Returns whether a pattern would match a file, or search a directory, that need not exist.
   *
   * @throws IllegalArgumentException if the pattern is malformed
   */
  public static boolean reaches(
      Path start, List<String> segments, Path target, boolean isDirectory) {
    if (start.equals(target)) {
      return segments.isEmpty() != isDirectory;
    }
    if (segments.isEmpty()) {
      return false;
    }
    String segment = segments.get(0);
    List<String> rest = segments.subList(1, segments.size());
    if (!hasWildcard(segment)) {
      return reaches(start.resolve(segment).normalize(), rest, target, isDirectory);
    }
    if (!target.startsWith(start)) {
      return false;
    }
    Path child = start.resolve(target.getName(start.getNameCount()));
    boolean matchesChild = nameMatcher(start, segment).matches(child);
    if (!segment.equals("**")) {
      return matchesChild && reaches(child, rest, target, isDirectory);
    }
    boolean descends =
        matchesChild && !BUILD_DIRECTORIES.contains(child.getFileName().toString());
    return reaches(start, rest, target, isDirectory)
        || (descends && reaches(child, segments, target, isDirectory));
  }
}
