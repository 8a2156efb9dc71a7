package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Texts;

/** A minimal XML writer that escapes all text and attribute values. */
public final class Markup {
  private final StringBuilder out = new StringBuilder();

  public static Markup xml() {
    Markup xml = new Markup();
    xml.out.append("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    return xml;
  }

  /**
   * Opens an element.
   *
   * @param attributes alternating attribute names and values
   */
  public Markup open(String name, String... attributes) {
    appendTagStart(name, attributes);
    out.append('>');
    return this;
  }

  public Markup close(String name) {
    out.append("</").append(name).append(">\n");
    return this;
  }

  /** Writes an element without content. */
  public Markup emptyElement(String name, String... attributes) {
    appendTagStart(name, attributes);
    out.append("/>\n");
    return this;
  }

  /** Writes escaped text. */
  public Markup text(String text) {
    String visible = Texts.escapeInvisible(text);
    for (int i = 0; i < visible.length(); i++) {
      char c = visible.charAt(i);
      switch (c) {
        case '&' -> out.append("&amp;");
        case '<' -> out.append("&lt;");
        case '>' -> out.append("&gt;");
        case '"' -> out.append("&quot;");
        case '\'' -> out.append("&#39;");
        default -> out.append(c);
      }
    }
    return this;
  }

  public Markup newLine() {
    out.append('\n');
    return this;
  }

  private void appendTagStart(String name, String... attributes) {
    out.append('<').append(name);
    for (int i = 0; i < attributes.length; i += 2) {
      out.append(' ').append(attributes[i]).append("=\"");
      text(attributes[i + 1]);
      out.append('"');
    }
  }

  @Override
  public String toString() {
    return out.toString();
  }
}
