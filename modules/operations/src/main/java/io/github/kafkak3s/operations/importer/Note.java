package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.operations.importer.comparison.Difference;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.List;
import java.util.Optional;

/**
 * A comment in the imported kafka.yaml.
 *
 * @param path the field that the comment is about
 * @param harm present if the summary also reports the note, because the comparison cannot find it
 * @param items the names that follow the text; the comment shows only the first ones
 */
public record Note(List<String> path, Optional<Harm> harm, String text, List<String> items) {
  /** The key path under which comments appear at the end of the file. */
  static final List<String> END_OF_FILE = List.of("");

  private static final int MAX_ITEMS_IN_COMMENT = 15;

  /** Returns the notes about files that could not be read. */
  public static List<Note> ofUnreadableInput(List<Finding> errors) {
    Notes notes = new Notes();
    errors.forEach(error -> notes.reportItem(
        Harm.NOT_COMPARED,
        "Could not be read",
        error.location() + " (" + error.rule().id() + ")"));
    return notes.toList();
  }

  String toComment() {
    if (items.size() <= MAX_ITEMS_IN_COMMENT) {
      return fullText();
    }
    return "%s: %s and %s more."
        .formatted(
            text,
            String.join(", ", items.subList(0, MAX_ITEMS_IN_COMMENT)),
            items.size() - MAX_ITEMS_IN_COMMENT);
  }

  String fullText() {
    return items.isEmpty() ? text : text + ": " + String.join(", ", items) + ".";
  }

  Optional<Difference> toDifference() {
    return harm.map(each -> new Difference(each, path, fullText()));
  }
}
