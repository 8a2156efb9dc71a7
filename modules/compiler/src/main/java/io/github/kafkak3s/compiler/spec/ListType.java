package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The type behind {@link ValueTypes#listOf}. */
record ListType<T>(ValueType<T> item) implements ValueType<List<Located<T>>> {
  @Override
  public Optional<List<Located<T>>> read(YamlNode node, Findings findings) {
    if (node instanceof YamlList list) {
      return Optional.of(readItems(list.items(), findings));
    }
    if (!hasScalarItems()) {
      return ValueTypes.reportWrongType(
          node, description(), "start each item with '- ', or write [{…}, {…}]", findings);
    }
    if (!(node instanceof YamlScalar scalar) || scalar.isNull()) {
      return ValueTypes.reportWrongType(
          node, description(), "write the items in brackets, separated by commas", findings);
    }
    if (!scalar.text().contains(",")) {
      return Optional.of(readItems(List.of(scalar), findings));
    }
    if (item.read(scalar, new Findings()).isPresent()) {
      return ValueTypes.reportWrongType(
          node,
          description(),
          "write [a, b] if the comma separates items, or [\"a,b\"] if it is part of one item",
          findings);
    }
    List<YamlScalar> items = new ArrayList<>();
    for (String text : scalar.text().split(",", -1)) {
      items.add(scalar.withText(text.strip()));
    }
    return Optional.of(readItems(items, findings));
  }

  private List<Located<T>> readItems(List<? extends YamlNode> items, Findings findings) {
    List<Located<T>> values = new ArrayList<>();
    for (YamlNode value : items) {
      Optional<T> read = item.read(value, findings);
      if (read.isPresent()) {
        values.add(Located.at(value.location(), read.get()));
      }
    }
    return List.copyOf(values);
  }

  private boolean hasScalarItems() {
    return item instanceof ValueType.Scalar;
  }

  @Override
  public Map<String, Object> schema(boolean partial) {
    // A merge patch replaces a list as a whole (RFC 7396), so list items always use the full
    // schema with required fields.
    Object types = hasScalarItems() ? List.of("array", "string") : "array";
    return Json.object("type", types, "items", item.schema(false));
  }

  @Override
  public String description() {
    return "a list";
  }

  @Override
  public String describeForReferencePage(Map<String, String> types) {
    return item instanceof SectionType
        ? "a list of maps"
        : "a list; each item is " + item.describeForReferencePage(types);
  }

  @Override
  public Map<String, SectionType<?>> nestedSections() {
    return ValueTypes.prefixPaths("[]", item.nestedSections());
  }
}
