package io.github.kafkak3s;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A mutable YAML tree that can be written in block style or as JSON. The root is a list of
 * documents. Keys may be duplicated, and scalars may contain invalid YAML.
 */
final class MutableYamlTree {
  /** The type of a tree node. */
  enum Kind {
    MAP,
    LIST,
    /** A raw scalar that is written verbatim, such as {@code 3}, {@code "a"} or {@code *a}. */
    WORD,
    /** A string that is quoted or escaped when written. */
    TEXT
  }

  private static final Pattern JSON_LITERAL =
      Pattern.compile("-?[0-9]+|true|false|null|\".*\"|\\[.*|\\{.*", Pattern.DOTALL);

  Kind kind;
  String key = "";
  String anchor = "";
  String text = "";
  List<MutableYamlTree> children = new ArrayList<>();

  MutableYamlTree(Kind kind) {
    this.kind = kind;
  }

  /** Parses the YAML documents in a text, ignoring any parse errors. */
  static MutableYamlTree parse(String text) {
    MutableYamlTree documents = new MutableYamlTree(Kind.LIST);
    YamlReader.readAll("", text, YamlLimits.MANIFESTS, new Findings())
        .forEach(document -> documents.children.add(of(document)));
    return documents;
  }

  private static MutableYamlTree of(YamlNode node) {
    if (node instanceof YamlMap map) {
      MutableYamlTree tree = new MutableYamlTree(Kind.MAP);
      map.entries().forEach(entry -> {
        MutableYamlTree child = of(entry.value());
        child.key = entry.key().isPlain() ? entry.name() : quote(entry.name());
        tree.children.add(child);
      });
      return tree;
    }
    if (node instanceof YamlList list) {
      MutableYamlTree tree = new MutableYamlTree(Kind.LIST);
      list.items().forEach(item -> tree.children.add(of(item)));
      return tree;
    }
    YamlScalar scalar = (YamlScalar) node;
    return scalar.isPlain() ? rawScalar(scalar.text()) : stringScalar(scalar.text());
  }

  /** Creates a raw scalar that is written verbatim. */
  static MutableYamlTree rawScalar(String word) {
    MutableYamlTree tree = new MutableYamlTree(Kind.WORD);
    tree.text = word;
    return tree;
  }

  static MutableYamlTree stringScalar(String text) {
    MutableYamlTree tree = new MutableYamlTree(Kind.TEXT);
    tree.text = text;
    return tree;
  }

  /** Returns a deep copy without anchors. */
  MutableYamlTree copy() {
    MutableYamlTree copy = new MutableYamlTree(kind);
    copy.key = key;
    copy.text = text;
    children.forEach(child -> copy.children.add(child.copy()));
    return copy;
  }

  /** Replaces this node's value with another node's value, keeping the key. */
  void replaceWith(MutableYamlTree other) {
    kind = other.kind;
    anchor = other.anchor;
    text = other.text;
    children = other.children;
  }

  boolean isCollection() {
    return kind == Kind.MAP || kind == Kind.LIST;
  }

  int size() {
    int size = 1;
    for (MutableYamlTree child : children) {
      size += child.size();
    }
    return size;
  }

  String toBlockYaml() {
    StringBuilder out = new StringBuilder();
    for (MutableYamlTree document : children) {
      out.append("---\n");
      if (document.isCollection() && !document.children.isEmpty()) {
        document.appendBlockStyle(out, 0);
      } else {
        document.appendBlockValue(out, 0);
      }
    }
    return out.toString();
  }

  /** Returns the documents as JSON. Multiple documents are wrapped in a Kubernetes List. */
  String toJson() {
    StringBuilder out = new StringBuilder();
    if (children.size() == 1) {
      children.get(0).appendFlowStyle(out);
    } else {
      out.append("{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": ");
      appendFlowStyle(out);
      out.append('}');
    }
    return out.append('\n').toString();
  }

  private void appendBlockStyle(StringBuilder out, int indentation) {
    for (MutableYamlTree child : children) {
      out.append(" ".repeat(indentation));
      if (kind == Kind.MAP) {
        out.append(child.key).append(':');
        child.appendBlockValue(out, indentation + 2);
      } else if (child.isCollection() && !child.children.isEmpty() && child.anchor.isEmpty()) {
        StringBuilder item = new StringBuilder();
        child.appendBlockStyle(item, indentation + 2);
        out.append("- ").append(item, indentation + 2, item.length());
      } else {
        out.append('-');
        child.appendBlockValue(out, indentation + 2);
      }
    }
  }

  private void appendBlockValue(StringBuilder out, int indentation) {
    if (!anchor.isEmpty()) {
      out.append(" &").append(anchor);
    }
    if (isCollection() && !children.isEmpty()) {
      out.append('\n');
      appendBlockStyle(out, indentation);
    } else if (kind == Kind.TEXT && fitsLiteralBlock()) {
      out.append(text.endsWith("\n") ? " |\n" : " |-\n");
      text.lines()
          .forEach(line -> out.append(" ".repeat(line.isEmpty() ? 0 : indentation))
              .append(line)
              .append('\n'));
    } else {
      out.append(' ');
      appendFlowStyle(out);
      out.append('\n');
    }
  }

  private boolean fitsLiteralBlock() {
    return text.indexOf('\n') > 0
        && !text.startsWith(" ")
        && text.chars().allMatch(c -> c == '\n' || c >= ' ' && c < 127);
  }

  private void appendFlowStyle(StringBuilder out) {
    switch (kind) {
      case MAP -> {
        out.append('{');
        for (MutableYamlTree child : children) {
          out.append(out.charAt(out.length() - 1) == '{' ? "" : ", ");
          out.append(child.key.startsWith("\"") ? child.key : quote(child.key)).append(": ");
          child.appendFlowStyle(out);
        }
        out.append('}');
      }
      case LIST -> {
        out.append('[');
        for (int i = 0; i < children.size(); i++) {
          out.append(i == 0 ? "" : ", ");
          children.get(i).appendFlowStyle(out);
        }
        out.append(']');
      }
      case WORD -> out.append(text);
      default -> out.append(quote(text));
    }
  }

  /** Returns a copy in which raw scalars that are not valid JSON become strings. */
  MutableYamlTree withValidJsonScalars() {
    MutableYamlTree copy = new MutableYamlTree(kind);
    copy.key = key;
    copy.text = text;
    if (kind == Kind.WORD && !JSON_LITERAL.matcher(text).matches()) {
      copy.kind = Kind.TEXT;
    }
    children.forEach(child -> copy.children.add(child.withValidJsonScalars()));
    return copy;
  }

  private static String quote(String text) {
    StringBuilder out = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '"', '\\' -> out.append('\\').append(c);
        case '\n' -> out.append("\\n");
        default -> {
          boolean isWritten = c >= ' ' && c < 127;
          out.append(isWritten ? c : "\\u" + Integer.toHexString(0x10000 | c).substring(1));
        }
      }
    }
    return out.append('"').toString();
  }
}
