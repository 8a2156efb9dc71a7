package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes the comments at the end of an imported kafka.yaml, which account for every source object.
 * An object is listed as omitted unless the importer calls {@link #markReplaced} for it. A field of
 * a replaced object is listed unless the importer has read it. As a result, input that the importer
 * does not recognize is never dropped silently.
 */
final class SourceInventory {
  /** Above this number of replaced objects of a kind, their unread fields share one comment. */
  private static final int MAX_SEPARATE_OBJECTS = 3;

  /** The fields that identify an object, or that the API server and deployment tools add. */
  private static final String IGNORED_TOP_LEVEL_FIELDS = "apiVersion kind status";

  private static final String IGNORED_METADATA_FIELDS = """
      name namespace uid generation resourceVersion selfLink creationTimestamp managedFields \
      labels/app labels/chart labels/heritage labels/release labels/app\\.kubernetes\\.io.* \
      labels/helm\\.sh.* labels/io\\.kompose\\..* labels/strimzi\\.io.cluster \
      annotations/(kubectl|deployment)\\.kubernetes\\.io.* annotations/meta\\.helm\\.sh.* \
      annotations/checksum.* annotations/kompose\\..*""";

  private final ManifestSet set;
  private final String namespace;
  private final ConsumedFields fields = new ConsumedFields();
  private final Set<K8sObject> replaced = new LinkedHashSet<>();
  private final Set<String> variables = new LinkedHashSet<>();
  private final Map<String, Long> objectsById;

  /** Creates an inventory for the import of a cluster in the given namespace. */
  SourceInventory(ManifestSet set, String namespace) {
    this.set = set;
    this.namespace = namespace;
    this.objectsById =
        set.objects().stream().collect(Collectors.groupingBy(K8sObject::id, Collectors.counting()));
  }

  ConsumedFields fields() {
    return fields;
  }

  /** Records that the imported kafka.yaml replaces an object. */
  void markReplaced(K8sObject object) {
    replaced.add(object);
    fields.consumeMatching(object.node(), IGNORED_TOP_LEVEL_FIELDS);
    consumeMetadata(object.node());
  }

  /**
   * Marks the tool-generated metadata fields of an object or template as read, so that they are not
   * reported as omitted.
   */
  void consumeMetadata(YamlNode owner) {
    fields.consumeMatching(owner.at("metadata"), IGNORED_METADATA_FIELDS);
  }

  /** Records that an environment variable of the Kafka container was not imported. */
  void recordOmittedVariable(String name) {
    variables.add(name);
  }

  /**
   * Returns the comments for the end of kafka.yaml. Call this method only after all source objects
   * have been read.
   */
  List<Note> buildClosingComments() {
    Notes notes = new Notes();
    replaced.forEach(
        object -> notes.listItem("This file replaces these objects", describeObject(object)));
    Map<String, Long> countByKind =
        replaced.stream().collect(Collectors.groupingBy(K8sObject::kind, Collectors.counting()));
    for (K8sObject object : replaced) {
      String owner = countByKind.get(object.kind()) > MAX_SEPARATE_OBJECTS
          ? object.kind() + " objects"
          : describeObject(object);
      // Without "spec", the unread fields are probably the misplaced settings of a topic or user.
      boolean lacksSpec = StrimziCluster.isMemberKind(object) && object.node().at("spec") == null;
      for (String path : fields.unreadPaths(object.node())) {
        notes.reportItem(
            lacksSpec ? Harm.NOT_COMPARED : Harm.OTHER,
            "Fields that were not imported from " + (lacksSpec ? describeObject(object) : owner),
            path.replaceFirst("^spec\\.(template\\.(spec\\.)?)?", ""));
      }
    }
    variables.forEach(
        name -> notes.reportItem(Harm.OTHER, "Environment variables that were not imported", name));
    set.objects().stream()
        .filter(object -> !replaced.contains(object))
        .forEach(
            object -> notes.listItem("Objects that were not imported", describeObject(object)));
    return notes.toList();
  }

  /**
   * Returns an object's kind and name. Adds its namespace if that differs from the cluster's, and
   * its source location if the name is ambiguous.
   */
  private String describeObject(K8sObject object) {
    return object.displayName()
        + (K8sObject.mayBeSameNamespace(object.namespace(), namespace)
            ? ""
            : " in " + object.namespace())
        + (objectsById.getOrDefault(object.id(), 1L) > 1 ? " (" + object.location() + ")" : "");
  }
}
