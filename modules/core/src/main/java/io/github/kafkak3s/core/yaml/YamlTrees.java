package io.github.kafkak3s.core.yaml;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Converts YAML nodes to plain Java trees, typing scalars with the YAML 1.2 core schema. */
public final class YamlTrees {
  private static final Set<String> BOOLEANS =
      Set.of("true", "True", "TRUE", "false", "False", "FALSE");
  private static final Pattern INTEGER = Pattern.compile("[-+]?[0-9]+");
  private static final Pattern DECIMAL =
      Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]{1,3})?");

  private YamlTrees() {}

  /** Converts a node to key-sorted maps, lists, strings, numbers, booleans and null. */
  public static Object toSortedTree(YamlNode node) {
    return toTree(node, TreeMap::new);
  }

  /** Converts a node like {@link #toSortedTree(YamlNode)}, but keeps maps in document order. */
  public static Object toOrderedTree(YamlNode node) {
    return toTree(node, LinkedHashMap::new);
  }

  /** Returns the value at a path of map keys, or null if there is none. */
  public static Object valueAt(Object tree, String... keys) {
    Object value = tree;
    for (String key : keys) {
      value = value instanceof Map<?, ?> map ? map.get(key) : null;
    }
    return value;
  }

  private static Object toTree(YamlNode node, Supplier<Map<String, Object>> maps) {
    if (node instanceof YamlMap map) {
      Map<String, Object> tree = maps.get();
      map.entries().forEach(entry -> tree.put(entry.name(), toTree(entry.value(), maps)));
      return tree;
    }
    if (node instanceof YamlList list) {
      List<Object> tree = new ArrayList<>();
      list.items().forEach(item -> tree.add(toTree(item, maps)));
      return tree;
    }
    YamlScalar scalar = (YamlScalar) node;
    return scalar.isPlain() ? toTypedValue(scalar) : scalar.text();
  }

  private static Object toTypedValue(YamlScalar scalar) {
    String text = scalar.text();
    if (scalar.isNull()) {
      return null;
    }
    if (BOOLEANS.contains(text)) {
      return Boolean.valueOf(text);
    }
    if (text.length() <= 40 && INTEGER.matcher(text).matches()) {
      BigInteger number = new BigInteger(text);
      return number.bitLength() < 64 ? (Object) number.longValue() : number;
    }
    return text.length() <= 40 && DECIMAL.matcher(text).matches() ? new BigDecimal(text) : text;
  }
}
