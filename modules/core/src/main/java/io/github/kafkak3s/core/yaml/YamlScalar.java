package io.github.kafkak3s.core.yaml;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.List;

/** An untyped YAML scalar. The schema determines how its text is interpreted. */
public final class YamlScalar extends YamlNode {
  private final String text;
  private final boolean plain;
  private final int blockColumn;

  YamlScalar(String file, int line, int column, String text, boolean plain, int blockColumn) {
    super(file, line, column);
    this.text = text;
    this.plain = plain;
    this.blockColumn = blockColumn;
  }

  /**
   * Returns the location of a line within a literal block ({@code |}). For other scalars, returns
   * the scalar's location.
   *
   * @param lineOfText the 1-based line within the scalar
   */
  public SourceLocation locationOfLine(int lineOfText) {
    return blockColumn == 0
        ? location()
        : new SourceLocation(file(), line() + lineOfText, blockColumn, pointer());
  }

  /** Returns a string scalar with the given text at this scalar's location. */
  public YamlScalar withText(String otherText) {
    return withSamePointer(new YamlScalar(file(), line(), column(), otherText, false, 0));
  }

  /** Returns an unquoted scalar with the given text at this scalar's location. */
  public YamlScalar withPlainText(String otherText) {
    return withSamePointer(new YamlScalar(file(), line(), column(), otherText, true, 0));
  }

  /**
   * Wraps text from a non-YAML file in a scalar with the JSON pointer {@code /data/<key>}, as if
   * the text were in a ConfigMap or Secret.
   *
   * @param line the text's line in the file; 0 for the whole file
   */
  public static YamlScalar ofDataEntry(String file, int line, String key, String text) {
    YamlScalar scalar =
        new YamlScalar(file, line, Math.min(line, 1), text, false, line == 0 ? 1 : 0);
    YamlScalar data = scalar.withText("");
    data.bindTo(scalar.withText(""), "data");
    scalar.bindTo(data, key);
    return scalar;
  }

  /** Returns the text after unquoting and folding, without type conversion. */
  public String text() {
    return text;
  }

  /**
   * Returns whether the scalar is unquoted and not a block. Only plain scalars can be null, numbers
   * or booleans.
   */
  public boolean isPlain() {
    return plain;
  }

  /** Returns whether this is YAML null: an unquoted empty value, {@code ~} or {@code null}. */
  public boolean isNull() {
    return plain
        && switch (text) {
          case "", "~", "null", "Null", "NULL" -> true;
          default -> false;
        };
  }

  @Override
  void bindChildren() {}

  @Override
  void addScalars(List<YamlScalar> scalars) {
    scalars.add(this);
  }

  @Override
  public String describeKind() {
    return isNull() ? "nothing" : "text";
  }
}
