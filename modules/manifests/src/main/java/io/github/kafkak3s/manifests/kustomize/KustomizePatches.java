package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.JsonPatch;
import io.github.kafkak3s.core.yaml.JsonPointer;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.kustomize.KustomizeOutcome.BuildEffect;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Applies the strategic merge patches and JSON patches of a kustomization.
 *
 * @param isComponent whether the kustomization is a component, whose patch targets may be absent
 *     from a build
 */
record KustomizePatches(
    Layer layer, KustomizeInputFiles files, String directory, boolean isComponent) {
  private static final String IDENTIFY_TARGET_HELP =
      "copy apiVersion, kind, name and namespace from the file that defines the object to patch";
  private static final String JSON_VALUE = "\"(?:[^\"\\\\]++|\\\\.)*+\"?|true|false|null";
  private static final String INVALID_JSON_SYNTAX =
      "(?s).*(?:[^-+.\\deE\\s\\[\\]{}:,]|,\\s*+[\\]}]).*";

  /**
   * Applies an entry of {@code patches}, {@code patchesJson6902} or {@code patchesStrategicMerge}.
   */
  void apply(YamlNode entry) {
    YamlNode text = entry instanceof YamlScalar ? entry : entry.at("patch");
    YamlNode path = entry.at("path");
    if (text instanceof YamlScalar == path instanceof YamlScalar) {
      layer.notes.recordBuildError(
          entry,
          "a patch needs exactly one of the fields path and patch",
          "set either path or patch");
      return;
    }
    boolean hasTarget = entry.at("target") != null;
    if (isJson6902(entry) && hasTarget && entry.textAt("target", "name").isEmpty()) {
      String help = "add a name to the target, or move the entry to the patches field";
      layer.notes.recordBuildError(entry, "a target of patchesJson6902 has no name", help);
      return;
    }
    if (!layer.spendBudgetPerObject(entry, 4)) {
      return;
    }
    boolean isInline = path == null && (text != entry || KustomizeFiles.isInline(text));
    List<YamlNode> parts = files.documents(layer, directory, path == null ? text : path, isInline);
    if (text != entry) {
      rejectEmptyOrMalformedPatch(
          entry, path == null ? text.textAt() : files.text(directory, path));
    }
    if (hasTarget && parts.size() > 1 && parts.get(0) instanceof YamlMap) {
      layer.notes.recordBuildError(
          entry,
          "a patch with a target contains several YAML documents",
          "list each document as a separate patch");
      return;
    }
    for (YamlNode part : parts) {
      if (text != entry
          && part.textAt("$patch").equals("delete")
          && part != parts.get(parts.size() - 1)) {
        layer.notes.recordProblem(
            BuildEffect.REJECTED_BY_RELEASE,
            part,
            "the patch has another document after $patch: delete",
            "list each YAML document as a separate patch");
      }
      if (part instanceof YamlMap && isJson6902(entry)) {
        layer.notes.recordBuildError(
            entry, "the patch is not a JSON patch", "move the entry to patches:");
      } else if (part instanceof YamlList && part != parts.get(0)) {
        layer.notes.recordProblem(
            BuildEffect.IGNORED, part, "the JSON patch continues after ---", "remove the ---");
      } else if (part instanceof YamlList operations
          && hasTarget
          && !operations.items().isEmpty()) {
        findPatchTargets(entry).forEach(resource -> applyJsonPatch(resource, operations, entry));
      } else if (part instanceof YamlList) {
        layer.notes.recordBuildError(
            entry,
            "the JSON patch has no target or no operation",
            "add the missing target or operations");
      } else if (part.textAt("kind").endsWith("List")) {
        layer.notes.markUnresolved(layer.resources, entry, "a list of patches");
      } else if (part.textAt("kind").isEmpty()
          || part.textAt("metadata", "name").isEmpty()) {
        layer.notes.recordBuildError(
            part, "the patch has no kind or no metadata.name", IDENTIFY_TARGET_HELP);
      } else {
        K8sObject patch = new K8sObject((YamlMap) part);
        (hasTarget ? findPatchTargets(entry) : findObjectsNamedByPatch(patch))
            .forEach(each -> applyStrategicMergePatch(each, patch, entry));
      }
    }
  }

  private void rejectEmptyOrMalformedPatch(YamlNode entry, String text) {
    if (!text.isBlank() && text.lines().allMatch(line -> line.matches("\\s*+(#.*|---)?"))) {
      layer.notes.recordProblem(
          BuildEffect.REJECTED_BY_RELEASE, entry, "the patch is empty", "remove the entry");
    } else if (text.startsWith("[")
        && text.replaceAll(JSON_VALUE, "0").matches(INVALID_JSON_SYNTAX)) {
      String help = "put all strings in double quotes, and remove comments and trailing commas";
      layer.notes.recordBuildError(entry, "the patch begins with [, but is not JSON", help);
    }
  }

  private static boolean isJson6902(YamlNode entry) {
    return entry.pointer().startsWith("/patchesJ");
  }

  private List<BuiltResource> findObjectsNamedByPatch(K8sObject patch) {
    List<String> id = BuiltResource.resourceId(patch);
    List<BuiltResource> found =
        layer.findResources(object -> BuiltResource.resourceId(object).equals(id));
    String namespace = patch.namespace();
    String what = "the patch is for %s %s, which the kustomization "
        .formatted(
            patch.quotedName(),
            namespace.isEmpty()
                ? "without namespace"
                : "in the namespace " + Texts.quote(namespace));
    if (found.isEmpty()) {
      layer.notes.unmatchedPatches.add(patch);
      layer.reportNoMatch(
          BuildEffect.REJECTED, patch.node(), what + "does not contain", IDENTIFY_TARGET_HELP);
    } else if (found.size() > 1) {
      layer.notes.recordBuildError(
          patch.node(),
          what + "contains several times",
          "add a target that selects exactly one object");
    }
    return found;
  }

  private List<BuiltResource> findPatchTargets(YamlNode entry) {
    KustomizeTarget target = new KustomizeTarget(entry.at("target"));
    if (entry.textAt("target", "name").startsWith("*")) {
      layer.notes.recordBuildError(
          entry,
          "the target's name is not a valid regular expression",
          "write .* instead of * to match any text");
    }
    List<BuiltResource> selected =
        layer.resources.stream().filter(target::matchesPatchTarget).toList();
    if (selected.isEmpty() && !isComponent) {
      layer.reportNoMatch(
          BuildEffect.IGNORED,
          target.target(),
          "the target of the patch selects no object. The target is " + target,
          "correct the target, or remove the patch");
    }
    return selected;
  }

  private void applyJsonPatch(BuiltResource resource, YamlList operations, YamlNode entry) {
    if (!isJson6902(entry)) {
      resource.saveNameAndNamespace();
    }
    YamlMap node = resource.object().node();
    // Kustomize stores the previous names of an object in annotations, so a patch can rely on the
    // annotations map even if the source file has none.
    boolean isMade = !resource.before.isEmpty()
        && YamlEdits.isNull(node.at("metadata", "annotations"))
        && operations.items().stream()
            .anyMatch(each -> each.textAt("path").startsWith("/metadata/annotations"));
    YamlNode result = YamlEdits.setAtPath(
        node,
        operations.emptyText(),
        isMade ? operations.emptyMap() : null,
        "metadata",
        "annotations");
    for (YamlNode operation : operations.items()) {
      try {
        // A copy or move operation can duplicate any part of the object, so subtract the size of
        // the whole object from the work budget.
        YamlNode touched = operation.at("from") == null ? operation : result;
        if (!layer.notes.spendBudget(touched.scalarsAt().size())) {
          layer.notes.markUnresolved(List.of(resource), operations, "this many patches");
          return;
        }
        result = JsonPatch.apply(result, toStrictOperation(operation, result));
      } catch (JsonPatch.Failure e) {
        if (resource.gap == null && !resource.isUnknown) {
          // If a JSON patch "test" operation fails, omit the reason from the message, because the
          // reason contains the compared values.
          layer.notes.recordBuildError(
              operation,
              "the patch of %s fails: %s"
                  .formatted(
                      resource.object().quotedName(),
                      operation.textAt("op").equals("test")
                          ? "its test operation does not match"
                          : e.getMessage()),
              "correct the operation. To see the object before the patch, run kubectl kustomize on the base");
        }
        resource.gap =
            new UnresolvedConstruct(operation.location(), "a patch of the kustomization");
        return;
      }
      if (!(result instanceof YamlMap)) {
        layer.notes.markUnresolved(List.of(resource), operation, "a patch of the whole object");
        return;
      }
    }
    resource.replaceWith(result);
    resource.keepsOriginalQuotes = false;
  }

  /**
   * Converts a JSON patch operation to its strict RFC 6902 equivalent. Kustomize is more lenient
   * than the RFC: it allows replacing a missing key, ignores path text before the first slash,
   * treats a missing value as null and {@code yes} as true, and counts negative indexes from the
   * end.
   */
  private static YamlNode toStrictOperation(YamlNode operation, YamlNode object) {
    String written = operation.textAt("path");
    String path = written.substring(Math.max(written.indexOf('/'), 0));
    int last = path.lastIndexOf('/') + 1;
    YamlNode parent = JsonPointer.parse(path)
        .filter(pointer -> !pointer.isRoot())
        .map(pointer -> object.at(pointer.parent().tokens().toArray(String[]::new)))
        .orElse(null);
    String end = parent instanceof YamlList list && path.substring(last).matches("-\\d{1,6}")
        ? Integer.toString(list.items().size()
            + Integer.parseInt(path.substring(last))
            + (operation.textAt("op").equals("add") ? 1 : 0))
        : path.substring(last);
    YamlNode whole = operation instanceof YamlMap map && map.at("value") == null
        ? map.withEntry(map.emptyText().withText("value"), map.emptyText().withPlainText(""))
        : YamlEdits.editLegacyBooleans(
            operation,
            word -> word.emptyText().withPlainText("" + word.textAt().matches("(?i)y|yes|on")));
    return YamlEdits.editAtPath(
        YamlEdits.editAtPath(
            whole, YamlEdits.textEdit(old -> path.substring(0, last) + end), "path"),
        YamlEdits.textEdit(op -> op.equals("replace") && parent instanceof YamlMap ? "add" : op),
        "op");
  }

  /**
   * Applies a strategic merge patch. Kind and name are kept unless the patch options allow changing
   * them.
   */
  private void applyStrategicMergePatch(BuiltResource resource, K8sObject patch, YamlNode entry) {
    if (!layer.notes.spendBudget(patch.node().scalarsAt().size())) {
      layer.notes.markUnresolved(List.of(resource), entry, "this many patches");
      return;
    }
    K8sObject old = resource.object();
    YamlMap merged =
        new StrategicMerge(resource, layer.notes).apply(patch.node().without("apiVersion"));
    if (merged == null) {
      layer.resources.remove(resource);
      return;
    }
    if (entry.at("options") != null) {
      resource.saveNameAndNamespace();
    }
    merged = restoreOriginalEntry(merged, old.node(), "apiVersion");
    if (!entry.textAt("options", "allowKindChange").equals("true")) {
      merged = restoreOriginalEntry(merged, old.node(), "kind");
    }
    boolean isRenamed = entry.textAt("options", "allowNameChange").equals("true");
    YamlNode named = old.node().at("metadata");
    resource.replaceWith(YamlEdits.editAtPath(
        merged,
        metadata -> restoreOriginalEntry(
            isRenamed ? metadata : restoreOriginalEntry(metadata, named, "name"),
            named,
            "namespace"),
        "metadata"));
  }

  /**
   * Restores one key of {@code map} from {@code old}, or removes the key if {@code old} lacks it.
   */
  private static YamlMap restoreOriginalEntry(YamlNode map, YamlNode old, String key) {
    Map<String, YamlMap.Entry> entries = new LinkedHashMap<>(((YamlMap) map).byName());
    entries.compute(
        key, (name, now) -> old instanceof YamlMap was ? was.byName().get(name) : null);
    return ((YamlMap) map).withEntries(entries);
  }
}
