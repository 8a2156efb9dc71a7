package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.core.yaml.ScalarTypes;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.kustomize.KustomizeOutcome.BuildEffect;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Evaluates kustomizations in the same order as {@code kubectl kustomize}: resources, generators,
 * components and transformers, then name hashes, references and variables. An unsupported construct
 * leaves objects unchanged and is recorded as unresolved. Not thread-safe.
 */
public final class KustomizeBuild {
  private static final int MAX_DEPTH = 100;
  private static final int COST_PER_KUSTOMIZATION = 20;
  private static final String LOCAL_CONFIG_ANNOTATION = "config.kubernetes.io/local-config";

  private final KustomizeSources sources;
  private final Optional<YamlMap.Entry> deployerPatches;
  private final Map<String, List<K8sObject>> objects;
  private final KustomizeInputFiles files;
  private final Map<String, K8sObject> kustomizations = new TreeMap<>();
  private final Set<K8sObject> open = new HashSet<>();
  private final Set<K8sObject> built = new HashSet<>();
  private final Set<K8sObject> taken = new HashSet<>();
  private final BuildDiagnostics notes;

  /**
   * The result of a Kustomize build.
   *
   * @param objects the objects as they would be applied, in file and line order
   * @param outcome the changed objects and the constructs that could not be evaluated
   */
  public record Result(List<K8sObject> objects, KustomizeOutcome outcome) {}

  KustomizeBuild(KustomizeSources sources, Optional<YamlMap.Entry> deployerPatches) {
    this.sources = sources;
    this.deployerPatches = deployerPatches;
    this.objects = sources.objects();
    this.files = sources.files();
    // Limit the size of the output to a few times the input, so that a hostile file cannot exhaust
    // memory.
    long size = files.texts().values().stream().mapToLong(String::length).sum()
        + files.generatorInputs().values().stream()
            .mapToLong(bytes -> bytes.length)
            .sum();
    this.notes = new BuildDiagnostics(4 * size + 100_000);
    for (K8sObject each : sources.kustomizations()) {
      K8sObject other = kustomizations.get(directory(each));
      boolean isRead = FileNames.isKustomization(each.file());
      if (other == null || isRead && !FileNames.isKustomization(other.file())) {
        kustomizations.put(directory(each), each);
      } else if (isRead && !other.file().equals(each.file())) {
        notes.recordProblem(
            BuildEffect.INVALID,
            each.node(),
            "the directory has two kustomization files",
            "remove one of the two files");
      }
    }
    kustomizations.replaceAll((name, each) ->
        each.withYaml(new KustomizationSchema(notes, true).validateKustomization(each.node())));
  }

  private static String directory(K8sObject kustomization) {
    return FileNames.parentDirectory(kustomization.file());
  }

  /** Builds every root kustomization, starting with the one in the directory of the sources. */
  Result build() {
    String directory = sources.directory();
    Set<String> includedPaths = sources.includedPaths();
    List<K8sObject> roots = new ArrayList<>(kustomizations.values());
    // Sort included kustomizations last, so that they are built as roots only if they form a cycle
    // and no other root has built them.
    roots.sort(Comparator.comparing((K8sObject root) -> includedPaths.contains(directory(root)))
        .thenComparing(root -> !directory(root).equals(directory)));
    List<BuiltResource> resources = new ArrayList<>();
    for (K8sObject root : roots) {
      if (!built.contains(root)) {
        Set<K8sObject> before = Set.copyOf(taken);
        Layer layer = new Layer(notes);
        layer.isIncomplete = root.hasKind("Component");
        evaluateKustomization(root, layer);
        finalizeResources(layer);
        layer.resources.removeIf(each -> before.contains(each.object().beforeKustomize()));
        resources.addAll(layer.resources);
      }
    }
    List<K8sObject> unlisted = new ArrayList<>();
    objects.values().forEach(unlisted::addAll);
    unlisted.removeAll(taken);
    // Some listed objects were not reached if the build exceeded its work budget, so add them
    // unchanged.
    unlisted.removeIf(
        each -> includedPaths.contains(each.file()) && resources.add(new BuiltResource(each)));
    return buildResult(resources, unlisted, notes);
  }

  static Result buildResult(
      List<BuiltResource> resources, List<K8sObject> unlisted, BuildDiagnostics notes) {
    resources.sort(
        Comparator.comparing(resource -> resource.object().beforeKustomize().location()));
    List<K8sObject> all = new ArrayList<>();
    List<K8sObject> unknown = new ArrayList<>();
    Set<K8sObject> changed = new HashSet<>();
    Map<K8sObject, UnresolvedConstruct> unfollowed = new HashMap<>();
    for (BuiltResource resource : resources) {
      K8sObject object = resource.object();
      (resource.isUnknown ? unknown : all).add(object);
      if (object != object.beforeKustomize() || FileNames.isKustomization(object.file())) {
        changed.add(object);
      }
      if (resource.gap != null) {
        unfollowed.put(object, resource.gap);
      }
    }
    return new Result(
        all,
        new KustomizeOutcome(
            changed,
            unfollowed,
            List.copyOf(notes.unresolved),
            notes.external,
            unknown,
            unlisted,
            notes.unmatchedPatches,
            List.copyOf(notes.problems)));
  }

