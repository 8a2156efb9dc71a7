package io.github.kafkak3s.fields;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests that the committed field list matches the Kubernetes client's models. */
class FieldsAreCurrentTest {
  @Test
  void fieldsMatchKubernetesModels() throws IOException, ReflectiveOperationException {
    assertEquals(ExtractFields.generateFieldList(), Files.readString(Path.of(System.getProperty("data"))));
  }
}
