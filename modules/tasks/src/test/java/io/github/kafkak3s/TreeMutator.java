package io.github.kafkak3s;

import io.github.kafkak3s.MutableYamlTree.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Mutates manifests as trees, so that most results still parse and reach the rules. It replaces
 * values with unexpected values or values from other manifests, and adds fields from other
 * manifests. It drops, duplicates, swaps, moves, wraps, aliases or enlarges subtrees. Files
 * embedded in manifests are mutated line by line.
 */
public final class TreeMutator {
  private static final int MAX_EDITS = 6;
  private static final int MAX_VALUES = 3_000;
  private static final int MAX_FRAGMENT_SIZE = 60;
  private static final List<Integer> REPEAT_COUNTS = List.of(2, 20, 300);

  private static final List<String> SPECIAL_CHARACTERS = List.of(
      "\0",
      "\n",
      "\t",
      "\u0085",
      "\u2028",
      "\u202e",
      "\uFEFF",
      "\uD83D\uDE00",
      "\uD800",
      "é",
      "ı",
      "İ",
      "٣",
      "\"",
      "'",
      "\\",
      "$",
      "${",
      "$(",
      "=",
      ",",
      ":",
      "@",
      "/",
      "..",
      " ",
      "#",
      "{{",
      "%",
      "*",
      "\u001b[31m",
      "<![CDATA[",
      "]]>",
      "&amp;",
      "::error::");

  private final TextMutator texts;
  private final List<String> words;
  private final TreeMap<String, List<MutableYamlTree>> byKey = new TreeMap<>();
  private final TreeMap<String, List<MutableYamlTree>> below = new TreeMap<>();

  /** The position of a value in its parent map or list. */
  private record Position(MutableYamlTree parent, int index) {
    MutableYamlTree value() {
      return parent.children.get(index);
    }
  }

  /**
   * Creates a mutator.
   *
   * @param donors the manifests to copy fragments from
   * @param textMutator the mutator for multi-line strings
   * @param replacementValues the replacement values
   */
  TreeMutator(
      List<MutableYamlTree> donors, TextMutator textMutator, List<String> replacementValues) {
    this.texts = textMutator;
    this.words = List.copyOf(replacementValues);
    Set<String> seen = new HashSet<>();
    donors.forEach(donor -> indexDonorFragments("", donor, seen));
  }

  private void indexDonorFragments(String parentKey, MutableYamlTree parent, Set<String> seen) {
    for (MutableYamlTree child : parent.children) {
      String childLocation = child.key.isEmpty() ? parentKey : child.key;
      if (child.size() <= MAX_FRAGMENT_SIZE
          && seen.add(parentKey + " " + child.key + child.toJson())) {
        below.computeIfAbsent(parentKey, key -> new ArrayList<>()).add(child);
        if (!child.key.isEmpty()) {
          byKey.computeIfAbsent(child.key, key -> new ArrayList<>()).add(child);
        }
      }
      indexDonorFragments(childLocation, child, seen);
    }
  }

  void mutate(MutableYamlTree documents, Choices choices) {
    int edits = 1 + choices.nextIntBelow(MAX_EDITS);
    for (int i = 0; i < edits; i++) {
      List<Position> spots = new ArrayList<>();
      collectPositions(documents, spots);
      if (!spots.isEmpty() && spots.size() < MAX_VALUES) {
        applyRandomEdit(spots, spots.get(choices.nextIntBelow(spots.size())), choices);
      }
    }
  }

  private static void collectPositions(MutableYamlTree parent, List<Position> spots) {
    for (int i = 0; i < parent.children.size(); i++) {
      spots.add(new Position(parent, i));
      collectPositions(parent.children.get(i), spots);
    }
  }

