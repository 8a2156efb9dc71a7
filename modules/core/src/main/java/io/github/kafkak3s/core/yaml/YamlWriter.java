package io.github.kafkak3s.core.yaml;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Writes a tree as deterministic YAML. The output has two-space indentation, indented list items
 * and LF line endings, and ends with a newline. Flow style is used only for {@code {}} and
 * {@code []}. Multi-line strings are written as {@code |} blocks, and long lines are never folded.
 * {@link YamlText} determines which strings are quoted.
 */
public final class YamlWriter {
  private static final int INDENT = 2;

  /**
   * The maximum length of a key that is written without the explicit {@code ?} syntax. Parsers
   * limit simple keys to 1,024 characters (bytes in go-yaml), and this length stays within that
   * limit in any encoding.
   */
  private static final int MAX_SIMPLE_KEY_LENGTH = 250;

  /** Decimals with a larger scale than this are written with an exponent. */
  private static final int MAX_PLAIN_DECIMAL_SCALE = 30;

  private final StringBuilder out = new StringBuilder(2048);

  private YamlWriter() {}

  /**
   * Serializes a tree as one YAML document.
   *
   * @param tree a {@code Map} with {@code String} keys, {@code List}, {@code String},
   *     {@code Boolean}, integer or finite decimal; written in iteration order
   * @throws IllegalArgumentException if the tree contains any other value, including null, NaN,
   *     infinity or an unpaired surrogate
   */
  public static String write(Object tree) {
    YamlWriter writer = new YamlWriter();
    if (tree instanceof Map<?, ?> map && !map.isEmpty()) {
      writer.writeMap(map, 0);
    } else if (tree instanceof List<?> list && !list.isEmpty()) {
      writer.writeList(list, 0);
    } else {
      writer.out.append(
          tree instanceof String text ? YamlText.formatOnOneLine(text) : formatInline(tree));
      writer.out.append('\n');
    }
    return writer.out.toString();
  }

  /** Writes map entries. The caller has already indented the first key. */
  private void writeMap(Map<?, ?> map, int indent) {
    Iterator<? extends Map.Entry<?, ?>> entries = map.entrySet().iterator();
    while (entries.hasNext()) {
      Map.Entry<?, ?> entry = entries.next();
      if (!(entry.getKey() instanceof String name)) {
        throw new IllegalArgumentException(
            "a key must be a String, not " + describeValue(entry.getKey()));
      }
      String key = YamlText.formatOnOneLine(name);
      if (key.length() > MAX_SIMPLE_KEY_LENGTH) {
        out.append("? ").append(key).append('\n');
        indent(indent);
      } else {
        out.append(key);
      }
      out.append(':');
      writeMapValue(entry.getValue(), indent);
      if (entries.hasNext()) {
        indent(indent);
      }
    }
  }

  private void writeMapValue(Object value, int indent) {
    if (value instanceof Map<?, ?> map && !map.isEmpty()) {
      out.append('\n');
      indent(indent + INDENT);
      writeMap(map, indent + INDENT);
    } else if (value instanceof List<?> list && !list.isEmpty()) {
      out.append('\n');
      indent(indent + INDENT);
      writeList(list, indent + INDENT);
    } else {
      out.append(' ');
      writeScalar(value, indent + INDENT);
    }
  }

  /** Writes list items. The caller has already indented the first dash. */
  private void writeList(List<?> list, int indent) {
    Iterator<?> items = list.iterator();
    while (items.hasNext()) {
      Object item = items.next();
      out.append("- ");
      if (item instanceof Map<?, ?> map && !map.isEmpty()) {
        writeMap(map, indent + INDENT);
      } else if (item instanceof List<?> nested && !nested.isEmpty()) {
        writeList(nested, indent + INDENT);
      } else {
        writeScalar(item, indent + INDENT);
      }
      if (items.hasNext()) {
        indent(indent);
      }
    }
  }

  private void writeScalar(Object value, int indent) {
    if (!(value instanceof String text)) {
      out.append(formatInline(value)).append('\n');
    } else if (YamlText.fitsLiteralBlock(text)) {
      writeBlockScalar(text, indent);
    } else {
      out.append(YamlText.formatOnOneLine(text)).append('\n');
    }
  }

  private void writeBlockScalar(String text, int indent) {
    out.append('|');
    if (text.charAt(0) == ' ') {
      out.append(INDENT);
    }
    if (!text.endsWith("\n")) {
      out.append('-');
    } else if (text.endsWith("\n\n")) {
      out.append('+');
    }
    out.append('\n');
    int start = 0;
    while (start < text.length()) {
      int newline = text.indexOf('\n', start);
      int end = newline < 0 ? text.length() : newline;
      if (end > start) {
        indent(indent);
        out.append(text, start, end);
      }
      out.append('\n');
      start = end + 1;
    }
  }

  private void indent(int spaces) {
    out.append(" ".repeat(spaces));
  }

  private static String formatInline(Object value) {
    if (value instanceof Map<?, ?>) {
      return "{}";
    }
    if (value instanceof List<?>) {
      return "[]";
    }
    if (value instanceof Boolean
        || value instanceof Integer
        || value instanceof Long
        || value instanceof Short
        || value instanceof Byte
        || value instanceof BigInteger) {
      return value.toString();
    }
    if (value instanceof BigDecimal decimal) {
      return formatDecimal(decimal);
    }
    if (value instanceof Double || value instanceof Float) {
      double number = ((Number) value).doubleValue();
      if (Double.isFinite(number)) {
        return formatDecimal(new BigDecimal(value.toString()));
      }
    }
    throw new IllegalArgumentException("YAML text cannot hold " + describeValue(value));
  }

  /**
   * Formats a decimal so that YAML 1.1, YAML 1.2 and JSON read the same number. The result always
   * has a decimal point, and an exponent always has a sign.
   */
  private static String formatDecimal(BigDecimal value) {
    BigDecimal number = value.stripTrailingZeros();
    if (Math.abs((long) number.scale()) <= MAX_PLAIN_DECIMAL_SCALE) {
      String plain = number.toPlainString();
      return plain.indexOf('.') < 0 ? plain + ".0" : plain;
    }
    String digits = number.unscaledValue().abs().toString();
    long exponent = digits.length() - 1 - (long) number.scale();
    return (number.signum() < 0 ? "-" : "")
        + digits.charAt(0)
        + '.'
        + (digits.length() == 1 ? "0" : digits.substring(1))
        + (exponent < 0 ? "e-" : "e+")
        + Math.abs(exponent);
  }

  private static String describeValue(Object value) {
    return value == null ? "null" : value.getClass().getName() + " " + value;
  }
}
