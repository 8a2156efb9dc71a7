package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.JsonWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Generates the JSON Schema (draft-07) of kafka.yaml for editors, from the field declarations that
 * the parser uses.
 */
public final class KafkaYamlSchema {
  /** The name of the schema file next to kafka.yaml. */
  public static final String FILE_NAME = "kafka-k3s.schema.json";

  /** The name of the schema file for team files. */
  public static final String TEAM_FILE_NAME = "kafka-team.schema.json";

  private static final String DIALECT = "http://json-schema.org/draft-07/schema#";

  private KafkaYamlSchema() {}

  /** Returns the schema as JSON text with two-space indent and a final newline. */
  public static String generateJson() {
    Map<String, Object> document = KafkaFileReader.Document.SECTION_TYPE.schema(false);
    Map<String, Object> properties = new LinkedHashMap<>(propertiesOf(document));
    properties.put("apiVersion", Map.of("const", KafkaFileReader.API_VERSION));
    properties.put("kind", Map.of("const", KafkaFileReader.KIND));
    Map<String, Object> partial = propertiesOf(KafkaFileReader.Document.SECTION_TYPE.schema(true));
    Map<String, Object> patch = Json.object(
        "type", List.of("object", "null"),
        "additionalProperties", false,
        "properties",
            Json.object("metadata", partial.get("metadata"), "spec", partial.get("spec")));
    Map<String, Object> environments = Json.object(
        "description",
        "Variants of the cluster, by name. Each is a JSON Merge Patch (RFC 7396) on the"
            + " rest of the file and is compiled into its own directory.",
        "type",
        List.of("object", "null"),
        "additionalProperties",
        patch);
    properties.put("environments", environments);
    Map<String, Object> schema = Json.object("$schema", DIALECT);
    schema.putAll(document);
    schema.put("title", "kafka.yaml of kafka-k3s-maven-plugin");
    schema.put("properties", properties);
    // Environments can supply fields that the base omits, so require fewer top-level fields.
    schema.remove("required");
    schema.put("required", List.of("apiVersion", "kind", "spec"));
    return JsonWriter.write(schema);
  }

  /** Returns the schema of a team file, in the same format as {@link #generateJson}. */
  public static String generateTeamJson() {
    Map<String, Object> environments = Json.object(
        "description",
        "Overrides for the environments of kafka.yaml, by name.",
        "type",
        List.of("object", "null"),
        "additionalProperties",
        mapWithOnly(Json.object("spec", teamSpec(true))));
    Map<String, Object> schema = Json.object(
        "$schema",
        DIALECT,
        "title",
        "a team file of kafka-k3s-maven-plugin",
        "required",
        List.of("apiVersion", "kind"));
    schema.putAll(mapWithOnly(Json.object(
        "apiVersion",
        Map.of("const", KafkaFileReader.API_VERSION),
        "kind",
        Map.of("const", TeamFile.KIND),
        "spec",
        teamSpec(false),
        "environments",
        environments)));
    return JsonWriter.write(schema);
  }

  private static Map<String, Object> teamSpec(boolean partial) {
    Map<String, Object> fields = propertiesOf(KafkaSpec.SECTION_TYPE.schema(partial));
    fields.keySet().retainAll(TeamFile.FIELDS.stream().map(Field::name).toList());
    return mapWithOnly(fields);
  }

  private static Map<String, Object> mapWithOnly(Map<String, Object> properties) {
    return Json.object(
        "type", List.of("object", "null"), "additionalProperties", false, "properties", properties);
  }

  // The cast is safe, because "properties" is always a map keyed by field name.
  @SuppressWarnings("unchecked")
  private static Map<String, Object> propertiesOf(Map<String, Object> schema) {
    return (Map<String, Object>) schema.get("properties");
  }
}
