package io.github.kafkak3s.core.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

class YamlReaderTest {
  private static final String SEED = """
      # the smallest file, and some of everything
      apiVersion: kafka-k3s/v1
      metadata: {name: kafka, namespace: 'kafka', "labels": {}}
      spec: &spec
        version: 4.3.1
        config:
          min.insync.replicas: 2
          text: |
            several
              lines
          folded: >-
            one
            line
        list:
          - a
          - {b: c, d: [e, f]}
          - - g
            - ~
      other:
        <<: *spec
        version: "4.4.0"
        again: *spec
        ? complex
        : !!str 1
      """;

  @Test
  void recordsLocationAndPointerOfEveryValue() {
    YamlMap root = parseMap(SEED);
    assertLocation(4, 1, "/spec", entry(root, "spec").keyLocation());
    YamlMap spec = (YamlMap) root.get("spec").orElseThrow();
    assertLocation(4, 7, "/spec", spec.location());
    assertLocation(5, 12, "/spec/version", spec.get("version").orElseThrow().location());
    assertLocation(3, 55, "/metadata/labels", nodeAt(root, "metadata", "labels").location());
    assertLocation(
        3,
        45,
        "/metadata/labels",
        entry((YamlMap) nodeAt(root, "metadata"), "labels").keyLocation());
    YamlList list = (YamlList) nodeAt(root, "spec", "list");
    YamlList nested = (YamlList) list.items().get(2);
    assertLocation(18, 9, "/spec/list/2/1", nested.items().get(1).location());
    YamlList flow = (YamlList) ((YamlMap) list.items().get(1)).get("d").orElseThrow();
    assertLocation(16, 21, "/spec/list/1/d/1", flow.items().get(1).location());
    // Values from a merge key or alias keep the location of their anchor.
    assertLocation(
        7,
        26,
        "/spec/config/min.insync.replicas",
        nodeAt(root, "other", "config", "min.insync.replicas").location());
    assertLocation(21, 12, "/other/version", nodeAt(root, "other", "version").location());
    assertLocation(4, 7, "/spec", nodeAt(root, "other", "again").location());
  }

  @Test
  void escapesPointersAndCountsColumnsInCodePoints() {
    YamlMap root = parseMap("\"a/b~c\": {\uD83D\uDE00: x}\n");
    assertLocation(
        1, 14, "/a~1b~0c/\uD83D\uDE00", nodeAt(root, "a/b~c", "\uD83D\uDE00").location());
  }

  @Test
  void countsCrlfAsOneLineBreak() {
    assertLocation(
        3, 4, "/c", parseMap("a: 1\r\n\r\nc: 2\r\n").get("c").orElseThrow().location());
  }

  @Test
  void explicitAndEarlierKeysOverrideMergedKeys() {
    YamlMap root = parseMap("""
            one: &one {a: 1, b: 1}
            two: &two {b: 2, c: 2}
            both: {c: 3, <<: [*one, *two], d: 3}
            quoted: {"<<": {a: 1}}
            """);
    assertEquals("{a=1, b=1, c=3, d=3}", toPlainTree(nodeAt(root, "both")).toString());
    assertEquals("{<<={a=1}}", toPlainTree(nodeAt(root, "quoted")).toString());
  }

  @Test
  void listsScalarsInDocumentOrder() {
    YamlNode root = parseMap("a: {b: [1, {c: x}], d: &d [y]}\ne: *d\nf: ~\n");
    assertEquals(List.of("1", "x", "y", "y", "~"), texts(root.scalarsAt()));
    assertEquals(List.of("1", "x"), texts(root.scalarsAt("a", "b")));
    assertEquals(List.of("x"), texts(root.scalarsAt("a", "b", "1", "c")));
    assertEquals(List.of(), root.scalarsAt("g"));
  }

  private static List<String> texts(List<YamlScalar> scalars) {
    return scalars.stream().map(YamlScalar::text).toList();
  }

