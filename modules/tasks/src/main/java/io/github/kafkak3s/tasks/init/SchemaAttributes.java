package io.github.kafkak3s.tasks.init;

import io.github.kafkak3s.tasks.BuildModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Marks the JSON Schemas as generated, so that they do not fill the diff of a pull request. */
final class SchemaAttributes {
  private static final String LINE =
      "kafka-*.schema.json -diff linguist-generated gitlab-generated";

  private SchemaAttributes() {}

  static Path fileBeside(Path schema) {
    return schema.resolveSibling(".gitattributes");
  }

  /**
   * Writes a {@code .gitattributes} beside a schema. If that file exists, only prints the line to
   * add.
   */
  static void writeBeside(Path schema, BuildModule module) throws IOException {
    Path file = fileBeside(schema);
    String name = module.paths().displayPath(file);
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      module
          .log()
          .info("To keep the schema out of diffs, add this line to %s: %s".formatted(name, LINE));
      return;
    }
    Files.writeString(file, LINE + "\n", StandardOpenOption.CREATE_NEW);
    module.log().info("Wrote %s, which keeps the schema out of diffs".formatted(name));
  }
}
