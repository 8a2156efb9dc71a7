package io.github.kafkak3s.tasks.explain;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adapts the Mermaid diagrams of the manual for a terminal, which cannot draw them. */
final class Diagrams {
  private static final Pattern DIAGRAM = Pattern.compile("(?ms)^( *)```mermaid$.*?^ *```$");
  private static final Pattern DESCRIPTION = Pattern.compile("(?m)^ *accDescr: *(.+)$");

  private Diagrams() {}

  /** Replaces each diagram that has an accessible description ({@code accDescr}) with that text. */
  static String replaceWithDescriptions(String markdown) {
    return DIAGRAM
        .matcher(markdown)
        .replaceAll(
            diagram -> Matcher.quoteReplacement(describe(diagram.group(), diagram.group(1))));
  }

  private static String describe(String diagram, String indentation) {
    Matcher description = DESCRIPTION.matcher(diagram);
    if (!description.find()) {
      return diagram;
    }
    return indentation + description.group(1).replace(". ", ".\n" + indentation);
  }
}
