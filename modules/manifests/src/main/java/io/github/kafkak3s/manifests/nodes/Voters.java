package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.Voter;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The quorum voters configured on a node.
 *
 * @param property the config property that defines the voters, usually
 *     {@code controller.quorum.voters}
 */
public record Voters(NodeProperty property, List<Voter> voters) {
  public Set<Integer> ids() {
    Set<Integer> ids = new HashSet<>();
    for (Voter voter : voters) {
      ids.add(voter.id());
    }
    return Collections.unmodifiableSet(ids);
  }
}
