package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.manifests.objects.DisruptionBudget;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.NetworkPolicy;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.PersistentVolume;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Completes a bundle with related objects from other directories of the same tree. Repositories
 * often use one directory per kind, or a separate directory for shared objects.
 *
 * <p>A bundle with pods receives the objects that its pods reference by name, from the nearest
 * directory. It also receives objects that select its pods, from parent directories and directories
 * without pods. Every bundle receives the Flux and Argo CD objects that apply its directory. A
 * bundle's own definition always wins. This class is thread-safe.
 */
public final class SiblingBundles {
  /** The maximum number of bytes to search. Files beyond this limit are not searched. */
  private static final long MAX_SEARCHED_BYTES = 64L << 20;

  /** The maximum number of sibling bundles to parse. */
  private static final int MAX_PARSED_BUNDLES = 500;

  /** The maximum number of bundles to search for one object name. */
  private static final int MAX_BUNDLES_SEARCHED_PER_NAME = 100;

  /**
   * The maximum total number of imported objects that select pods, such as NetworkPolicies. The
   * limit is divided equally among the bundles.
   */
  private static final int MAX_IMPORTED = 10_000;

  /** The maximum number of bundles to search for the pods that use one object. */
  private static final int MAX_IMPORTERS_SEARCHED = 20;

  /** The kinds that select pods by their labels, so that the pods need not name them. */
  private static final Set<String> SELECTING_KINDS =
      Set.of("NetworkPolicy", "PodDisruptionBudget", "Service");

  private final List<ManifestSource> all = new ArrayList<>();
  private final Set<String> directories = new HashSet<>();
  private final Map<String, ManifestSource> withPods = new HashMap<>();

  /**
   * The bundles that have no pods. Each is keyed by its nearest ancestor directory that contains a
   * bundle with pods at any depth.
   */
  private final Map<String, List<ManifestSource>> parts = new HashMap<>();

  private final Map<String, List<K8sObject>> named = new ConcurrentHashMap<>();
  private final Map<String, List<ImportableObject>> partsFor = new ConcurrentHashMap<>();
  private final Map<String, List<ImportableObject>> read = new ConcurrentHashMap<>();
  private final Map<String, String> files = new ConcurrentHashMap<>();
  private final Map<String, List<ManifestSource>> mentioning = new ConcurrentHashMap<>();
  private final AtomicInteger reads = new AtomicInteger();
  private List<GitOpsDeployer> deployers;
  private StrimziIndex strimziIndex;

  /**
   * An object that another bundle may import.
   *
   * @param appliesTo a predicate that tests whether the object applies to a workload's pods or
   *     namespace
   */
  private record ImportableObject(K8sObject object, Predicate<Workload> appliesTo) {}

  /** Indexes the bundles of one directory tree. */
  public SiblingBundles(Collection<ManifestSource> sources) {
    if (sources.size() < 2) {
      return;
    }
    all.addAll(sources);
    all.forEach(source -> directories.add(GitOpsDeployer.normalizePath(source.directory())));
    AtomicLong left = new AtomicLong(MAX_SEARCHED_BYTES);
    all.parallelStream().forEach(source -> source.loadForSearch(left));
    Set<String> above = new HashSet<>();
    List<ManifestSource> withoutPods = new ArrayList<>();
    for (ManifestSource each : all) {
      if (each.containsText("containers")) {
        withPods.put(each.directory(), each);
        above.addAll(selfAndAncestors(each.directory()));
      } else {
        withoutPods.add(each);
      }
    }
    for (ManifestSource each : withoutPods) {
      for (String directory : selfAndAncestors(each.directory())) {
        if (above.contains(directory)) {
          parts.computeIfAbsent(directory, key -> new ArrayList<>()).add(each);
          break;
        }
      }
    }
  }

  /** Returns a directory and its ancestors, nearest first. */
  private static List<String> selfAndAncestors(String directory) {
    List<String> paths = new ArrayList<>(List.of(directory));
    for (String each = directory; !each.isEmpty(); ) {
      each = FileNames.parentDirectory(each);
      paths.add(each);
    }
    return paths;
  }

  /** Returns the bundle extended with related objects from other directories. */
  public ManifestSet withRelatedObjects(ManifestSet set) {
    if (all.isEmpty()) {
      return set;
    }
    return withImportedObjects(set)
        .withSiblings(
            object -> findImporters(set, object), strimziIndex().siblingsOf(set.directory()));
  }

