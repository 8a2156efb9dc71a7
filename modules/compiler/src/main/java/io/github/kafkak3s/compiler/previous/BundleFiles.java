package io.github.kafkak3s.compiler.previous;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.MergeConflicts;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.bundle.GeneratedFileMarkers;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The generated files of one bundle, each parsed on first use. A method that needs a damaged file
 * throws {@link UnusableBundleException}. This class is not thread-safe.
 */
public final class BundleFiles {
  /** The end of the name of a StatefulSet's file. */
  public static final String STATEFUL_SET_SUFFIX = "-statefulset.yaml";

  private static final String RESTORE_HELP =
      "restore this file from Git, because generate compares the new manifests with it. If the"
          + " cluster was never deployed, you can delete the file instead";

  private final String directory;
  private final Map<String, String> texts;
  private final Map<String, List<K8sObject>> parsed = new HashMap<>();

  /**
   * Wraps the texts of a bundle.
   *
   * @param directory the bundle's display name in findings
   * @param texts the contents by file name
   */
  public BundleFiles(String directory, Map<String, String> texts) {
    this.directory = directory;
    this.texts = new TreeMap<>(texts);
  }

  public static BundleFiles of(Bundle bundle) {
    return new BundleFiles(bundle.directory(), bundle.files());
  }

  /**
   * Selects the generated files among the YAML files of a directory. A formatter can remove the
   * header, so the manifests that the kustomization of a generated cluster lists count too.
   */
  public static BundleFiles ofGeneratedFiles(String directory, Map<String, String> texts) {
    Map<String, String> generated = new TreeMap<>(texts);
    generated
        .entrySet()
        .removeIf(file -> !GeneratedFileMarkers.hasHeader(file.getValue())
            && !isAppliedWithCluster(file.getKey(), texts));
    return new BundleFiles(directory, generated);
  }

  private static boolean isAppliedWithCluster(String file, Map<String, String> texts) {
    boolean isListed = file.equals(Bundle.KUSTOMIZATION)
        || texts.getOrDefault(Bundle.KUSTOMIZATION, "").contains(file);
    return isListed
        && texts.get(file).contains("apiVersion")
        && texts.entrySet().stream()
            .anyMatch(each -> each.getKey().endsWith(STATEFUL_SET_SUFFIX)
                && each.getValue().contains(KafkaCluster.CLUSTER_NAME_LABEL));
  }

  /** Returns {@code namespace/name} of the cluster, or empty if no StatefulSet has its label. */
  public Optional<String> clusterIdentity() {
    for (K8sObject set : objectsOfKind("StatefulSet")) {
      String cluster = set.labels().get(KafkaCluster.CLUSTER_NAME_LABEL);
      if (cluster != null) {
        return Optional.of(set.namespace() + "/" + cluster);
      }
    }
    return Optional.empty();
  }

  public Map<String, String> texts() {
    return Collections.unmodifiableMap(texts);
  }

  /** Returns the manifests, once for each side of a merge conflict. */
  public List<ManifestSet> manifestsBySide() {
    Map<String, String> ours = new TreeMap<>();
    Map<String, String> theirs = new TreeMap<>();
    texts.forEach((file, text) -> {
      // kustomization.yaml only lists the other files, and is always regenerated.
      if (!file.equals(Bundle.KUSTOMIZATION)) {
        List<String> sides = MergeConflicts.splitIntoSides(text);
        ours.put(directory + "/" + file, sides.get(0));
        theirs.put(directory + "/" + file, sides.get(sides.size() - 1));
      }
    });
    return Stream.of(ours, theirs).distinct().map(this::toManifests).toList();
  }

  private ManifestSet toManifests(Map<String, String> side) {
    Map<String, List<YamlNode>> documents = new TreeMap<>();
    side.forEach((path, text) -> documents.put(path, parse(path, text)));
    return ManifestSet.of(directory, side, documents);
  }

