package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.SecretMask;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeOption;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.objects.Reference;
import io.github.kafkak3s.manifests.objects.Unresolved;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Sources of Kafka configuration that the imported manifests reference but do not contain.
 *
 * @param uses how each missing ConfigMap or Secret is used, keyed by kind and name
 * @param files the mount paths of the missing ConfigMaps and Secrets
 * @param onDisks the mount paths of persistent volumes other than log directories; kompose turns
 *     each bind mount into an empty PVC
 */
record MissingConfig(Map<String, Set<String>> uses, Set<String> files, Set<String> onDisks) {
  private static final Set<String> DISKS = Set.of("persistentVolumeClaim", "hostPath", "nfs");

  static MissingConfig read(ManifestModel bundle, KafkaCluster cluster) {
    MissingConfig missing =
        new MissingConfig(new LinkedHashMap<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
    for (KafkaNode node : cluster.nodes()) {
      Workload pod = node.workload();
      if (node.index() == 0) {
        Workload withoutOthers = new Workload(
            pod.object(),
            pod.template(),
            pod.replicas(),
            pod.firstOrdinal(),
            pod.podLabels(),
            pod.initContainers(),
            List.of(node.container()));
        Reference.of(withoutOthers).stream()
            .filter(each -> each.kind().equals("ConfigMap") || each.kind().equals("Secret"))
            .filter(each ->
                bundle.set().find(each.kind(), node.namespace(), each.name()).isEmpty())
            .forEach(each -> missing.add(each, node));
        node.container().mounts().stream()
            .filter(mount -> DISKS.contains(pod.volumeSource(mount.volume())))
            .filter(mount -> !node.isDataMount(mount))
            .forEach(mount -> missing.onDisks.add(mount.path()));
      }
    }
    return missing;
  }

  private void add(Reference reference, KafkaNode node) {
    String use = reference.by();
    boolean isSecret = reference.kind().equals("Secret");
    if (reference.use() == Reference.Use.FILES) {
      Optional<Mount> mount = node.container().mounts().stream()
          .filter(each -> use.equals("the volume " + each.volume()))
          .findFirst();
      if (mount.isEmpty() || isSecret && containsKeystore(mount.get(), node)) {
        return;
      }
      files.add(mount.get().path());
    } else if (reference.use() != Reference.Use.VARIABLES
        || use.endsWith("CLUSTER_ID")
        || isSecret && isPassword(use)) {
      return;
    }
    uses.computeIfAbsent(reference.kind() + " " + reference.name(), name -> new LinkedHashSet<>())
        .add(use);
  }

  /**
   * Returns whether a variable holds only a password. JAAS variables do not count because they also
   * contain user names.
   */
  private static boolean isPassword(String variable) {
    return !variable.contains("JAAS")
        && !SecretMask.mask(variable + "=?", "", false).endsWith("?");
  }

  /** Returns whether a mount contains Kafka's keystore or truststore. */
  private static boolean containsKeystore(Mount mount, KafkaNode node) {
    return node.declared().all().stream()
        .filter(option -> option.name().matches(".*store\\.(location|filename)"))
        .map(option -> option.name().endsWith("filename")
            ? "/etc/kafka/secrets/"
            : option.value().orElse(""))
        .anyMatch(path -> path.startsWith(mount.path() + "/"));
  }

  /** Returns whether a setting gets its value from a missing ConfigMap or Secret. */
  boolean supplies(NodeOption option) {
    return option
        .variable()
        .filter(variable ->
            uses.values().stream().anyMatch(all -> all.contains("the variable " + variable.name())))
        .isPresent();
  }

  /** Returns whether a value is unresolved because of a missing ConfigMap or Secret. */
  boolean explains(Unresolved unknown) {
    return uses.keySet().stream().anyMatch(name -> unknown.what().contains(name + ","))
        || files.stream().anyMatch(path -> unknown.what().contains(" " + path + "/"));
  }

  /** Returns comments that list the missing configuration and explain how to add it. */
  List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    if (!uses.isEmpty()) {
      List<String> all = new ArrayList<>();
      uses.forEach((name, used) -> all.add(name + " (" + String.join(", ", used) + ")"));
      String it = all.size() == 1 ? "it" : "them";
      remarks.add("The options are incomplete: the manifests do not contain "
          + String.join(", ", all) + ". Add " + it + " (kubectl get -o yaml; with Kustomize kubectl"
          + " kustomize) and run init again, or write the options here.");
    }
    if (!onDisks.isEmpty()) {
      remarks.add("The manifests do not contain the files in " + String.join(", ", onDisks)
          + ", which are on a volume. Copy their Kafka settings here.");
    }
    return remarks;
  }
}
