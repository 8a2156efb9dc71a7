package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.core.yaml.ScalarTypes;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies a strategic merge patch as Kustomize does. Maps are merged and lists are replaced. In
 * built-in kinds, lists with an {@code x-kubernetes-patch-merge-key} are merged by that key, with
 * the patch's items first.
 */
record StrategicMerge(BuiltResource resource, BuildDiagnostics notes) {
  private static final String PATCH_DIRECTIVE_KEY = "$patch";
  private static final String MERGE_BY_VALUE = ".";
  private static final Map<String, String> MERGE_KEYS = Map.ofEntries(
      Map.entry("containers", "name"),
      Map.entry("env", "name"),
      Map.entry("ephemeralContainers", "name"),
      Map.entry("finalizers", MERGE_BY_VALUE),
      Map.entry("hostAliases", "ip"),
      Map.entry("imagePullSecrets", "name"),
      Map.entry("initContainers", "name"),
      Map.entry("ownerReferences", "uid"),
      Map.entry("secrets", "name"),
      Map.entry("topologySpreadConstraints", "topologyKey"),
      Map.entry("volumeDevices", "devicePath"),
      Map.entry("volumeMounts", "mountPath"),
      Map.entry("volumes", "name"),
      Map.entry("webhooks", "name"));

  /** Returns the patched object, or null if the patch deletes it. */
  YamlMap apply(YamlMap patch) {
    return (YamlMap) mergeValues("", removeDuplicateItems("", resource.object().node()), patch);
  }

  /**
   * Keeps only the last of any list items with the same merge key, even in lists that the patch
   * does not touch.
   */
  private YamlNode removeDuplicateItems(String field, YamlNode node) {
    if (node instanceof YamlMap map) {
      YamlMap changed = map;
      for (YamlMap.Entry entry : map.entries()) {
        changed = changed.withEntry(entry.key(), removeDuplicateItems(entry.name(), entry.value()));
      }
      return changed;
    }
    String key = node instanceof YamlList ? mergeKeyOf(field) : "";
    if (key.isEmpty() || !requireMergeKeys(field, key, node.itemsAt())) {
      return node;
    }
    Map<String, YamlNode> items = new LinkedHashMap<>();
    node.itemsAt()
        .forEach(item -> items.put(
            mergeKeyValue(item, key) + secondaryKey(item), removeDuplicateItems("", item)));
    return ((YamlList) node).withItems(List.copyOf(items.values()));
  }

  /**
   * Returns whether all list items have the merge key. If not, marks the object as unresolved,
   * because Kustomize may then fail, drop the item or drop the whole list.
   */
  private boolean requireMergeKeys(String field, String key, List<YamlNode> items) {
    List<YamlNode> without =
        items.stream().filter(item -> mergeKeyValue(item, key).isEmpty()).toList();
    for (YamlNode item : without) {
      notes.markUnresolved(
          List.of(resource), item, "a merge of " + field + " with an item without " + key);
    }
    return without.isEmpty();
  }

  private static String mergeKeyValue(YamlNode item, String key) {
    return key.equals(MERGE_BY_VALUE) ? item.textAt() : item.textAt(key);
  }

  /**
   * Returns the secondary merge key of a list item: {@code protocol} for a port, or
   * {@code whenUnsatisfiable} for a topology spread constraint.
   */
  private static String secondaryKey(YamlNode item) {
    return item.textAt("protocol") + item.textAt("whenUnsatisfiable");
  }

  private YamlNode mergeValues(String field, YamlNode base, YamlNode patch) {
    if (!YamlEdits.isNull(base) && base.getClass() != patch.getClass()) {
      String what = "%s of the patch must be %s, as in the object"
          .formatted(Texts.shortenForDisplay(field), base.describeKind());
      if (resource.gap == null) {
        notes.recordBuildError(patch, what, "write the value as " + base.describeKind());
      }
      return base;
    }
    if (patch.textAt(PATCH_DIRECTIVE_KEY).equals("delete")) {
      return null;
    }
    if (patch instanceof YamlMap map) {
      return mergeMaps(base instanceof YamlMap old && !hasReplaceDirective(map) ? old : null, map);
    }
    if (patch instanceof YamlList list && !mergeKeyOf(field).isEmpty()) {
      List<YamlNode> items = new ArrayList<>(list.items());
      // A list item that contains only "$patch: replace" means that the patch replaces the whole
      // list.
      boolean isReplaced = items.removeIf(item ->
          item instanceof YamlMap map && map.entries().size() == 1 && hasReplaceDirective(map));
      List<YamlNode> old =
          base instanceof YamlList there && !isReplaced ? there.items() : List.of();
      if (!requireMergeKeys(field, mergeKeyOf(field), items) && !old.isEmpty()) {
        return base;
      }
      return (old.isEmpty() ? list : (YamlList) base)
          .withItems(mergeListsByKey(mergeKeyOf(field), old, items));
    }
    // Kustomize keeps the quoting of the old value, so patching "3" with 1 produces the string "1".
    boolean isQuoted = base instanceof YamlScalar old
        && !old.isPlain()
        && (resource.keepsOriginalQuotes
            || ScalarTypes.implicitType(old.withPlainText(old.text())).isPresent());
    return isQuoted && patch instanceof YamlScalar value && value.isPlain()
        ? value.withText(value.text())
        : patch;
  }

