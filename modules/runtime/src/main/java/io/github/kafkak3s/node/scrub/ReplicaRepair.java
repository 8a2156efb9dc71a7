package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.HostAndPort;
import io.github.kafkak3s.node.common.LogFiles;
import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.node.election.ReplicaReader;
import io.github.kafkak3s.program.SyncedFiles;
import io.github.kafkak3s.program.admin.Log;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Copies the damaged replicas of a partition again, from a replica that has just been verified.
 *
 * <p>The file {@value #FILE_NAME} in the first log directory has the partition's assignment during
 * the repair, so that a failure or a restart does not leave it with fewer replicas. The file is a
 * stored format. One thread at a time repairs, and any thread may report.
 */
final class ReplicaRepair {

  private static final String FILE_NAME = "assignment-before-repair";
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final Pattern SAVED =
      Pattern.compile("(\\S+) (\\S+) ([0-9]{1,9}(?:,[0-9]{1,9})*)");

  private final AgentContext context;
  private final Verifications verifications;
  private final Path file;
  private final Log log = new Log(System.out);
  private volatile Optional<String> current = Optional.empty();
  private long nextRestoreNanos = System.nanoTime();

  ReplicaRepair(AgentContext context, Verifications verifications) {
    this.context = context;
    this.verifications = verifications;
    this.file = context.node().logDirectories().get(0).resolve(FILE_NAME);
  }

  void report(Map<String, Long> values) {
    current.ifPresent(partition -> values.put("repair." + partition, 1L));
  }

  /** Repairs the partition with the given name, and returns a message for the administrator. */
  String repair(String name)
      throws IOException, ExecutionException, InterruptedException, ReflectiveOperationException {
    if (context.view().brokers().isEmpty()) {
      throw CommandException.noRunningBroker(context.node().pod());
    }
    if (Files.exists(file)) {
      throw new CommandException(
          "An interrupted repair is still restoring its replicas. See the log of "
              + context.node().pod() + ".");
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
        List<Integer> target = moves.target();
        String replicas = target.stream().map(String::valueOf).collect(Collectors.joining(","));
        SyncedFiles.write(file, name + " " + partition.uniqueId().topicId() + " " + replicas);
        moves.copyAgain(target, damaged.keySet(), source);
        SyncedFiles.deleteIfExists(file);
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

  /** Verifies every replica, and returns the damage by broker id. */
  private Map<Integer, Damage> verify(PartitionState partition)
      throws CommandException, InterruptedException {
    Map<Integer, String> hosts = new TreeMap<>(context.brokers());
    hosts.keySet().retainAll(partition.replicas());
    hosts.replaceAll((id, address) -> HostAndPort.host(address));
    Map<String, Verifications.Result> results =
        verifications.request(Optional.of(partition.id().toString()), hosts.values());
    Map<Integer, Damage> damaged = new TreeMap<>();
    for (int broker : partition.replicas()) {
      Verifications.Result result = results.get(hosts.getOrDefault(broker, ""));
      if (result == null || result.state != Verifications.State.VERIFIED) {
        throw new CommandException("Broker " + broker + " has not verified its replica of "
            + partition.id() + ". See its log, and repeat the command.");
      }
      result.damage.forEach(damage -> damaged.put(broker, damage));
    }
    return damaged;
  }

  /** A time index derives from its segment, so even the only replica can be repaired. */
  private boolean rebuildOnlyTimeIndex(PartitionState partition, Map<Integer, Damage> damaged)
      throws IOException, ReflectiveOperationException {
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

  /**
   * Gives the partition of an interrupted repair its replicas back, unless it has been moved since.
   */
  void restoreAssignment() throws InterruptedException {
    if (context.view().brokers().isEmpty()
        || System.nanoTime() - nextRestoreNanos < 0
        || !Files.exists(file)) {
      return;
    }
    try {
      Matcher saved = SAVED.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
      if (saved.matches()) {
        List<Integer> replicas =
            Stream.of(saved.group(3).split(",")).map(Integer::valueOf).collect(Collectors.toList());
        try (PartitionMoves moves = new PartitionMoves(context.node(), saved.group(1))) {
          moves.restore(saved.group(2), replicas);
        }
      }
      SyncedFiles.deleteIfExists(file);
    } catch (IOException | ExecutionException | RuntimeException e) {
      log.printOnce(
          "Restoring the replicas after an interrupted repair has failed, and is retried: " + e);
      nextRestoreNanos = System.nanoTime() + RETRY_NANOS;
    }
  }
}
