package io.github.kafkak3s.operations.status.model;

import java.util.List;
import java.util.Optional;

/**
 * The CoreDNS pods, which clients need to resolve broker names.
 *
 * @param isKnown whether listing the pods succeeded
 */
public record CoreDnsPods(boolean isKnown, List<Pod> pods) {
  /**
   * A CoreDNS pod.
   *
   * @param isReady the last reported readiness, which is stale if the Kubernetes node is down
   */
  public record Pod(String node, boolean isReady) {}

  /** Returns a notice if CoreDNS has only one replica, which is a single point of failure. */
  public Optional<String> singleReplicaNotice() {
    return pods.size() == 1
        ? Optional.of("its only replica runs on " + pods.get(0).node()
            + ". If that node fails, clients cannot connect to Kafka (docs/running.md)")
        : Optional.empty();
  }
}