  private static boolean hasReplaceDirective(YamlMap map) {
    return map.textAt(PATCH_DIRECTIVE_KEY).equals("replace");
  }

  /** Merges two maps. A null value in the patch removes the key. */
  private YamlMap mergeMaps(YamlMap base, YamlMap patch) {
    Map<String, YamlMap.Entry> entries =
        new LinkedHashMap<>(base == null ? Map.of() : base.byName());
    for (YamlMap.Entry entry : patch.entries()) {
      String name = entry.name();
      YamlMap.Entry old = entries.get(name);
      YamlNode value = YamlEdits.isNull(entry.value())
          ? null
          : mergeValues(name, old == null ? null : old.value(), entry.value());
      if (value == null || name.equals(PATCH_DIRECTIVE_KEY)) {
        entries.remove(name);
      } else {
        // A merged value keeps its source location in the base object. A replaced value gets the
        // source location of the patch.
        boolean isJoined = old != null && value.location().equals(old.value().location());
        entries.put(
            name,
            new YamlMap.Entry(isJoined ? old.key() : entry.key(), value).asReplacementFor(old));
      }
    }
    return (base == null ? patch : base).withEntries(entries);
  }

  /**
   * Merges two lists by key. If any item has a secondary key, existing items keep their order.
   * Kustomize drops a patch item if only one of the two matching items sets the secondary key.
   */
  private List<YamlNode> mergeListsByKey(String key, List<YamlNode> base, List<YamlNode> patch) {
    boolean isInPlace = Stream.concat(base.stream(), patch.stream())
        .anyMatch(item -> !secondaryKey(item).isEmpty());
    Map<String, YamlNode> old = new LinkedHashMap<>();
    base.forEach(item -> old.put(mergeKeyValue(item, key) + secondaryKey(item), item));
    Set<String> seconds = new HashSet<>();
    base.forEach(
        item -> seconds.add(mergeKeyValue(item, key) + "/" + secondaryKey(item).isEmpty()));
    Map<String, YamlNode> merged = new LinkedHashMap<>();
    for (YamlNode item : patch) {
      String id = mergeKeyValue(item, key) + secondaryKey(item);
      boolean isOld = old.containsKey(id);
      if (isOld && item instanceof YamlMap map && hasReplaceDirective(map)) {
        notes.recordProblem(
            KustomizeOutcome.BuildEffect.IGNORED,
            item,
            "$patch: replace does not replace an item of a list",
            "remove $patch: replace, and set the unwanted fields to null");
        (isInPlace ? old : merged).put(id, old.get(id));
      } else if (isOld
          || !seconds.contains(
              mergeKeyValue(item, key) + "/" + !secondaryKey(item).isEmpty())) {
        YamlNode value = mergeValues("", isInPlace ? old.get(id) : old.remove(id), item);
        boolean isOfPatch = value instanceof YamlMap map
            && map.entries().stream().allMatch(entry -> comesFromPatch(entry, (YamlMap) item));
        (isOld && isInPlace ? old : merged)
            .put(id, isOfPatch ? ((YamlMap) item).withEntries(((YamlMap) value).byName()) : value);
      }
    }
    merged.putAll(old);
    return merged.values().stream().filter(Objects::nonNull).toList();
  }

  private static boolean comesFromPatch(YamlMap.Entry entry, YamlMap patch) {
    YamlMap.Entry written = patch.byName().get(entry.name());
    return written != null && written.key() == entry.key();
  }

  /**
   * Returns the merge key of a list field, or an empty string if the list is replaced as a whole.
   */
  private String mergeKeyOf(String field) {
    K8sObject object = resource.object();
    if (!ApiGroups.isBuiltIn(object.group())
        || object.node().textAt("apiVersion").startsWith("apps/v1beta")
        || object.hasKind("ServiceAccount") && field.equals("imagePullSecrets")) {
      return "";
    }
    if (field.equals("ports")) {
      return object.hasKind("Service")
          ? "port"
          : object.asWorkload().isPresent() ? "containerPort" : "";
    }
    return MERGE_KEYS.getOrDefault(field, "");
  }
}
