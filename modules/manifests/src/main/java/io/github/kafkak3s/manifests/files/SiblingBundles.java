package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.manifests.kustomize.DeployerPatches;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.manifests.kustomize.KustomizeOutcome;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.KafkaMentions;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.PodAttachment;
import io.github.kafkak3s.manifests.objects.SecretSource;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
import java.util.stream.Stream;

/**
 * Completes a bundle with related objects from other directories of the same tree. Repositories
 * often use one directory per kind, or a separate directory for shared objects.
 *
 * <p>A bundle with pods receives the objects that its pods reference by name, from the nearest
 * directory. It also receives objects that select its pods, from parent directories and directories
 * without pods. Every bundle receives the Flux and Argo CD objects that apply its directory. A
 * bundle's own definition always wins. An imported object only resolves references: whether it can
 * be applied is checked in its own directory. This class is thread-safe.
 */
public final class SiblingBundles {
  /** The instance for a bundle that is read alone. */
  static final SiblingBundles NONE = new SiblingBundles(List.of());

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

  private final List<ManifestSource> all = new ArrayList<>();
  private final Set<String> directories = new HashSet<>();
  private final Map<String, ManifestSource> withPods = new HashMap<>();

  /**
   * The bundles that have no pods. Each is keyed by its nearest ancestor directory that contains a
   * bundle with pods at any depth.
   */
  private final Map<String, List<ManifestSource>> parts = new HashMap<>();

  /** The same bundles, keyed as if the tree had only the pods of bundles that mention Kafka. */
  private final Map<String, List<ManifestSource>> partsNearKafka = new HashMap<>();

  private final Map<String, List<K8sObject>> named = new ConcurrentHashMap<>();
  private final Map<String, List<PodAttachment>> partsFor = new ConcurrentHashMap<>();
  private final Map<String, List<K8sObject>> read = new ConcurrentHashMap<>();
  private final Map<String, String> files = new ConcurrentHashMap<>();

  private final AtomicInteger reads = new AtomicInteger();
  private List<GitOpsDeployer> deployers;

  /** The directory of the bundle that defines each deployer. */
  private final Map<K8sObject, String> deployerDirectories = new ConcurrentHashMap<>();

  private StrimziIndex strimziIndex;
  private List<K8sObject> strimziResources;

  /** Indexes the bundles of one directory tree. */
  public SiblingBundles(Collection<ManifestSource> sources) {
    if (sources.size() < 2) {
      return;
    }
    all.addAll(sources);
    all.forEach(source -> directories.add(GitOpsDeployer.normalizePath(source.directory())));
    AtomicLong left = new AtomicLong(MAX_SEARCHED_BYTES);
    all.parallelStream().forEach(source -> source.loadForSearch(left));
    List<ManifestSource> withoutPods = new ArrayList<>();
    for (ManifestSource each : all) {
      if (each.containsText("containers")) {
        withPods.put(each.directory(), each);
      } else {
        withoutPods.add(each);
      }
    }
    groupByNearestAncestor(withoutPods, withPods.values().stream(), parts);
    groupByNearestAncestor(
        withoutPods,
        withPods.values().stream().filter(ManifestSource::mentionsKafka),
        partsNearKafka);
  }

  /** Groups bundles by their nearest ancestor directory that contains one of the anchors. */
  private static void groupByNearestAncestor(
      List<ManifestSource> sources,
      Stream<ManifestSource> anchors,
      Map<String, List<ManifestSource>> groups) {
    Set<String> ancestors = new HashSet<>();
    anchors.forEach(anchor -> ancestors.addAll(selfAndAncestors(anchor.directory())));
    for (ManifestSource each : sources) {
      selfAndAncestors(each.directory()).stream()
          .filter(ancestors::contains)
          .findFirst()
          .ifPresent(directory ->
              groups.computeIfAbsent(directory, key -> new ArrayList<>()).add(each));
    }
  }

  /** Returns whether the tree has only one bundle. */
  public boolean isEmpty() {
    return all.isEmpty();
  }

  /** Returns every bundle of the tree with its related objects. A large tree is parsed again. */
  public Stream<ManifestSet> bundles() {
    boolean isSmall = all.size() <= MAX_PARSED_BUNDLES;
    return all.stream()
        .map(source -> isSmall ? source.parseAndCache() : source.readManifests(new Findings()))
        .map(this::withRelatedObjects);
  }

