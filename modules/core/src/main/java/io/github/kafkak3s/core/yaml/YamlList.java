package io.github.kafkak3s.core.yaml;

import java.util.List;

/** A YAML sequence. */
public final class YamlList extends YamlNode {
  private final List<YamlNode> items;

  YamlList(String file, int line, int column, List<YamlNode> items) {
    super(file, line, column);
    this.items = List.copyOf(items);
  }

  @Override
  void bindChildren() {
    for (int i = 0; i < items.size(); i++) {
      items.get(i).bindTo(this, Integer.toString(i));
    }
  }

  /**
   * Returns a list with the given items at this list's source location. The items keep their own
   * locations and pointers.
   */
  public YamlList withItems(List<YamlNode> otherItems) {
    return withSamePointer(new YamlList(file(), line(), column(), otherItems));
  }

  public List<YamlNode> items() {
    return items;
  }

  @Override
  void addScalars(List<YamlScalar> scalars) {
    for (YamlNode item : items) {
      item.addScalars(scalars);
    }
  }

  @Override
  public String describeKind() {
    return "a list";
  }
}
