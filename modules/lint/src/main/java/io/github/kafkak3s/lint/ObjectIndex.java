package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Finds the Kubernetes object that contains a source location. */
final class ObjectIndex {
  private final Map<String, NavigableMap<Position, K8sObject>> byFile = new HashMap<>();
  private final Map<String, K8sObject> kustomizations = new HashMap<>();

  /**
   * The YAML keys and values that kustomizations added to objects, indexed by the file and position
   * at which they are defined.
   */
  private final Map<String, NavigableMap<Position, List<PatchedValue>>> parts = new HashMap<>();

  /**
   * A YAML key or value that belongs to an object but is defined in another file, such as a patch.
   *
   * @param location the location of the definition
   * @param originalLocation the location of the value that it replaced, or {@code location} if it
   *     replaced nothing
   */
  private record PatchedValue(
      K8sObject object, SourceLocation location, SourceLocation originalLocation) {}

  /** A position in a file. */
  private record Position(int line, int column) implements Comparable<Position> {
    static Position of(SourceLocation location) {
      return new Position(location.line(), location.column());
    }

    @Override
    public int compareTo(Position other) {
      return line != other.line
          ? Integer.compare(line, other.line)
          : Integer.compare(column, other.column);
    }
  }

  ObjectIndex(ManifestSet manifests) {
    for (K8sObject object : manifests.objectsIncludingUnlisted()) {
      if (isGenerated(object)) {
        addPatchedValues(object.node(), object);
      } else {
        indexObject(object);
      }
    }
    for (K8sObject kustomization : manifests.kustomizations()) {
      indexObject(kustomization);
    }
    // Index each value that a Kustomize overlay sets under the object that the overlay patches.
    if (!manifests.kustomizeOutcome().changedObjects().isEmpty()) {
      for (K8sObject kustomization : manifests.kustomizations()) {
        kustomizations.put(kustomization.file(), kustomization);
      }
      for (K8sObject object : manifests.objects()) {
        if (manifests.kustomizeOutcome().changedObjects().contains(object)
            && !isGenerated(object)) {
          addPatchedValues(object.node(), object);
        }
      }
    }
  }

  /**
   * Returns an empty Secret that substitutes for a Secret that a kustomization could not generate.
   */
  private static K8sObject placeholderSecretFor(K8sObject kustomization) {
    YamlScalar text = kustomization.node().emptyText();
    return new K8sObject(text.emptyMap().withEntry(text.withText("kind"), text.withText("Secret")));
  }

  private static boolean isGenerated(K8sObject object) {
    return FileNames.isKustomization(object.file());
  }

  private void indexObject(K8sObject object) {
    byFile
        .computeIfAbsent(object.file(), file -> new TreeMap<>())
        .put(Position.of(object.location()), object);
  }

  /** Recursively indexes the keys and values of an object that are defined in other files. */
  private void addPatchedValues(YamlNode node, K8sObject object) {
    indexPatchedValue(node.location(), locationBeforePatch(node), object);
    for (YamlMap.Entry entry : node.entriesAt()) {
      indexPatchedValue(entry.keyLocation(), entry.originalKey().location(), object);
      addPatchedValues(entry.value(), object);
    }
    for (YamlNode item : node.itemsAt()) {
      addPatchedValues(item, object);
    }
  }

  /**
   * Returns the original location of a list item that a patch rewrote. For any other YAML node,
   * returns the node's own location.
   */
  private static SourceLocation locationBeforePatch(YamlNode node) {
    for (YamlMap.Entry entry : node.entriesAt()) {
      SourceLocation first = entry.originalKey().location();
      if (entry.originalKey() != entry.key() && entry.key().file().equals(node.file())) {
        String pointer = first.pointer().substring(0, first.pointer().lastIndexOf('/'));
        return new SourceLocation(first.file(), first.line(), first.column(), pointer);
      }
    }
    return node.location();
  }

