package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The files and directories that a kustomization references.
 *
 * @param includedResources the included resources: manifest files and directories of other
 *     kustomizations
 * @param auxiliaryFiles the files that modify objects but define none: patches, replacements,
 *     transformers and configurations
 * @param generatorInputs the generator inputs, whose content becomes a ConfigMap or Secret
 */
public record KustomizeFiles(
    Set<String> includedResources, Set<String> auxiliaryFiles, Set<String> generatorInputs) {
  /** Matches a Git repository that is written without a URL scheme. */
  private static final Pattern SCHEMELESS_GIT_URL =
      Pattern.compile("(?s)[\\w-]++\\.[\\w.-]++/.*(?://|\\?).*|github\\.com/.*");

  private static final List<String> AUXILIARY_FIELDS = List.of(
      "configurations",
      "crds",
      "generators",
      "patchesStrategicMerge",
      "transformers",
      "validators");

  /**
   * Collects the files that a kustomization references.
   *
   * @param directory the directory that contains the kustomization
   */
  public static KustomizeFiles of(String directory, YamlMap kustomization) {
    YamlMap fields =
        new KustomizationSchema(new BuildDiagnostics(0), true).validateKustomization(kustomization);
    KustomizeFiles files =
        new KustomizeFiles(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
    for (YamlNode path : itemsOfFields(fields, "resources", "bases", "components")) {
      addIfLocalPath(directory, path, files.includedResources);
    }
    for (YamlNode path : itemsOfFields(fields, AUXILIARY_FIELDS.toArray(String[]::new))) {
      addIfLocalPath(directory, path, files.auxiliaryFiles);
    }
    for (YamlNode entry : itemsOfFields(fields, "patches", "patchesJson6902", "replacements")) {
      addIfLocalPath(directory, entry.at("path"), files.auxiliaryFiles);
    }
    addIfLocalPath(directory, fields.at("openapi", "path"), files.auxiliaryFiles);
    for (YamlNode generator : itemsOfFields(fields, "configMapGenerator", "secretGenerator")) {
      for (YamlNode source : itemsOfFields(generator, "files", "envs", "env")) {
        addIfLocalPath(directory, stripKeyPrefix((YamlScalar) source), files.generatorInputs);
      }
    }
    files.auxiliaryFiles.removeAll(files.includedResources);
    return files;
  }

  /** Returns the items of the given list fields. A scalar field counts as a single item. */
  static List<YamlNode> itemsOfFields(YamlNode map, String... fields) {
    List<YamlNode> items = new ArrayList<>();
    for (String field : fields) {
      items.addAll(map.textAt(field).isEmpty() ? map.itemsAt(field) : List.of(map.at(field)));
    }
    return items;
  }

  /** Returns the path part of a {@code key=path} entry. */
  static YamlScalar stripKeyPrefix(YamlScalar source) {
    return source.withText(source.text().substring(source.text().indexOf('=') + 1));
  }

  /** Returns whether an entry is an inline document instead of a path. */
  static boolean isInline(YamlNode entry) {
    return entry.textAt().indexOf('\n') >= 0 || entry.textAt().startsWith("{");
  }

  /** Returns whether a path refers to a remote repository or file. */
  static boolean isRemote(String path) {
    return path.contains(":") || SCHEMELESS_GIT_URL.matcher(path).matches();
  }

  private static void addIfLocalPath(String directory, YamlNode item, Set<String> names) {
    if (item instanceof YamlScalar path && !isInline(path) && !isRemote(path.text())) {
      names.add(FileNames.resolve(directory, path.text()));
    }
  }
}
