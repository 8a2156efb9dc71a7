package io.github.kafkak3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The edits of "Protect a running starter" in docs/production.md. Each method takes the text of
 * kafka.yaml, and returns its text for the next commit.
 */
public final class StarterCommits {
  /** Matches a YAML block in a numbered list, and captures the fields under its {@code spec}. */
  private static final Pattern SPEC_FIELDS =
      Pattern.compile("(?s)\n   ```yaml\n   spec:\n(.*?)   ```");

  private StarterCommits() {}

  /** Adds the fields {@code nodes} and {@code directories}, as {@code status} prints them. */
  public static String declareVolumes(String file, String storageFields) {
    String key = "      storage:\n";
    return replace(
        replace(file, key, key + storageFields.stripTrailing().stripIndent().indent(8)),
        "bootstrap: true",
        "bootstrap: false");
  }

  public static String addTlsAndBackups(String file) throws IOException {
    return setFields(file, "plaintext: used");
  }

  public static String switchKafkaToTls(String file) {
    return replace(file, "plaintext: used", "plaintext: open");
  }

  public static String closePlaintext(String file) throws IOException {
    return setFields(file, "networkPolicy");
  }

  /** Appends the page's block that has a text. Its fields replace those that take one line. */
  private static String setFields(String file, String text) throws IOException {
    String page = Files.readString(CaseFiles.repositoryRoot().resolve("docs/production.md"));
    List<String> blocks = SPEC_FIELDS
        .matcher(page.replace("\r\n", "\n"))
        .results()
        .map(block -> block.group(1))
        .filter(block -> block.contains(text))
        .toList();
    assertEquals(1, blocks.size(), "blocks with " + text);
    String fields = blocks.get(0).indent(-3);
    String edited = file;
    for (String line : fields.lines().filter(each -> each.matches("  \\w+:.*")).toList()) {
      edited = edited.replaceFirst("(?m)^" + line.substring(0, line.indexOf(':')) + ": .*\n", "");
    }
    return edited + fields;
  }

  private static String replace(String file, String text, String replacement) {
    assertTrue(file.contains(text), () -> "kafka.yaml has no " + text + ":\n" + file);
    return file.replace(text, replacement);
  }
}
