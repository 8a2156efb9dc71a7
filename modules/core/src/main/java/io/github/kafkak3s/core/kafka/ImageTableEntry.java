package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.diagnostics.Resources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The entry for one image in {@code images.txt}. The header of that file describes the format. */
record ImageTableEntry(String name, Map<String, List<List<String>>> rows) {
  private static final Pattern VERSION = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,2}(?![0-9]))?");

  /** Returns all blocks by name, in order. */
  static Map<String, ImageTableEntry> readAllByName() {
    Map<String, ImageTableEntry> blocks = new LinkedHashMap<>();
    Map<String, List<List<String>>> rows = new HashMap<>();
    Map<String, List<List<String>>> own = new HashMap<>();
    List<String> row = new ArrayList<>();
    for (String line : Resources.readLines(ImageTableEntry.class, "images.txt")) {
      List<String> words = List.of(line.strip().split(" "));
      if (line.startsWith("image ")) {
        rows = new HashMap<>(words.size() > 2 ? blocks.get(words.get(3)).rows : Map.of());
        own.clear();
        blocks.put(words.get(1), new ImageTableEntry(words.get(1), rows));
      } else if (line.startsWith("  ")) {
        row.addAll(words);
      } else if (!line.isEmpty()) {
        row = new ArrayList<>(words.subList(1, words.size()));
        own.putIfAbsent(words.get(0), new ArrayList<>());
        own.get(words.get(0)).add(row);
        rows.put(words.get(0), own.get(words.get(0)));
      }
    }
    return blocks;
  }

  /** Returns the values in the first row with the given key, or an empty list. */
  List<String> valuesOf(String key) {
    return rows.containsKey(key) ? List.copyOf(rows.get(key).get(0)) : List.of();
  }

  /** Returns the values in the last row with the given key that applies to the image tag. */
  List<String> valuesOf(String key, String tag) {
    List<String> found = List.of();
    for (List<String> row : rows.getOrDefault(key, List.of())) {
      int from = row.indexOf("from");
      int tags = row.indexOf("for");
      if (from >= 0 && isTagAtLeast(row.get(from + 1), tag)) {
        found = row.subList(0, from);
      } else if (tags >= 0 && matchesAnyPattern(row.subList(tags + 1, row.size()), tag)) {
        found = row.subList(0, tags);
      } else if (from < 0 && tags < 0) {
        found = row;
      }
    }
    return List.copyOf(found);
  }

  Optional<String> firstValueOf(String key) {
    return valuesOf(key).stream().findFirst();
  }

  /** Parses a row of {@code name=value} pairs, in order. */
  Map<String, String> parsePairs(String key) {
    Map<String, String> pairs = new LinkedHashMap<>();
    for (String word : valuesOf(key)) {
      pairs.put(word.substring(0, word.indexOf('=')), word.substring(word.indexOf('=') + 1));
    }
    return pairs;
  }

  /** Returns whether the key's row contains the value or a pattern that matches it. */
  boolean rowContains(String key, String word) {
    return rows.containsKey(key) && matchesAnyPattern(rows.get(key).get(0), word);
  }

  /**
   * Returns whether a tag is at least the given version. A non-numeric tag counts as the newest
   * image, and {@code 7} as the newest 7.x.
   */
  private static boolean isTagAtLeast(String version, String tag) {
    Matcher numbers = VERSION.matcher(tag);
    return !numbers.lookingAt() || KafkaRelease.compareVersions(numbers.group(), version) >= 0;
  }

  private static boolean matchesAnyPattern(List<String> patterns, String text) {
    for (String pattern : patterns) {
      String part = pattern.replace("*", "");
      if (pattern.startsWith("*")
          ? text.contains(part)
          : pattern.endsWith("*") ? text.startsWith(part) : text.equals(part)) {
        return true;
      }
    }
    return false;
  }
}
