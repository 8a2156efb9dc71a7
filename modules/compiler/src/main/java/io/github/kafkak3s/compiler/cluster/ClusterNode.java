package io.github.kafkak3s.compiler.cluster;

import java.util.Map;

/**
 * A Kafka node, which runs in one pod.
 *
 * @param id {@code node.id}
 * @param podName the StatefulSet name followed by the ordinal
 * @param host the pod's fully qualified DNS name
 * @param options the node's complete Kafka config, in output order
 */
public record ClusterNode(int id, String podName, String host, Map<String, String> options) {
  /** Returns whether the node's voter list names only itself, so that it can elect itself. */
  public boolean isOnlyVoter() {
    String voters = options.getOrDefault(Quorum.VOTERS_PROPERTY, "");
    return voters.startsWith(id + "@") && !voters.contains(",");
  }
}
