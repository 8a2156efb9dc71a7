package io.github.kafkak3s.node.election;

import io.github.kafkak3s.node.common.Leadership;
import io.github.kafkak3s.node.election.ModelBroker.Entry;
import io.github.kafkak3s.node.evidence.ClusterHistory;
import io.github.kafkak3s.node.evidence.Durability;
import io.github.kafkak3s.node.evidence.RecordedMetadata;
import io.github.kafkak3s.node.evidence.ReplicaReport;
import io.github.kafkak3s.node.evidence.ReplicaReport.State;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;

/**
 * One partition under Kafka's replication protocol, and the metadata log that results. Each method
 * is a step that does nothing if it is not possible now. {@link RandomRun} and {@link OutageRun}
 * choose the steps.
 */
final class ReplicationModel {
  static final String MIN_ISR = "min.insync.replicas";
  static final String FLUSH = "flush.messages";
  private static final int NO_LEADER = -1;

  /** The brokers, including those without a replica. */
  final List<ModelBroker> brokers;

  final List<Integer> replicas;
  final Set<Integer> adding = new TreeSet<>();
  final Map<String, String> overrides = new HashMap<>();
  final RecordedMetadata metadata = new RecordedMetadata();
  final boolean hasEligibleReplicas;
  final EligibleReplicas eligible = new EligibleReplicas();

  /** Receives each leader that Kafka chooses by itself. */
  Consumer<ModelBroker> beforeKafkasElection = broker -> {};

  private ClusterHistory history = new ClusterHistory(0);
  private int nextUnreadOffset;

  /** The acknowledged records that no earlier election has given up. */
  private final Set<Entry> acknowledged = new HashSet<>();

  private final Set<Entry> deleted = new HashSet<>();

  private final Set<Integer> removing = new TreeSet<>();
  private final Set<Integer> inSync = new TreeSet<>();

  /** The followers that have fetched in the current epoch. */
  private final Set<Integer> following = new HashSet<>();

  private int leader;
  private int epoch;
  private int epochStart;
  private int nextId;

  ReplicationModel(
      List<Integer> assignment, int brokerCount, int minIsr, boolean hasEligibleReplicas) {
    this.hasEligibleReplicas = hasEligibleReplicas;
    brokers = IntStream.range(0, brokerCount)
        .mapToObj(id -> new ModelBroker(id, minIsr))
        .toList();
    replicas = new ArrayList<>(assignment);
    leader = assignment.get(0);
    inSync.addAll(replicas);
    brokers.forEach(broker -> metadata.register(broker.id));
    metadata.createPartition(List.copyOf(replicas));
    brokers.forEach(this::report);
  }

  ClusterHistory readHistory() {
    nextUnreadOffset = metadata.applyTo(history, nextUnreadOffset);
    return history;
  }

  /** Makes the agents read a metadata log that starts at an offset. */
  void truncateMetadataLog(int start) {
    history = new ClusterHistory(start);
    nextUnreadOffset = start;
  }

  /** Does what the agent's {@code LocalReplicas} does. */
  StartingReplica describeStart(TopicIdPartition id, ModelBroker broker, StartGuard guard) {
    boolean hasRecordedLoss =
        broker.isListedAsLost || broker.hasNewDiskMarker || guard.findsOldDisk(broker);
    return new StartingReplica(
        new StartingReplica.OnDisk(
            Path.of("data", id.topicPartition().toString()),
            broker.read(),
            broker.checkpoint,
            hasRecordedLoss),
        new Leadership(
            id,
            replicas,
            leader,
            List.copyOf(inSync),
            eligible.members(),
            eligible.lastKnownLeader()),
        readHistory().outdatedAmong(RecordedMetadata.PARTITION, replicas),
        syncs(broker),
        /* allowsUncleanElections= */ false);
  }

  boolean isOffline() {
    return leader == NO_LEADER;
  }

  private boolean hasRunningLeader() {
    return !isOffline() && brokers.get(leader).isRunning;
  }

  List<ModelBroker> runningReplicas() {
    return replicas.stream().map(brokers::get).filter(each -> each.isRunning).toList();
  }

  boolean syncs(ModelBroker broker) {
    return overrides.containsKey(FLUSH)
        ? overrides.get(FLUSH).equals("1")
        : broker.syncsByStaticConfig;
  }

