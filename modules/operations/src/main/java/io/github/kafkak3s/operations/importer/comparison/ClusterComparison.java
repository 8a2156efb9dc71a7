package io.github.kafkak3s.operations.importer.comparison;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the differences between the old and the imported cluster. */
public final class ClusterComparison {
  private ClusterComparison() {}

  public static List<Difference> compare(ClusterFacts before, ClusterFacts after) {
    return Stream.of(
            AccessComparison.compare(before.access(), after.access()),
            TopicComparison.compare(before, after),
            SettingComparison.compare(before, after),
            NodeComparison.compare(before, after),
            ListenerComparison.compare(before.listeners(), after.listeners()),
            ListenerComparison.compareServices(
                before.isHeadlessByService(), after.isHeadlessByService()))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns the keys of both maps, sorted. */
  static Set<String> keysOf(Map<String, ?> first, Map<String, ?> second) {
    Set<String> keys = new TreeSet<>(first.keySet());
    keys.addAll(second.keySet());
    return keys;
  }
}