  /** Returns whether any file of the tree contains an ASCII text. */
  public boolean containsText(String text) {
    return all.stream().anyMatch(each -> each.containsText(text));
  }

  /** Returns whether the files of the bundle in a directory mention Kafka. */
  public boolean mentionsKafka(String directory) {
    return all.stream()
        .anyMatch(each -> each.directory().equals(directory) && each.mentionsKafka());
  }

  /** Returns a file name without the leading directories that all bundles share. */
  public String pathInTree(String file) {
    return file.substring(all.stream()
        .mapToInt(each -> commonPathLength(file, each.directory()))
        .min()
        .orElse(0));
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
    return withRelatedObjects(set, deployersOf(set));
  }

  private ManifestSet withRelatedObjects(ManifestSet set, List<GitOpsDeployer> ownDeployers) {
    if (all.isEmpty()) {
      return set;
    }
    return withImportedObjects(set, ownDeployers)
        .withSiblings(this, strimziIndex().siblingsOf(set.directory()));
  }

  /**
   * Returns each form in which a bundle is deployed, with its related objects. Every Flux or Argo
   * CD object whose patches affect the bundle has its own form, and the other objects share a form.
   */
  public List<ManifestSet> asDeployed(ManifestSet set) {
    List<ManifestSet> forms = new ArrayList<>();
    List<GitOpsDeployer> unpatched = new ArrayList<>();
    for (GitOpsDeployer written : isEmpty() ? set.deployers() : deployersOf(set)) {
      GitOpsDeployer deployer = patchedByParents(written);
      ManifestSet patched = set.patchedBy(deployer);
      if (Set.copyOf(patched.objects()).equals(Set.copyOf(set.objects()))
          && patched.kustomizeOutcome().equals(set.kustomizeOutcome())) {
        unpatched.add(deployer);
      } else {
        forms.add(withRelatedObjects(patched, List.of(deployer)));
      }
    }
    if (forms.isEmpty() || !unpatched.isEmpty()) {
      forms.add(0, withRelatedObjects(set, unpatched));
    }
    return forms;
  }

  /** Returns whether Flux or Argo CD may deploy a bundle in more than one form. */
  public boolean mayHaveSeveralForms(ManifestSet set) {
    return deployersOf(set).size() > 1;
  }

  /**
   * Returns a deployer with the changes that it inherits from the deployers of its own directory.
   */
  private GitOpsDeployer patchedByParents(GitOpsDeployer child) {
    List<K8sObject> objects = List.of(child.object());
    for (GitOpsDeployer parent : deployers()) {
      Optional<YamlMap.Entry> patches = parent.inlinePatches();
      if (patches.isPresent()
          && deploysDirectory(parent, deployerDirectories.get(child.object()))) {
        objects = DeployerPatches.apply(patches.get(), objects, KustomizeOutcome.EMPTY)
            .objects();
      }
    }
    return objects.stream()
        .flatMap(object -> GitOpsDeployer.findAllIn(object).stream())
        .filter(patched ->
            patched.path().equals(child.path()) && !patched.changes().equals(child.changes()))
        .findFirst()
        .orElse(child);
  }