  int minIsr(ModelBroker broker) {
    int configured = overrides.containsKey(MIN_ISR)
        ? Integer.parseInt(overrides.get(MIN_ISR))
        : broker.defaultMinIsr();
    return Math.min(configured, replicas.size());
  }

  void append() {
    if (hasRunningLeader()) {
      ModelBroker broker = brokers.get(leader);
      broker.log.add(new Entry(epoch, nextId++));
      syncIfConfigured(broker);
      commit();
    }
  }

  private void syncIfConfigured(ModelBroker broker) {
    if (syncs(broker)) {
      broker.syncedEnd = broker.log.size();
    }
  }

  void fetch(ModelBroker follower, int maxRecords) {
    if (!hasRunningLeader() || follower.id == leader || !runningReplicas().contains(follower)) {
      return;
    }
    ModelBroker source = brokers.get(leader);
    int common = 0;
    while (common < Math.min(follower.log.size(), source.log.size())
        && follower.log.get(common).equals(source.log.get(common))) {
      common++;
    }
    follower.truncateTo(common);
    int end = Math.min(source.log.size(), Math.max(common, source.start) + maxRecords);
    if (follower.log.addAll(source.log.subList(common, end))) {
      syncIfConfigured(follower);
    }
    follower.start = Math.max(follower.start, source.start);
    follower.highWatermark = Math.max(follower.start, Math.min(end, source.highWatermark));
    following.add(follower.id);
    if (end >= Math.max(source.highWatermark, epochStart) && inSync.add(follower.id)) {
      follower.isKnownToCatchUp = false;
      follower.hasUndetectableLoss = false;
      follower.hasStartedWithShownLoss = false;
      recordIsr(List.of());
      finishMove();
    }
    commit();
  }

  private void commit() {
    if (!hasRunningLeader()) {
      return;
    }
    ModelBroker broker = brokers.get(leader);
    if (inSync.size() >= minIsr(broker)
        && inSync.stream().allMatch(id -> id == leader || following.contains(id))) {
      int end = inSync.stream().mapToInt(id -> brokers.get(id).log.size()).min().orElseThrow();
      if (end > broker.highWatermark) {
        acknowledged.addAll(broker.log.subList(broker.highWatermark, end));
        broker.highWatermark = end;
      }
    }
  }

  void dropFollower(ModelBroker follower) {
    if (hasRunningLeader() && follower.id != leader && inSync.remove(follower.id)) {
      recordIsr(List.of(follower.id));
      commit();
    }
  }

  private void recordIsr(List<Integer> removed) {
    metadata.changePartition().setIsr(List.copyOf(inSync));
    if (hasEligibleReplicas) {
      // With this feature, all brokers have the same minimum.
      eligible.onIsrChange(inSync, removed, minIsr(brokers.get(0)));
    }
  }

  /** Fences a broker that is down. Without eligible replicas, the last member of the ISR stays. */
  void fence(ModelBroker broker) {
    if (broker.isRunning || broker.isFenced) {
      return;
    }
    broker.isFenced = true;
    following.remove(broker.id);
    if ((hasEligibleReplicas || inSync.size() > 1) && inSync.remove(broker.id)) {
      recordIsr(List.of(broker.id));
    }
    if (leader == broker.id) {
      kafkasChoice().ifPresentOrElse(this::electAsKafka, () -> changeLeader(NO_LEADER));
    }
    commit();
  }

  /**
   * Registers a starting broker, which precedes the agent's guard. After an unclean shutdown, the
   * broker is no longer eligible. Kafka may then elect a last known leader that has started
   * earlier.
   */
  void register(ModelBroker broker) {
    fence(broker);
    if (!broker.isRunning && !broker.hasCleanShutdownFile) {
      eligible.remove(broker.id);
      electIfOffline();
    }
  }

  private Collection<Integer> kafkasCandidates() {
    return inSync.isEmpty() ? eligible.candidates() : inSync;
  }

  private Optional<Integer> kafkasChoice() {
    return kafkasCandidates().stream().filter(id -> !brokers.get(id).isFenced).findFirst();
  }

  private void electIfOffline() {
    if (isOffline()) {
      kafkasChoice().ifPresent(this::electAsKafka);
    }
  }

