package io.github.kafkak3s.manifests.shell;

import static io.github.kafkak3s.manifests.shell.PartlyKnownTexts.isPossibleValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

/**
 * Checks that results for partly unknown texts hold for every possible value of the unknown parts.
 */
class PartlyKnownTextTest {
  /**
   * Generates partly unknown texts from a small alphabet, so that the texts often match each other.
   * Each question mark becomes an unknown part.
   */
  @Provide
  Arbitrary<String> gapped() {
    return Arbitraries.strings()
        .withChars("ab-?")
        .ofMaxLength(6)
        .map(PartlyKnownTextTest::withUnknownMarkers);
  }

  @Provide
  Arbitrary<String> texts() {
    return Arbitraries.strings().withChars("ab-").ofMaxLength(4);
  }

  @Provide
  Arbitrary<String> patterns() {
    return Arbitraries.strings().withChars("ab-*").ofMaxLength(4);
  }

  private static String withUnknownMarkers(String text) {
    return ShellText.collapseUnknownParts(text.replace('?', ShellText.UNKNOWN_MARKER));
  }

  private static String fillUnknownParts(String raw, String text) {
    return raw.replace(ShellText.RAW_UNKNOWN, text);
  }

  @Property
  void partlyKnownTextMatchesAnyValueOfItsUnknownParts(
      @ForAll("gapped") String raw, @ForAll("texts") String text) {
    assertTrue(isPossibleValue(raw, fillUnknownParts(raw, text)));
  }

  @Property
  void mergedTextMatchesBothInputs(
      @ForAll("gapped") String one, @ForAll("gapped") String other, @ForAll("texts") String text) {
    String merged = ShellText.mergeAlternatives(one, other);
    assertTrue(isPossibleValue(merged, fillUnknownParts(one, text)));
    assertTrue(isPossibleValue(merged, fillUnknownParts(other, text)));
  }

  @Property
  void equalityIsCorrectOrUnknown(
      @ForAll("gapped") String one, @ForAll("gapped") String other, @ForAll("texts") String text) {
    TriState claim = TriState.areEqual(one, other);
    boolean truth = fillUnknownParts(one, text).equals(fillUnknownParts(other, text));
    assertTrue(claim == TriState.UNKNOWN || claim == TriState.of(truth));
  }

  @Property
  void prefixAndSuffixRemovalMatchesConcreteResult(
      @ForAll("gapped") String raw,
      @ForAll("patterns") String pattern,
      @ForAll("texts") String text) {
    for (String operator : List.of("#", "##", "%", "%%")) {
      String script = "export CUT=\"${VALUE" + operator + pattern + "}\"";
      assertTrue(
          isPossibleValue(
              evaluateAffixRemoval(script, raw),
              evaluateAffixRemoval(script, fillUnknownParts(raw, text))),
          () -> raw.replace(ShellText.RAW_UNKNOWN, "?") + " with " + text + ": " + script);
    }
  }

  private static String evaluateAffixRemoval(String script, String value) {
    ScriptInput input = new ScriptInput(
        ShellText.unknown(),
        ShellText.unknown(),
        Map.of("VALUE", ShellText.ofRaw(value)),
        name -> false,
        Map.of(),
        path -> false);
    return new ShellSimulator()
        .run(LocatedText.at(SourceLocation.ofFile("sh"), script), ShellFlags.NONE, List.of(), input)
        .environment()
        .get("CUT")
        .raw();
  }

  @Test
  void rendersKnownAndUnknownParts() {
    ShellText text = ShellText.of("kafka-")
        .plus(ShellText.unknown())
        .plus(ShellText.unknown())
        .plus(ShellText.of(".svc\nlast\n"));
    assertEquals("kafka-<unknown>.svc\nlast\n", text.toString());
    assertEquals("kafka-?.svc", text.lines().get(0).renderWithPlaceholder("?"));
    assertEquals(Optional.of("last"), text.lines().get(1).valueIfKnown());
    assertEquals(Optional.empty(), text.valueIfKnown());
    assertEquals(ShellText.of("ab"), ShellText.of("a\0b"));
  }
}
