package io.github.kafkak3s.core.yaml;

import java.util.LinkedHashMap;
import java.util.Map;

/** Applies a JSON Merge Patch (RFC 7396) to YAML nodes. Each value keeps its source location. */
public final class MergePatch {
  private MergePatch() {}

  /**
   * Applies a patch to a base map. A null in the patch removes the entry, a map is merged
   * recursively, and any other value replaces the base value.
   */
  public static YamlMap apply(YamlMap base, YamlMap patch) {
    Map<String, YamlMap.Entry> entries = new LinkedHashMap<>(base.byName());
    for (YamlMap.Entry change : patch.entries()) {
      YamlNode value = change.value();
      YamlMap.Entry before = entries.get(change.name());
      if (value instanceof YamlScalar scalar && scalar.isNull()) {
        entries.remove(change.name());
      } else if (value instanceof YamlMap map) {
        YamlMap under = before != null && before.value() instanceof YamlMap known
            ? known
            : map.withEntries(Map.of());
        entries.put(
            change.name(),
            new YamlMap.Entry(before == null ? change.key() : before.key(), apply(under, map)));
      } else {
        entries.put(change.name(), change);
      }
    }
    return base.withEntries(entries);
  }
}
