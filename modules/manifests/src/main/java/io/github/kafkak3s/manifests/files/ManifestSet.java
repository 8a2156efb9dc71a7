package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.bundle.ManifestFile;
import io.github.kafkak3s.manifests.kustomize.DeployerPatches;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.manifests.kustomize.KustomizeBuild;
import io.github.kafkak3s.manifests.kustomize.KustomizeFiles;
import io.github.kafkak3s.manifests.kustomize.KustomizeInputFiles;
import io.github.kafkak3s.manifests.kustomize.KustomizeOutcome;
import io.github.kafkak3s.manifests.kustomize.KustomizeSources;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.strimzi.StrimziSiblings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parsed manifests of one deployment. {@code List} objects are flattened into their items.
 *
 * @param directory the display name of the directory, or an empty string for the base directory
 * @param texts the content of each file, by the file name used in source locations
 * @param objects the Kubernetes objects, in file and line order
 * @param otherDocuments the YAML documents that are not Kubernetes objects
 * @param kustomizations the kustomizations that define which files are included
 * @param kustomizeSources the inputs of the Kustomize build; empty without a kustomization
 * @param kustomizeOutcome the result of evaluating the kustomizations
 * @param importedFiles the content of files in other bundles that contribute objects, by file name
 * @param siblings the bundles of the directory tree that this set is part of
 * @param strimziSiblings the related Strimzi resources in other directories
 */