  private synchronized StrimziIndex strimziIndex() {
    if (strimziIndex == null) {
      strimziIndex = new StrimziIndex(all.stream()
          .filter(source -> source.containsText(StrimziCluster.API_GROUP))
          .limit(MAX_PARSED_BUNDLES)
          .map(ManifestSource::parseAndCache)
          .toList());
    }
    return strimziIndex;
  }

  /** Returns the nearest bundles that import an object of the given bundle. */
  private List<ManifestSet> findImporters(ManifestSet owner, K8sObject object) {
    boolean isFoundByName = !SELECTING_KINDS.contains(object.kind());
    return mentioning
        .computeIfAbsent(isFoundByName ? object.name() : "", this::bundlesWithPodsThatMention)
        .stream()
        .filter(source -> !source.directory().equals(owner.directory()))
        .sorted(
            Comparator.comparingInt(source -> -commonPathLength(object.file(), source.directory())))
        .limit(MAX_IMPORTERS_SEARCHED)
        .map(source -> withImportedObjects(source.parseAndCache()))
        .filter(set -> set.findAt(object.location()).isPresent())
        .toList();
  }

  private List<ManifestSource> bundlesWithPodsThatMention(String name) {
    return all.stream()
        .filter(source -> withPods.containsKey(source.directory()) && source.containsText(name))
        .toList();
  }

  private ManifestSet withImportedObjects(ManifestSet set) {
    Set<K8sObject> found = new LinkedHashSet<>(findObjectsForPods(set));
    for (GitOpsDeployer deployer : deployers()) {
      if (!set.texts().containsKey(deployer.object().file())
          && deploysDirectory(deployer, set.directory())) {
        found.add(deployer.object());
      }
    }
    return found.isEmpty() ? set : set.withImportedObjects(found, sourceTextsOf(found));
  }

  private Set<K8sObject> findObjectsForPods(ManifestSet set) {
    List<Workload> workloads = set.workloads();
    if (workloads.isEmpty()) {
      return Set.of();
    }
    Set<K8sObject> found = new LinkedHashSet<>();
    for (Workload workload : workloads) {
      String namespace = workload.object().namespace();
      for (ObjectReference reference : ObjectReference.findAllIn(workload)) {
        if (set.find(reference.kind(), "", reference.name()).isEmpty()) {
          findNearestObject(set, reference.kind(), namespace, reference.name())
              .ifPresent(found::add);
        }
      }
    }
    int most = Math.min(100, MAX_IMPORTED / withPods.size() + 1);
    for (String directory : selfAndAncestors(set.directory())) {
      addApplicableObjects(
          partsFor.computeIfAbsent(directory, this::importableObjectsFor),
          set,
          workloads,
          most,
          found);
      if (!directory.equals(set.directory()) && withPods.containsKey(directory)) {
        addApplicableObjects(
            cachedImportableObjects(withPods.get(directory)), set, workloads, most, found);
      }
    }
    return found;
  }

  private synchronized List<GitOpsDeployer> deployers() {
    if (deployers == null) {
      deployers = all.stream()
          .filter(source -> source.containsText("sourceRef") || source.containsText("repoURL"))
          .flatMap(source -> cachedImportableObjects(source).stream())
          .flatMap(part -> GitOpsDeployer.findAllIn(part.object()).stream())
          .toList();
    }
    return deployers;
  }

  /**
   * Returns whether a Flux or Argo CD object deploys a directory. If the configured path contains
   * no manifests directly, Flux applies all directories below that path.
   */
  private boolean deploysDirectory(GitOpsDeployer deployer, String directory) {
    if (deployer.isRecursive()) {
      return selfAndAncestors(directory).stream().anyMatch(deployer::mayPointTo);
    }
    if (directories.contains(deployer.path())) {
      return deployer.path().equals(GitOpsDeployer.normalizePath(directory));
    }
    return deployer.isFlux() && !deployer.path().isEmpty()
        ? selfAndAncestors(directory).stream().anyMatch(deployer::mayPointTo)
        : deployer.mayPointTo(directory);
  }

  private static void addApplicableObjects(
      List<ImportableObject> parts,
      ManifestSet set,
      List<Workload> workloads,
      int limit,
      Set<K8sObject> found) {
    for (ImportableObject part : parts) {
      if (found.size() >= limit) {
        return;
      }
      K8sObject object = part.object();
      if (workloads.stream().anyMatch(part.appliesTo())
          && set.find(object.kind(), object.namespace(), object.name()).isEmpty()) {
        found.add(object);
      }
    }
  }

