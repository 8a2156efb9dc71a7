package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.common.NodeConnection;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.node.election.Assignments;
import io.github.kafkak3s.program.admin.Connection;
import io.github.kafkak3s.program.placement.DiskUsage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/**
 * The reassignments of a {@link ReplicaRepair}. Kafka itself deletes and copies each replica, so
 * the controller knows at every step which replicas are complete. Not thread-safe.
 */
final class PartitionMoves implements AutoCloseable {

  private static final long POLL_MILLIS = 500;
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration COPY_TIMEOUT = Duration.ofHours(12);

  private interface Condition {
    boolean holdsFor(PartitionState state)
        throws IOException, ExecutionException, InterruptedException;
  }

  private final String name;
  private final NodeConnection broker;
  private final Admin admin;

  PartitionMoves(NodeProperties node, String name) {
    Properties client = node.brokerClientProperties();
    client.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, node.brokerAddress());
    this.name = name;
    this.broker = new NodeConnection(node.brokerAddress(), client);
    this.admin = Connection.createClient(client);
  }

  private Optional<PartitionState> findState() throws IOException {
    return PartitionState.allIn(broker.fetchMetadata()).stream()
        .filter(each -> each.id().toString().equals(name))
        .findFirst();
  }

  private PartitionState existingState() throws IOException {
    return findState()
        .orElseThrow(() -> new CommandException(
            "There is no partition " + name + ". A partition is named like orders-0."));
  }

  /**
   * Returns the partition's state, and fails unless it has a leader and all replicas are running.
   */
  PartitionState state() throws IOException {
    PartitionState state = existingState();
    if (state.isOffline() || !state.onlineReplicas().containsAll(state.replicas())) {
      throw new CommandException(
          "A replica of " + name + " is offline. Start its broker, and repeat the command.");
    }
    return state;
  }

  boolean isCompacted() throws IOException, ExecutionException, InterruptedException {
    ConfigResource topic =
        new ConfigResource(ConfigResource.Type.TOPIC, state().id().topic());
    Config config = admin.describeConfigs(List.of(topic)).all().get().get(topic);
    return config
        .get(TopicConfig.CLEANUP_POLICY_CONFIG)
        .value()
        .contains(TopicConfig.CLEANUP_POLICY_COMPACT);
  }

  /** Fails if Kafka would not give a removed replica back, as on a cordoned broker. */
  void requireMovable() throws IOException, InterruptedException {
    Optional<Throwable> refusal = Assignments.findRefusalOf(admin, state().replicas());
    if (refusal.isPresent()) {
      throw new CommandException(
          "Nothing was changed, because Kafka would not accept the new replica: "
              + refusal.get().getMessage());
    }
  }

  /** Fails unless each broker has room for a second replica. Kafka deletes the first one later. */
  void requireRoomOn(Set<Integer> brokers)
      throws IOException, ExecutionException, InterruptedException {
    PartitionState state = state();
    DiskUsage disks = DiskUsage.read(admin, state.replicas(), PartitionMoves::roomForCopy);
    long bytes = disks.partitionBytes(state.id());
    for (int id : brokers) {
      if (disks.usableBytes(id) < bytes) {
        throw new CommandException("Nothing was changed, because a new replica of " + name
            + " needs " + ((bytes >> 20) + 1) + " MiB, and broker " + id + " has room for only "
            + (disks.usableBytes(id) >> 20)
            + " MiB. Free some space on its disks, or replace the disk (docs/replace-a-disk.md).");
      }
    }
  }

  /** Keeps the kubelet's reserve, but allows a small copy on a disk that is already within it. */
  private static long roomForCopy(long freeBytes, long totalBytes) {
    return Math.max(DiskUsage.bytesAboveReserve(freeBytes, totalBytes), freeBytes / 10);
  }

  /** Returns the partition's replicas once its ongoing move, if any, is complete. */
  List<Integer> target() throws IOException, ExecutionException, InterruptedException {
    return new Assignments(admin).targetOf(state());
  }

  /**
   * Makes the source the leader, replaces the damaged replica, and ends with the target. The source
   * stays the preferred leader until then, so that Kafka does not move the leadership back.
   */
  void copyAgain(List<Integer> target, int damaged, int source)
      throws IOException, ExecutionException, InterruptedException {
    List<Integer> replicas = without(state().replicas(), source);
    replicas.add(0, source);
    assign(replicas);
    await("broker " + source + " to lead", STEP_TIMEOUT, state -> {
      admin
          .electLeaders(ElectionType.PREFERRED, Set.of(state.id()))
          .partitions()
          .get();
      return state.leader() == source;
    });
    List<Integer> others = without(replicas, damaged);
    // A replica that was stuck at the damage catches up first, so that writes continue.
    await("the other replicas to be in sync", COPY_TIMEOUT, state -> {
      if (state().leader() != source || !state.replicas().equals(replicas)) {
        throw new CommandException("The leader or the replicas of " + name + " have changed.");
      }
      return others.stream().allMatch(state::isInSync);
    });
    assign(others);
    await("the deletion of the replica", STEP_TIMEOUT, state -> !hasReplica(damaged, state.id()));
    assign(replicas);
    await("the new replica", STEP_TIMEOUT, state -> hasReplica(damaged, state.id()));
    await("the new replica to be in sync", COPY_TIMEOUT, state -> {
      if (!Set.copyOf(state.replicas()).equals(Set.copyOf(replicas))) {
        throw new CommandException("The replicas of " + name + " have changed.");
      }
      return state.isInSync(damaged);
    });
    assign(target);
  }

  /**
   * Gives the partition its replicas back, unless the topic has been recreated or the partition has
   * moved to another broker.
   *
   * @return whether nothing remains to be done, which includes the copy to the given broker
   */
  boolean restore(String topicId, List<Integer> replicas, int repaired)
      throws IOException, ExecutionException, InterruptedException {
    Optional<PartitionState> found =
        findState().filter(each -> each.uniqueId().topicId().toString().equals(topicId));
    if (found.isEmpty() || !replicas.containsAll(found.get().replicas())) {
      return true;
    }
    PartitionState state = found.get();
    boolean isAssigned = state.replicas().equals(replicas);
    if (isAssigned && replicas.contains(repaired) && !state.isInSync(repaired)) {
      return false;
    }
    // Also assign the present replicas, because the metadata may not show a removal yet.
    assign(state.id(), replicas);
    return isAssigned;
  }

  private boolean hasReplica(int id, TopicPartition partition)
      throws ExecutionException, InterruptedException {
    return admin.describeLogDirs(List.of(id)).allDescriptions().get().get(id).values().stream()
        .anyMatch(directory -> directory.replicaInfos().containsKey(partition));
  }

  private void assign(List<Integer> replicas)
      throws IOException, ExecutionException, InterruptedException {
    assign(existingState().id(), replicas);
    await("the reassignment", STEP_TIMEOUT, state -> state.replicas().equals(replicas));
  }

  private void assign(TopicPartition partition, List<Integer> replicas)
      throws ExecutionException, InterruptedException {
    admin
        .alterPartitionReassignments(
            Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
        .all()
        .get();
  }

  private void await(String event, Duration timeout, Condition condition)
      throws IOException, ExecutionException, InterruptedException {
    long start = System.nanoTime();
    while (!condition.holdsFor(existingState())) {
      if (System.nanoTime() - start > timeout.toNanos()) {
        throw new CommandException(
            "The repair of " + name + " timed out while waiting for " + event + ".");
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private static List<Integer> without(List<Integer> brokers, int id) {
    List<Integer> rest = new ArrayList<>(brokers);
    rest.remove(Integer.valueOf(id));
    return rest;
  }

  @Override
  public void close() {
    broker.close();
    admin.close(Duration.ZERO);
  }
}
