package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The files available to kustomizations, by name. Lookups report an error if a file cannot be read.
 *
 * @param generatorInputs the content of the files that are only generator inputs
 * @param gitIgnoredFiles the files that Git ignores, whether or not they exist
 */
public record KustomizeInputFiles(
    Map<String, String> texts,
    Map<String, List<YamlNode>> documents,
    Map<String, byte[]> generatorInputs,
    Set<String> gitIgnoredFiles) {
  private static final int MAX_INLINE_YAML_START_LINE = 10_000;

  /** Returns the documents of a file or inline text, or an empty list if they cannot be read. */
  List<YamlNode> documents(Layer layer, String directory, YamlNode entry, boolean isInline) {
    YamlScalar text = (YamlScalar) entry;
    if (isInline) {
      return parseInline(layer, text);
    }
    return findFile(layer, directory, text, false).map(documents::get).orElse(List.of());
  }

  /**
   * Parses YAML that is embedded in a kustomization. The text is padded with blank lines and
   * indentation, so that its source locations match the kustomization file.
   */
  private static List<YamlNode> parseInline(Layer layer, YamlScalar scalar) {
    int line = scalar.locationOfLine(1).line();
    if (line > MAX_INLINE_YAML_START_LINE || !layer.notes.spendBudget(line / 10)) {
      layer.notes.markUnresolved(layer.resources, scalar, "this many inline patches");
      return List.of();
    }
    int column = scalar.locationOfLine(1).column();
    boolean isMoved = line > scalar.line() && !scalar.text().contains("---");
    String indent = isMoved ? " ".repeat(Math.min(column - 1, 100)) : "";
    // Kustomize trims the text of an inline "patch:" field. This also removes trailing whitespace
    // from a block scalar at the end of the patch.
    String text = scalar.pointer().endsWith("/patch") ? scalar.text().strip() : scalar.text();
    Findings faults = new Findings();
    List<YamlNode> parsed = YamlReader.readAll(
        scalar.file(),
        "\n".repeat(line - 1)
            + indent
            + JsonEscapes.unescapeSlashesIfJson(text, true).replace("\n", "\n" + indent),
        YamlLimits.MANIFESTS,
        faults);
    if (parsed.isEmpty()) {
      layer.notes.recordBuildError(
          scalar, "the inline text is empty or invalid YAML", "correct the inline YAML");
    }
    return parsed;
  }

  String text(String directory, YamlNode path) {
    return texts.getOrDefault(FileNames.resolve(directory, path.textAt()), "");
  }

  /** Returns the content of a file, which must exist. */
  byte[] bytes(String name) {
    return generatorInputs.containsKey(name)
        ? generatorInputs.get(name)
        : texts.get(name).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Resolves a path to a file name, or returns empty if the file cannot be read.
   *
   * @param isPrivate whether files of this type are usually not checked into Git
   */
  Optional<String> findFile(Layer layer, String directory, YamlScalar path, boolean isPrivate) {
    String name = FileNames.resolve(directory, path.text());
    String lists = "the kustomization lists " + Texts.shortenForDisplay(path.text()) + ", which ";
    boolean isThere = texts.containsKey(name) || generatorInputs.containsKey(name);
    if (KustomizeFiles.isRemote(path.text())) {
      layer.notes.markUnresolved(List.of(), path, describeUnavailablePath(path));
    } else if (!FileNames.isBelow(directory, name)) {
      layer.notes.recordBuildError(
          path,
          lists + "is outside the kustomization's directory",
          "add a kustomization.yaml beside the file, and list that directory");
    } else if (!isThere && (isPrivate || gitIgnoredFiles.contains(name))) {
      layer.notes.recordProblem(
          KustomizeOutcome.BuildEffect.NEEDS_FILE,
          path,
          lists + "is not in the repository",
          "create the file before you apply the directory");
    } else if (!isThere) {
      layer.notes.recordBuildError(
          path, lists + "does not exist", "add the file, or remove the line");
    }
    return Optional.of(name).filter(each -> isThere);
  }

  static String describeUnavailablePath(YamlScalar path) {
    // Remove the credentials from the URL, because they may contain an access token.
    return path.text().replaceFirst("//[^/@]*+@", "//") + ", which is not among the checked files";
  }
}