public record ManifestSet(
    String directory,
    SortedMap<String, String> texts,
    List<K8sObject> objects,
    List<YamlNode> otherDocuments,
    List<K8sObject> kustomizations,
    Optional<KustomizeSources> kustomizeSources,
    KustomizeOutcome kustomizeOutcome,
    SortedMap<String, String> importedFiles,
    SiblingBundles siblings,
    StrimziSiblings strimziSiblings) {
  private static final String KUSTOMIZE_API_GROUP = "kustomize.config.k8s.io";

  /**
   * The fields that cannot be changed after an object is created, keyed by kind. Each value is a
   * space-separated list of field paths.
   */
  private static final Map<String, String> IMMUTABLE_FIELDS = Map.of(
      "DaemonSet", "spec/selector",
      "Deployment", "spec/selector",
      "Job", "spec/selector spec/template",
      "PersistentVolumeClaim", "spec/accessModes spec/storageClassName",
      "ReplicaSet", "spec/selector",
      "Secret", "type",
      "Service", "spec/clusterIP",
      "StatefulSet",
          "spec/selector spec/serviceName spec/podManagementPolicy spec/volumeClaimTemplates");

  public ManifestSet {
    texts = Collections.unmodifiableSortedMap(new TreeMap<>((Map<String, String>) texts));
    objects = List.copyOf(objects);
    importedFiles =
        Collections.unmodifiableSortedMap(new TreeMap<>((Map<String, String>) importedFiles));
    otherDocuments = List.copyOf(otherDocuments);
    kustomizations = List.copyOf(kustomizations);
  }

  /**
   * Creates a set from parsed files.
   *
   * @param directory the display name of the directory
   * @param texts the content of each file, by file name
   * @param documents the YAML documents of each file, by file name and in file order
   */
  public static ManifestSet of(
      String directory, Map<String, String> texts, Map<String, List<YamlNode>> documents) {
    return of(directory, new KustomizeInputFiles(texts, documents, Map.of(), Set.of()));
  }

  static ManifestSet of(String directory, KustomizeInputFiles listedFiles) {
    List<K8sObject> kustomizations = new ArrayList<>();
    Map<String, List<K8sObject>> objects = new LinkedHashMap<>();
    List<YamlNode> otherDocuments = new ArrayList<>();
    for (Map.Entry<String, List<YamlNode>> file : listedFiles.documents().entrySet()) {
      List<K8sObject> ofFile = new ArrayList<>();
      for (YamlNode root : file.getValue()) {
        classifyDocument(root, ofFile, otherDocuments, kustomizations);
      }
      objects.put(file.getKey(), ofFile);
    }
    Optional<KustomizeSources> sources = Optional.empty();
    KustomizeOutcome kustomized = KustomizeOutcome.EMPTY;
    List<K8sObject> applied = new ArrayList<>();
    if (kustomizations.isEmpty()) {
      objects.values().forEach(ofFile -> ofFile.removeIf(ToolConfigDetector::isToolConfig));
      objects.values().forEach(applied::addAll);
    } else {
      Set<String> helping = new HashSet<>();
      Set<String> taken = new HashSet<>();
      for (K8sObject kustomization : kustomizations) {
        KustomizeFiles files = KustomizeFiles.of(
            FileNames.parentDirectory(kustomization.file()), kustomization.node());
        helping.addAll(files.auxiliaryFiles());
        taken.addAll(files.includedResources());
      }
      helping.removeAll(taken);
      objects.forEach((file, ofFile) -> ofFile.removeIf(
          object -> !taken.contains(file) && ToolConfigDetector.isToolConfig(object)));
      objects.keySet().removeAll(helping);
      otherDocuments.removeIf(stray -> helping.contains(stray.file()));
      sources =
          Optional.of(new KustomizeSources(directory, objects, listedFiles, kustomizations, taken));
      KustomizeBuild.Result built = sources.get().build(Optional.empty());
      applied.addAll(built.objects());
      kustomized = built.outcome();
    }
    SortedMap<String, String> texts = new TreeMap<>(listedFiles.texts());
    // Keep the source files of generated ConfigMaps, because findings and suppression comments
    // refer to them.
    for (K8sObject object : kustomized.changedObjects()) {
      for (YamlScalar value : object.node().scalarsAt("data")) {
        if (listedFiles.generatorInputs().containsKey(value.file())) {
          texts.computeIfAbsent(
              value.file(),
              file -> new String(listedFiles.generatorInputs().get(file), StandardCharsets.UTF_8));
        }
      }
    }
    return new ManifestSet(
        directory,
        texts,
        withoutControlledObjects(applied),
        otherDocuments,
        kustomizations,
        sources,
        kustomized,
        new TreeMap<>(),
        SiblingBundles.NONE,
        StrimziSiblings.NONE);
  }

  private static List<K8sObject> withoutControlledObjects(List<K8sObject> objects) {
    Set<String> ids = new HashSet<>();
    objects.forEach(
        object -> ids.add(String.join("/", object.kind(), object.namespace(), object.name())));
    return objects.stream().filter(object -> !isOwnedByController(object, ids)).toList();
  }

  /**
   * Returns whether an object is managed by a controller in the same set. For example, the output
   * of {@code kubectl get all} includes the pods of a StatefulSet.
   */
  private static boolean isOwnedByController(K8sObject object, Set<String> ids) {
    return object.node().itemsAt("metadata", "ownerReferences").stream()
        .filter(owner -> owner.textAt("controller").equals("true"))
        .anyMatch(owner -> ids.contains(
            String.join("/", owner.textAt("kind"), object.namespace(), owner.textAt("name"))));
  }

  /** Parses a compiled bundle. File names are prefixed with {@code directory}. */
  public static ManifestSet of(Bundle bundle, String directory, Findings findings) {
    SortedMap<String, ManifestFile> files = new TreeMap<>();
    bundle
        .manifestFiles()
        .forEach((name, file) -> files.put(FileNames.join(directory, name), file));
    return ManifestReader.parse(directory, files, Map.of(), Set.of(), findings);
  }

  /**
   * Returns whether a kustomization modifies the object in a way that cannot be evaluated, so the
   * applied object is unknown.
   */
  public boolean hasUnknownChanges(K8sObject object) {
    return kustomizeOutcome.unresolvedChanges().containsKey(object);
  }

  /**
   * Returns whether the manifests are built with Kustomize, either directly or by Flux or Argo CD.
   * This matters because Kustomize parses YAML more strictly than kubectl.
   */
  public boolean usesKustomize() {
    return !kustomizations.isEmpty() || objects.stream().anyMatch(K8sObject::usesFlux);
  }

  /**
   * Returns whether a file is a kustomization, or a resource or patch that a kustomization lists.
   */
  public boolean isReadByKustomize(String file) {
    return FileNames.isKustomization(file)
        || kustomizations.stream()
            .map(each -> KustomizeFiles.of(FileNames.parentDirectory(each.file()), each.node()))
            .anyMatch(files -> files.includedResources().contains(file)
                || files.auxiliaryFiles().contains(file));
  }

  /** Returns all objects, including objects in files that no kustomization lists. */
  public List<K8sObject> objectsIncludingUnlisted() {
    Set<K8sObject> all = new LinkedHashSet<>(objects);
    all.addAll(kustomizeOutcome.unlistedObjects());
    return List.copyOf(all);
  }

  /**
   * Returns the directory's kustomization if it modifies objects, so that the applied objects
   * differ from their source files.
   */
  public Optional<K8sObject> findModifyingKustomization() {
    for (K8sObject kustomization : kustomizations) {
      if (!kustomizeOutcome.changedObjects().isEmpty()
          && FileNames.parentDirectory(kustomization.file()).equals(directory)) {
        return Optional.of(kustomization);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a copy with the objects as written in their files, without Kustomize transformations.
   */
  public ManifestSet withoutKustomizeChanges() {
    Set<K8sObject> all = new LinkedHashSet<>();
    objects.forEach(object -> all.add(object.beforeKustomize()));
    return copyWith(List.copyOf(all), KustomizeOutcome.EMPTY, importedFiles);
  }

  /**
   * Returns a copy with the inline patches of a Flux Kustomization or Argo CD Application applied.
   * Both append their patches to the kustomization at their path, so its {@code replicas},
   * {@code images} and name prefixes apply afterwards. Returns an equal set if nothing changes.
   */
  ManifestSet patchedBy(GitOpsDeployer deployer) {
    Optional<YamlMap.Entry> patches = deployer.inlinePatches();
    if (patches.isEmpty()) {
      return this;
    }
    Optional<KustomizeSources> extended = kustomizeSources.filter(
        sources -> sources.hasRootKustomization() && deployer.mayPointTo(directory));
    if (extended.isEmpty()) {
      KustomizeBuild.Result result =
          DeployerPatches.apply(patches.get(), objects, kustomizeOutcome);
      return copyWith(result.objects(), result.outcome(), importedFiles);
    }
    KustomizeBuild.Result result = extended.get().build(patches);
    ManifestSet rebuilt =
        copyWith(withoutControlledObjects(result.objects()), result.outcome(), importedFiles);
    return rebuilt.hasSameBuildResult(this) ? this : rebuilt;
  }

  /** Compares by content, because each build creates new instances of the objects it changes. */
  private boolean hasSameBuildResult(ManifestSet other) {
    return objectTrees().equals(other.objectTrees())
        && kustomizeOutcome.problems().equals(other.kustomizeOutcome.problems())
        && kustomizeOutcome.unresolved().equals(other.kustomizeOutcome.unresolved())
        && kustomizeOutcome.unmatchedPatches().size()
            == other.kustomizeOutcome.unmatchedPatches().size();
  }

  private List<Object> objectTrees() {
    return objects.stream()
        .map(object -> YamlTrees.toOrderedTree(object.node()))
        .toList();
  }

  /** Returns a copy that has the given objects instead of its own. */
  public ManifestSet withObjects(List<K8sObject> newObjects) {
    return copyWith(newObjects, kustomizeOutcome, importedFiles);
  }

  /** Returns a copy that also includes the files that no kustomization lists. */
  public ManifestSet withUnlisted() {
    return copyWith(objectsIncludingUnlisted(), kustomizeOutcome, importedFiles);
  }

  /**
   * Returns a copy that also includes objects from other bundles.
   *
   * @param texts the content of the files that define those objects, by file name
   */
  ManifestSet withImportedObjects(
      Collection<K8sObject> importedObjects, SortedMap<String, String> texts) {
    List<K8sObject> all = new ArrayList<>(objects);
    all.addAll(importedObjects);
    return copyWith(all, kustomizeOutcome, texts);
  }

  private ManifestSet copyWith(
      List<K8sObject> newObjects,
      KustomizeOutcome buildResult,
      SortedMap<String, String> newSharedFiles) {
    return new ManifestSet(
        directory,
        texts,
        newObjects,
        otherDocuments,
        kustomizations,
        kustomizeSources,
        buildResult,
        newSharedFiles,
        siblings,
        strimziSiblings);
  }

  ManifestSet withSiblings(SiblingBundles bundles, StrimziSiblings strimziResources) {
    return new ManifestSet(
        directory,
        texts,
        objects,
        otherDocuments,
        kustomizations,
        kustomizeSources,
        kustomizeOutcome,
        importedFiles,
        bundles,
        strimziResources);
  }

  private static void classifyDocument(
      YamlNode root,
      List<K8sObject> objects,
      List<YamlNode> otherDocuments,
      List<K8sObject> kustomizations) {
    if (!(root instanceof YamlMap map)
        || map.textAt("kind").isEmpty()
        || map.textAt("apiVersion").isEmpty()
        || SopsDetector.isFullyEncrypted(map)) {
      if (root instanceof YamlMap fields && FileNames.isKustomization(root.file())) {
        kustomizations.add(new K8sObject(fields));
      } else {
        otherDocuments.add(root);
      }
      return;
    }
    K8sObject object = new K8sObject(map);
    if (object.group().equals(KUSTOMIZE_API_GROUP)) {
      kustomizations.add(object);
    } else if (object.kind().endsWith("List") && map.at("items") instanceof YamlList items) {
      for (YamlNode item : items.items()) {
        classifyDocument(item, objects, otherDocuments, kustomizations);
      }
    } else {
      objects.add(object);
    }
  }

  public List<K8sObject> ofKind(String kind) {
    return objects.stream().filter(object -> object.hasKind(kind)).toList();
  }

  public Optional<K8sObject> find(String kind, String namespace, String name) {
    K8sObject found = null;
    for (K8sObject object : objects) {
      if (object.hasKind(kind)
          && object.name().equals(name)
          && K8sObject.mayBeSameNamespace(object.namespace(), namespace)
          && (found == null || found.id().equals(object.id()))) {
        found = found == null ? object : effectiveDefinition(found, object);
      }
    }
    return Optional.ofNullable(found);
  }

  /** Returns the object that starts at a source location. */
  public Optional<K8sObject> findAt(SourceLocation location) {
    return objects.stream().filter(object -> object.location().equals(location)).findFirst();
  }

  /** Returns the objects with duplicates resolved as {@code kubectl apply} would resolve them. */
  public List<K8sObject> distinctObjects() {
    Map<String, K8sObject> distinct = new LinkedHashMap<>();
    for (K8sObject object : objects) {
      String id = object.name().isEmpty() ? object.location().toString() : object.id();
      distinct.merge(id, object, ManifestSet::effectiveDefinition);
    }
    return List.copyOf(distinct.values());
  }

  /**
   * Returns the definition that takes effect when an object is applied twice. This is the later
   * definition, unless it changes an immutable field.
   */
  private static K8sObject effectiveDefinition(K8sObject first, K8sObject later) {
    String fields = first.node().textAt("immutable").equals("true")
        ? "data stringData binaryData"
        : IMMUTABLE_FIELDS.getOrDefault(first.kind(), "kind");
    for (String field : fields.split(" ", -1)) {
      YamlNode one = first.node().at(field.split("/", -1));
      YamlNode other = later.node().at(field.split("/", -1));
      if (one != null
          && other != null
          && !Objects.equals(YamlTrees.toSortedTree(one), YamlTrees.toSortedTree(other))) {
        return first;
      }
    }
    return later;
  }

  /** Returns the Flux Kustomizations and Argo CD Applications that apply this directory. */
  public List<GitOpsDeployer> deployers() {
    return objects.stream()
        .flatMap(object -> GitOpsDeployer.findAllIn(object).stream())
        .filter(each -> isImported(each.object()) || each.mayPointTo(directory))
        .toList();
  }

  /** Returns whether an object comes from another directory, which may be applied separately. */
  public boolean isImported(K8sObject object) {
    return importedFiles.containsKey(object.file());
  }

  /** Returns the objects that are not imported. */
  public List<K8sObject> ownObjects() {
    return objects.stream().filter(object -> !isImported(object)).toList();
  }

  /** Returns all objects that create pods, in order. */
  public List<Workload> workloads() {
    return distinctObjects().stream()
        .flatMap(object -> object.asWorkload().stream())
        .toList();
  }

  /**
   * Returns whether this set contains every object of a kind. Returns false if a kustomization
   * includes an unreadable source, such as a remote URL, that may add objects of that kind.
   */
  public boolean hasAllObjectsOfKind(String kind) {
    return kustomizeOutcome.externalSources().values().stream()
        .noneMatch(source -> source.kind().isEmpty() || source.kind().equals(kind));
  }
}
