package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.ClusterView;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.program.SyncedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes this broker's damaged replica from its partition, and adds it back. The pod is unready
 * meanwhile, so that rolling updates and drains leave the partition's other replicas alone.
 *
 * <p>The file {@value #FILE_NAME} in the first log directory has the partition's assignment until
 * the replica is in sync again, so that the broker finishes after a failure or a restart. The file
 * is a stored format. One thread replaces, and any thread may report.
 */
final class ReplicaReplacement {

  private static final String FILE_NAME = "assignment-before-repair";
  private static final Pattern SAVED =
      Pattern.compile("(\\S+) (\\S+) ([0-9]{1,9}(?:,[0-9]{1,9})*)");

  /**
   * The time until the readiness check and then the kubelet's probe have marked the pod as unready.
   * The property lets a test shorten the time.
   */
  private static final Duration UNREADY_DELAY =
      Duration.ofSeconds(Long.getLong("kafka-k3s.unreadyDelaySeconds", 25));

  private final NodeProperties node;
  private final ClusterView view;
  private final DamagedReplicas damaged;
  private final Path file;

  ReplicaReplacement(AgentContext context, DamagedReplicas damaged) {
    this.node = context.node();
    this.view = context.view();
    this.damaged = damaged;
    this.file = node.logDirectories().get(0).resolve(FILE_NAME);
  }

  void report(Map<String, Long> values) {
    view.partitionUnderRepair().ifPresent(partition -> values.put("repair." + partition, 1L));
  }

  /** Copies the replica of a partition again from the source, and returns once it is in sync. */
  void replace(String name, int source)
      throws IOException, ExecutionException, InterruptedException {
    if (Files.exists(file) && !readFile().startsWith(name + " ")) {
      throw new CommandException("The repair of another partition is still copying its replica.");
    }
    if (source == node.nodeId() || !damaged.byPartition().containsKey(name)) {
      throw new CommandException("The replica of " + name + " is not known to be damaged.");
    }
    try (PartitionMoves moves = new PartitionMoves(node, name)) {
      PartitionState partition = moves.state();
      List<Integer> target = moves.target();
      String replicas = target.stream().map(String::valueOf).collect(Collectors.joining(","));
      SyncedFiles.write(file, name + " " + partition.uniqueId().topicId() + " " + replicas);
      view.setPartitionUnderRepair(Optional.of(name));
      Thread.sleep(UNREADY_DELAY.toMillis());
      moves.copyAgain(target, node.nodeId(), source);
      end();
    }
  }

  /** Takes the next step of a replacement that a failure or a restart has interrupted. */
  void finishIfInterrupted() throws IOException, ExecutionException, InterruptedException {
    if (!Files.exists(file)) {
      return;
    }
    Matcher saved = SAVED.matcher(readFile());
    if (!saved.matches()) {
      end();
      return;
    }
    view.setPartitionUnderRepair(Optional.of(saved.group(1)));
    if (!view.isBrokerRunning()) {
      return;
    }
    List<Integer> replicas =
        Stream.of(saved.group(3).split(",")).map(Integer::valueOf).collect(Collectors.toList());
    try (PartitionMoves moves = new PartitionMoves(node, saved.group(1))) {
      if (moves.restore(saved.group(2), replicas, node.nodeId())) {
        end();
      }
    }
  }

  private String readFile() throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1);
  }

  private void end() throws IOException {
    SyncedFiles.deleteIfExists(file);
    view.setPartitionUnderRepair(Optional.empty());
  }
}
