package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** How the declaration of a topic or user differs between two bundles. */
public enum DifferenceKind {
  /** Newly declared, or no longer absent. */
  ADDED,
  /** Declared in both bundles. */
  CHANGED,
  /** Newly declared absent, or declared absent again under another id. */
  DELETED,
  /** Removed from kafka.yaml without having been declared absent. */
  UNDECLARED,
  /** Removed from kafka.yaml after it was declared absent. */
  FORGOTTEN;

  /** Classifies the topics or users of two states, except those that are absent in both. */
  static SortedMap<String, DifferenceKind> byName(
      StateLine.Kind lines, StateFile before, StateFile after) {
    SortedMap<String, DifferenceKind> kinds = new TreeMap<>();
    for (StateLine line : before.lines(lines)) {
      if (!after.has(lines, line.name())) {
        kinds.put(
            line.name(),
            before.find(lines, line.name()).orElseThrow().isAbsent() ? FORGOTTEN : UNDECLARED);
      }
    }
    for (StateLine line : after.lines(lines)) {
      Optional<StateLine> former = before.find(lines, line.name());
      boolean wasAbsent = former.filter(StateLine::isAbsent).isPresent();
      if (!line.isAbsent()) {
        kinds.put(line.name(), former.isEmpty() || wasAbsent ? ADDED : CHANGED);
      } else if (!wasAbsent || !former.get().id().equals(line.id())) {
        kinds.put(line.name(), DELETED);
      }
    }
    return kinds;
  }
}
