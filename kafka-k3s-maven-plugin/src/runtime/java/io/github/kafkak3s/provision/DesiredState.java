package io.github.kafkak3s.provision;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The desired state of a cluster: one item per line, with tokens separated by spaces. Empty lines
 * and comments, which start with {@code #}, are ignored. So are items of an unknown kind.
 */
final class DesiredState {
  /** One line: {@code topic orders.placed partitions=12}. */
  static final class Item {
    private final String[] tokens;

    private Item(String line) {
      this.tokens = line.split("\\s+");
    }

    private String kind() {
      return tokens[0];
    }

    /** Returns the second token; the first is the kind. */
    String name() {
      return tokens[1];
    }

    /** Returns the token at a zero-based index. */
    String token(int index) {
      return tokens[index];
    }

    /** Returns whether the topic or user is to be deleted. */
    boolean isAbsent() {
      return tokens.length > 2 && tokens[2].equals("absent");
    }

    /** Returns a token, or a default if the line is shorter. */
    String token(int index, String missing) {
      return index < tokens.length ? tokens[index] : missing;
    }

    /** Returns a new sorted map of the {@code name=value} tokens after the item's name. */
    Map<String, String> options() {
      return options(2);
    }

    private Map<String, String> options(int first) {
      Map<String, String> options = new TreeMap<>();
      for (int i = first; i < tokens.length; i++) {
        int equals = tokens[i].indexOf('=');
        if (equals > 0) {
          options.put(tokens[i].substring(0, equals), tokens[i].substring(equals + 1));
        }
      }
      return options;
    }

    @Override
    public String toString() {
      return String.join(" ", tokens);
    }
  }

  private final List<Item> items = new ArrayList<>();

  DesiredState(List<String> lines) {
    for (String line : lines) {
      if (!line.isBlank() && !line.startsWith("#")) {
        items.add(new Item(line.strip()));
      }
    }
  }

  /** Reads a file, or all {@code *.state} files of a directory. */
  static DesiredState read(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return new DesiredState(Files.readAllLines(path));
    }
    List<String> lines = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(path, "*.state")) {
      for (Path file : files) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    return new DesiredState(lines);
  }

  /** Returns the items of a kind, in order. */
  List<Item> itemsOfKind(String kind) {
    List<Item> found = new ArrayList<>();
    for (Item item : items) {
      if (item.kind().equals(kind)) {
        found.add(item);
      }
    }
    return found;
  }

  /** Merges the options of items that have no name, such as {@code feature group.version=1}. */
  Map<String, String> options(String kind) {
    Map<String, String> options = new TreeMap<>();
    for (Item item : itemsOfKind(kind)) {
      options.putAll(item.options(1));
    }
    return options;
  }
}
