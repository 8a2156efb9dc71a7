package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.MISSING_FIELD;
import static io.github.kafkak3s.core.diagnostics.InputRules.UNKNOWN_FIELD;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** An entry of {@code spec.patches}: JSON Patch operations (RFC 6902) for one generated object. */
public final class PatchSpec extends SpecSection<PatchSpec> {
  static final SectionType<PatchSpec> SECTION_TYPE =
      new SectionType<>("a JSON patch for one generated object", PatchSpec::new);

  public static final Field<PatchSpec, Target> TARGET = SECTION_TYPE.required(
      "target", Target.SECTION_TYPE, "The object to change, by kind and name.");
  public static final Field<PatchSpec, List<Located<PatchOperation>>> PATCH = SECTION_TYPE.required(
      "patch",
      ValueTypes.listOf(new OperationType()),
      "The JSON Patch operations (RFC 6902) to apply in order, each with `op`, `path` and,"
          + " if needed, `value` or `from`.");

  private PatchSpec(ParsedEntries values) {
    super(values);
  }

  /** The object that a patch changes. */
  public static final class Target extends SpecSection<Target> {
    static final SectionType<Target> SECTION_TYPE =
        new SectionType<>("the object to change", Target::new);

    public static final Field<Target, String> KIND = SECTION_TYPE.required(
        "kind",
        ValueTypes.text("a kind such as StatefulSet", "[A-Z][A-Za-z0-9]*"),
        "The kind of the object.");
    public static final Field<Target, String> NAME =
        SECTION_TYPE.required("name", FieldTypes.DNS_NAME, "The name of the object.");

    private Target(ParsedEntries values) {
      super(values);
    }
  }

  private record OperationType() implements ValueType<PatchOperation> {
    private static final List<String> FIELDS = List.of("op", "path", "from", "value");
    private static final List<String> OPS =
        List.of("add", "remove", "replace", "move", "copy", "test");
    private static final String JSON_POINTER_REGEX = "(?:/(?:[^~/]|~[01])*)*";

    @Override
    public Optional<PatchOperation> read(YamlNode node, Findings findings) {
      if (!(node instanceof YamlMap map)) {
        return ValueTypes.reportWrongType(node, description(), findings);
      }
      int before = findings.errorCount();
      for (YamlMap.Entry entry : map.entries()) {
        if (!FIELDS.contains(entry.name())) {
          findings.add(
              UNKNOWN_FIELD,
              entry.keyLocation(),
              "a patch operation has no field \"%s\""
                  .formatted(Texts.shortenForDisplay(entry.name())),
              NearestName.didYouMeanHint(entry.name(), FIELDS));
        }
      }
      String op = readTextField(map, "op", findings);
      if (op != null && !OPS.contains(op)) {
        findings.add(
            WRONG_TYPE,
            map.get("op").orElse(map).location(),
            "the \"op\" field of a patch operation must be one of %s, but it is \"%s\""
                .formatted(String.join(", ", OPS), Texts.shortenForDisplay(op)),
            NearestName.didYouMeanHint(op, OPS));
      }
      String path = readJsonPointer(map, "path", findings);
      boolean moves = "move".equals(op) || "copy".equals(op);
      String from = moves ? readJsonPointer(map, "from", findings) : null;
      boolean needsValue = "add".equals(op) || "replace".equals(op) || "test".equals(op);
      if (needsValue && map.get("value").isEmpty()) {
        reportMissingField(map, "value", findings);
      }
      return findings.errorCount() > before
          ? Optional.empty()
          : Optional.of(new PatchOperation(
              map.location(),
              PatchOperation.Kind.valueOf(op.toUpperCase(Locale.ROOT)),
              path,
              from == null ? "" : from,
              map.get("value").map(YamlTrees::toSortedTree).orElse(null)));
    }

    private static String readJsonPointer(YamlMap map, String name, Findings findings) {
      String text = readTextField(map, name, findings);
      if (text != null && !text.matches(JSON_POINTER_REGEX)) {
        findings.add(
            WRONG_TYPE,
            map.get(name).orElse(map).location(),
            "the patch path \"%s\" is not a valid JSON pointer"
                .formatted(Texts.shortenForDisplay(text)),
            "start the path with '/', as in /spec/replicas. Within a name, write ~1 for '/' and "
                + "~0 for '~'");
        return null;
      }
      return text;
    }

    private static String readTextField(YamlMap map, String name, Findings findings) {
      YamlNode value = map.get(name).orElse(null);
      if (value instanceof YamlScalar scalar && !scalar.isNull()) {
        return scalar.text();
      }
      if (value == null) {
        reportMissingField(map, name, findings);
      } else {
        ValueTypes.reportWrongType(value, "text", findings);
      }
      return null;
    }

    private static void reportMissingField(YamlMap map, String name, Findings findings) {
      findings.add(
          MISSING_FIELD,
          map.location(),
          "this patch operation is missing the required field \"%s\"".formatted(name),
          "");
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      Map<String, Object> properties = Json.object(
          "op", Map.of("enum", OPS),
          "path", Map.of("type", "string"),
          "from", Map.of("type", "string"),
          "value", Map.of());
      return Json.object(
          "type",
          "object",
          "additionalProperties",
          false,
          "required",
          List.of("op", "path"),
          "properties",
          properties);
    }

    @Override
    public String description() {
      return "a map with the fields op, path and value";
    }
  }
}
