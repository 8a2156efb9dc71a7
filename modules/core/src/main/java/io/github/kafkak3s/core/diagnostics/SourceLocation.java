package io.github.kafkak3s.core.diagnostics;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A location in a source file.
 *
 * @param file the project-relative path, with {@code /} on every platform
 * @param line the 1-based line; 0 for the whole file
 * @param column the 1-based column in code points; 0 for the whole file
 * @param pointer the value's JSON pointer (RFC 6901) in its document; empty for the document itself
 */
public record SourceLocation(String file, int line, int column, String pointer)
    implements Comparable<SourceLocation> {
  /** Returns the location of a whole file. */
  public static SourceLocation ofFile(String file) {
    return new SourceLocation(file, 0, 0, "");
  }

  /** Returns the location just after the given prefix of a file's content. */
  public static SourceLocation afterPrefix(String file, String prefix) {
    int line = 1 + (int) prefix.chars().filter(c -> c == '\n').count();
    int column = 1 + prefix.codePointCount(prefix.lastIndexOf('\n') + 1, prefix.length());
    return new SourceLocation(file, line, column, "");
  }

  /**
   * Returns the path of the file relative to another directory, with {@code ..} segments resolved.
   *
   * @param prefix the path from that directory to the project, with a trailing slash; may be empty
   */
  public String fileWithPrefix(String prefix) {
    Deque<String> names = new ArrayDeque<>();
    for (String name : (prefix + file).split("/", -1)) {
      if (name.equals("..") && !names.isEmpty() && !names.getLast().equals("..")) {
        names.removeLast();
      } else {
        names.add(name);
      }
    }
    return String.join("/", names);
  }

  /** Orders by file, line, column and pointer. */
  @Override
  public int compareTo(SourceLocation other) {
    int order = file.compareTo(other.file);
    if (order == 0) {
      order = Integer.compare(line, other.line);
    }
    if (order == 0) {
      order = Integer.compare(column, other.column);
    }
    return order == 0 ? pointer.compareTo(other.pointer) : order;
  }

  /** Returns {@code file:line:column}, or only the file for a whole-file location. */
  @Override
  public String toString() {
    return line == 0 ? file : file + ":" + line + ":" + column;
  }
}
