package io.github.kafkak3s.compiler.version;

import io.github.kafkak3s.manifests.nodes.AgentPart;
import java.util.List;

/**
 * Ties a {@link Feature} to the parts of the agent that provide it.
 *
 * @param loss a sentence about the risk without the feature
 * @param parts the parts that must all be active
 */
public record Protection(Scope scope, String loss, List<AgentPart> parts) {
  /** The Kafka nodes for which a protection matters. */
  public enum Scope {
    ALL,
    BROKERS,
    SEVERAL_NODES,
    SEVERAL_BROKERS,
    /** Several brokers, with a release that skips the markers of offline partitions. */
    SKIPPED_MARKERS,
    TLS,
    OAUTH
  }
}
