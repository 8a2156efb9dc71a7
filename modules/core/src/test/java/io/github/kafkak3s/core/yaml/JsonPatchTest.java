package io.github.kafkak3s.core.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Findings;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the JSON Patch operations with the examples and edge cases from RFC 6902. */
class JsonPatchTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        // Cases for the add operation (RFC 6902 §4.1, A.1, A.2, A.10, A.11, A.16).
        "{a: 1}             | {op: add, path: /b, value: 2}                | {a: 1, b: 2}",
        "{a: 1}             | {op: add, path: /a, value: 2}                | {a: 2}",
        "{a: 1}             | {op: add, path: /b, value: {c: [1]}}         | {a: 1, b: {c: [1]}}",
        "{a: [x, z]}        | {op: add, path: /a/1, value: y}              | {a: [x, y, z]}",
        "{a: [x, z]}        | {op: add, path: /a/0, value: w}              | {a: [w, x, z]}",
        "{a: [x]}           | {op: add, path: /a/1, value: y}              | {a: [x, y]}",
        "{a: [x]}           | {op: add, path: /a/-, value: [y, z]}         | {a: [x, [y, z]]}",
        "{a: {}}            | {op: add, path: /a/-, value: 1}              | {a: {'-': 1}}",
        "{a: 1}             | {op: add, path: /b, value: null}             | {a: 1, b: null}",
        "{a: 1}             | {op: add, path: '', value: [1]}              | [1]",
        "{a: 1}             | {op: add, path: /, value: 2}                 | {a: 1, '': 2}",
        // Cases for the remove operation (RFC 6902 §4.2, A.3, A.4).
        "{a: 1, b: 2}       | {op: remove, path: /b}                       | {a: 1}",
        "{a: [x, y, z]}     | {op: remove, path: /a/1}                     | {a: [x, z]}",
        "{a: null}          | {op: remove, path: /a}                       | {}",
        // Cases for the replace operation (RFC 6902 §4.3, A.5).
        "{a: 1, b: 2}       | {op: replace, path: /a, value: [3]}          | {a: [3], b: 2}",
        "{a: [x, y]}        | {op: replace, path: /a/0, value: z}          | {a: [z, y]}",
        "{a: [x, y]}        | {op: replace, path: /a/1, value: z}          | {a: [x, z]}",
        "{a: null}          | {op: replace, path: /a, value: 1}            | {a: 1}",
        "{a: 1}             | {op: replace, path: '', value: text}         | text",
        // Cases for the move operation (RFC 6902 §4.4, A.6, A.7).
        "{a: {b: 1}, c: {}} | {op: move, from: /a/b, path: /c/d}           | {a: {}, c: {d: 1}}",
        "{a: [1, 2, 3, 4]}  | {op: move, from: /a/1, path: /a/3}           | {a: [1, 3, 4, 2]}",
        "{a: [1, 2, 3]}     | {op: move, from: /a/0, path: /a/-}           | {a: [2, 3, 1]}",
        "{a: 1, b: 2}       | {op: move, from: /a, path: /b}               | {b: 1}",
        "{a: {b: 1}}        | {op: move, from: /a/b, path: /a}             | {a: 1}",
        "{a: {b: 1}}        | {op: move, from: /a/b, path: ''}             | 1",
        "{a: 1}             | {op: move, from: /a, path: /a}               | {a: 1}",
        "{a: 1, ab: 2}      | {op: move, from: /a, path: /ab}              | {ab: 1}",
        // Cases for the copy operation (RFC 6902 §4.5).
        "{a: {b: [1]}}      | {op: copy, from: /a/b, path: /c}             | {a: {b: [1]}, c: [1]}",
        "{a: [1, 2]}        | {op: copy, from: /a/0, path: /a/-}           | {a: [1, 2, 1]}",
        "{a: 1}             | {op: copy, from: '', path: /b}               | {a: 1, b: {a: 1}}",
        // Cases for the test operation (RFC 6902 §4.6, A.8, A.14, A.15).
        "{a: [x, {b: 2}]}   | {op: test, path: /a/1/b, value: 2}           | {a: [x, {b: 2}]}",
        "{a: {b: 1, c: 2}}  | {op: test, path: /a, value: {c: 2, b: 1}}    | {a: {b: 1, c: 2}}",
        "{a: 10}            | {op: test, path: /a, value: 1.0e1}           | {a: 10}",
        "{a: null}          | {op: test, path: /a, value: null}            | {a: null}",
        "[]                 | {op: test, path: '', value: []}              | []",
        // Cases for JSON pointer syntax (RFC 6901).
        "{a/b: 1}           | {op: replace, path: /a~1b, value: 2}         | {a/b: 2}",
        "{a~b: 1}           | {op: replace, path: /a~0b, value: 2}         | {a~b: 2}",
        "{a~1b: 1}          | {op: replace, path: /a~01b, value: 2}        | {a~1b: 2}",
        "{'': {'': 1}}      | {op: replace, path: //, value: 2}            | {'': {'': 2}}",
        "{'0': a}           | {op: remove, path: /0}                       | {}",
      })
  void appliesValidOperations(String document, String operation, String expected)
      throws JsonPatch.Failure {
    assertEquals(
        parseTree(expected),
        YamlTrees.toSortedTree(JsonPatch.apply(parseNode(document), parseNode(operation))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{a: 1}      | {op: add, path: /b/c, value: 1}           | the path /b does not exist",
        "{spec: {}}  | {op: add, path: /spce/x, value: 1}        | did you mean \"spec\"?",
        "{a: x}      | {op: add, path: /a/b, value: 1}           | /a is \"x\", neither a map nor a list",
        "{a: [x]}    | {op: add, path: /a/2, value: y}           | the path /a/2 does not exist, because the list is too short",
        "{a: [x]}    | {op: add, path: /a/00, value: y}          | \"00\" is not an index",
        "{a: [x]}    | {op: add, path: /a/-1, value: y}          | \"-1\" is not an index",
        "{a: [x]}    | {op: add, path: /a/1e0, value: y}         | \"1e0\" is not an index",
        "{a: [x]}    | {op: add, path: /a/99999999999, value: y} | is not an index",
        "{a: [x]}    | {op: add, path: /a/٠, value: y}           | is not an index",
        "{a: 1}      | {op: add, path: a, value: 1}              | is not a JSON pointer",
        "{a: 1}      | {op: add, path: /~2, value: 1}            | is not a JSON pointer",
        "{a: 1}      | {op: add, path: /~, value: 1}             | is not a JSON pointer",
        "{a: 1}      | {op: remove, path: /b}                    | the path /b does not exist",
        "{a: [x]}    | {op: remove, path: /a/1}                  | the path /a/1 does not exist",
        "{a: [x]}    | {op: remove, path: /a/-}                  | position after the last item",
        "{a: 1}      | {op: replace, path: /b, value: 1}         | the path /b does not exist",
        "{a: [x]}    | {op: replace, path: /a/-, value: y}       | position after the last item",
        "{a: {b: 1}} | {op: move, from: /a, path: /a/b}          | cannot be moved into itself",
        "{a: {b: 1}} | {op: move, from: '', path: /a}            | cannot be moved into itself",
        "{a: 1}      | {op: move, from: /b, path: /b}            | the path /b does not exist",
        "{a: 1}      | {op: move, from: /b, path: /a}            | the path /b does not exist",
        "{a: 1}      | {op: copy, from: b, path: /a}             | the from \"b\" is not a JSON pointer",
        "{a: 1}      | {op: test, path: /b, value: null}         | the path /b does not exist",
        "{a: '1'}    | {op: test, path: /a, value: 1}            | the test fails: /a is \"1\", not 1",
        "{a: [1, 2]} | {op: test, path: /a, value: [2, 1]}       | the test fails",
        "{a: {b: 1}} | {op: test, path: /a, value: {b: 1, c: 1}} | the test fails: /a is a map, not a map",
        "{a: 0}      | {op: test, path: /a, value: false}        | the test fails: /a is 0, not false",
      })
  void rejectsInvalidOperations(String document, String operation, String reason) {
    JsonPatch.Failure failure = assertThrows(
        JsonPatch.Failure.class, () -> JsonPatch.apply(parseNode(document), parseNode(operation)));
    assertTrue(failure.getMessage().contains(reason), failure.getMessage());
  }

  @Test
  void unpatchedNodesKeepSourceLocation() throws JsonPatch.Failure {
    YamlNode patched = JsonPatch.apply(
        parseNode("a: 1\nb:\n  - x\n  - y\n"), parseNode("{op: add, path: /b/0, value: new}"));
    assertEquals(4, patched.at("b", "2").line());
    assertEquals("/b/1", patched.at("b", "2").pointer());
  }

  @Test
  void limitsSizeOfRepeatedCopies() {
    JsonPatch.Failure failure = assertThrows(JsonPatch.Failure.class, () -> {
      YamlNode document = parseNode("{a: 1}");
      for (int i = 0; i < 64; i++) {
        document = JsonPatch.apply(document, parseNode("{op: copy, from: '', path: /c" + i + "}"));
      }
    });
    assertTrue(failure.getMessage().startsWith("more than "), failure.getMessage());
  }

  @Test
  void limitsDepthOfRepeatedCopies() {
    assertThrows(JsonPatch.Failure.class, () -> {
      YamlNode document = parseNode("{a: 1}");
      for (int i = 0; i < 1_000; i++) {
        document = JsonPatch.apply(document, parseNode("{op: copy, from: '', path: /b}"));
      }
    });
  }

  /** Any pointer must either apply or fail with a descriptive message. */
  @Property
  void arbitraryPointersThrowOnlyFailure(
      @ForAll("kinds") String kind,
      @ForAll("pointers") String path,
      @ForAll("pointers") String from) {
    YamlNode document = parseNode("{a: [1, {b: x}], '': {a: null}, '-': 0}");
    try {
      JsonPatch.apply(
          document,
          parseNode("{op: %s, path: '%s', from: '%s', value: 1}".formatted(kind, path, from)));
    } catch (JsonPatch.Failure failure) {
      assertTrue(failure.getMessage().length() > 10);
    }
  }

  @Property
  void removeUndoesAdd(@ForAll("insertions") String path) throws JsonPatch.Failure {
    YamlNode document = parseNode("{a: [1, {b: x}, []], c: {}}");
    YamlNode added =
        JsonPatch.apply(document, parseNode("{op: add, path: %s, value: new}".formatted(path)));
    assertNotEquals(YamlTrees.toSortedTree(document), YamlTrees.toSortedTree(added));
    assertEquals(
        YamlTrees.toSortedTree(document),
        YamlTrees.toSortedTree(
            JsonPatch.apply(added, parseNode("{op: remove, path: %s}".formatted(path)))));
  }

  @Provide
  Arbitrary<String> kinds() {
    return Arbitraries.of("add", "remove", "replace", "move", "copy", "test", "other");
  }

  @Provide
  Arbitrary<String> insertions() {
    return Arbitraries.of(
        "/a/0", "/a/1", "/a/2", "/a/3", "/a/1/c", "/a/2/0", "/c/x", "/c/~1", "/d");
  }

  @Provide
  Arbitrary<String> pointers() {
    return Arbitraries.strings().withChars("/a-01~b").ofMaxLength(8);
  }

  private static YamlNode parseNode(String yaml) {
    return YamlReader.readSingleDocument("", yaml, YamlLimits.MANIFESTS, new Findings())
        .orElseThrow();
  }

  private static Object parseTree(String yaml) {
    return YamlTrees.toSortedTree(parseNode(yaml));
  }
}
