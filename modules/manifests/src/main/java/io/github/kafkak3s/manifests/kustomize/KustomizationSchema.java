package io.github.kafkak3s.manifests.kustomize;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Resources;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.ScalarTypes;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Validates a kustomization and its configuration files against {@code schema.yaml}, as Kustomize
 * would.
 *
 * @param isStrict whether an unknown field, or a number in place of a string, is an error
 */
record KustomizationSchema(BuildDiagnostics notes, boolean isStrict) {
  private static final String API_VERSION_PREFIX = "kustomize.config.k8s.io/";
  private static final Set<String> RESOURCE_LIST_FIELDS = Set.of("apiVersion", "kind", "resources");
  private static final Set<String> FIELDS_ALLOWING_BLANK_ITEMS =
      Set.of("buildMetadata generators imageTags images labels transformers validators".split(" "));
  private static final Map<String, Kind> SCALAR_KINDS = Map.of(
      "text", Kind.STRING, "scalar", Kind.STRING, "number", Kind.NUMBER, "flag", Kind.BOOLEAN);

  /** The JSON type of a value. */
  private enum Kind {
    STRING,
    NUMBER,
    BOOLEAN,
    LIST,
    MAP;

    static Kind of(YamlNode value) {
      if (!(value instanceof YamlScalar scalar)) {
        return value instanceof YamlList ? LIST : MAP;
      }
      ScalarTypes.Type type = ScalarTypes.implicitType(scalar).orElse(null);
      return type == ScalarTypes.Type.NUMBER
          ? NUMBER
          : type == ScalarTypes.Type.BOOLEAN ? BOOLEAN : STRING;
    }

    @Override
    public String toString() {
      return "a " + name().toLowerCase(Locale.ROOT);
    }
  }

  /** Loads the schema lazily. */
  private static final class SchemaHolder {
    static final YamlNode TYPES = loadYamlResource("schema.yaml");
  }

  static YamlNode loadYamlResource(String name) {
    String text = Resources.readText(KustomizationSchema.class, name);
    return YamlReader.readAll(name, text, YamlLimits.KAFKA_YAML, new Findings()).get(0);
  }

  /** Returns whether a kustomization only lists resources. */
  static boolean onlyListsResources(YamlMap fields) {
    return RESOURCE_LIST_FIELDS.containsAll(fields.byName().keySet())
        && fields.at("resources") instanceof YamlList list
        && list.items().stream().noneMatch(item -> item.textAt().isEmpty());
  }

  /**
   * Validates a kustomization and returns its fields. Field names are converted to their canonical
   * capitalization, and invalid and null fields are omitted.
   */
  YamlMap validateKustomization(YamlMap kustomization) {
    YamlMap fields = onlyListsResources(kustomization)
        ? kustomization
        : (YamlMap) validateValue("", kustomization, SchemaHolder.TYPES.at("kustomization"));
    String kind = fields.textAt("kind");
    String version = API_VERSION_PREFIX + (kind.equals("Component") ? "v1alpha1" : "v1beta1");
    if (!List.of("", "Kustomization", "Component").contains(kind)) {
      reportInvalid(
          fields.at("kind"),
          "the kind of a kustomization must be Kustomization, not " + Texts.shortenForDisplay(kind),
          "set kind: Kustomization");
    } else if (!List.of("", version).contains(fields.textAt("apiVersion"))) {
      reportInvalid(
          fields.at("apiVersion"), "the apiVersion must be " + version, "correct the apiVersion");
    } else if (kustomization.without("apiVersion").without("kind").entries().stream()
        .allMatch(entry -> YamlEdits.isNull(entry.value()))) {
      reportInvalid(
          fields,
          "the kustomization is empty",
          "list the manifest files under resources in the kustomization");
    }
    return fields;
  }

  /**
   * Validates the documents of a referenced file against a schema type and returns the valid
   * documents.
   */
  List<YamlNode> validateDocuments(String type, List<YamlNode> documents) {
    return validateItems(type + "s", documents, SchemaHolder.TYPES.at(type));
  }

  /** Validates a value against a schema type. Returns null if the value is invalid. */
  private YamlNode validateValue(String name, YamlNode value, YamlNode type) {
    if (!isStrict && type.textAt().equals("text") && !value.textAt().isEmpty()) {
      return value.emptyText().withText(value.textAt());
    }
    if (YamlEdits.isNull(value)
        || type.textAt().equals("any")
        || value instanceof YamlScalar && type.textAt().equals("scalar")) {
      return value;
    }
    Kind wanted = type instanceof YamlScalar word ? SCALAR_KINDS.get(word.text()) : Kind.of(type);
    Kind found = Kind.of(value);
    if (found != wanted) {
      reportInvalid(
          value,
          "%s of the kustomization must be %s, not %s".formatted(name, wanted, found),
          type.at("path") != null
              ? "write path: before the name of the file"
              : type instanceof YamlScalar && value instanceof YamlScalar
                  ? found == Kind.STRING
                      ? "write the value without quotes"
                      : "put the value in quotes"
                  : "write the value as " + wanted);
      return null;
    }
    if (value instanceof YamlList list) {
      return list.withItems(validateItems(name, list.items(), type.at("0")));
    }
    return value instanceof YamlMap map ? validateMap(name, map, ((YamlMap) type).byName()) : value;
  }

  private List<YamlNode> validateItems(String name, List<YamlNode> items, YamlNode type) {
    items.stream()
        .filter(item -> YamlEdits.isNull(item)
            && FileNames.isKustomization(item.file())
            && !FIELDS_ALLOWING_BLANK_ITEMS.contains(name))
        .forEach(item ->
            reportInvalid(item, "an item in " + name + " is blank", "remove the empty list item"));
    return items.stream()
        .map(item -> validateValue("an item in " + name, item, type))
        .filter(item -> !YamlEdits.isNull(item))
        .toList();
  }

  private YamlMap validateMap(String name, YamlMap map, Map<String, YamlMap.Entry> types) {
    Map<String, YamlMap.Entry> entries = new LinkedHashMap<>();
    for (YamlMap.Entry entry : map.entries()) {
      String field = types.keySet().stream()
          .filter(entry.name()::equalsIgnoreCase)
          .findFirst()
          .orElse(entry.name());
      YamlMap.Entry type = types.getOrDefault(field, types.get("*"));
      YamlNode value = type == null
          ? null
          : validateValue(Texts.shortenForDisplay(field), entry.value(), type.value());
      if (type == null && isStrict) {
        String hint = NearestName.didYouMeanHint(field, types.keySet());
        reportInvalid(
            entry.key(),
            (name.isEmpty() ? "a kustomization" : name) + " has no field "
                + Texts.shortenForDisplay(field),
            hint.isEmpty() ? "remove the field, or correct its name" : hint);
      } else if (!YamlEdits.isNull(value)) {
        entries.put(field, new YamlMap.Entry(entry.key().withText(field), value));
      } else if (value != null && types.containsKey("*")) {
        entries.put(field, new YamlMap.Entry(entry.key(), value.emptyText()));
      }
    }
    return map.withEntries(entries);
  }

  private void reportInvalid(YamlNode node, String message, String help) {
    notes.recordProblem(KustomizeOutcome.BuildEffect.INVALID, node, message, help);
  }
}
