package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The files that describe a cluster: kafka.yaml and the team files that it includes.
 *
 * @param base the project directory; source locations are relative to it
 * @param kafkaYaml the path of kafka.yaml
 * @param unsavedTexts the texts to use instead of the content on disk, by path
 * @param tests the additions for local brokers; if present, only their cluster is read
 */
public record SourceFiles(
    Path base, Path kafkaYaml, Map<Path, String> unsavedTexts, Optional<TestFile> tests) {
  public SourceFiles {
    unsavedTexts = Map.copyOf(unsavedTexts);
  }

  /** Creates an instance without additions for tests. */
  public SourceFiles(Path base, Path kafkaYaml, Map<Path, String> unsavedTexts) {
    this(base, kafkaYaml, unsavedTexts, Optional.empty());
  }

  /** Creates an instance that reads every file from disk. */
  public SourceFiles(Path base, Path kafkaYaml) {
    this(base, kafkaYaml, Map.of());
  }

  /** Creates an instance that reads the given text in place of kafka.yaml. */
  public SourceFiles(Path base, Path kafkaYaml, String text) {
    this(base, kafkaYaml, Map.of(kafkaYaml, text));
  }

  /** Returns the name of a file in source locations. */
  public String nameOf(Path file) {
    // Keep the absolute path of a file on another Windows drive, which has no relative path.
    Path from = base.toAbsolutePath().normalize();
    Path to = file.toAbsolutePath().normalize();
    String name = (from.getRoot().equals(to.getRoot()) ? from.relativize(to) : to).toString();
    return name.replace(file.getFileSystem().getSeparator(), "/");
  }

  /** Returns the text of a file, or reports an error and returns empty. */
  public Optional<String> read(Path file, Findings findings) {
    return Optional.ofNullable(unsavedTexts.get(file))
        .or(() -> YamlSource.read(file, nameOf(file), YamlLimits.KAFKA_YAML, findings));
  }

  /** Returns kafka.yaml and the team files that can be found, even if they have errors. */
  public List<Path> paths() {
    Findings ignored = new Findings();
    List<Path> paths = new ArrayList<>(List.of(kafkaYaml));
    readTree()
        .ifPresent(
            root -> paths.addAll(IncludeResolver.resolve(this, root, ignored).keySet()));
    return paths;
  }

  /** Returns the YAML of kafka.yaml without validating it, or empty if it cannot be parsed. */
  public Optional<YamlNode> readTree() {
    Findings ignored = new Findings();
    return read(kafkaYaml, ignored)
        .flatMap(text -> YamlReader.readSingleDocument("", text, YamlLimits.KAFKA_YAML, ignored));
  }
}
