package io.github.kafkak3s.node.election;

import io.github.kafkak3s.program.admin.Connection;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;

/**
 * One round of leader elections, with connections to the brokers that were running at its start.
 * Several brokers may hold elections at once, because they all rank the replicas in the same way.
 */
public final class Elections implements AutoCloseable {
  static final String CLIENT_ID = "kafka-k3s-node";

  /** Limits the time between reading a log and electing its replica. */
  private static final int PARTITIONS_PER_BATCH = 100;

  /** Decides whether a partition gets its best replica as the leader. */
  private interface Condition {
    boolean holds(PartitionState partition, Candidates candidates)
        throws IOException, InterruptedException;
  }

  private final Map<Integer, ReplicaReader> readers = new HashMap<>();
  private final Admin admin;
  private final Log log;

  /**
   * Connects to the brokers of a Metadata response.
   *
   * @param client the client config for the inter-broker listener
   */
  public Elections(MetadataResponseData metadata, Properties client, Log log) {
    StringJoiner addresses = new StringJoiner(",");
    for (MetadataResponseBroker broker : metadata.brokers()) {
      addresses.add(broker.host() + ":" + broker.port());
      Node node = new Node(broker.nodeId(), broker.host(), broker.port());
      readers.put(node.id(), new ReplicaReader(node, client));
    }
    Properties config = new Properties();
    config.putAll(client);
    config.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, addresses.toString());
    this.admin = Connection.createClient(config);
    this.log = log;
  }

  /**
   * Elects the best replica of each offline partition, if that erases no acknowledged record.
   *
   * @param empty the brokers that are down and have no record of these partitions
   */
  public void electIfSafe(List<PartitionState> offline, Set<Integer> empty)
      throws IOException, ExecutionException, InterruptedException {
    Set<String> catchingUp = Memory.read(admin).subjects(Fact.NEW_DISK);
    Map<TopicPartition, PartitionReassignment> moves =
        admin.listPartitionReassignments().reassignments().get();
    elect(offline, (partition, candidates) -> {
      String topic = partition.id().topic();
      PartitionReassignment move = moves.get(partition.id());
      Set<Integer> reliable = new HashSet<>();
      int minIsr = Integer.MAX_VALUE;
      for (int id : runningReplicas(partition)) {
        boolean isBeingAdded = move != null && move.addingReplicas().contains(id);
        boolean lacksRecords = isBeingAdded || catchingUp.contains(Integer.toString(id));
        if (!lacksRecords && readers.get(id).syncsEveryAppend(topic)) {
          reliable.add(id);
        }
        minIsr = Math.min(minIsr, readers.get(id).minIsr(topic));
      }
      boolean isSafe = candidates.isBestSafe(empty, reliable, minIsr);
      if (!isSafe) {
        log.printOnce(
            partition.id() + " stays offline, because the agent cannot prove that a running"
                + " replica has all records: " + candidates + ".");
      }
      return isSafe;
    });
  }

  /** Elects the best running replica of each offline partition, even if records may be lost. */
  public void electBestRunning(List<PartitionState> offline)
      throws IOException, ExecutionException, InterruptedException {
    elect(offline, (partition, candidates) -> true);
  }

  /**
   * Records in Kafka whether a broker is still copying its partitions to a new disk. Until it has
   * finished, its replicas may lack records that it acknowledged before it lost the old disk.
   */
  public void recordNewDisk(int broker, boolean isCatchingUp)
      throws ExecutionException, InterruptedException {
    Memory memory = Memory.read(admin);
    if (isCatchingUp) {
      memory.put(Fact.NEW_DISK, Integer.toString(broker), "");
    } else {
      memory.remove(Fact.NEW_DISK, Integer.toString(broker));
    }
    memory.save();
  }

  private void elect(List<PartitionState> offline, Condition condition)
      throws IOException, ExecutionException, InterruptedException {
    for (int start = 0; start < offline.size(); start += PARTITIONS_PER_BATCH) {
      int end = Math.min(offline.size(), start + PARTITIONS_PER_BATCH);
      RankedElection election = new RankedElection(admin, log);
      for (PartitionState partition : offline.subList(start, end)) {
        Candidates candidates = readCandidates(partition);
        if (!candidates.isEmpty() && condition.holds(partition, candidates)) {
          election.add(partition, candidates);
        }
      }
      election.run();
    }
  }

  private Candidates readCandidates(PartitionState partition)
      throws IOException, InterruptedException {
    List<ReplicaLog> logs = new ArrayList<>();
    for (int id : runningReplicas(partition)) {
      Optional<ReplicaLog> found = readers.get(id).readLog(partition.id());
      found.ifPresent(logs::add);
    }
    return new Candidates(partition.replicas(), logs);
  }

  private List<Integer> runningReplicas(PartitionState partition) {
    List<Integer> running = partition.onlineReplicas();
    running.retainAll(readers.keySet());
    return running;
  }

  @Override
  public void close() {
    readers.values().forEach(ReplicaReader::close);
    admin.close(Duration.ZERO);
  }
}
