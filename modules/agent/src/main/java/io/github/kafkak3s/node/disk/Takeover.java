package io.github.kafkak3s.node.disk;

import io.github.kafkak3s.node.common.PartitionState;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;

/** Decides whether the other brokers can take over from a broker whose disk hangs. */
final class Takeover {
  private Takeover() {}

  /**
   * Returns whether a shutdown helps. At least half of the running brokers must have disks that
   * respond, and one of those brokers must be able to lead a partition that this broker leads. A
   * broker that no partition depends on only delays writes, so it may always leave.
   *
   * @param metadata the view of another broker, because this broker's view may be frozen
   * @param hasRespondingDisks tests the host of another broker
   */
  static boolean helps(
      int broker, MetadataResponseData metadata, Predicate<String> hasRespondingDisks) {
    List<MetadataResponseBroker> others = metadata.brokers().stream()
        .filter(each -> each.nodeId() != broker)
        .collect(Collectors.toList());
    Set<Integer> responding = others.stream()
        .filter(each -> hasRespondingDisks.test(each.host()))
        .map(MetadataResponseBroker::nodeId)
        .collect(Collectors.toSet());
    if (2 * responding.size() < others.size() + 1) {
      return false;
    }
    List<PartitionState> dependent = PartitionState.allIn(metadata).stream()
        .filter(each ->
            each.leader() == broker || (each.isOffline() && each.replicas().contains(broker)))
        .collect(Collectors.toList());
    return dependent.isEmpty()
        || dependent.stream()
            .anyMatch(each -> !each.isOffline() && responding.stream().anyMatch(each::isInSync));
  }
}
