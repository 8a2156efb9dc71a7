package io.github.kafkak3s.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests that the committed tables match this Kafka release's config definitions. */
class CatalogueIsCurrentTest {
  private final Path data = Path.of(System.getProperty("data"));

  @Test
  void serverOptionsMatchKafka() throws IOException {
    assertEquals(
        ExtractOptions.readAndUpdateTable(data, System.getProperty("kafka")).text(),
        Files.readString(data.resolve("options.tsv")));
  }

  @Test
  void clientOptionsMatchKafka() throws IOException {
    Path file = data.resolve("client-options.tsv");
    OptionTable table = new OptionTable(Files.readAllLines(data.resolve("options.tsv")));
    assertEquals(
        ClientOptions.mergeIntoTable(Files.readAllLines(file), table.propertyNames()), Files.readString(file));
  }
}
