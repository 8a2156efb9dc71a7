package io.github.kafkak3s.core.yaml;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Constant;

/**
 * A SnakeYAML reader for in-memory text. The built-in reader recopies its buffer every 1,023
 * characters, which takes quadratic time on long tokens.
 *
 * <p>This reader also accepts tabs between tokens, as YAML and kubectl do. {@link #peek(int)} shows
 * such tabs to the scanner as spaces, while {@link #prefix} returns them unchanged.
 */
final class WholeTextReader extends StreamReader {
  private final int[] codePoints;
  private final int[] ahead;
  private int next;
  private int documentStart;
  private int line;
  private int column;

  /**
   * Creates a reader.
   *
   * @param hasTabs whether the text contains a tab
   */
  WholeTextReader(int[] codePoints, boolean hasTabs) {
    super("");
    this.codePoints = codePoints;
    this.ahead = hasTabs ? replaceSeparatorTabs(codePoints) : codePoints;
  }

  /** Replaces tabs with spaces, except for tabs in indentation and tabs after a backslash. */
  private static int[] replaceSeparatorTabs(int[] codePoints) {
    int[] changed = codePoints;
    // As in libyaml, a tab cannot precede a block key, either at the start of a line or after a
    // list dash.
    boolean mayBeKey = true;
    for (int at = 0; at < codePoints.length; at++) {
      int c = codePoints[at];
      if (c == '\t') {
        if (!mayBeKey && codePoints[at - 1] != '\\') {
          changed = changed == codePoints ? codePoints.clone() : changed;
          changed[at] = ' ';
        }
      } else if (c == '\n' || c == '\r') {
        mayBeKey = true;
      } else if (c != ' ' && mayBeKey) {
        int next = at + 1 < codePoints.length ? codePoints[at + 1] : 0;
        mayBeKey = (c == '-' || c == '?') && (next == ' ' || next == '\t');
      }
    }
    return changed;
  }

  @Override
  public Mark getMark() {
    return new Mark("text", next, line, column, codePoints, next);
  }

  @Override
  public void forward() {
    forward(1);
  }

  @Override
  public void forward(int length) {
    for (int i = 0; i < length && next < codePoints.length; i++) {
      int c = codePoints[next++];
      if (Constant.LINEBR.has(c) || c == '\r' && peek() != '\n') {
        line++;
        column = 0;
      } else if (c != 0xFEFF) {
        column++;
      }
    }
  }

  @Override
  public int peek() {
    return peek(0);
  }

  /**
   * Returns the code point at the given lookahead, or 0 past the end. Valid text never contains 0.
   */
  @Override
  public int peek(int distance) {
    return next + distance < ahead.length ? ahead[next + distance] : 0;
  }

  @Override
  public String prefix(int length) {
    return new String(codePoints, next, Math.min(length, codePoints.length - next));
  }

  @Override
  public String prefixForward(int length) {
    String prefix = prefix(length);
    next += length;
    column += length;
    return prefix;
  }

  @Override
  public int getColumn() {
    return column;
  }

  @Override
  public int getLine() {
    return line;
  }

  @Override
  public int getIndex() {
    return next;
  }

  @Override
  public int getDocumentIndex() {
    return next - documentStart;
  }

  @Override
  public void resetDocumentIndex() {
    documentStart = next;
  }
}