  private void indexPatchedValue(
      SourceLocation location, SourceLocation originalLocation, K8sObject object) {
    if (!location.file().equals(object.file())
        || !location.equals(originalLocation)
        || isGenerated(object)) {
      parts
          .computeIfAbsent(location.file(), file -> new TreeMap<>())
          .computeIfAbsent(Position.of(location), start -> new ArrayList<>())
          .add(new PatchedValue(object, location, originalLocation));
    }
  }

  /**
   * Returns a finding together with the objects that contain its location.
   *
   * @param checkedObject the object that the rule checked, or null. It identifies the right object
   *     if one patch applies to several objects
   */
  ObjectFinding toObjectFinding(Finding finding, String valueName, K8sObject checkedObject) {
    return toObjectFinding(finding, valueName, checkedObject, object -> false);
  }

  /**
   * Returns a finding together with the objects that contain its location. If several objects
   * qualify, prefers those that are related to Kafka.
   */
  ObjectFinding toObjectFinding(
      Finding finding, String valueName, K8sObject checkedObject, Predicate<K8sObject> isOfKafka) {
    PatchedValue part = patchedValueAt(finding.location(), checkedObject, isOfKafka);
    Optional<K8sObject> object = part == null
        ? objectAt(finding.location()).map(each -> preferChecked(each, checkedObject))
        : Optional.of(part.object());
    K8sObject kustomization = kustomizations.get(finding.location().file());
    if (finding.location().pointer().startsWith("/secretGenerator/")) {
      // Treat the location as a Secret, so that source excerpts mask its values.
      kustomization =
          part == null ? object.map(ObjectIndex::placeholderSecretFor).orElse(null) : null;
    }
    ObjectFinding found = new ObjectFinding(
        finding,
        valueName,
        object,
        kustomization == null
            ? object.map(K8sObject::beforeKustomize)
            : Optional.of(kustomization));
    return part == null || part.originalLocation().equals(part.location())
        ? found
        : found.withCanonicalFinding(toObjectFinding(
            finding.withLocations(part.originalLocation(), List.of()), valueName, part.object()));
  }

  /** Chooses among objects that several overlays make from the same lines of a base. */
  private static K8sObject preferChecked(K8sObject found, K8sObject checkedObject) {
    return checkedObject != null && checkedObject.location().equals(found.location())
        ? checkedObject
        : found;
  }

  /** Returns the object that a location defines or patches. */
  Optional<K8sObject> objectAtOrPatchedAt(SourceLocation location) {
    PatchedValue part = patchedValueAt(location, null, object -> false);
    return part == null ? objectAt(location) : Optional.of(part.object());
  }

  /**
   * Returns the patched value at a location, or null. If the value applies to several objects,
   * prefers the checked object, then an object related to Kafka.
   */
  private PatchedValue patchedValueAt(
      SourceLocation location, K8sObject checkedObject, Predicate<K8sObject> isOfKafka) {
    NavigableMap<Position, List<PatchedValue>> ofFile = parts.get(location.file());
    Map.Entry<Position, List<PatchedValue>> last =
        ofFile == null ? null : ofFile.floorEntry(Position.of(location));
    if (last == null) {
      return null;
    }
    Comparator<PatchedValue> order = Comparator.comparing(
            (PatchedValue part) -> part.object().equals(checkedObject))
        .thenComparing(part -> isOfKafka.test(part.object()));
    // Match by JSON pointer, because all lines of a block scalar share the scalar's pointer.
    return last.getValue().stream()
        .filter(part -> part.location().pointer().equals(location.pointer()))
        .reduce((one, later) -> order.compare(one, later) > 0 ? one : later)
        .orElse(null);
  }

  /**
   * Returns the last object that starts at or before a location. Falls back to the first object in
   * the file, because a finding may point to line 1, before any object starts.
   */
  private Optional<K8sObject> objectAt(SourceLocation location) {
    NavigableMap<Position, K8sObject> objects = byFile.get(location.file());
    if (objects == null) {
      return Optional.empty();
    }
    Map.Entry<Position, K8sObject> last = objects.floorEntry(Position.of(location));
    return Optional.of(last != null ? last.getValue() : objects.firstEntry().getValue());
  }
}
