package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.kustomize.KustomizeOutcome.BuildEffect;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Applies the transformer fields of a kustomization, in the same order as Kustomize. */
record KustomizeTransformers(Layer layer, KustomizeInputFiles files, K8sObject kustomization) {
  private static final Set<String> KINDS_NEVER_RENAMED =
      Set.of("APIService", "CustomResourceDefinition", "Namespace");
  private static final String TAG_AND_DIGEST = "(:[\\w.{}-]*)?(@sha256:[\\w.{}-]*)?";

  /**
   * Applies the fields.
   *
   * @param deployerPatches the patches that Flux or Argo CD appends to the kustomization's own
   */
  void apply(Optional<YamlMap.Entry> deployerPatches) {
    YamlMap fields = kustomization.node();
    String directory = FileNames.parentDirectory(kustomization.file());
    KustomizePatches patches =
        new KustomizePatches(layer, files, directory, kustomization.hasKind("Component"));
    KustomizeReplacements replacements = new KustomizeReplacements(layer, files, directory);
    applyToEachEntry(patches::apply, "patchesStrategicMerge", "patches");
    deployerPatches.ifPresent(appended -> DeployerPatches.applyTo(layer, appended));
    applyToEachEntry(
        text -> applyNamespace(fields.byName().get("namespace").key(), text), "namespace");
    applyToEachEntry(text -> applyNameAffix("namePrefix", text.textAt(), ""), "namePrefix");
    applyToEachEntry(text -> applyNameAffix("nameSuffix", "", text.textAt()), "nameSuffix");
    applyToEachEntry(this::applyLabels, "labels");
    addLabelsOrAnnotations(
        fields.at("commonLabels"),
        FieldSpecs.of(
            layer, "labels", "templateLabels", "volumeClaimTemplateLabels", "commonLabels"));
    addLabelsOrAnnotations(
        fields.at("commonAnnotations"), FieldSpecs.of(layer, "commonAnnotations"));
    applyToEachEntry(patches::apply, "patchesJson6902");
    applyToEachEntry(this::applyReplicas, "replicas");
    applyToEachEntry(this::applyImageOverride, "images", "imageTags");
    applyToEachEntry(replacements::apply, "replacements");
    applyToEachEntry(path -> applyTransformers(path, directory, patches), "transformers");
    applyToEachEntry(replacements::declareVar, "vars");
  }

  private void applyToEachEntry(Consumer<YamlNode> transformer, String... fields) {
    for (YamlNode entry : KustomizeFiles.itemsOfFields(kustomization.node(), fields)) {
      try {
        if (layer.spendBudgetPerObject(entry, 4)) {
          transformer.accept(entry);
        }
      } catch (IllegalArgumentException e) {
        layer.notes.markUnresolved(layer.resources, entry, "which objects the entry selects");
      }
    }
  }

  private void applyNamespace(YamlScalar key, YamlNode namespace) {
    FieldSpecs specs = FieldSpecs.of(layer, "namespace");
    UnaryOperator<YamlNode> ofDefault = subject -> subject.textAt("name").equals("default")
        ? YamlEdits.setAtPath((YamlMap) subject, key, namespace, "namespace")
        : subject;
    for (BuiltResource resource : layer.resources) {
      resource.saveNameAndNamespace();
      K8sObject object = resource.object();
      if (!BuiltResource.effectiveNamespace(object).isEmpty()) {
        resource.replaceWith(
            YamlEdits.setAtPath(object.node(), key, namespace, "metadata", "namespace"));
      }
      if (object.hasKind("RoleBinding") || object.hasKind("ClusterRoleBinding")) {
        resource.replaceWith(YamlEdits.editAtPath(
            resource.object().node(), list -> YamlEdits.editEach(list, ofDefault), "subjects"));
      }
      specs.editMatchingFields(resource, key, old -> namespace);
    }
  }

  private void applyNameAffix(String field, String prefix, String suffix) {
    FieldSpecs specs = FieldSpecs.of(layer, field);
    for (BuiltResource resource : layer.resources) {
      if (!KINDS_NEVER_RENAMED.contains(resource.object().kind())) {
        resource.saveNameAndNamespace();
        resource.affixes.merge(field, "/" + prefix + suffix, String::concat);
        specs.editMatchingFields(
            resource, null, YamlEdits.textEdit(name -> prefix + name + suffix));
      }
    }
  }

  private void applyLabels(YamlNode entry) {
    boolean isSelecting = entry.textAt("includeSelectors").equals("true");
    boolean isOfTemplates = isSelecting || entry.textAt("includeTemplates").equals("true");
    // Before Kustomize API 0.21.3 added includeVolumeClaimTemplates, includeTemplates also labelled
    // volume claim templates.
    String ofClaims = entry.textAt("includeVolumeClaimTemplates");
    boolean isOfClaims =
        ofClaims.isEmpty() ? isOfTemplates : isSelecting || ofClaims.equals("true");
    addLabelsOrAnnotations(entry.at("pairs"), new FieldSpecs(entry.itemsAt("fields")));
    addLabelsOrAnnotations(
        entry.at("pairs"),
        FieldSpecs.of(
            layer,
            "labels",
            isOfTemplates ? "templateLabels" : "",
            isOfClaims ? "volumeClaimTemplateLabels" : "",
            isSelecting ? "commonLabels" : ""));
  }

  private void addLabelsOrAnnotations(YamlNode pairs, FieldSpecs specs) {
    if (pairs instanceof YamlMap map
        && layer.spendBudgetPerObject(pairs, map.entries().size())) {
      map.entries().stream().findFirst().ifPresent(first -> {
        for (BuiltResource resource : layer.resources) {
          specs.editMatchingFields(resource, first.key(), old -> YamlEdits.mergeMaps(old, pairs));
        }
      });
    }
  }