  /** Returns the provisioner's state, with the lines of both sides of a merge conflict. */
  public StateFile desiredState() {
    return StateFile.of(objectsOfKind("ConfigMap"));
  }

  /** Returns whether two bundles differ at most in formatting and in kustomization.yaml. */
  public boolean hasSameObjects(BundleFiles other) {
    return texts.keySet().equals(other.texts.keySet())
        && texts.keySet().stream()
            .allMatch(file -> file.equals(Bundle.KUSTOMIZATION) || hasSameObjects(file, other));
  }

  /** Returns whether a file exists and has the same objects as the file in another bundle. */
  public boolean hasSameObjects(String file, BundleFiles other) {
    return texts.containsKey(file)
        && (texts.get(file).equals(other.texts.get(file))
            || valuesAt(file).equals(other.valuesAt(file)));
  }

  /** Returns the distinct values that a file's objects have at a path, as plain Java trees. */
  public Set<Object> valuesAt(String file, String... path) {
    return objectsIn(file).stream()
        .flatMap(object -> Stream.ofNullable(object.node().at(path)))
        .map(YamlTrees::toSortedTree)
        .collect(Collectors.toSet());
  }

  /** Returns the objects of the files that are named after a kind. */
  List<K8sObject> objectsOfKind(String kind) {
    String suffix = "-" + kind.toLowerCase(Locale.ROOT) + ".yaml";
    return objectsIn(
        texts.keySet().stream().filter(file -> file.endsWith(suffix)).toList());
  }

  List<K8sObject> objectsIn(List<String> files) {
    return files.stream().flatMap(file -> objectsIn(file).stream()).toList();
  }

  /** Returns the objects of both sides of a merge conflict, or no objects for a missing file. */
  List<K8sObject> objectsIn(String file) {
    return texts.containsKey(file) ? parsed.computeIfAbsent(file, this::parseObjects) : List.of();
  }

  private List<K8sObject> parseObjects(String file) {
    List<K8sObject> objects = new ArrayList<>();
    for (String side : MergeConflicts.splitIntoSides(texts.get(file))) {
      for (YamlNode document : parse(directory + "/" + file, side)) {
        if (!(document instanceof YamlMap map)) {
          throw unreadable(document.location(), "this document is not a Kubernetes object");
        }
        objects.add(new K8sObject(map));
      }
    }
    return objects;
  }

  private static List<YamlNode> parse(String path, String text) {
    Findings errors = new Findings();
    List<YamlNode> documents = YamlReader.readAll(path, text, YamlLimits.MANIFESTS, errors);
    if (errors.hasErrors()) {
      Finding first = errors.sorted().get(0);
      throw new UnusableBundleException(new Finding(
          first.rule(), Severity.ERROR, first.location(), first.message(), RESTORE_HELP));
    }
    return documents;
  }

  /** Returns the entries of an optional map of strings, such as an object's annotations. */
  static Map<String, YamlScalar> stringsAt(K8sObject object, String... path) {
    YamlNode map = object.node().at(path);
    if (map instanceof YamlList || !object.node().textAt(path).isEmpty()) {
      throw unreadable(map.location(), String.join(".", path) + " is not a map");
    }
    Map<String, YamlScalar> strings = new TreeMap<>();
    for (YamlMap.Entry entry : object.node().entriesAt(path)) {
      if (!(entry.value() instanceof YamlScalar value)) {
        throw unreadable(entry.value().location(), entry.name() + " is not a string");
      }
      strings.put(entry.name(), value);
    }
    return strings;
  }

  static Optional<YamlScalar> annotationOf(K8sObject object, String key) {
    return Optional.ofNullable(stringsAt(object, "metadata", "annotations").get(key));
  }

  static UnusableBundleException unreadable(SourceLocation location, String message) {
    return new UnusableBundleException(
        new Finding(InputRules.UNREADABLE_INPUT, Severity.ERROR, location, message, RESTORE_HELP));
  }

  SourceLocation locationOf(String file) {
    return SourceLocation.ofFile(directory + "/" + file);
  }
}
