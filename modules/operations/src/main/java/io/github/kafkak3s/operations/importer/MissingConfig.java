package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.SecretMask;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sources of Kafka configuration that the imported manifests reference but do not contain. */
final class MissingConfig {
  private static final Set<String> PERSISTENT_VOLUME_TYPES =
      Set.of("persistentVolumeClaim", "hostPath", "nfs");

  private final ManifestModel bundle;

  /** Describes how each missing ConfigMap or Secret is used, keyed by kind and name. */
  private final Map<String, Set<String>> uses = new LinkedHashMap<>();

  private final Set<String> variables = new HashSet<>();
  private final Set<SourceLocation> locations = new HashSet<>();

  /**
   * The mount paths of persistent volumes that are not log directories. Config files may be missing
   * there, because kompose turns each bind mount into an empty PVC.
   */
  private final Set<String> onDisks = new LinkedHashSet<>();

  private MissingConfig(ManifestModel bundle) {
    this.bundle = bundle;
  }

  static MissingConfig read(ManifestModel bundle, KafkaCluster cluster) {
    MissingConfig missing = new MissingConfig(bundle);
    for (KafkaNode node : cluster.nodes()) {
      if (node.index() == 0) {
        node.container().mounts().forEach(mount -> missing.checkMountForMissingConfig(mount, node));
        missing.checkVariablesForMissingConfig(node);
      }
    }
    return missing;
  }

  private void checkMountForMissingConfig(Mount mount, KafkaNode node) {
    Workload pod = node.workload();
    if (PERSISTENT_VOLUME_TYPES.contains(pod.volumeSourceType(mount.volume()))
        && !node.isDataMount(mount)) {
      onDisks.add(mount.path());
    }
    for (ObjectReference reference :
        ObjectReference.findInVolumes(pod.volume(mount.volume()).stream().toList())) {
      boolean isKeystore = reference.kind().equals("Secret") && containsKeystore(mount, node);
      if (reference.purpose() == ObjectReference.ReferencePurpose.FILES
          && !isKeystore
          && isMissing(reference, node)) {
        addMissingReference(reference, mount.location());
      }
    }
  }

  private void checkVariablesForMissingConfig(KafkaNode node) {
    Map<SourceLocation, String> names = new HashMap<>();
    node.container().env().forEach(entry -> names.put(entry.node().location(), entry.name()));
    // Use an empty name for an envFrom entry, because it can supply any variable.
    node.container().node().itemsAt("envFrom").forEach(entry -> names.put(entry.location(), ""));
    for (ObjectReference reference : ObjectReference.findAllIn(node.workload())) {
      String name = names.get(reference.location());
      if (name == null || reference.purpose() != ObjectReference.ReferencePurpose.VARIABLES) {
        continue;
      }
      boolean isPassword = reference.kind().equals("Secret") && isPassword(name);
      if (!isPassword && !name.endsWith("CLUSTER_ID") && isMissing(reference, node)) {
        variables.add(name);
        addMissingReference(reference, reference.location());
      }
    }
  }

  private boolean isMissing(ObjectReference reference, KafkaNode node) {
    return bundle
        .set()
        .find(reference.kind(), node.namespace(), reference.name())
        .isEmpty();
  }

  private void addMissingReference(ObjectReference reference, SourceLocation location) {
    locations.add(location);
    uses.computeIfAbsent(reference.kind() + " " + reference.name(), name -> new LinkedHashSet<>())
        .add(reference.referrer());
  }

  /**
   * Returns whether an environment variable holds only a password. Returns false for JAAS
   * variables, because they also contain user names.
   */
  private static boolean isPassword(String variable) {
    return !variable.contains("JAAS")
        && !SecretMask.mask(variable + "=?", "", false).endsWith("?");
  }

  /** Returns whether a mount contains Kafka's keystore or truststore. */
  private static boolean containsKeystore(Mount mount, KafkaNode node) {
    return node.declaredConfig().allProperties().stream()
        .filter(option -> option.name().matches(".*store\\.(location|filename)"))
        .map(option -> option.name().endsWith("filename")
            ? "/etc/kafka/secrets/"
            : option.value().orElse(""))
        .anyMatch(path -> path.startsWith(mount.path() + "/"));
  }

  /** Returns whether a setting gets its value from a missing ConfigMap or Secret. */
  boolean suppliesValueOf(NodeProperty option) {
    return option.variable().map(EnvVariable::name).filter(variables::contains).isPresent();
  }

  /** Returns the locations of the mounts and variables that need a missing ConfigMap or Secret. */
  Set<SourceLocation> referenceLocations() {
    return locations;
  }

  /** Returns comments that list the missing configuration and explain how to add it. */
  List<String> buildComments() {
    List<String> remarks = new ArrayList<>();
    if (!uses.isEmpty()) {
      List<String> all = new ArrayList<>();
      uses.forEach((name, used) -> all.add(name + " (" + String.join(", ", used) + ")"));
      String it = all.size() == 1 ? "it" : "them";
      remarks.add("The Kafka settings are incomplete, because the manifests do not contain "
          + String.join(", ", all) + ". Add " + it
          + " to the manifests and run init again, or write the settings under config. To export"
          + " objects, use kubectl get -o yaml or kubectl kustomize.");
    }
    if (!onDisks.isEmpty()) {
      remarks.add("The manifests do not contain the files in " + String.join(", ", onDisks)
          + ", which are on a volume. Copy their Kafka settings to config.");
    }
    return remarks;
  }
}
