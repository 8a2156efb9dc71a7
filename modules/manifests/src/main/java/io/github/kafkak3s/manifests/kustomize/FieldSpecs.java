package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Kustomize field specs, which list the fields that a transformer changes. Each has a {@code path},
 * a {@code create} flag, and the {@code group}, {@code version} and {@code kind} it applies to.
 */
record FieldSpecs(List<YamlNode> specs) {
  private static final YamlNode BUILT_IN_SPECS =
      KustomizationSchema.loadYamlResource("field-specs.yaml");
  private static final Pattern PATH_SEPARATOR = Pattern.compile("(?<!\\\\)/");
  private static final String LIST_SUFFIX = "[]";
  private static final Map<String, String> POD_SPEC_PATHS = Map.of(
      "Pod", "spec/",
      "PodTemplate", "template/spec/",
      "CronJob", "spec/jobTemplate/spec/template/spec/");

  /**
   * Returns the field specs of the given transformers, including both the built-in specs and those
   * that the layer configures.
   */
  static FieldSpecs of(Layer layer, String... transformers) {
    Map<Object, YamlNode> specs = new LinkedHashMap<>();
    for (String use : transformers) {
      Stream.concat(Stream.of(BUILT_IN_SPECS), layer.configurations.stream())
          .flatMap(configuration -> configuration.itemsAt(use).stream())
          .forEach(spec -> specs.putIfAbsent(YamlTrees.toSortedTree(spec), spec));
    }
    return new FieldSpecs(List.copyOf(specs.values()));
  }

  /** Returns whether an object matches the group, version and kind of a spec. */
  static boolean appliesTo(YamlNode spec, K8sObject object) {
    return matchesAnyAlternative(spec.textAt("kind"), object.kind())
        && matchesAnyAlternative(spec.textAt("group"), object.group())
        && matchesAnyAlternative(
            spec.textAt("version"), BuiltResource.apiVersionWithoutGroup(object));
  }

  private static boolean matchesAnyAlternative(String names, String name) {
    return names.isEmpty() || ("|" + names + "|").contains("|" + name + "|");
  }

  /**
   * Applies an edit to the fields of an object that match these specs.
   *
   * @param key the YAML node whose source location is given to newly created keys, or null to never
   *     create fields
   * @param edit the edit to apply, which receives an empty map for a newly created field
   */
  void editMatchingFields(BuiltResource resource, YamlScalar key, UnaryOperator<YamlNode> edit) {
    for (YamlNode spec : specs) {
      if (appliesTo(spec, resource.object())) {
        String pod = POD_SPEC_PATHS.getOrDefault(resource.object().kind(), "spec/template/spec/");
        List<String> path = List.of(PATH_SEPARATOR.split(spec.textAt("path").replace("POD/", pod)));
        boolean isCreated = key != null
            && spec.textAt("create").equals("true")
            && path.size() < YamlLimits.KAFKA_YAML.depth();
        resource.replaceWith(
            editMatchingFields(resource.object().node(), path, isCreated, key, edit));
      }
    }
  }

  private static YamlNode editMatchingFields(
      YamlNode node,
      List<String> path,
      boolean createMissing,
      YamlScalar key,
      UnaryOperator<YamlNode> edit) {
    if (path.isEmpty()) {
      return edit.apply(node);
    }
    if (!(node instanceof YamlMap map)) {
      return node instanceof YamlList
          ? YamlEdits.editEach(
              node, item -> editMatchingFields(item, path, createMissing, key, edit))
          : node;
    }
    YamlMap changed = map;
    for (String name : path.get(0).replace(LIST_SUFFIX, "").replace("\\/", "/").split("\\|", -1)) {
      YamlMap.Entry old = map.byName().get(name);
      boolean isThere = old != null && !YamlEdits.isNull(old.value());
      if (isThere || createMissing && !path.get(0).endsWith(LIST_SUFFIX)) {
        YamlNode from = isThere ? old.value() : map.withEntries(Map.of());
        YamlNode value =
            editMatchingFields(from, path.subList(1, path.size()), createMissing, key, edit);
        boolean isInPlace = isThere && (key == null || value.location().equals(from.location()));
        changed = changed.withEntry(isInPlace ? old.key() : key.withText(name), value);
      }
    }
    return changed;
  }
}
