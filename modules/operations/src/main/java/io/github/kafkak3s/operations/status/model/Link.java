package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;
import java.util.stream.Stream;

/** The measured path from one Kafka pod to another. */
public record Link(PodState source, PodState target, State state) {
  /** The results of a probe. The names are part of the agent's report. */
  public enum State {
    OK,
    UNRESOLVED,
    UNREACHABLE,
    /** Packets pass, but a port of Kafka does not open. */
    PORT_CLOSED,
    LARGE_PACKETS_LOST
  }

  /** Returns the Kubernetes nodes at the ends, sorted and without duplicates. */
  public List<String> nodes() {
    return Stream.of(source.nodeName(), target.nodeName())
        .distinct()
        .sorted(NameLists.NATURAL_ORDER)
        .toList();
  }

  /** Returns whether the link is between two pods, in either direction. */
  public boolean connects(String first, String second) {
    return List.of(first, second).containsAll(List.of(source.name(), target.name()));
  }
}
