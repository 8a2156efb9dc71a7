package io.github.kafkak3s.backup.job;

import io.github.kafkak3s.program.SyncedFiles;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A view of a properties file whose keys are paths, such as {@code topic/orders/partitions}. */
public final class PropertyTree {
  private final NavigableMap<String, String> entries;
  private final String prefix;

  public PropertyTree() {
    this(new TreeMap<>(), "");
  }

  private PropertyTree(NavigableMap<String, String> entries, String prefix) {
    this.entries = entries;
    this.prefix = prefix;
  }

  public static PropertyTree parse(String text) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(text));
    PropertyTree tree = new PropertyTree();
    properties.stringPropertyNames().forEach(key -> tree.put(key, properties.getProperty(key)));
    return tree;
  }

  /** Reads a file that {@link #write} has written. A missing file has no entries. */
  public static PropertyTree read(Path file) throws IOException {
    return parse(Files.exists(file) ? Files.readString(file) : "");
  }

  /** Replaces a file atomically. */
  public void write(Path file) throws IOException {
    SyncedFiles.write(file, toPropertiesText());
  }

  /** Returns a view of the keys below a path segment. Changes write through. */
  public PropertyTree child(Object name) {
    return new PropertyTree(entries, prefix + name + "/");
  }

  /** Returns the first path segment of each key, sorted. */
  public Set<String> childNames() {
    Set<String> names = new TreeSet<>();
    toMap().keySet().forEach(key -> names.add(key.split("/", 2)[0]));
    return names;
  }

  public boolean has(String key) {
    return entries.containsKey(prefix + key);
  }

  /** Returns a value, or an empty string if the key is missing. */
  public String getString(String key) {
    return entries.getOrDefault(prefix + key, "");
  }

  public long getLong(String key) {
    return Long.parseLong(getString(key));
  }

  public void put(String key, Object value) {
    entries.put(prefix + key, value.toString());
  }

  public void remove(String key) {
    entries.remove(prefix + key);
  }

  public void clear() {
    toMap().keySet().forEach(this::remove);
  }

  /** Returns a copy of the entries, with keys relative to this view. */
  public Map<String, String> toMap() {
    Map<String, String> map = new TreeMap<>();
    for (Map.Entry<String, String> entry : entries.tailMap(prefix).entrySet()) {
      if (!entry.getKey().startsWith(prefix)) {
        break;
      }
      map.put(entry.getKey().substring(prefix.length()), entry.getValue());
    }
    return map;
  }

  /** Returns the entries in the format of a properties file. */
  public String toPropertiesText() throws IOException {
    Properties properties = new Properties();
    properties.putAll(toMap());
    StringWriter text = new StringWriter();
    properties.store(text, null);
    return text.toString();
  }
}