  private SortedMap<String, String> sourceTextsOf(Set<K8sObject> found) {
    SortedMap<String, String> texts = new TreeMap<>();
    for (K8sObject object : found) {
      texts.put(object.file(), files.getOrDefault(object.file(), ""));
    }
    return texts;
  }

  private static ImportableObject toImportableObject(K8sObject object) {
    Predicate<Workload> isFor = switch (object.kind()) {
      case "Namespace" -> workload -> object.name().equals(workload.object().namespace());
      case "LimitRange", "ResourceQuota" ->
        workload ->
            K8sObject.mayBeSameNamespace(object.namespace(), workload.object().namespace());
      case "NetworkPolicy" -> NetworkPolicy.of(object)::covers;
      case "PersistentVolume" -> new PersistentVolume(object)::matchesPvcTemplateOf;
      case "PodDisruptionBudget" -> DisruptionBudget.of(object)::covers;
      case "Service" -> Service.of(object)::selects;
      case "Plan" -> workload -> object.group().equals("upgrade.cattle.io");
      default -> workload -> false;
    };
    return new ImportableObject(object, isFor);
  }

  private static boolean isBelow(String directory, String ancestor) {
    return ancestor.isEmpty() || directory.equals(ancestor) || directory.startsWith(ancestor + "/");
  }

  /**
   * Returns the object with the given kind and name that is nearest to the bundle, meaning that its
   * file path shares the longest prefix with the bundle's directory.
   */
  private Optional<K8sObject> findNearestObject(
      ManifestSet set, String kind, String namespace, String name) {
    return named.computeIfAbsent(kind + "/" + name, key -> findObjectsByName(kind, name)).stream()
        .filter(object -> K8sObject.mayBeSameNamespace(object.namespace(), namespace)
            && !set.texts().containsKey(object.file()))
        .max(Comparator.comparingInt(object -> commonPathLength(object.file(), set.directory())));
  }

  private static int commonPathLength(String file, String directory) {
    return commonDirectoryLength(FileNames.parentDirectory(file), directory);
  }

  /** Returns the length of the path of the nearest common ancestor of two directories. */
  static int commonDirectoryLength(String directory, String other) {
    String shared = other;
    while (!isBelow(directory, shared)) {
      shared = FileNames.parentDirectory(shared);
    }
    return shared.length();
  }

  /**
   * Returns the objects with the given kind and name. If there are none, returns the custom
   * resources that mention the name, since an operator may create the object.
   */
  private List<K8sObject> findObjectsByName(String kind, String name) {
    List<K8sObject> found = new ArrayList<>();
    List<K8sObject> makers = new ArrayList<>();
    int asked = 0;
    for (ManifestSource each : all) {
      if (asked < MAX_BUNDLES_SEARCHED_PER_NAME
          && each.containsText(name)
          && (each.containsText(kind) || each.containsText("Generator"))) {
        asked++;
        for (ImportableObject part : cachedImportableObjects(each)) {
          K8sObject object = part.object();
          if (object.hasKind(kind) && object.name().equals(name)) {
            found.add(object);
          } else if (!ApiGroups.isBuiltIn(object.group())
              && !GitOpsDeployer.isGitOpsConfiguration(object)
              && mentionsName(object, name)) {
            makers.add(object);
          }
        }
      }
    }
    return List.copyOf(found.isEmpty() ? makers : found);
  }

  private static boolean mentionsName(K8sObject object, String name) {
    return object.node().scalarsAt().stream().anyMatch(text -> text.text().equals(name));
  }

  private List<ImportableObject> importableObjectsFor(String directory) {
    return parts.getOrDefault(directory, List.of()).stream()
        .flatMap(each -> cachedImportableObjects(each).stream())
        .toList();
  }

  private List<ImportableObject> cachedImportableObjects(ManifestSource source) {
    return read.computeIfAbsent(source.directory(), directory -> readImportableObjects(source));
  }

  private List<ImportableObject> readImportableObjects(ManifestSource source) {
    if (reads.incrementAndGet() > MAX_PARSED_BUNDLES) {
      return List.of();
    }
    ManifestSet set = source.parseAndCache();
    files.putAll(set.texts());
    return set.objects().stream().map(SiblingBundles::toImportableObject).toList();
  }
}
