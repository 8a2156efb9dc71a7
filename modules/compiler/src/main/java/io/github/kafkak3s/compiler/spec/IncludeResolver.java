package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/** Finds the team files that the {@code include} field of a kafka.yaml names. */
final class IncludeResolver {
  private final SourceFiles sources;
  private final Findings findings;
  private final Path kafkaYaml;
  private final Path repository;
  private final Map<Path, IncludeSpec> files = new LinkedHashMap<>();
  private final Map<Path, IncludeSpec> includesByRealPath = new HashMap<>();

  private IncludeResolver(SourceFiles sources, Findings findings) {
    this.sources = sources;
    this.findings = findings;
    this.kafkaYaml = sources.kafkaYaml().toAbsolutePath().normalize();
    this.repository =
        findRepositoryRoot(kafkaYaml, sources.base().toAbsolutePath().normalize());
  }

  /** Returns the absolute path of each team file, with the item that includes it. */
  static Map<Path, IncludeSpec> resolve(SourceFiles sources, YamlNode root, Findings findings) {
    YamlNode field = root.at(KafkaFileReader.Document.INCLUDE.name());
    if (field == null || field instanceof YamlScalar scalar && scalar.isNull()) {
      return Map.of();
    }
    IncludeResolver resolver = new IncludeResolver(sources, findings);
    KafkaFileReader.Document.INCLUDE
        .type()
        .read(field, findings)
        .orElse(List.of())
        .forEach(include -> resolver.addFilesOf(include.value()));
    return resolver.files;
  }

  /**
   * Returns the root of the Git checkout. Without a checkout, as in a source archive, returns the
   * outermost project directory.
   */
  private static Path findRepositoryRoot(Path kafkaYaml, Path project) {
    Path root = kafkaYaml.getParent();
    for (Path directory = root; directory != null; directory = directory.getParent()) {
      if (Files.exists(directory.resolve(".git"))) {
        return directory;
      }
      if (directory.equals(project) || Files.exists(directory.resolve("pom.xml"))) {
        root = directory;
      }
    }
    return root;
  }

  private void addFilesOf(IncludeSpec include) {
    String pattern = include.value(IncludeSpec.PATH).replace('\\', '/');
    if (pattern.matches("(?:/|~/|[A-Za-z]:).*") || pattern.contains("${")) {
      report(
          include,
          "is not a relative path",
          "write the path relative to kafka.yaml, without variables");
      return;
    }
    try {
      if (leavesRepository(pattern)) {
        report(
            include,
            "is outside the repository",
            "move the file into the repository, so that every checkout generates the same manifests");
        return;
      }
      SortedSet<Path> matches = PathPattern.expand(kafkaYaml.getParent(), pattern);
      matches.remove(kafkaYaml);
      if (matches.isEmpty()) {
        report(
            include,
            "matches no team file",
            "correct the path, which is relative to kafka.yaml, or remove it");
      }
      for (Path match : matches) {
        addFile(match, include);
      }
    } catch (IOException e) {
      report(
          include,
          "cannot be read: " + YamlSource.describeError(e),
          "check the permissions and symbolic links of the matching files");
    } catch (IllegalArgumentException e) {
      report(
          include,
          "is not a valid glob pattern",
          "write a pattern such as teams/*.yaml or ../**/kafka-team.yaml");
    }
  }

  /** Returns whether any step of a pattern is outside the repository, before any is searched. */
  private boolean leavesRepository(String pattern) {
    int depth = kafkaYaml.getParent().getNameCount();
    for (String segment : pattern.split("/", -1)) {
      depth += switch (segment) {
        case ".." -> -1;
        case "", ".", "**" -> 0;
        default -> 1;
      };
      if (depth < repository.getNameCount()) {
        return true;
      }
    }
    return false;
  }

  private void addFile(Path file, IncludeSpec include) throws IOException {
    String name = sources.nameOf(file);
    Path realPath = file.toRealPath();
    if (!realPath.startsWith(repository.toRealPath())) {
      report(
          include,
          "matches %s, which links to a file outside the repository".formatted(name),
          "replace the symbolic link with a copy of the file");
      return;
    }
    if (Files.isDirectory(realPath)) {
      report(
          include,
          "matches a directory",
          "end the path with a file name or a pattern, such as /*.yaml");
      return;
    }
    IncludeSpec earlier = includesByRealPath.putIfAbsent(realPath, include);
    if (earlier != null) {
      report(
          include,
          "matches %s, which line %s already includes"
              .formatted(name, earlier.location().line()),
          "change the paths so that each file matches only once, and so has only one set of limits");
      return;
    }
    files.put(file, include);
  }

  private void report(IncludeSpec include, String problem, String help) {
    Located<String> path = include.get(IncludeSpec.PATH);
    findings.add(
        TeamRules.INVALID_INCLUDE,
        path.location(),
        "the included path \"%s\" %s".formatted(Texts.shortenForDisplay(path.value()), problem),
        help);
  }
}