  private void evaluateKustomization(K8sObject kustomization, Layer layer) {
    built.add(kustomization);
    open.add(kustomization);
    YamlMap fields = kustomization.node();
    String directory = directory(kustomization);
    for (YamlNode path : KustomizeFiles.itemsOfFields(fields, "resources", "bases")) {
      includeResource(directory, (YamlScalar) path, false, layer);
    }
    rejectDuplicates(layer);
    Optional<YamlMap.Entry> appended = deployerPatches.filter(
        patches -> open.size() == 1 && directory.equals(sources.directory()));
    if (appended.isPresent() || !KustomizationSchema.onlyListsResources(fields)) {
      for (YamlNode path : fields.itemsAt("configurations")) {
        new KustomizationSchema(notes, true)
            .validateDocuments("configuration", files.documents(layer, directory, path, false))
            .forEach(each -> addTransformerConfiguration(each, layer));
      }
      runGenerators(fields, directory, layer);
      fields
          .itemsAt("components")
          .forEach(path -> includeResource(directory, (YamlScalar) path, true, layer));
      new KustomizeTransformers(layer, files, kustomization).apply(appended);
      markUnsupportedFields(fields, directory, layer);
    }
    open.remove(kustomization);
  }

  private void includeResource(
      String directory, YamlScalar path, boolean isComponent, Layer layer) {
    String name = FileNames.resolve(directory, path.text());
    K8sObject other = kustomizations.get(name);
    String lists = "the kustomization lists " + Texts.shortenForDisplay(path.text());
    if (KustomizeFiles.isRemote(path.text())) {
      layer.addExternalSource(
          path,
          KustomizeInputFiles.describeUnavailablePath(path),
          new KustomizeOutcome.ExternalSource(path.text(), ""));
    } else if (other == null
        && !isComponent
        && (FileNames.isManifest(name) || objects.containsKey(name))) {
      files.findFile(layer, directory, path, false);
      if (!objects.containsKey(name) && files.gitIgnoredFiles().contains(name)) {
        layer.addExternalSource(
            path,
            KustomizeInputFiles.describeUnavailablePath(path),
            new KustomizeOutcome.ExternalSource(
                path.text(), name.contains("secret") ? "Secret" : ""));
      }
      layer.isIncomplete |= files.documents().getOrDefault(name, List.of()).isEmpty();
      for (K8sObject object : objects.getOrDefault(name, List.of())) {
        if (notes.spendBudget(1)) {
          taken.add(object);
          layer.resources.add(new BuiltResource(object));
        }
      }
    } else if (open.contains(other)) {
      notes.recordBuildError(path, lists + ", which creates a cycle", "remove the line");
      layer.isIncomplete = true;
    } else if (open.stream().anyMatch(each -> FileNames.isSameOrAncestor(name, directory(each)))) {
      notes.recordBuildError(
          path,
          lists + ", which contains the overlay itself. Kustomize rejects this as a cycle",
          "move the base to a directory of its own, such as base, and list that directory");
      layer.isIncomplete = true;
    } else if (other == null) {
      notes.recordBuildError(
          path,
          lists + ", which is not a directory with a kustomization.yaml",
          "add the directory, or remove the line");
      layer.isIncomplete = true;
    } else if (open.size() >= MAX_DEPTH || !notes.spendBudget(COST_PER_KUSTOMIZATION)) {
      // Stop here to prevent exponential growth. For example, ten levels that each include the next
      // level twice would produce 1,024 copies.
      layer.addExternalSource(
          path, "this many nested kustomizations", new KustomizeOutcome.ExternalSource("", ""));
    } else {
      if (other.hasKind("Component") != isComponent) {
        notes.recordBuildError(
            path,
            lists
                + (isComponent
                    ? " under components, but it is not a Component"
                    : " under resources, but it is a Component"),
            "move the entry to " + (isComponent ? "resources:" : "components:"));
      }
      Layer own = other.hasKind("Component") ? layer : new Layer(notes);
      evaluateKustomization(other, own);
      if (own != layer) {
        layer.addAll(own);
      }
    }
  }

  /**
   * Adds a transformer configuration to the layer. If the configuration declares a built-in
   * metadata field again for one kind, Kustomize may stop changing that field in other kinds, so
   * the objects are marked as unresolved.
   */
  private void addTransformerConfiguration(YamlNode configuration, Layer layer) {
    layer.configurations.add(configuration);
    for (YamlNode spec : KustomizeFiles.itemsOfFields(
        configuration, "namePrefix", "nameSuffix", "commonLabels", "commonAnnotations")) {
      if (spec.at("kind") != null && spec.textAt("path").matches("metadata/\\w+")) {
        notes.markUnresolved(
            layer.resources, spec, "which kinds the configuration leaves unchanged");
      }
    }
  }

