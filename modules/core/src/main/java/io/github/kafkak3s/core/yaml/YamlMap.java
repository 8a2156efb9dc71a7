package io.github.kafkak3s.core.yaml;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A YAML mapping in file order, with merge keys resolved and unique keys. */
public final class YamlMap extends YamlNode {
  /**
   * A key and its value.
   *
   * @param key the key, with the source location at which the current value was written
   * @param originalKey the key from before any patch replaced the value; the same as {@code key} if
   *     no patch did
   */
  public record Entry(YamlScalar key, YamlNode value, YamlScalar originalKey) {
    /** Creates an unpatched entry. */
    public Entry(YamlScalar key, YamlNode value) {
      this(key, value, key);
    }

    /**
     * Returns this entry as a replacement for {@code old}, keeping its original key. {@code old}
     * may be null.
     */
    public Entry asReplacementFor(Entry old) {
      return old == null ? this : new Entry(key, value, old.originalKey);
    }

    /** Returns the key's text. */
    public String name() {
      return key.text();
    }

    /** Returns the key's source location, with the JSON pointer of its value. */
    public SourceLocation keyLocation() {
      return key.location();
    }
  }

  private final Map<String, Entry> entries;

  /** Creates a mapping. The caller must not modify {@code entries} afterwards. */
  YamlMap(String file, int line, int column, Map<String, Entry> entries) {
    super(file, line, column);
    this.entries = Collections.unmodifiableMap(entries);
  }

  @Override
  void bindChildren() {
    for (Entry entry : entries.values()) {
      entry.key().bindTo(this, entry.name());
      entry.value().bindTo(this, entry.name());
    }
  }

  /**
   * Returns a mapping with the given entries at this mapping's source location. The entries keep
   * their own locations and pointers.
   */
  public YamlMap withEntries(Map<String, Entry> otherEntries) {
    return withSamePointer(
        new YamlMap(file(), line(), column(), new LinkedHashMap<>(otherEntries)));
  }

  /**
   * Returns a copy with the key set to the value, or this mapping if it already has that value.
   *
   * @param key the key, with the source location at which the value was written
   */
  public YamlMap withEntry(YamlScalar key, YamlNode value) {
    Entry old = entries.get(key.text());
    if (old != null && old.value() == value) {
      return this;
    }
    Map<String, Entry> changed = new LinkedHashMap<>(entries);
    changed.put(key.text(), new Entry(key, value).asReplacementFor(old));
    return withEntries(changed);
  }

  /** Returns a copy without the key, or this mapping if the key is absent. */
  public YamlMap without(String name) {
    if (!entries.containsKey(name)) {
      return this;
    }
    Map<String, Entry> changed = new LinkedHashMap<>(entries);
    changed.remove(name);
    return withEntries(changed);
  }

  /** Returns the entries in the order of the file. */
  public Collection<Entry> entries() {
    return entries.values();
  }

  /** Returns the entries by key, in the order of the file. */
  public Map<String, Entry> byName() {
    return entries;
  }

  /** Returns the value of a key, if present. */
  public Optional<YamlNode> get(String name) {
    Entry entry = entries.get(name);
    return entry == null ? Optional.empty() : Optional.of(entry.value());
  }

  @Override
  void addScalars(List<YamlScalar> scalars) {
    for (Entry entry : entries.values()) {
      entry.value().addScalars(scalars);
    }
  }

  @Override
  public String describeKind() {
    return "a map";
  }
}
