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
 * The desired state of a cluster: one item on each line, its words separated by blanks. Empty lines
 * and comments, which start with {@code #}, are ignored.
 */
final class DesiredState {
  /** One line: {@code topic orders.placed partitions=12}. */
  static final class Item {
    private final String[] words;

    private Item(String line) {
      this.words = line.split("\\s+");
    }

    private String kind() {
      return words[0];
    }

    /** Returns the name, the second word. */
    String name() {
      return words[1];
    }

    /** Returns a word, counted from 0. */
    String word(int index) {
      return words[index];
    }

    /** Returns whether it is to be deleted. */
    boolean isAbsent() {
      return words.length > 2 && words[2].equals("absent");
    }

    /** Returns a word, or a default if the line is shorter. */
    String word(int index, String missing) {
      return index < words.length ? words[index] : missing;
    }

    /** Returns the words {@code name=value} after the item's name, sorted by name; a new map. */
    Map<String, String> options() {
      return options(2);
    }

    private Map<String, String> options(int first) {
      Map<String, String> options = new TreeMap<>();
      for (int i = first; i < words.length; i++) {
        int equals = words[i].indexOf('=');
        if (equals > 0) {
          options.put(words[i].substring(0, equals), words[i].substring(equals + 1));
        }
      }
      return options;
    }

    @Override
    public String toString() {
      return String.join(" ", words);
    }
  }

  private final List<Item> items = new ArrayList<>();

  /** Reads a file, or all files of a directory whose names end with {@code .state}. */
  DesiredState(Path path) throws IOException {
    if (Files.isDirectory(path)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(path, "*.state")) {
        for (Path file : files) {
          read(file);
        }
      }
    } else {
      read(path);
    }
  }

  private void read(Path file) throws IOException {
    for (String line : Files.readAllLines(file)) {
      if (!line.isBlank() && !line.startsWith("#")) {
        items.add(new Item(line.strip()));
      }
    }
  }

  /** Returns the items of a kind, in order. */
  List<Item> of(String kind) {
    List<Item> found = new ArrayList<>();
    for (Item item : items) {
      if (item.kind().equals(kind)) {
        found.add(item);
      }
    }
    return found;
  }

  /** Returns the options of all items of a kind without names, {@code feature group.version=1}. */
  Map<String, String> options(String kind) {
    Map<String, String> options = new TreeMap<>();
    for (Item item : of(kind)) {
      options.putAll(item.options(1));
    }
    return options;
  }
}