  /**
   * Reports objects that the kustomization includes twice. Distinct objects that already have the
   * same ID in their source files are left to rule KK1005.
   */
  private void rejectDuplicates(Layer layer) {
    Map<List<String>, K8sObject> first = new HashMap<>();
    layer.resources.removeIf(resource -> {
      K8sObject object = resource.object();
      if (resource.gap != null) {
        // The unsupported construct may have renamed the object.
        return false;
      }
      K8sObject other = first.putIfAbsent(BuiltResource.resourceId(object), object);
      boolean isSame = other != null && other.beforeKustomize() == object.beforeKustomize();
      if (isSame || other != null && (resource.isHashed || !other.id().equals(object.id()))) {
        notes.recordBuildError(
            object.node(),
            "the kustomization contains %s twice".formatted(object.quotedName()),
            isSame
                ? "list the object's file or base only once"
                : "remove or rename one of the two objects");
      }
      return isSame;
    });
  }

  private void runGenerators(YamlMap fields, String directory, Layer layer) {
    for (String field : List.of("configMapGenerator", "secretGenerator")) {
      for (YamlNode entry : fields.itemsAt(field)) {
        if (entry.textAt("name").isEmpty()) {
          notes.recordBuildError(
              fields.byName().get(field).key(),
              "a generator has no name",
              "add a name field to the generator");
        } else if (layer.spendBudgetPerObject(entry, 1)) {
          new KustomizeGenerator(layer, files, (YamlMap) entry, field.startsWith("secret"))
              .generateObject(fields);
        }
      }
    }
    for (YamlNode chart :
        KustomizeFiles.itemsOfFields(fields, "helmCharts", "helmChartInflationGenerator")) {
      String name = chart.textAt("name") + chart.textAt("chartName");
      layer.addExternalSource(
          chart,
          "the output of the chart " + Texts.quote(name),
          new KustomizeOutcome.ExternalSource(name, ""));
    }
    for (YamlNode path : fields.itemsAt("generators")) {
      boolean isOfSecrets = FileNames.isManifest(path.textAt())
          && files.documents(layer, directory, path, false).stream()
              .allMatch(plugin -> plugin.textAt("kind").matches("ksops|.*Secret.*"));
      layer.addExternalSource(
          path,
          "the output of a Kustomize plugin",
          new KustomizeOutcome.ExternalSource("", isOfSecrets ? "Secret" : ""));
    }
  }

  /**
   * Records {@code crds}, {@code openapi} and {@code buildMetadata} as unresolved. The first two
   * change how Kustomize transforms custom resources; the last only adds metadata.
   */
  private void markUnsupportedFields(YamlMap fields, String directory, Layer layer) {
    fields.itemsAt("crds").forEach(path -> files.documents(layer, directory, path, false));
    for (String field : List.of("crds", "openapi", "buildMetadata")) {
      fields
          .get(field)
          .ifPresent(value -> notes.markUnresolved(
              layer.findResources(
                  object -> !ApiGroups.isBuiltIn(object.group()) && !field.equals("buildMetadata")),
              value,
              "what the kustomization changes with " + field));
    }
  }

  private void finalizeResources(Layer layer) {
    rejectDuplicates(layer);
    UnaryOperator<YamlNode> quoted = value ->
        value instanceof YamlScalar text && ScalarTypes.implicitType(text).isPresent()
            ? text.withText(text.text())
            : value;
    for (BuiltResource resource : layer.resources) {
      if (resource.isHashed && !resource.isUnknown) {
        KustomizeGenerator.appendHashSuffix(resource);
      }
      for (YamlNode subject : resource.object().hasKind("RoleBinding")
          ? resource.object().node().itemsAt("subjects")
          : List.<YamlNode>of()) {
        if (subject.at("namespace") instanceof YamlScalar namespace && namespace.isNull()) {
          notes.recordBuildError(
              subject,
              "the namespace of this subject is empty",
              "set the namespace, or remove the line");
        }
      }
      // Kustomize parses YAML 1.2, so yes and off are strings and are quoted in the output.
      resource.replaceWith(YamlEdits.editLegacyBooleans(resource.object().node(), quoted));
      // Kustomize rewrites every top-level annotation as a string.
      resource.replaceWith(YamlEdits.editAtPath(
          resource.object().node(),
          map -> YamlEdits.editEach(map, quoted),
          "metadata",
          "annotations"));
    }
    new NameReferenceUpdater(layer).updateReferences();
    if (!layer.vars.isEmpty()) {
      KustomizeReplacements.expandVars(layer);
    }
    layer.resources.removeIf(resource -> !resource
        .object()
        .annotations()
        .getOrDefault(LOCAL_CONFIG_ANNOTATION, "false")
        .equals("false"));
  }
}
