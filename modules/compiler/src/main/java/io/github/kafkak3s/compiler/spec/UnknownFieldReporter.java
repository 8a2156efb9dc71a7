package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.UNKNOWN_FIELD;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kubernetes.ApiFields;
import io.github.kafkak3s.core.yaml.JsonPointer;
import io.github.kafkak3s.core.yaml.MalformedEntry;
import io.github.kafkak3s.core.yaml.YamlMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reports unknown fields in a map and suggests corrections.
 *
 * @param allowedNames the allowed fields
 */
record UnknownFieldReporter(SectionType<?> shape, YamlMap map, List<String> allowedNames) {
  /**
   * Maps field names from Strimzi, the Bitnami chart and Kubernetes to their kafka.yaml
   * equivalents.
   */
  private static final Map<String, String> FIELD_EQUIVALENTS = Map.of(
      "replicas", "replicationFactor",
      "replicaCount", "replicas",
      "persistence", "storage",
      "storageClass", "class",
      "storageClassName", "class",
      "heapOpts", "heap",
      "extraConfig", "config",
      "profiles", KafkaFileReader.ENVIRONMENTS);

  private static final List<String> TOP_LEVEL_FIELDS =
      List.of("apiVersion", "kind", "metadata", "spec", "include", KafkaFileReader.ENVIRONMENTS);

  /**
   * Reports the unknown fields. Returns the names of the fields that the user probably meant, so
   * that the caller does not also report them as missing.
   */
  static Set<String> report(SectionType<?> shape, YamlMap map, Findings findings) {
    List<String> names = shape.fieldNames();
    for (YamlMap.Entry entry : map.entries()) {
      if (!names.contains(entry.name())) {
        return new UnknownFieldReporter(
                shape, map, map.pointer().isEmpty() ? TOP_LEVEL_FIELDS : names)
            .report(findings);
      }
    }
    return Set.of();
  }

  private Set<String> report(Findings findings) {
    Optional<String> tooDeep = findOverIndentedSpecField();
    if (tooDeep.isPresent()) {
      YamlMap.Entry first = map.entries().iterator().next();
      reportUnknownField(
          first,
          "move \"%s\" out of nodePools by indenting it less, because it is a field of spec"
              .formatted(tooDeep.get()),
          findings);
      return Set.copyOf(allowedNames);
    }
    Set<String> meant = new HashSet<>();
    for (YamlMap.Entry entry : map.entries()) {
      String name = entry.name();
      if (allowedNames.contains(name)) {
        continue;
      }
      Optional<String> help = misplacedFieldHint(entry);
      if (help.isEmpty()) {
        Optional<String> field =
            findEquivalentField(name).or(() -> NearestName.findAmong(name, allowedNames));
        field.ifPresent(meant::add);
        help = field.map(near -> MalformedEntry.suggestCorrection(name)
            .map(MalformedEntry::helpFor)
            .orElse("did you mean \"" + near + "\"?"));
      }
      reportUnknownField(
          entry,
          help.orElse("use one of these fields: " + String.join(", ", allowedNames)),
          findings);
    }
    return meant;
  }

  private void reportUnknownField(YamlMap.Entry entry, String help, Findings findings) {
    findings.add(
        UNKNOWN_FIELD,
        entry.keyLocation(),
        "%s has no field \"%s\""
            .formatted(SectionType.dottedPathOf(map), Texts.shortenForDisplay(entry.name())),
        help);
  }

  /**
   * Detects a {@code spec} field that is mistakenly indented under {@code nodePools}, where it
   * looks like a pool. Returns the field's name if this map is the value of such a field.
   */
  private Optional<String> findOverIndentedSpecField() {
    List<String> path = JsonPointer.tokens(map.pointer());
    return path.size() == 3
            && path.get(1).equals("nodePools")
            && KafkaSpec.SECTION_TYPE.fieldNames().contains(path.get(2))
            && map.entries().stream().noneMatch(entry -> allowedNames.contains(entry.name()))
        ? Optional.of(path.get(2))
        : Optional.empty();
  }

