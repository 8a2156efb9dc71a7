package io.github.kafkak3s;

import java.util.ArrayList;
import java.util.List;

/**
 * Mutates indented text such as YAML. It replaces values with unusual ones, turns values into lists
 * or maps, and deletes or inserts characters. It also drops, duplicates or moves indented blocks,
 * or copies them from other texts.
 */
public final class TextMutator {
  private static final int MAX_EDITS = 8;
  private static final int MAX_LINES = 2_000;

  private final List<List<String>> donors;
  private final List<String> words;

  /**
   * Creates a mutator.
   *
   * @param donors the texts to copy fragments from
   * @param replacementValues the replacement values
   */
  public TextMutator(List<String> donors, List<String> replacementValues) {
    this.donors = donors.stream()
        .map(donor -> donor.lines().toList())
        .filter(lines -> !lines.isEmpty())
        .toList();
    this.words = List.copyOf(replacementValues);
  }

  public String mutate(String text, Choices choices) {
    List<String> lines = new ArrayList<>(text.lines().toList());
    int edits = 1 + choices.nextIntBelow(MAX_EDITS);
    for (int i = 0; i < edits && !lines.isEmpty(); i++) {
      applyRandomEdit(lines, choices);
    }
    return String.join("\n", lines) + "\n";
  }

  private void applyRandomEdit(List<String> lines, Choices choices) {
    int at = choices.nextIntBelow(lines.size());
    String line = lines.get(at);
    switch (choices.nextIntBelow(11)) {
      case 0, 1, 2 -> lines.set(at, key(line) + " " + choices.pick(words));
      case 3 -> lines.set(at, key(line) + value(choices.pick(lines)));
      case 4 -> indentedBlockAt(lines, at).clear();
      case 5 -> insertBlock(lines, at, List.copyOf(indentedBlockAt(lines, at)));
      case 6 -> {
        List<String> block = List.copyOf(indentedBlockAt(lines, at));
        indentedBlockAt(lines, at).clear();
        insertBlock(lines, choices.nextIntBelow(lines.size() + 1), block);
      }
      case 7 -> {
        List<String> donor = choices.pick(donors);
        insertBlock(lines, at, indentedBlockAt(donor, choices.nextIntBelow(donor.size())));
      }
      case 8 -> {
        String deeper = "\n" + " ".repeat(indentation(line) + 2);
        String value = deeper + choices.pick(List.of("-", "a:")) + value(line);
        lines.set(at, key(line) + value);
        // Split the result so that each list element is a single line again.
        List<String> parts = lines.get(at).lines().toList();
        indentedBlockAt(lines, at).clear();
        lines.addAll(at, parts);
      }
      case 9 ->
        lines.set(at, value(key(line)) + key(choices.pick(choices.pick(donors))) + value(line));
      default -> {
        int from = choices.nextIntBelow(line.length() + 1);
        int to = Math.min(line.length(), from + choices.nextIntBelow(8));
        lines.set(at, line.substring(0, from) + choices.pick(words) + line.substring(to));
      }
    }
  }

  /** Inserts a block, re-indented to match the line at that position. */
  private static void insertBlock(List<String> lines, int lineIndex, List<String> block) {
    if (block.isEmpty() || lines.size() + block.size() > MAX_LINES) {
      return;
    }
    int from = indentation(block.get(0));
    int to = lineIndex < lines.size() ? indentation(lines.get(lineIndex)) : from;
    List<String> moved = block.stream()
        .map(line -> to >= from
            ? " ".repeat(to - from) + line
            : line.substring(Math.min(from - to, indentation(line))))
        .toList();
    lines.addAll(lineIndex, moved);
  }

  private static List<String> indentedBlockAt(List<String> lines, int lineIndex) {
    int end = lineIndex + 1;
    int indentation = indentation(lines.get(lineIndex));
    while (end < lines.size() && indentation(lines.get(end)) > indentation) {
      end++;
    }
    return lines.subList(lineIndex, end);
  }

  private static int indentation(String line) {
    int at = 0;
    while (at < line.length() && line.charAt(at) == ' ') {
      at++;
    }
    return at;
  }

  /** Returns a line up to its first colon, equals sign or dash. */
  private static String key(String line) {
    return line.substring(0, keyEnd(line));
  }

  private static String value(String line) {
    return line.substring(keyEnd(line));
  }

  private static int keyEnd(String line) {
    for (int i = 0; i < line.length(); i++) {
      boolean isItem = line.charAt(i) == '-' && line.startsWith("- ", i) && line.indexOf(':') < 0;
      if (isItem || line.charAt(i) == ':' || line.charAt(i) == '=') {
        return i + 1;
      }
    }
    return line.length();
  }
}
