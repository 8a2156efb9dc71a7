package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the notes of an import, in order and without duplicates. */
final class Notes {
  private record Heading(List<String> path, Optional<Harm> harm, String text) {}

  private final Map<Heading, Set<String>> items = new LinkedHashMap<>();

  /** Adds a comment that gives advice, or the reason for a difference that the comparison finds. */
  void explain(String text, List<String> path) {
    itemsOf(path, Optional.empty(), text);
  }

  /** Adds a comment that also appears in the summary. */
  void report(Harm harm, String text, List<String> path) {
    itemsOf(path, Optional.of(harm), text);
  }

  /** Adds a name to a list at the end of kafka.yaml. */
  void listItem(String heading, String item) {
    itemsOf(Note.END_OF_FILE, Optional.empty(), heading).add(item);
  }

  /** Adds a name to a list that appears at the end of kafka.yaml and in the summary. */
  void reportItem(Harm harm, String heading, String item) {
    itemsOf(Note.END_OF_FILE, Optional.of(harm), heading).add(item);
  }

  private Set<String> itemsOf(List<String> path, Optional<Harm> harm, String text) {
    return items.computeIfAbsent(new Heading(path, harm, text), heading -> new LinkedHashSet<>());
  }

  List<Note> toList() {
    List<Note> notes = new ArrayList<>();
    items.forEach((heading, names) ->
        notes.add(new Note(heading.path(), heading.harm(), heading.text(), List.copyOf(names))));
    return notes;
  }
}