  private Optional<String> findEquivalentField(String name) {
    return Optional.ofNullable(FIELD_EQUIVALENTS.get(name)).filter(allowedNames::contains);
  }

  /** Returns a hint for a valid field that is in the wrong section. */
  private Optional<String> misplacedFieldHint(YamlMap.Entry entry) {
    String name = entry.name();
    if (entry.value() instanceof YamlMap item && !item.entries().isEmpty()) {
      Optional<String> field = findFieldAcceptingEntry(item);
      if (field.isPresent()) {
        return Optional.of("move this entry under \"%s\"".formatted(field.get()));
      }
    } else if (name.indexOf('.') > 0 && allowedNames.contains("config")) {
      return Optional.of(
          "move this entry under \"config\", because it looks like a Kafka config property");
    }
    return findEquivalentField(name).isPresent()
        ? Optional.empty()
        : nestedSectionHint(name).or(() -> parentSectionHint(name)).or(() -> podFieldHint(name));
  }

  /**
   * Returns the name of the map-valued field, such as {@code topics}, under which the given map
   * would be a valid entry.
   */
  private Optional<String> findFieldAcceptingEntry(YamlMap item) {
    for (Field<?, ?> field : shape.fields()) {
      SectionType<?> items = field.type().nestedSections().get(".<name>");
      if (items != null
          && item.entries().stream().allMatch(each -> items.fieldNames().contains(each.name()))) {
        return Optional.of(field.name());
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a hint naming the nearest nested section that has the field. Lists are not searched.
   */
  private Optional<String> nestedSectionHint(String name) {
    Map<String, SectionType<?>> level = new LinkedHashMap<>(Map.of("", shape));
    while (!level.isEmpty()) {
      Map<String, SectionType<?>> next = new LinkedHashMap<>();
      for (Map.Entry<String, SectionType<?>> each : level.entrySet()) {
        if (each.getValue().fieldNames().contains(name)) {
          String start = map.pointer().isEmpty() ? "" : SectionType.dottedPathOf(map) + ".";
          return fieldLocationHint(start + each.getKey().substring(1), name);
        }
        for (Field<?, ?> field : each.getValue().fields()) {
          field.type().nestedSections().forEach((path, inner) -> {
            if (!path.contains("[]")) {
              next.put(each.getKey() + "." + field.name() + path, inner);
            }
          });
        }
      }
      level = next;
    }
    return Optional.empty();
  }

  /** Returns a hint if the field belongs to {@code spec} or to the top level. */
  private Optional<String> parentSectionHint(String name) {
    List<String> path = JsonPointer.tokens(map.pointer());
    if (path.isEmpty() || !path.get(0).equals("spec") || path.size() > 3) {
      return Optional.empty();
    }
    if (path.size() > 1 && KafkaSpec.SECTION_TYPE.fieldNames().contains(name)) {
      return fieldLocationHint("spec", name);
    }
    return TOP_LEVEL_FIELDS.contains(name)
        ? Optional.of("move this field to the top level of kafka.yaml, without indentation")
        : Optional.empty();
  }

  private static Optional<String> fieldLocationHint(String section, String name) {
    return Optional.of("set %s.%s instead".formatted(section, name));
  }

  /**
   * Suggests {@code spec.patches} for a pod or container field that kafka.yaml does not support.
   */
  private Optional<String> podFieldHint(String name) {
    if (name.startsWith("imagePull")) {
      return fieldLocationHint("spec.image", name.replace("imagePull", "pull"));
    }
    ApiFields.Type pod = PodFieldType.podSpecSchema();
    String path = "/spec/template/spec";
    if (pod.fieldType(name) == null) {
      pod = pod.fieldType("containers").item().orElseThrow();
      path += "/containers/0";
    }
    if (!map.pointer().startsWith("/spec") || pod.fieldType(name) == null) {
      return Optional.empty();
    }
    return Optional.of(
        "to set this Kubernetes field, add a patch to spec.patches with the path %s/%s."
                .formatted(path, name)
            + " The patch replaces any generated value at that path");
  }
}
