package io.github.kafkak3s;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class LinePatchTest {
  @Test
  void addsAnchorLinesToLocateEdits() {
    assertEquals(List.of(), LineEdits.diff("a\nb\n", "a\nb\n"));
    assertEquals(List.of("-b", "+x"), LineEdits.diff("a\nb\n", "a\nx\n"));
    assertEquals(
        List.of(" b", "+c", " x", " x", "-x"),
        LineEdits.diff("a\nb\nb\nx\nx\nb\nx\n", "a\nb\nc\nb\nx\nx\nb\n"));
    assertEquals(List.of("-"), LineEdits.diff("a\n", "a"));
    assertEquals(
        List.of("= - a: 2", "-b: 1", "+b: 2"),
        LineEdits.diff(" - a: 1\nb:2\nb: 1\n", " - a: 2\nb:2\nb: 2\n"));
    assertEquals(List.of("-a", "-… 4", "+x"), LineEdits.diff("a\nb\nc\nd\ne\nf", "x\nf"));
  }

  @Test
  void basesNewFileOnMostSimilarFile() {
    assertEquals(
        """
        == a/new-set.yaml like a/set.yaml
        =name: b
        == a/other.yaml like nothing
        +x
        == no a/service.yaml
        """,
        LinePatch.diff(
            Map.of("a/set.yaml", "name: a\nsize: 1\nroles: c\n", "a/service.yaml", "x\n"),
            new TreeMap<>(Map.of(
                "a/set.yaml", "name: a\nsize: 1\nroles: c\n",
                "a/new-set.yaml", "name: b\nsize: 1\nroles: c\n",
                "a/other.yaml", "x\n"))));
  }

  @Property
  void applyingPatchReproducesTarget(
      @ForAll @Size(max = 12) List<@CharRange(from = 'a', to = 'd') Character> old,
      @ForAll @Size(max = 12) List<@CharRange(from = 'a', to = 'd') Character> now) {
    Map<String, String> before = Map.of("a", joinAsLines(old), "b", "a\nb\n", "c", "");
    SortedMap<String, String> after =
        new TreeMap<>(Map.of("a", joinAsLines(now), "b", "a\nb\n", "d", "a"));
    assertEquals(after, LinePatch.apply(before, LinePatch.diff(before, after)));
  }

  private static String joinAsLines(List<Character> lines) {
    return lines.stream().map(String::valueOf).collect(Collectors.joining("\n"));
  }
}
