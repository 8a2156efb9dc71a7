package io.github.kafkak3s;

import java.util.ArrayList;
import java.util.List;

/** An immutable, ordered list of the lines of a properties file. */
public record PropertiesLines(List<String> lines) {
  public PropertiesLines {
    lines = List.copyOf(lines);
  }

  /** Returns a copy with the property set, keeping its position if it is already present. */
  public PropertiesLines with(String key, String value) {
    String line = key + "=" + value;
    if (lines.stream().noneMatch(each -> each.startsWith(key + "="))) {
      return withLineAppended(line);
    }
    return new PropertiesLines(
        lines.stream().map(each -> each.startsWith(key + "=") ? line : each).toList());
  }

  public PropertiesLines without(String key) {
    return new PropertiesLines(
        lines.stream().filter(each -> !each.startsWith(key + "=")).toList());
  }

  /** Returns a copy with a line appended, even if that duplicates a key. */
  public PropertiesLines withLineAppended(String line) {
    List<String> more = new ArrayList<>(lines);
    more.add(line);
    return new PropertiesLines(more);
  }

  /** Returns the value of a property, which must be set. */
  public String get(String key) {
    return lines.stream()
        .filter(each -> each.startsWith(key + "="))
        .map(each -> each.substring(key.length() + 1))
        .findFirst()
        .orElseThrow();
  }
}
