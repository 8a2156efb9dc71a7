package io.github.kafkak3s.lint.report;

import io.github.kafkak3s.core.diagnostics.Texts;

/** A minimal XML writer that escapes all text and attribute values. */
public final class XmlWriter {
  private final StringBuilder out = new StringBuilder();

  public static XmlWriter newDocument() {
    XmlWriter xml = new XmlWriter();
    xml.out.append("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    return xml;
  }

  /**
   * Opens an element.
   *
   * @param attributes alternating attribute names and values
   */
  public XmlWriter openElement(String name, String... attributes) {
    appendTagStart(name, attributes);
    out.append('>');
    return this;
  }

  public XmlWriter closeElement(String name) {
    out.append("</").append(name).append(">\n");
    return this;
  }

  /** Writes an element without content. */
  public XmlWriter emptyElement(String name, String... attributes) {
    appendTagStart(name, attributes);
    out.append("/>\n");
    return this;
  }

  /** Writes escaped text. */
  public XmlWriter text(String text) {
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

  public XmlWriter newLine() {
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
