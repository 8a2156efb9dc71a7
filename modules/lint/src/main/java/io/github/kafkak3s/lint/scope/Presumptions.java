package io.github.kafkak3s.lint.scope;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.manifests.kustomize.KustomizeFiles;
import io.github.kafkak3s.manifests.objects.ConfigKey;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.KafkaMentions;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognizes input that is probably meant for Kafka although no reference leads to it. The missing
 * reference is often the very mistake that lint must report.
 */
final class Presumptions {
  private final ManifestModel bundle;
  private final ObjectGraph graph;
  private final List<K8sObject> clusters;

  Presumptions(ManifestModel bundle, ObjectGraph graph) {
    this.bundle = bundle;
    this.graph = graph;
    this.clusters = Stream.concat(
            bundle.kafkaWorkloads().stream().map(Workload::object),
            bundle.set().objects().stream().filter(StrimziCluster::isKafka))
        .toList();
  }

  /** Judges an object that serves no known program. */
  boolean isMeantForKafka(K8sObject object) {
    boolean isUnlisted = bundle.set().kustomizeOutcome().unlistedObjects().contains(object);
    if (namesKafka(object) || isUnlisted && isBesideKafkaPods(object)) {
      return true;
    }
    return switch (object.kind()) {
      case "Namespace" ->
        clusters.stream()
            .anyMatch(kafka -> kafka.namespace().equals(object.name())
                || kafka.namespace().isEmpty() && isInSameDirectory(kafka, object));
      case "StorageClass" ->
        isBesideKafkaPods(object)
            || !bundle.nodes().isEmpty()
                && bundle.storageClass(Optional.empty()).name().equals(object.name());
      case "PersistentVolume", "PersistentVolumeClaim" -> isBesideKafkaPods(object);
      case "ConfigMap", "Secret", "SealedSecret", "ExternalSecret" ->
        !graph.isReferenced(object)
            && (isLoneDirectoryOfData()
                || clusters.stream().anyMatch(kafka -> isBeside(kafka, object)));
      default -> false;
    };
  }

  /** Returns whether the user lints a single directory without pods, such as Kafka's Secrets. */
  private boolean isLoneDirectoryOfData() {
    return bundle.set().siblings().isEmpty() && bundle.workloads().isEmpty() && !graph.hasKafka();
  }

  private boolean isBesideKafkaPods(K8sObject object) {
    return clusters.stream()
        .anyMatch(kafka -> kafka.asWorkload().isPresent() && isBeside(kafka, object));
  }

  static boolean namesKafka(K8sObject object) {
    return identifiersOf(object).anyMatch(KafkaMentions::foundIn);
  }

  /**
   * Returns the names, labels, selectors and keys of an object, but not its namespace or content.
   */
  private static Stream<String> identifiersOf(K8sObject object) {
    YamlNode node = object.node();
    Stream<String> selectors = Stream.of(
            node.entriesAt("spec", "selector"),
            node.entriesAt("spec", "selector", "matchLabels"),
            node.entriesAt("spec", "podSelector", "matchLabels"))
        .flatMap(Collection::stream)
        .map(label -> label.name() + "=" + label.value().textAt());
    return Stream.of(
            Link.namesOf(object.beforeKustomize()).stream(),
            object.beforeKustomize().labels().values().stream(),
            selectors,
            node.itemsAt("spec", "triggers").stream().map(trigger -> trigger.textAt("type")),
            node.scalarsAt("spec", "chart").stream().map(YamlScalar::text),
            ConfigKey.of(object).keySet().stream(),
            Link.findAllIn(object).stream().map(Link::name))
        .flatMap(texts -> texts);
  }

  private boolean isBeside(K8sObject kafka, K8sObject object) {
    boolean isInSameNamespace =
        object.namespace().isEmpty() || object.namespace().equals(namespaceOf(kafka));
    return isInSameNamespace && isInSameDirectory(kafka, object);
  }

  /** Returns whether an object is in the directory of the brokers or of their overlay. */
  private boolean isInSameDirectory(K8sObject kafka, K8sObject object) {
    String directory = FileNames.parentDirectory(object.file());
    return directory.equals(FileNames.parentDirectory(kafka.file()))
        || directory.equals(bundle.set().directory());
  }

  private String namespaceOf(K8sObject object) {
    if (!object.namespace().isEmpty()) {
      return object.namespace();
    }
    return bundle.set().deployers().stream()
        .flatMap(deployer -> deployer.defaultNamespace().stream())
        .findFirst()
        .orElse("default");
  }

  /**
   * Returns whether a kustomization, or a file that cannot be read as objects, may define Kafka.
   */
  static boolean mayHideKafka(ManifestSet set, String file) {
    if (!FileNames.isKustomization(file)) {
      return mentionsKafka(set, file);
    }
    Set<String> withoutObjects = new HashSet<>(set.texts().keySet());
    set.objects().forEach(object -> withoutObjects.remove(object.file()));
    return mentionsKafka(set, file)
        || withoutObjects.stream().anyMatch(each -> mentionsKafka(set, each))
        || set.kustomizations().stream()
            .map(each -> KustomizeFiles.of(FileNames.parentDirectory(each.file()), each.node()))
            .flatMap(files -> files.includedResources().stream())
            .anyMatch(set.siblings()::mentionsKafka);
  }

  private static boolean mentionsKafka(ManifestSet set, String file) {
    return KafkaMentions.foundIn(set.texts().getOrDefault(file, ""))
        || KafkaMentions.foundIn(set.siblings().pathInTree(file));
  }
}