  private List<GitOpsDeployer> deployersOf(ManifestSet set) {
    return deployers().stream()
        .filter(deployer -> deploysDirectory(deployer, set.directory()))
        .toList();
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

  /** Returns whether a Service of the given bundle selects the pods of a nearby bundle. */
  public boolean selectsPodsElsewhere(ManifestSet owner, K8sObject service) {
    return all.stream()
        .filter(source -> withPods.containsKey(source.directory())
            && !source.directory().equals(owner.directory()))
        .sorted(Comparator.comparingInt(
            source -> -commonPathLength(service.file(), source.directory())))
        .limit(MAX_IMPORTERS_SEARCHED)
        .map(ManifestSource::parseAndCache)
        .map(set -> withImportedObjects(set, deployersOf(set)))
        .anyMatch(set -> set.findAt(service.location()).isPresent());
  }

  /** Returns whether an operator may create a referenced object from a resource of the tree. */
  public boolean mayCreate(String namespace, ObjectReference reference) {
    return !isEmpty()
        && (OperatorNames.isCreatedByStrimzi(strimziResources(), namespace, reference.name())
            || candidatesFor(reference).stream()
                .anyMatch(each -> OperatorNames.mayCreate(each, namespace, reference.name())));
  }

  private synchronized List<K8sObject> strimziResources() {
    if (strimziResources == null) {
      strimziResources = all.stream()
          .filter(source -> source.containsText(StrimziCluster.API_GROUP))
          .flatMap(source -> objectsOf(source).stream())
          .toList();
    }
    return strimziResources;
  }

  private ManifestSet withImportedObjects(ManifestSet set, List<GitOpsDeployer> ownDeployers) {
    Set<K8sObject> found = new LinkedHashSet<>(findObjectsForPods(set, ownDeployers));
    ownDeployers.forEach(deployer -> found.add(deployer.object()));
    found.removeIf(object -> set.texts().containsKey(object.file()));
    return found.isEmpty() ? set : set.withImportedObjects(found, sourceTextsOf(found));
  }

  private Collection<K8sObject> findObjectsForPods(
      ManifestSet set, List<GitOpsDeployer> ownDeployers) {
    List<Workload> workloads = set.workloads();
    if (workloads.isEmpty()) {
      return List.of();
    }
    Map<String, K8sObject> found = new LinkedHashMap<>();
    List<SecretSource> ownSecrets = SecretSource.findAllIn(set.objects());
    for (Workload workload : workloads) {
      String namespace = workload.object().namespace();
      for (ObjectReference reference : ObjectReference.findAllIn(workload)) {
        if (set.find(reference.kind(), "", reference.name()).isEmpty()
            && !produces(ownSecrets, namespace, reference)) {
          findNearestObject(set, namespace, reference)
              .ifPresent(object -> found.putIfAbsent(object.id(), object));
        }
      }
    }
    selfAndAncestors(set.directory()).stream()
        .flatMap(directory -> attachmentsAt(directory, set))
        .filter(attachment -> workloads.stream()
            .filter(attachment.appliesTo())
            .anyMatch(workload -> isMeantFor(attachment, workload, ownDeployers)))
        .map(PodAttachment::object)
        .filter(
            object -> set.find(object.kind(), object.namespace(), object.name()).isEmpty())
        .limit(Math.min(100, MAX_IMPORTED / Math.max(1, withPods.size()) + 1))
        .forEach(object -> found.putIfAbsent(object.id(), object));
    findRoutesToImportedServices(set, found.values())
        .forEach(route -> found.putIfAbsent(route.id(), route));
    return found.values();
  }

  /** Returns the routing objects that are defined beside an imported Service. */
  private List<K8sObject> findRoutesToImportedServices(
      ManifestSet set, Collection<K8sObject> imported) {
    return imported.stream()
        .filter(object -> object.hasKind("Service"))
        .flatMap(service -> RoutingObjects.of(
            service, read.getOrDefault(FileNames.parentDirectory(service.file()), List.of()))
            .stream())
        .filter(route -> set.find(route.kind(), route.namespace(), route.name()).isEmpty())
        .toList();
  }

  /**
   * Returns false for an object that covers a whole namespace, if the workload has no namespace and
   * nothing suggests that it runs there.
   */
  private static boolean isMeantFor(
      PodAttachment attachment, Workload workload, List<GitOpsDeployer> ownDeployers) {
    String namespace = attachment.object().namespace();
    return attachment.selectsByLabel()
        || List.of("", "default", workload.object().namespace()).contains(namespace)
        || attachment.object().hasKind("Plan")
        || attachment.object().hasKind("PersistentVolume")
        || KafkaMentions.foundIn(namespace)
        || ownDeployers.stream()
            .flatMap(each -> each.defaultNamespace().stream())
            .anyMatch(namespace::equals);
  }

  /** Returns the attachments that a directory offers to a bundle at or below it. */
  private Stream<PodAttachment> attachmentsAt(String directory, ManifestSet set) {
    Stream<PodAttachment> shared =
        partsFor.computeIfAbsent(directory, this::attachmentsOfParts).stream();
    if (directory.equals(set.directory()) || !withPods.containsKey(directory)) {
      return shared;
    }
    return Stream.concat(shared, attachmentsIn(List.of(withPods.get(directory))));
  }

  private List<PodAttachment> attachmentsOfParts(String directory) {
    List<ManifestSource> near = parts.getOrDefault(directory, List.of());
    List<ManifestSource> besideOtherPods =
        new ArrayList<>(partsNearKafka.getOrDefault(directory, List.of()));
    besideOtherPods.removeAll(Set.copyOf(near));
    // Without a selector or a namespace, such an object belongs to the pods beside it.
    return Stream.concat(
            attachmentsIn(near),
            attachmentsIn(besideOtherPods)
                .filter(each -> each.selectsByLabel()
                    || !each.object().namespace().isEmpty()
                    || each.object().hasKind("Namespace")))
        .toList();
  }

  private Stream<PodAttachment> attachmentsIn(List<ManifestSource> sources) {
    return sources.stream().flatMap(each -> PodAttachment.findAllIn(objectsOf(each)).stream());
  }

  private synchronized List<GitOpsDeployer> deployers() {
    if (deployers == null) {
      deployers = all.stream()
          .filter(source -> GitOpsDeployer.KEYWORDS.stream().anyMatch(source::containsText))
          .flatMap(source -> indexDeployers(source).stream())
          .toList();
    }
    return deployers;
  }

  private List<GitOpsDeployer> indexDeployers(ManifestSource source) {
    List<GitOpsDeployer> found = objectsOf(source).stream()
        .flatMap(object -> GitOpsDeployer.findAllIn(object).stream())
        .toList();
    found.forEach(deployer -> deployerDirectories.put(deployer.object(), source.directory()));
    return found;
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

  private SortedMap<String, String> sourceTextsOf(Set<K8sObject> found) {
    SortedMap<String, String> texts = new TreeMap<>();
    for (K8sObject object : found) {
      texts.put(object.file(), files.getOrDefault(object.file(), ""));
    }
    return texts;
  }

  private static boolean isBelow(String directory, String ancestor) {
    return ancestor.isEmpty() || directory.equals(ancestor) || directory.startsWith(ancestor + "/");
  }

  /**
   * Returns the nearest object that resolves a reference, meaning that its file path shares the
   * longest prefix with the bundle's directory. An exact namespace breaks a tie.
   */
  private Optional<K8sObject> findNearestObject(
      ManifestSet set, String namespace, ObjectReference reference) {
    return candidatesFor(reference).stream()
        .filter(object -> K8sObject.mayBeSameNamespace(object.namespace(), namespace)
            && !set.texts().containsKey(object.file()))
        .filter(object -> isTarget(object, reference)
            || produces(SecretSource.findAllIn(object), namespace, reference))
        .max(Comparator.comparingInt(
                (K8sObject object) -> commonPathLength(object.file(), set.directory()))
            .thenComparing(object -> object.namespace().equals(namespace))
            .thenComparing(object -> isTarget(object, reference)));
  }

  private static boolean isTarget(K8sObject object, ObjectReference reference) {
    return object.hasKind(reference.kind()) && object.name().equals(reference.name());
  }

  private static boolean produces(
      List<SecretSource> sources, String namespace, ObjectReference reference) {
    return reference.kind().equals("Secret")
        && sources.stream().anyMatch(source -> source.produces(namespace, reference.name()));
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
   * Returns the objects of any namespace that a reference may mean, and the custom resources that
   * mention the name.
   */
  private List<K8sObject> candidatesFor(ObjectReference reference) {
    return named.computeIfAbsent(
        reference.kind() + "/" + reference.name(),
        key -> all.stream()
            .filter(each -> each.containsText(reference.name()))
            .filter(each ->
                Stream.of(reference.kind(), "Generator", "secretName").anyMatch(each::containsText))
            .limit(MAX_BUNDLES_SEARCHED_PER_NAME)
            .flatMap(each -> objectsOf(each).stream())
            .filter(object -> isTarget(object, reference)
                || OperatorNames.mayCreate(object, "", reference.name()))
            .toList());
  }

  private List<K8sObject> objectsOf(ManifestSource source) {
    return read.computeIfAbsent(source.directory(), directory -> readObjects(source));
  }

  private List<K8sObject> readObjects(ManifestSource source) {
    if (reads.incrementAndGet() > MAX_PARSED_BUNDLES) {
      return List.of();
    }
    ManifestSet set = source.parseAndCache();
    files.putAll(set.texts());
    return set.objects();
  }
}
