package io.github.kafkak3s.compiler.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests that the JSON Schema agrees with the parser, within the limits of JSON Schema. */
class KafkaYamlSchemaTest {
  private static final SchemaRegistry REGISTRY =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);
  private final Schema schema =
      REGISTRY.getSchema(KafkaYamlSchema.generateJson(), InputFormat.JSON);

  @TestFactory
  Stream<DynamicTest> acceptsAllValidFiles() throws IOException {
    return CaseFiles.cases("bundles").stream()
        .map(directory -> dynamicTest(
            directory.getFileName().toString(),
            () -> assertEquals(List.of(), validateKafkaYaml(directory))));
  }

  @TestFactory
  Stream<DynamicTest> rejectsStructurallyInvalidFiles() throws IOException {
    return CaseFiles.cases("bad-input").stream()
        .filter(KafkaYamlSchemaTest::isStructurallyInvalid)
        .map(directory -> dynamicTest(
            directory.getFileName().toString(),
            () -> assertFalse(validateKafkaYaml(directory).isEmpty())));
  }

  @Test
  void conformsToDraft07MetaSchema() {
    Schema metaSchema =
        REGISTRY.getSchema(SchemaLocation.of("http://json-schema.org/draft-07/schema#"));
    assertEquals(List.of(), metaSchema.validate(KafkaYamlSchema.generateJson(), InputFormat.JSON));
    assertFalse(metaSchema.validate("{\"type\": 1}", InputFormat.JSON).isEmpty());
  }

  @Test
  void teamSchemaAcceptsOnlyTopicsAndUsers() {
    Schema team = REGISTRY.getSchema(KafkaYamlSchema.generateTeamJson(), InputFormat.JSON);
    String valid = """
        apiVersion: kafka-k3s/v1
        kind: KafkaTeam
        spec: {topics: [orders], users: {shop: {quotas: {producer_byte_rate: 1Mi}}}}
        environments: {dev: {spec: {topics: {orders: null}}}}
        """;

    assertEquals(List.of(), team.validate(valid, InputFormat.YAML));
    assertFalse(
        team.validate(valid.replace("topics: [", "drain: ["), InputFormat.YAML).isEmpty());
    assertFalse(
        team.validate(valid.replace("topics: {", "config: {"), InputFormat.YAML).isEmpty());
  }

  private static boolean isStructurallyInvalid(Path directory) {
    String name = directory.getFileName().toString();
    return name.startsWith("unknown-field")
        || name.equals("not-supported-yet")
        || name.equals("missing-fields")
        || name.equals("wrong-type-replicas")
        || name.equals("wrong-type-quoted-number")
        || name.equals("wrong-type-map-for-list")
        || name.equals("wrong-type-list-for-map")
        || name.equals("wrong-type-role")
        || name.equals("name-not-a-label");
  }

  private List<String> validateKafkaYaml(Path directory) throws IOException {
    // Rewrite the file first, because the validator's YAML parser supports neither merge keys nor
    // capitalized booleans.
    String text = Files.readString(directory.resolve("kafka.yaml"))
        .replaceAll("<<: \\*zone, ", "roles: [broker], replicas: 1, storage: {size: 1Gi}, ")
        .replaceAll(": (True|False)", ": false");
    return schema.validate(text, InputFormat.YAML).stream()
        .map(Object::toString)
        .toList();
  }
}