  private void applyReplicas(YamlNode entry) {
    FieldSpecs specs = FieldSpecs.of(layer, "replicas");
    String name = entry.textAt("name");
    List<BuiltResource> found = layer.findResources(object -> object.name().equals(name)
        && specs.specs().stream().anyMatch(spec -> FieldSpecs.appliesTo(spec, object)));
    if (found.isEmpty()) {
      layer.reportNoMatch(
          BuildEffect.REJECTED,
          entry,
          "the kustomization sets the replicas of %s, but contains no workload with that name"
              .formatted(name),
          "set name to the metadata.name of the workload");
    } else {
      Map<String, YamlMap.Entry> fields = ((YamlMap) entry).byName();
      YamlMap.Entry count = fields.getOrDefault("count", fields.get("name"));
      YamlNode number =
          fields.containsKey("count") ? count.value() : count.key().withPlainText("0");
      found.forEach(resource -> specs.editMatchingFields(resource, count.key(), old -> number));
    }
  }

  /**
   * Applies an {@code images} entry. A new tag or digest replaces both the old tag and the old
   * digest.
   */
  private void applyImageOverride(YamlNode entry) {
    String name = entry.textAt("name");
    Optional<YamlMap.Entry> written = Stream.of("newTag", "digest", "newName", "tagSuffix")
        .filter(field -> !entry.textAt(field).isEmpty())
        .map(((YamlMap) entry).byName()::get)
        .findFirst();
    List<YamlNode> found = new ArrayList<>();
    UnaryOperator<YamlNode> edit = old -> {
      if (!(old instanceof YamlScalar)
          || !KustomizeTarget.matchesRegex(name + TAG_AND_DIGEST, old.textAt())) {
        return old;
      }
      found.add(old);
      return ((YamlScalar) written.orElseThrow().value())
          .withText(applyImageOverride(old.textAt(), entry));
    };
    FieldSpecs specs = FieldSpecs.of(layer, "images");
    for (BuiltResource resource :
        written.isPresent() ? layer.resources : List.<BuiltResource>of()) {
      YamlScalar key = written.get().key();
      if (!resource.object().hasKind("CustomResourceDefinition")) {
        resource.replaceWith(rewriteContainerImages(resource.object().node(), key, edit));
      }
      specs.editMatchingFields(resource, key, edit);
    }
    boolean isShared = kustomization.hasKind("Component");
    if (written.isPresent() && found.isEmpty() && name.contains("kafka") && !isShared) {
      layer.reportNoMatch(
          BuildEffect.IGNORED,
          entry,
          "the kustomization changes the image %s, but no container uses that image"
              .formatted(name),
          "write the image name exactly as in the container, including its registry");
    }
  }

  private static String applyImageOverride(String old, YamlNode entry) {
    int at = (old + "@").indexOf('@');
    int colon = old.indexOf(':', old.lastIndexOf('/', at) + 1);
    int end = colon < 0 ? at : Math.min(colon, at);
    String tag = entry.textAt("newTag");
    String digest = entry.textAt("digest");
    String suffix = entry.textAt("tagSuffix");
    String version = tag.isEmpty() && digest.isEmpty()
        ? suffix.isEmpty() ? old.substring(end) : old.substring(end, at) + suffix
        : (tag.isEmpty() ? "" : ":" + tag) + (digest.isEmpty() ? "" : "@" + digest);
    String name = entry.textAt("newName");
    return (name.isEmpty() ? old.substring(0, end) : name) + version;
  }

  /** Rewrites the images of all containers, at any nesting depth. */
  private static YamlNode rewriteContainerImages(
      YamlNode node, YamlScalar key, UnaryOperator<YamlNode> edit) {
    if (node instanceof YamlScalar) {
      return node;
    }
    YamlNode changed = YamlEdits.editEach(node, value -> rewriteContainerImages(value, key, edit));
    UnaryOperator<YamlNode> ofContainer =
        one -> one instanceof YamlMap map && map.at("image") != null
            ? map.withEntry(key.withText("image"), edit.apply(map.at("image")))
            : one;
    for (String field : List.of("containers", "initContainers")) {
      changed = YamlEdits.editAtPath(changed, list -> YamlEdits.editEach(list, ofContainer), field);
    }
    return changed;
  }

  /**
   * Applies the built-in label, annotation and patch transformers. Other transformers are recorded
   * as unresolved.
   */
  private void applyTransformers(YamlNode path, String directory, KustomizePatches patches) {
    boolean isInline = KustomizeFiles.isInline(path);
    List<YamlNode> all = isInline || FileNames.isManifest(path.textAt())
        ? files.documents(layer, directory, path, isInline)
        : List.of();
    if (all.stream().allMatch(each -> each.textAt("apiVersion").equals("builtin"))) {
      all = new KustomizationSchema(layer.notes, false).validateDocuments("transformer", all);
      all.stream()
          .filter(each -> each.textAt("metadata", "name").isEmpty())
          .forEach(each -> layer.notes.recordBuildError(
              each, "the transformer has no name", "add metadata.name"));
    }
    for (YamlNode each : all.isEmpty() ? List.of(path) : all) {
      FieldSpecs specs = new FieldSpecs(each.itemsAt("fieldSpecs"));
      switch (each.at("path") == null ? each.textAt("kind") : "") {
        case "LabelTransformer" -> addLabelsOrAnnotations(each.at("labels"), specs);
        case "AnnotationsTransformer" -> addLabelsOrAnnotations(each.at("annotations"), specs);
        case "PatchTransformer" -> patches.apply(each);
        default -> {
          layer.notes.markUnresolved(
              layer.resources, path, "what the kustomization changes with transformers");
          layer.isIncomplete = true;
        }
      }
    }
  }
}
