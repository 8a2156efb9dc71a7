package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.spec.IncludeSpec;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.PathPattern;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A path or pattern with which kafka.yaml names other input files. It can be matched against paths
 * that do not exist.
 *
 * @param directory the absolute path of the directory of kafka.yaml
 */
public record InputPattern(Kind kind, Path directory, String text) {
  /** The kind of the files that a pattern selects. */
  public enum Kind {
    TEAM_FILES,
    EXTRA_MANIFESTS
  }

  /** Returns the patterns of all environments, even if kafka.yaml has other errors. */
  public static List<InputPattern> findAllIn(SourceFiles sources) {
    Path directory = sources.kafkaYaml().toAbsolutePath().normalize().getParent();
    List<InputPattern> patterns = new ArrayList<>();
    sources.readTree().ifPresent(root -> {
      for (YamlNode item : root.itemsAt("include")) {
        String path = item.textAt() + item.textAt(IncludeSpec.PATH.name());
        patterns.add(new InputPattern(Kind.TEAM_FILES, directory, path.replace('\\', '/')));
      }
      Stream.concat(
              Stream.of(root), root.entriesAt("environments").stream().map(YamlMap.Entry::value))
          .flatMap(cluster -> cluster.itemsAt("spec", KafkaSpec.EXTRA_MANIFESTS.name()).stream())
          .forEach(item ->
              patterns.add(new InputPattern(Kind.EXTRA_MANIFESTS, directory, item.textAt())));
    });
    return patterns;
  }

  /** Returns the directory that contains all matches, or empty if the pattern is malformed. */
  public Optional<Path> searchRoot() {
    try {
      return Optional.of(PathPattern.literalPrefix(directory, segments()).normalize());
    } catch (InvalidPathException reportedByCompiler) {
      return Optional.empty();
    }
  }

  /** Returns whether the pattern matches a file, or could match a file in a directory. */
  public boolean reaches(Path path, boolean isDirectory) {
    try {
      if (kind == Kind.TEAM_FILES || isDirectory) {
        return PathPattern.reaches(directory, segments(), path, isDirectory);
      }
      return path.startsWith(directory)
          && new ExtraManifests(directory, directory).portableMatcher(text).matches(path);
    } catch (IllegalArgumentException reportedByCompiler) {
      return false;
    }
  }

  private List<String> segments() {
    return List.of(text.split("/", -1));
  }
}