  private void electAsKafka(int broker) {
    beforeKafkasElection.accept(brokers.get(broker));
    if (inSync.isEmpty() && eligible.members().isEmpty()) {
      // The election of the last known leader counts as unclean.
      elect(broker);
      return;
    }
    if (inSync.add(broker)) {
      recordIsr(List.of());
    }
    changeLeader(broker);
  }

  private void changeLeader(int next) {
    if (hasEligibleReplicas) {
      eligible.onLeaderChange(leader, next == NO_LEADER);
    }
    leader = next;
    metadata.changePartition().setLeader(leader);
    startEpoch();
  }

  /** Returns whether Kafka would elect a fenced broker as soon as it starts. */
  boolean awaits(ModelBroker broker) {
    return isOffline() && kafkasCandidates().contains(broker.id);
  }

  /**
   * Starts a broker. The earlier guard holds a new disk back until the partition has another
   * leader.
   */
  void start(ModelBroker broker) {
    register(broker);
    if (broker.isRunning || (broker.hasNewDiskMarker && isOffline())) {
      return;
    }
    broker.isKnownToCatchUp |= broker.hasNewDiskMarker;
    broker.hasNewDiskMarker = false;
    broker.isListedAsLost = false;
    broker.isRunning = true;
    broker.isFenced = false;
    metadata.register(broker.id);
    electIfOffline();
  }

  /** Does what the agent's reporter does. */
  void report(ModelBroker broker) {
    if (!broker.isRunning) {
      return;
    }
    Map<String, State> states = new HashMap<>();
    if (!isOffline() && inSync.contains(broker.id)) {
      broker.hasInSyncMarker = true;
      states.put("orders-0", State.IN_SYNC);
    } else if (replicas.contains(broker.id)) {
      states.put("orders-0", broker.hasInSyncMarker ? State.LAGGING : State.NEW);
    }
    syncIfConfigured(broker);
    Durability defaults = new Durability(broker.syncsByStaticConfig, broker.defaultMinIsr());
    long offset = metadata.lastOffset();
    metadata.report(
        broker.id, broker.stampDisk(ReplicaReport.of(offset, defaults, states), offset));
  }

  /** Holds an unclean election. The records that the new leader lacks are gone. */
  void elect(int broker) {
    leader = broker;
    eligible.clear();
    inSync.clear();
    inSync.add(broker);
    metadata
        .changePartition()
        .setLeader(broker)
        .setIsr(List.of(broker))
        .setLeaderRecoveryState((byte) 1);
    startEpoch();
  }

  private void startEpoch() {
    epoch++;
    following.clear();
    if (hasRunningLeader()) {
      brokers.get(leader).hasUndetectableLoss = false;
      epochStart = brokers.get(leader).log.size();
      acknowledged.retainAll(brokers.get(leader).records());
    }
  }

  /** Returns the acknowledged records that some disk has, and that a broker lacks. */
  Set<Entry> recordsMissingOn(int broker) {
    Set<Entry> missing = new HashSet<>();
    replicas.forEach(id -> missing.addAll(brokers.get(id).records()));
    missing.retainAll(acknowledged);
    missing.removeAll(deleted);
    brokers.get(broker).records().forEach(missing::remove);
    return missing;
  }

  /** Deletes the committed records on one broker, as retention does. */
  void deleteRecords(ModelBroker broker) {
    if (broker.isRunning) {
      broker.start = broker.highWatermark;
      deleted.addAll(broker.log.subList(0, broker.start));
    }
  }

  /** Starts to add a replica, to remove a replica, or both. */
  void move(int added, int removed) {
    if (!adding.isEmpty() || !removing.isEmpty()) {
      return;
    }
    if (replicas.contains(removed) && replicas.size() > 2) {
      removing.add(removed);
    }
    if (!replicas.contains(added)) {
      adding.add(added);
      replicas.add(added);
    }
    metadata.changePartition().setReplicas(List.copyOf(replicas));
    finishMove();
  }

  private void finishMove() {
    if (!hasRunningLeader() || removing.contains(leader) || !inSync.containsAll(adding)) {
      return;
    }
    adding.clear();
    if (replicas.removeAll(removing)) {
      inSync.removeAll(removing);
      removing.forEach(eligible::remove);
      removing.forEach(id -> brokers.get(id).deleteDirectory());
      removing.clear();
      metadata.changePartition().setReplicas(List.copyOf(replicas));
      recordIsr(List.of());
    }
  }
}