  private void applyRandomEdit(List<Position> spots, Position spot, Choices choices) {
    MutableYamlTree value = spot.value();
    List<MutableYamlTree> siblings = spot.parent.children;
    switch (choices.nextIntBelow(20)) {
      case 0, 1 -> value.replaceWith(MutableYamlTree.rawScalar(choices.pick(words)));
      case 2, 3 -> {
        List<MutableYamlTree> same = byKey.getOrDefault(value.key, List.of());
        value.replaceWith(
            same.isEmpty()
                ? MutableYamlTree.rawScalar(choices.pick(words))
                : choices.pick(same).copy());
      }
      case 4, 5, 6 -> {
        List<MutableYamlTree> there = below.getOrDefault(value.key, List.of());
        if (value.isCollection() && !there.isEmpty()) {
          value.children.add(choices.pick(there).copy());
        } else {
          value.replaceWith(MutableYamlTree.stringScalar(choices.pick(spots).value().text));
        }
      }
      case 7, 8 -> siblings.remove(spot.index);
      case 9 -> siblings.add(spot.index, value.copy());
      case 10 -> {
        MutableYamlTree copy = value.copy();
        copy.key = choices.pick(List.of("", "name", "value", "a"));
        MutableYamlTree around = new MutableYamlTree(copy.key.isEmpty() ? Kind.LIST : Kind.MAP);
        around.children.add(copy);
        value.replaceWith(around);
      }
      case 11 -> {
        if (!value.children.isEmpty()) {
          value.replaceWith(choices.pick(value.children));
        }
      }
      case 12, 13 -> value.replaceWith(choices.pick(spots).value().copy());
      case 14 -> {
        boolean isOdd = choices.nextIntBelow(2) == 0;
        value.key = isOdd ? pickUnusualKey(choices) : choices.pick(List.copyOf(byKey.keySet()));
      }
      case 15 -> {
        // The alias may end up before its anchor. That is invalid YAML, which is useful for testing
        // the error handling.
        MutableYamlTree other = choices.pick(spots).value();
        value.anchor = "n";
        if (choices.nextIntBelow(2) == 0 && other.kind == Kind.MAP) {
          MutableYamlTree merged = MutableYamlTree.rawScalar("*n");
          merged.key = "<<";
          other.children.add(merged);
        } else if (other != value) {
          other.replaceWith(MutableYamlTree.rawScalar("*n"));
        }
      }
      case 16, 17 -> {
        if (value.kind == Kind.TEXT && value.text.indexOf('\n') >= 0) {
          value.text = texts.mutate(value.text, choices);
        } else if (!value.isCollection()) {
          int from = choices.nextIntBelow(value.text.length() + 1);
          int to = Math.min(value.text.length(), from + choices.nextIntBelow(4));
          value.replaceWith(MutableYamlTree.stringScalar(value.text.substring(0, from)
              + choices.pick(SPECIAL_CHARACTERS)
              + value.text.substring(to)));
        }
      }
      case 18 -> {
        MutableYamlTree target = choices.pick(spots).value();
        MutableYamlTree moved = siblings.remove(spot.index);
        (target.isCollection() ? target : spot.parent).children.add(moved);
      }
      default -> enlarge(spot, choices);
    }
  }

  private String pickUnusualKey(Choices choices) {
    String word = choices.pick(words);
    return word.isEmpty() || word.startsWith("&") || word.startsWith("|") ? "\"\"" : word;
  }

  private static void enlarge(Position spot, Choices choices) {
    int times = choices.pick(REPEAT_COUNTS);
    MutableYamlTree value = spot.value();
    int size = value.size();
    switch (choices.nextIntBelow(3)) {
      case 0 -> {
        for (int i = 0; i < times && i * size < MAX_VALUES; i++) {
          MutableYamlTree copy = value.copy();
          copy.key += copy.key.isEmpty() ? "" : Integer.toString(i);
          spot.parent.children.add(copy);
        }
      }
      case 1 -> {
        for (int i = 0; i < times; i++) {
          MutableYamlTree around = new MutableYamlTree(Kind.LIST);
          MutableYamlTree inner = new MutableYamlTree(Kind.LIST);
          inner.replaceWith(value);
          around.children.add(inner);
          value.replaceWith(around);
        }
      }
      default -> value.text = value.text.repeat(value.text.length() > 1_000 ? 1 : times);
    }
  }
}
