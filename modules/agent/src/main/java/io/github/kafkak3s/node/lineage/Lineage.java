package io.github.kafkak3s.node.lineage;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The identity of one installation of a cluster: the directory ids of a majority of its
 * controllers, at the time when they first ran this agent. Two majorities overlap, so the Kafka
 * nodes need no agreement on a single id. A disk that has not yet caught up with a quorum has an
 * empty lineage.
 */
final class Lineage {

  static final Lineage EMPTY = new Lineage(Set.of());

  private static final Pattern ID = Pattern.compile("[\\w-]{22}");

  private final Set<String> ids;

  private Lineage(Set<String> ids) {
    this.ids = new TreeSet<>(ids);
  }

  static Lineage parse(String text) {
    return new Lineage(
        ID.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet()));
  }

  boolean isEmpty() {
    return ids.isEmpty();
  }

  boolean isRelatedTo(Lineage other) {
    return !Collections.disjoint(ids, other.ids);
  }

  boolean isForeignTo(Lineage other) {
    return !isEmpty() && !other.isEmpty() && !isRelatedTo(other);
  }

  Lineage merge(Lineage other) {
    return parse(text() + " " + other.text());
  }

  /** Returns the stored format. */
  String text() {
    return String.join(" ", ids);
  }
}
