package io.github.kafkak3s.program.state;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The desired state of a cluster, parsed from a text format with one item per line and
 * space-separated tokens. Empty lines, comments that start with {@code #}, and items of an unknown
 * kind are ignored.
 */
public final class DesiredState {
  /** One line of the desired state, such as {@code topic orders.placed partitions=12}. */
  public static final class Item {
    private final String[] tokens;

    private Item(String line) {
      this.tokens = line.split("\\s+");
    }

    private String kind() {
      return tokens[0];
    }

    /** Returns the item's name, which is the token after its kind. */
    public String name() {
      return tokens[1];
    }

    /** Returns the token at a zero-based index. */
    public String token(int index) {
      return tokens[index];
    }

    /** Returns whether the topic or user is to be deleted. */
    public boolean isAbsent() {
      return tokens.length > 2 && tokens[2].equals("absent");
    }

    /**
     * Returns the token at a zero-based index, or the given default if the line has too few tokens.
     */
    public String token(int index, String defaultValue) {
      return index < tokens.length ? tokens[index] : defaultValue;
    }

    /** Returns a new sorted map of the {@code name=value} tokens after the item's name. */
    public Map<String, String> options() {
      return parseSettings(tokens, 2);
    }

    @Override
    public String toString() {
      return String.join(" ", tokens);
    }
  }

  private final List<Item> items = new ArrayList<>();

  public DesiredState(List<String> lines) {
    for (String line : lines) {
      if (!line.isBlank() && !line.startsWith("#")) {
        items.add(new Item(line.strip()));
      }
    }
  }

  /** Reads a file, or all {@code *.state} files of a directory. */
  public static DesiredState read(Path path) throws IOException {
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

  /** Returns the items of a kind, in file order. */
  public List<Item> itemsOfKind(String kind) {
    List<Item> found = new ArrayList<>();
    for (Item item : items) {
      if (item.kind().equals(kind)) {
        found.add(item);
      }
    }
    return found;
  }

  /**
   * Returns whether all parts of a split state are present and belong to the same commit. All parts
   * have the same lines, such as {@code part <checksum> 3}, with the number of parts.
   */
  public boolean isComplete() {
    List<Item> parts = itemsOfKind("part");
    Map<String, Integer> counts = new HashMap<>();
    parts.forEach(part -> counts.merge(part.toString(), 1, Integer::sum));
    return parts.stream()
        .allMatch(part -> counts.get(part.toString()) == Integer.parseInt(part.token(2)));
  }

  public boolean hasItem(String kind, String name) {
    return items.stream()
        .anyMatch(item -> item.kind().equals(kind) && item.name().equals(name));
  }

  /** Returns a new sorted map of the {@code name=value} tokens from the given index on. */
  public static Map<String, String> parseSettings(String[] tokens, int first) {
    Map<String, String> settings = new TreeMap<>();
    for (int i = first; i < tokens.length; i++) {
      int equals = tokens[i].indexOf('=');
      if (equals > 0) {
        settings.put(tokens[i].substring(0, equals), tokens[i].substring(equals + 1));
      }
    }
    return settings;
  }

  /** Merges the options of items that have no name, such as {@code feature group.version=1}. */
  public Map<String, String> mergedOptionsOfKind(String kind) {
    Map<String, String> options = new TreeMap<>();
    for (Item item : itemsOfKind(kind)) {
      options.putAll(parseSettings(item.tokens, 1));
    }
    return options;
  }
}