  @Test
  void preservesScalarTextAndStyle() {
    YamlMap root = parseMap(
        "a: 4.10\nb: '4.10'\nc: !!str 4.10\nd: !!int '7'\ne: ~\nf: ''\ng:\nh: |\n  null\n");
    List<String> plain = new ArrayList<>();
    List<String> nothing = new ArrayList<>();
    for (YamlMap.Entry entry : root.entries()) {
      YamlScalar scalar = (YamlScalar) entry.value();
      if (scalar.isPlain()) {
        plain.add(entry.name());
      }
      if (scalar.isNull()) {
        nothing.add(entry.name());
      }
    }
    assertEquals(List.of("a", "d", "e", "g"), plain);
    assertEquals(List.of("e", "g"), nothing);
    assertEquals("4.10", ((YamlScalar) nodeAt(root, "a")).text());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a: b: c                    | 1:5 | this is not valid YAML: mapping values are not allowed here",
        "a: 'b                      | 1:6 | the file ends inside a quoted string",
        "a: [b                      | 1:6 | a comma or a closing bracket is missing",
        "a:\\n\\tb: c                | 2:1 | YAML does not allow a tab as indentation",
        "-\\ta: b                    | 1:2 | YAML does not allow a tab as indentation",
        "a: >\\n  \\tb\\n  c           | 1:4 | the first line of this text starts with a tab",
        "a:\u00a0b\\nc: d              | 1:3 | the space here is U+00A0, which YAML reads as a letter",
        "a: {{ .Values.b }}          | 1:4 | {{ … }} is Helm template syntax",
        "{{- if .Values.b }}\\na: b  | 1:1 | {{ … }} is Helm template syntax",
        "```yaml\\na: b\\n```          | 1:1 | ``` is Markdown, not YAML",
        "a: b\\n```                  | 2:1 | ``` is Markdown, not YAML",
        "a: 1\\nb: 2\\na: 3          | 3:1 | the key \"a\" is duplicated. It already appears on line 1",
        "a: 1\\n\"a\": 3             | 2:1 | the key \"a\" is duplicated. It already appears on line 1",
        "{a: {b: 1, c: 2, b: 3}}    | 1:18 | the key \"b\" is duplicated. It already appears on line 1",
        "a: *b                      | 1:4 | the alias *b is undefined, because there is no anchor &b above it",
        "a: &b {c: *b}              | 1:11 | the alias *b is inside the value that it refers to",
        "a: &b [*b]                 | 1:8 | the alias *b is inside the value that it refers to",
        "a: !!binary AAAA           | 1:4 | the tag !!binary is not supported",
        "a: !x b                    | 1:4 | the tag !x is not supported",
        "a: !!set {b}               | 1:4 | the tag !!set is not supported",
        "? [a]\\n: b                 | 1:3 | a key must be text, not a map or a list",
        "<<: a                      | 1:5 | the merge key << needs a map or a list of maps, not text",
        "<<: [{a: 1}, b]            | 1:14 | the merge key << needs a map or a list of maps, not text",
        "a: 1\\n---\\nb: 2           | 3:1 | a second document starts here, but this file must hold exactly one",
        "a: \"\\\\UFFFFFFFF\"          | 1:2 | a \\U escape after this position",
        "a: \"\\\\U00110000\"          | 1:7 | this is not valid YAML: found unknown escape character 00110000",
        "a: \"\\\\ud800\"              | 1:4 | this string contains a Unicode escape that is only half of a surrogate pair",
        "a: \"\\\\ud83dx\\\\ude00\"      | 1:4 | this string contains a Unicode escape that is only half of a surrogate pair",
      })
  void reportsLocationOfSyntaxErrors(String text, String location, String message) {
    String unescaped = text.replace("\\n", "\n").replace("\\t", "\t").replace("\\\\", "\\");
    Finding finding = onlyError(unescaped);
    assertEquals("KK0001", finding.rule().id());
    assertEquals("f:" + location, finding.location().toString());
    String expected = message.replace("\\t", "\\t");
    assertTrue(finding.message().startsWith(expected), finding.message());
  }

  /** The expected values match kubectl 1.32. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a:\\tb\\tc\\t# d               | {a=b\\tc}",
        "a:\\t\\t'b\\tc'\\t              | {a=b\\tc}",
        "a:\\t\\n  b\\t:\\t&c 1            | {a={b=1}}",
        "a: >-\\t# b\\n  c\\td            | {a=c\\td}",
        "{\\n\\t'a':\\t[\\n\\t\\t1,\\t2\\n\\t]\\n}  | {a=[1, 2]}",
        "---\\t\\na: !!str\\t1            | {a=1}",
      })
  void tabsSeparateTokens(String text, String expected) {
    String unescaped = text.replace("\\n", "\n").replace("\\t", "\t");
    assertEquals(expected.replace("\\t", "\t"), toPlainTree(parseMap(unescaped)).toString());
  }

  @Test
  void decodesEscapedSurrogatePair() {
    assertEquals(
        "{a=\uD83D\uDE00}", toPlainTree(parseMap("a: \"\\ud83d\\ude00\"\n")).toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "# only a comment\n", "---\n", "~\n", "---\n...\n"})
  void reportsEmptyFile(String text) {
    assertEquals("the file is empty", onlyError(text).message());
  }

  @Test
  void reportsForbiddenCharactersWithLocation() {
    for (String character : List.of("\0", "\u0007", "\u001B", "\uFFFE", "\u0080")) {
      Finding finding = onlyError("a: 1\nb: \uD83D\uDE00x" + character + "y\n");
      assertEquals("f:2:6", finding.location().toString());
      assertEquals(
          "the character U+%04X is not allowed in YAML".formatted((int) character.charAt(0)),
          finding.message());
    }
    // Also check a character beyond the parser's first buffer.
    Finding far = onlyError("a: 1\n".replace("1", "x".repeat(2_000)) + "b: \0\n");
    assertEquals("f:2:4", far.location().toString());
  }

  @Test
  void limitsAliasExpansion() {
    StringBuilder bomb = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x]\n");
    for (int i = 1; i < 60; i++) {
      String items = ("*a" + (i - 1) + ", ").repeat(9);
      bomb.append("a")
          .append(i)
          .append(": &a")
          .append(i)
          .append(" [")
          .append(items)
          .append("]\n");
    }
    assertError("f:6:15", "the file has more than 200000 values", bomb.toString());

    StringBuilder merges = new StringBuilder("m0: &m0 {a: 1}\n");
    for (int i = 1; i < 60; i++) {
      String own = ", k" + i + ": *m" + (i - 1) + ", j" + i + ": *m" + (i - 1);
      merges.append("m" + i + ": &m" + i + " {<<: *m" + (i - 1) + own + "}\n");
    }
    Finding finding = onlyError(merges.toString());
    assertTrue(
        finding.message().startsWith("the file has more than 200000 values"), finding.message());

    assertError("f:200000:3", "the file has more than 200000 values", "- a\n".repeat(300_000));
    finding = onlyError("{" + generateMapEntries(100_001) + "}");
    assertTrue(
        finding.message().startsWith("the file has more than 200000 values"), finding.message());
  }

  private static String generateMapEntries(int count) {
    StringBuilder keys = new StringBuilder();
    for (int i = 0; i < count; i++) {
      keys.append("k").append(i).append(": v,");
    }
    return keys.toString();
  }

  @Test
  void limitsNestingIncludingAliases() {
    for (String open : List.of("[", "{a: ", "- ", "? ", "[{a: ")) {
      Finding finding = onlyError(open.repeat(10_000));
      assertTrue(
          finding.message().startsWith("the document is nested deeper than 64 levels"),
          finding.message());
    }
    StringBuilder chain = new StringBuilder("- &a0 [x]\n");
    for (int i = 1; i < 100; i++) {
      chain.append("- &a").append(i).append(" [*a").append(i - 1).append("]\n");
    }
    assertError("f:64:9", "the document is nested deeper than 64 levels", chain.toString());
    String deepest = "[".repeat(64) + "]".repeat(64);
    assertEquals(Optional.empty(), findParseError(deepest));
    assertEquals(
        Optional.empty(), findParseError("[&a " + "[".repeat(63) + "]".repeat(63) + ", *a]"));
    assertError(
        "f:1:134",
        "the document is nested deeper",
        "[&a " + "[".repeat(63) + "]".repeat(63) + ", [*a]]");
  }

  @Test
  void readsLargeScalars() {
    YamlMap root =
        parseMap("a: " + "x".repeat(10 << 20) + "\nb: |\n  " + "y\n  ".repeat(100_000) + "\n");
    assertEquals(10 << 20, ((YamlScalar) nodeAt(root, "a")).text().length());
  }

  @Test
  void readsDocumentsUpToFirstError() {
    Findings findings = new Findings();
    List<YamlNode> documents = YamlReader.readAll(
        "f",
        "a: &x 1\n---\n# nothing\n---\nb: 2\n---\nc: *x\n---\nd: 3\n",
        YamlLimits.MANIFESTS,
        findings);
    assertEquals(
        List.of("{a=1}", "{b=2}"),
        documents.stream().map(d -> toPlainTree(d).toString()).toList());
    assertEquals(
        "[f:7:4: error KK0001 syntax: the alias *x is undefined, because there is no anchor &x above it]",
        findings.sorted().toString());
  }

  @Property(tries = 2_000)
  void arbitraryInputYieldsNodesOrFindings(@ForAll("texts") String text) {
    Findings findings = new Findings();
    List<YamlNode> documents = YamlReader.readAll("f", text, YamlLimits.KAFKA_YAML, findings);
    for (Finding finding : findings.sorted()) {
      int line = finding.location().line();
      assertTrue(line >= 0
          && line
              <= text.chars()
                      .filter(c -> "\n\r\u0085\u2028\u2029".indexOf(c) >= 0)
                      .count()
                  + 1);
      assertTrue(
          !finding.message().isEmpty() && finding.message().indexOf('\n') < 0, finding.message());
    }
    documents.forEach(YamlReaderTest::assertPointersResolveToTheirNodes);
  }

  @Property(tries = 2_000)
  void matchesSnakeYamlComposer(@ForAll("texts") String text) {
    Findings findings = new Findings();
    List<YamlNode> documents = YamlReader.readAll("f", text, YamlLimits.KAFKA_YAML, findings);
    // Skip inputs with tabs, because SnakeYAML rejects tabs between tokens.
    if (findings.hasErrors() || text.indexOf('\t') >= 0) {
      return;
    }
    List<Object> theirs = new ArrayList<>();
    for (Node node : new Yaml(new LoaderOptions()).composeAll(new StringReader(text))) {
      if (!(node instanceof ScalarNode scalar && isNull(scalar.getValue()))) {
        theirs.add(toPlainTree(node));
      }
    }
    assertEquals(
        theirs,
        documents.stream()
            .filter(d -> !(d instanceof YamlScalar scalar && isNull(scalar.text())))
            .map(YamlReaderTest::toPlainTree)
            .toList());
  }

  /**
   * Returns whether the text spells YAML null. The scalar style is ignored, because SnakeYAML reads
   * {@code ! ~} as null while kubectl reads it as a string.
   */
  private static boolean isNull(String text) {
    return List.of("", "~", "null", "Null", "NULL").contains(text);
  }

  /** Generates random mutations of the seed document. */
  @Provide
  Arbitrary<String> texts() {
    return Arbitraries.randomValue(YamlReaderTest::randomMutation);
  }

  private static String randomMutation(Random random) {
    if (random.nextInt(4) == 0) {
      return EdgeCaseStrings.randomText(random)
          + EdgeCaseStrings.randomText(random)
          + EdgeCaseStrings.randomText(random);
    }
    StringBuilder text = new StringBuilder(SEED);
    for (int i = random.nextInt(4); i >= 0; i--) {
      int from = random.nextInt(text.length() + 1);
      int to = Math.min(text.length(), from + random.nextInt(6));
      switch (random.nextInt(4)) {
        case 0 -> text.delete(from, to);
        case 1 -> text.insert(from, EdgeCaseStrings.randomText(random));
        case 2 -> text.insert(from, text.substring(from, to));
        default -> text.replace(from, to, EdgeCaseStrings.randomText(random));
      }
    }
    // Drop unpaired surrogates left by mutation, which decoded text never contains.
    return text.toString()
        .codePoints()
        .filter(c -> c < 0xD800 || c > 0xDFFF)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  private static void assertPointersResolveToTheirNodes(YamlNode root) {
    assertPointersResolve(root, root);
  }

  private static void assertPointersResolve(YamlNode root, YamlNode node) {
    YamlNode found = root;
    String pointer = node.pointer();
    if (!pointer.isEmpty()) {
      for (String step : pointer.substring(1).split("/", -1)) {
        String name = step.replace("~1", "/").replace("~0", "~");
        found = found instanceof YamlList list
            ? list.items().get(Integer.parseInt(name))
            : ((YamlMap) found).get(name).orElseThrow();
      }
    }
    assertEquals(node, found, pointer);
    if (node instanceof YamlMap map) {
      map.entries().forEach(entry -> assertPointersResolve(root, entry.value()));
    } else if (node instanceof YamlList list) {
      list.items().forEach(item -> assertPointersResolve(root, item));
    }
  }

  private static Object toPlainTree(YamlNode node) {
    if (node instanceof YamlMap map) {
      Map<String, Object> shape = new TreeMap<>();
      map.entries().forEach(entry -> shape.put(entry.name(), toPlainTree(entry.value())));
      return shape;
    }
    return node instanceof YamlList list
        ? list.items().stream().map(YamlReaderTest::toPlainTree).toList()
        : ((YamlScalar) node).text();
  }

  private static Object toPlainTree(Node node) {
    if (node instanceof MappingNode map) {
      Map<String, Object> shape = new TreeMap<>();
      map.getValue().stream()
          .filter(tuple -> !isMergeKey(tuple.getKeyNode()))
          .forEach(tuple -> shape.put(
              ((ScalarNode) tuple.getKeyNode()).getValue(), toPlainTree(tuple.getValueNode())));
      map.getValue().stream()
          .filter(tuple -> isMergeKey(tuple.getKeyNode()))
          .forEach(tuple -> applyMergeKey(tuple.getValueNode(), shape));
      return shape;
    }
    return node instanceof SequenceNode list
        ? list.getValue().stream().map(YamlReaderTest::toPlainTree).toList()
        : ((ScalarNode) node).getValue();
  }

  private static boolean isMergeKey(Node key) {
    return key instanceof ScalarNode scalar
        && scalar.isPlain()
        && scalar.getValue().equals("<<");
  }

  @SuppressWarnings("unchecked") // safe, because a mapping node becomes a map
  private static void applyMergeKey(Node source, Map<String, Object> into) {
    if (source instanceof SequenceNode list) {
      list.getValue().forEach(item -> applyMergeKey(item, into));
    } else {
      ((Map<String, Object>) toPlainTree(source)).forEach(into::putIfAbsent);
    }
  }

  /**
   * SnakeYAML's error messages quote the offending character, so the reader must replace control
   * characters in them.
   */
  @Test
  void messagesContainNoControlCharacters() {
    for (int c = 0; c < 0x100; c++) {
      for (String around : List.of("%s", "a: %s", "&%s b", "- *%s", "!%s a", "%%%s", "\"\\%s\"")) {
        Findings findings = new Findings();
        YamlReader.readAll(
            "a", around.formatted(Character.toString(c)), YamlLimits.KAFKA_YAML, findings);
        for (Finding finding : findings.sorted()) {
          assertTrue(
              finding.message().chars().noneMatch(Character::isISOControl), finding.message());
        }
      }
    }
  }

  @Test
  void duplicateKeyStopsParsingOnlyInStrictMode() {
    Rule twice = new Rule(
        "KK9999", "twice", Impact.OTHER, Severity.ERROR, "a key that stands twice", List.of());
    String text = "a: 1\nb: 2\na: 3\n---\nc: 4\n";
    Findings strict = new Findings();
    assertEquals(List.of(), YamlReader.readAll("f", text, YamlLimits.MANIFESTS, strict));
    assertEquals("KK0001", strict.sorted().get(0).rule().id());
    Findings lenient = new Findings();
    List<YamlNode> documents = YamlReader.readAll("f", text, YamlLimits.MANIFESTS, lenient, twice);
    assertEquals(2, documents.size());
    assertEquals("3", documents.get(0).textAt("a"));
    assertEquals("4", documents.get(1).textAt("c"));
    assertEquals("f:3:1", lenient.sorted().get(0).location().toString());
    assertEquals(twice, lenient.sorted().get(0).rule());
  }

  private static void assertLocation(
      int line, int column, String pointer, SourceLocation location) {
    assertEquals(new SourceLocation("f", line, column, pointer), location);
  }

  private static YamlMap.Entry entry(YamlMap map, String name) {
    return map.byName().get(name);
  }

  private static YamlNode nodeAt(YamlMap root, String... names) {
    YamlNode node = root;
    for (String name : names) {
      node = ((YamlMap) node).get(name).orElseThrow();
    }
    return node;
  }

  private static YamlMap parseMap(String text) {
    Findings findings = new Findings();
    return (YamlMap) YamlReader.readSingleDocument("f", text, YamlLimits.KAFKA_YAML, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
  }

  private static Optional<Finding> findParseError(String text) {
    Findings findings = new Findings();
    Optional<YamlNode> node =
        YamlReader.readSingleDocument("f", text, YamlLimits.KAFKA_YAML, findings);
    assertEquals(node.isEmpty(), findings.hasErrors());
    assertTrue(findings.sorted().size() <= 1);
    return findings.sorted().stream().findFirst();
  }

  private static Finding onlyError(String text) {
    return findParseError(text).orElseThrow(() -> new AssertionError("this was accepted"));
  }

  private static void assertError(String location, String message, String text) {
    Finding finding = onlyError(text);
    assertTrue(finding.message().startsWith(message), finding.message());
    assertEquals(location, finding.location().toString());
  }
}
