package io.github.kafkak3s.compiler.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Set operations for comparing two versions of a collection. The results are sorted. */
final class Keys {
  private Keys() {}

  static SortedSet<String> union(Map<String, ?> before, Map<String, ?> after) {
    SortedSet<String> keys = new TreeSet<>(before.keySet());
    keys.addAll(after.keySet());
    return keys;
  }

  static List<String> onlyIn(Set<String> keys, Set<String> others) {
    return keys.stream().filter(key -> !others.contains(key)).sorted().toList();
  }
}
