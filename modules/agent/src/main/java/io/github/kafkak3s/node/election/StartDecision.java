package io.github.kafkak3s.node.election;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** The result of the {@link StartRule}, which fills it in. */
public final class StartDecision {
  final Set<Path> oldDisks = new LinkedHashSet<>();
  final List<StartingReplica> lost = new ArrayList<>();
  final List<TopicPartition> heldWithLoss = new ArrayList<>();
  final Map<TopicPartition, List<ReplicaLog>> elections = new HashMap<>();
  boolean awaitsLogs;
  boolean awaitsLongerLog;

  StartDecision() {}

  public boolean allowsStart() {
    return !awaitsLogs && !awaitsOtherLeader();
  }

  /** Returns whether the broker waits until another broker leads one of its partitions. */
  public boolean awaitsOtherLeader() {
    return awaitsLongerLog || !heldWithLoss.isEmpty();
  }

  /** Returns the log directories that another broker has shown to be older than their last run. */
  public Set<Path> oldDisks() {
    return Collections.unmodifiableSet(oldDisks);
  }

  /** Returns the replicas that have lost records. The next decision must be told about them. */
  public List<StartingReplica> lost() {
    return Collections.unmodifiableList(lost);
  }

  /** Returns the partitions for which the broker waits without a time limit. */
  public List<TopicPartition> heldWithLoss() {
    return Collections.unmodifiableList(heldWithLoss);
  }

  /** Returns the partitions to hand over now, each with the logs that its leader must supersede. */
  public Map<TopicPartition, List<ReplicaLog>> elections() {
    return Collections.unmodifiableMap(elections);
  }
}
