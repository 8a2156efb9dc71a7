package io.github.kafkak3s.core.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that Kustomize, which uses a different YAML parser, reads the written strings unchanged.
 */
@Requires(Requirement.KUBECTL)
@Tag("slow")
class KustomizeRoundTripTest {
  /** Characters that Kustomize 5.5 to 5.8 cannot round-trip, however they are escaped. */
  private static final Pattern UNSUPPORTED_CHARACTERS =
      Pattern.compile("[\u007F-\u009F\uFFFE\uFFFF]");

  /** Matches non-string scalars in the YAML 1.2 core schema, plus go-yaml's integers. */
  private static final Pattern NON_STRING_SCALAR = Pattern.compile(
      "|~|null|Null|NULL|true|True|TRUE|false|False|FALSE|0x[0-9a-fA-F]+|0o[0-7]+|0b[01]+"
          + "|[-+]?(\\.[0-9]+|[0-9][0-9_]*(\\.[0-9]*)?)([eE][-+]?[0-9]{1,2})?"
          + "|[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");

  /**
   * The maximum length of a test key. Kustomize cannot round-trip keys longer than 1,024 bytes, or
   * the key {@code "<<"}.
   */
  private static final int LONGEST_KEY = 300;

  @TempDir
  private Path directory;

  @Test
  void stringsRoundTripThroughKustomize() throws Exception {
    Map<String, Object> expected = buildTestConfigMap();
    write("configmap.yaml", YamlWriter.write(expected));
    assertEquals(normalize(expected), normalize(runKustomize()));
  }

  @Test
  void stringsSurviveCrlfCheckout() throws Exception {
    Map<String, Object> expected = buildTestConfigMap();
    write("configmap.yaml", YamlWriter.write(expected).replace("\n", "\r\n"));
    assertEquals(normalize(expected), normalize(runKustomize()));
  }

  /** Builds an object that uses each test string in data, list items, annotations and keys. */
  private static Map<String, Object> buildTestConfigMap() {
    Set<String> texts = new LinkedHashSet<>(EdgeCaseStrings.ALL);
    Random random = new Random(42);
    while (texts.size() < 1_000) {
      texts.add(EdgeCaseStrings.randomText(random));
    }
    texts.removeIf(text -> UNSUPPORTED_CHARACTERS.matcher(text).find());
    Map<String, Object> data = new LinkedHashMap<>();
    Map<String, Object> annotations = new LinkedHashMap<>();
    List<Object> list = new ArrayList<>();
    for (String text : texts) {
      data.put("key-" + data.size(), text);
      // Kustomize corrupts multi-line annotations that start with a tab, so skip such strings.
      if (!(text.startsWith("\t") && text.contains("\n"))) {
        annotations.put("example.org/" + annotations.size(), text);
      }
      list.add(Map.of("name", text, "value", text));
    }
    Map<String, Object> keys = new LinkedHashMap<>();
    texts.stream()
        .filter(text -> text.length() <= LONGEST_KEY && !text.equals("<<"))
        .forEach(text -> keys.put(text, "x"));
    Map<String, Object> metadata = new LinkedHashMap<>();
    metadata.put("name", "texts");
    metadata.put("annotations", annotations);
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("apiVersion", "example.org/v1");
    object.put("kind", "Texts");
    object.put("metadata", metadata);
    object.put("data", data);
    object.put("spec", Map.of("list", list, "keys", keys));
    return object;
  }

  private YamlNode runKustomize() throws Exception {
    write("kustomization.yaml", """
        apiVersion: kustomize.config.k8s.io/v1beta1
        kind: Kustomization
        resources:
          - configmap.yaml
        """);
    Path out = directory.resolve("out");
    Path err = directory.resolve("err");
    Process kubectl = new ProcessBuilder("kubectl", "kustomize", directory.toString())
        .redirectOutput(out.toFile())
        .redirectError(err.toFile())
        .start();
    int status = kubectl.waitFor();
    assertEquals("", Files.readString(err));
    assertEquals(0, status);
    Findings findings = new Findings();
    return YamlReader.readSingleDocument(
            "out", Files.readString(out), YamlLimits.MANIFESTS, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text);
  }

  /** Sorts keys as Kustomize does, and marks scalars that are no longer strings. */
  private static Object normalize(Object tree) {
    if (tree instanceof Map<?, ?> map) {
      Map<String, Object> sorted = new TreeMap<>();
      map.forEach((key, value) -> sorted.put((String) key, normalize(value)));
      return sorted;
    }
    if (tree instanceof List<?> list) {
      return list.stream().map(KustomizeRoundTripTest::normalize).toList();
    }
    if (tree instanceof YamlMap map) {
      Map<String, Object> sorted = new TreeMap<>();
      map.entries().forEach(entry -> sorted.put(entry.name(), normalize(entry.value())));
      return sorted;
    }
    if (tree instanceof YamlList list) {
      return list.items().stream().map(KustomizeRoundTripTest::normalize).toList();
    }
    if (tree instanceof YamlScalar scalar) {
      boolean retyped =
          scalar.isPlain() && NON_STRING_SCALAR.matcher(scalar.text()).matches();
      return (retyped ? "no text any more: " : "") + scalar.text();
    }
    return tree;
  }
}
