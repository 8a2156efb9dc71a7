package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.HostAndPort;
import io.github.kafkak3s.node.common.LogFiles;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.node.election.ReplicaReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;

/**
 * Has the damaged replicas of a partition copied again, from a replica that has just been verified.
 * Each damaged broker carries out its own {@link ReplicaReplacement}, so an interruption of this
 * class leaves nothing to undo. One thread at a time repairs, and any thread may report.
 */
final class ReplicaRepair {

  private final AgentContext context;
  private final PeerRequests requests;
  private volatile Optional<String> current = Optional.empty();

  ReplicaRepair(AgentContext context, PeerRequests requests) {
    this.context = context;
    this.requests = requests;
  }

  void report(Map<String, Long> values) {
    current.ifPresent(partition -> values.put("repair." + partition, 1L));
  }

  /** Repairs the partition with the given name, and returns a message for the administrator. */
  String repair(String name) throws IOException, ExecutionException, InterruptedException {
    if (!context.view().isBrokerRunning()) {
      throw CommandException.noRunningBroker(context.node().pod());
    }
    current = Optional.of(name);
    try (PartitionMoves moves = new PartitionMoves(context.node(), name)) {
      PartitionState partition = moves.state();
      moves.requireMovable();
      Map<Integer, Damage> damaged = verify(partition);
      if (damaged.isEmpty()) {
        return "All replicas of " + name + " are intact.";
      }
      if (!rebuildOnlyTimeIndex(partition, damaged)) {
        int source = chooseSource(moves.state(), damaged, moves.isCompacted());
        moves.requireRoomOn(damaged.keySet());
        for (int broker : damaged.keySet()) {
          replace(broker, name, source);
        }
      }
      if (!verify(moves.state()).isEmpty()) {
        throw new CommandException(
            name
                + " is still damaged. Repeat the command. If it fails again, replace the disk (docs/replace-a-disk.md).");
      }
      return "Repaired " + name + ". All its replicas are intact.";
    } finally {
      current = Optional.empty();
    }
  }

  private void replace(int broker, String name, int source)
      throws CommandException, InterruptedException {
    String host = HostAndPort.host(context.brokers().get(broker));
    if (!requests.replace(host, name, source)) {
      throw new CommandException(
          NodeProperties.podOf(host)
              + " has not finished copying its replica of " + name
              + ". If it has removed the replica, it gets it back by itself. See its log, and repeat the command when all pods are ready and up to date.");
    }
  }

  /** Verifies every replica, and returns the damage by broker id. */
  private Map<Integer, Damage> verify(PartitionState partition)
      throws CommandException, InterruptedException {
    Map<Integer, String> hosts = new TreeMap<>(context.brokers());
    hosts.keySet().retainAll(partition.replicas());
    hosts.replaceAll((id, address) -> HostAndPort.host(address));
    Map<String, PeerRequests.Result> results =
        requests.verify(Optional.of(partition.id().toString()), hosts.values());
    Map<Integer, Damage> damaged = new TreeMap<>();
    for (int broker : partition.replicas()) {
      PeerRequests.Result result = results.get(hosts.getOrDefault(broker, ""));
      if (result == null || result.state != PeerRequests.State.VERIFIED) {
        throw new CommandException("Broker " + broker + " has not verified its replica of "
            + partition.id() + ". See its log, and repeat the command.");
      }
      result.damage.forEach(damage -> damaged.put(broker, damage));
    }
    return damaged;
  }

  /** A time index derives from its segment, so even the only replica can be repaired. */
  private boolean rebuildOnlyTimeIndex(PartitionState partition, Map<Integer, Damage> damaged)
      throws IOException {
    Damage own = damaged.get(context.node().nodeId());
    if (damaged.size() < partition.replicas().size()
        || own == null
        || own.kind() != Damage.Kind.TIME_INDEX) {
      return false;
    }
    Path directory = DiskVerifier.logs().get(partition.id().toString()).directory();
    new TimeIndex(LogFiles.segments(directory).get(own.offset()), own.offset()).rebuild();
    return true;
  }

  /**
   * Returns an intact in-sync replica that has the records at the damaged offsets. A replica that
   * has copied a gap has valid checksums too. In a compacted topic, all replicas may lack those
   * offsets.
   */
  private int chooseSource(
      PartitionState partition, Map<Integer, Damage> damaged, boolean isCompacted)
      throws IOException {
    List<Integer> intact = new ArrayList<>(partition.replicas());
    intact.removeIf(broker -> damaged.containsKey(broker) || !partition.isInSync(broker));
    for (int broker : intact) {
      if (hasRecordsAt(broker, partition.id(), damaged.values())) {
        return broker;
      }
    }
    if (isCompacted && !intact.isEmpty()) {
      return intact.get(0);
    }
    throw new CommandException(
        "Nothing was changed, because no in-sync replica of " + partition.id()
            + " is intact and complete. Keep all disks, and restore the topic from a backup (docs/damaged-disks.md#if-no-replica-is-intact).");
  }

  private boolean hasRecordsAt(int broker, TopicPartition partition, Collection<Damage> damage)
      throws IOException {
    try (ReplicaReader replica = new ReplicaReader(
        broker, context.brokers().get(broker), context.node().brokerClientProperties())) {
      for (Damage each : damage) {
        if (each.kind() != Damage.Kind.TIME_INDEX
            && replica.findBatch(partition, each.offset()).orElse(0) > each.offset()) {
          return false;
        }
      }
      return true;
    }
  }
}
