package io.github.kafkak3s.node.election;

import io.github.kafkak3s.node.election.PeerLogs.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/**
 * A seeded outage of three brokers with several partitions, and their start in simulated time. A
 * {@link StartGuard} decides when each broker starts.
 */
final class OutageRun {
  /** The ways in which a run can differ from a plain power cut of a cluster that syncs. */
  enum Feature {
    ELIGIBLE_REPLICAS,
    TWO_REPLICAS,
    NO_SYNCING,
    NO_AUTOMATIC_RECOVERY,
    SLOW_LOADING,
    LATE_BROKER,
    EARLIER_UNCLEAN_ELECTION,
    REVERT,
    DAMAGED_SEGMENT,
    OLD_DISK,
    NEW_DISK
  }

  /** The promises of the manual. */
  enum Promise {
    /** A loss that a file or a reachable broker shows erases nothing on the other replicas. */
    SAFETY,
    /**
     * With automatic recovery, Kafka's choice yields to the longer logs if they are all running
     * before the rule's time limit.
     */
    HANDOVER,
    /** If no disk has lost records, each broker starts within a minute of loading its logs. */
    AVAILABILITY
  }

  private static final List<Integer> BROKERS = List.of(0, 1, 2);
  private static final int MIN_ISR = 2;
  private static final int STEP_SECONDS = 5;
  private static final int REPORT_SECONDS = 10;
  private static final int MAX_DELAY_SECONDS = 60;
  private static final int ELECTION_GRACE_SECONDS = 60;
  private static final int LATE_SECONDS = 100;
  private static final int SLOW_SECONDS = 150;
  private static final int END_SECONDS = 340;

  private record Partition(TopicIdPartition id, ReplicationModel model, ModelElector elector) {}

  /** The course of one broker's start. */
  private static final class Boot {
    int poweredAt;
    int loadedAt;
    int startedAt;
    Phase phase = Phase.LOADING;
  }

  /** Whether a broker has had to wait because of lost records. */
  boolean hasHeldWithLoss;

  /** Whether a starting broker has erased acknowledged records on a broker that had power. */
  boolean hasErasedReachableRecords;

  private final Set<Feature> features;
  private final StartGuard guard;
  private final Random random;
  private final List<Partition> partitions = new ArrayList<>();
  private final List<Boot> boots = List.of(new Boot(), new Boot(), new Boot());
  private final Map<Promise, String> violations = new EnumMap<>(Promise.class);
  private final Set<Integer> offSinceElection = new HashSet<>();
  private final Set<ModelBroker> expectedHandovers = new HashSet<>();
  private boolean hasAnyDiskLostRecords;

  OutageRun(Set<Feature> features, StartGuard guard, long seed) {
    this.features = features;
    this.guard = guard;
    this.random = new Random(new Random(seed).nextLong());
    addPartition(List.of(0, 1, 2));
    addPartition(List.of(2, 0, 1));
    if (features.contains(Feature.TWO_REPLICAS)) {
      BROKERS.forEach(first -> addPartition(List.of(first, (first + 1) % BROKERS.size())));
    }
    if (features.contains(Feature.NO_SYNCING)) {
      // The first topic may still sync.
      partitions.stream()
          .skip(random.nextInt(2))
          .forEach(each -> each.model.overrides.put(ReplicationModel.FLUSH, "1000"));
    }
  }

  private void addPartition(List<Integer> replicas) {
    ReplicationModel model = new ReplicationModel(
        replicas, BROKERS.size(), MIN_ISR, features.contains(Feature.ELIGIBLE_REPLICAS));
    partitions.add(new Partition(
        new TopicIdPartition(new Uuid(1, 1), partitions.size(), "orders"),
        model,
        new ModelElector(model, ModelElector::productionRule)));
  }

  /** Describes the first violation of each promise. */
  Map<Promise, String> findViolations() throws IOException {
    serveClients();
    if (happens(Feature.EARLIER_UNCLEAN_ELECTION)) {
      electLaggingBroker();
    }
    BROKERS.forEach(broker -> onBroker(broker, (model, replica) -> replica.saveImage()));
    if (happens(Feature.REVERT)) {
      BROKERS.forEach(id -> onBroker(id, (model, replica) -> replica.writesStamps = false));
    }
    if (random.nextInt(4) == 0 && !features.contains(Feature.EARLIER_UNCLEAN_ELECTION)) {
      stop(anyBroker());
    }
    if (random.nextInt(4) > 0) {
      serveClients();
    }
    stopAll();
    damageDisks();
    boot();
    partitions.forEach(each -> each.elector.losses.forEach((elector, loss) ->
        violations.putIfAbsent(Promise.SAFETY, each.id + ", " + elector + ": " + loss)));
    return violations;
  }

  private boolean happens(Feature feature) {
    return features.contains(feature) && random.nextBoolean();
  }

  private int anyBroker() {
    return random.nextInt(BROKERS.size());
  }

  private void onBroker(int broker, BiConsumer<ReplicationModel, ModelBroker> action) {
    partitions.forEach(each -> action.accept(each.model, each.model.brokers.get(broker)));
  }

  private void serveClients() {
    for (int step = random.nextInt(40); step > 0; step--) {
      int broker = anyBroker();
      switch (random.nextInt(20)) {
        case 0 -> onBroker(broker, ReplicationModel::report);
        case 1, 2, 3, 4, 5, 6 -> partitions.forEach(each -> each.model.append());
        default -> onBroker(broker, (model, replica) -> model.fetch(replica, 3));
      }
    }
  }

  /** Stops a broker, which keeps its unsynced records. */
  private void stop(int broker) {
    onBroker(broker, (model, replica) -> {
      replica.stop(random);
      model.fence(replica);
    });
  }

  /** Leaves one broker off, with committed records that an administrator has given up. */
  private void electLaggingBroker() {
    int lagging = anyBroker();
    stop(lagging);
    serveClients();
    BROKERS.forEach(this::stop);
    onBroker(lagging, ReplicationModel::start);
    partitions.forEach(each -> each.elector.electOnRequest());
    if (random.nextBoolean()) {
      onBroker((lagging + 1) % BROKERS.size(), ReplicationModel::start);
      partitions.forEach(each -> each.elector.electOnRequest());
      onBroker((lagging + 1) % BROKERS.size(), (model, replica) -> model.fetch(replica, 100));
    }
    BROKERS.stream().filter(broker -> !isRunning(broker)).forEach(offSinceElection::add);
  }

  private void stopAll() {
    boolean isPowerCut = random.nextBoolean();
    for (int broker : BROKERS) {
      onBroker(broker, (model, replica) -> {
        int end = replica.log.size();
        if (isPowerCut && replica.isRunning) {
          replica.losePower(random);
        } else {
          replica.stop(random);
        }
        hasAnyDiskLostRecords |= replica.log.size() < end;
      });
    }
    List<Integer> order = new ArrayList<>(BROKERS);
    Collections.shuffle(order, random);
    order.forEach(broker -> onBroker(broker, ReplicationModel::fence));
  }

  private void damageDisks() {
    if (happens(Feature.DAMAGED_SEGMENT)) {
      hasAnyDiskLostRecords = true;
      for (Partition partition : partitions) {
        partition.model.brokers.get(anyBroker()).shortenLog(random);
      }
    }
    if (happens(Feature.OLD_DISK)) {
      hasAnyDiskLostRecords = true;
      onBroker(anyBroker(), (model, replica) -> replica.restoreImage());
    }
    if (happens(Feature.NEW_DISK)) {
      hasAnyDiskLostRecords = true;
      onBroker(anyBroker(), (model, replica) -> replica.replaceDisk());
    }
  }

  private void boot() throws IOException {
    boots.forEach(each -> each.poweredAt = random.nextInt(10));
    if (happens(Feature.LATE_BROKER)) {
      boots.get(anyBroker()).poweredAt = LATE_SECONDS;
    }
    for (Boot each : boots) {
      boolean isSlow = happens(Feature.SLOW_LOADING);
      each.loadedAt = each.poweredAt + random.nextInt(10) + (isSlow ? SLOW_SECONDS : 0);
    }
    for (int now = 0; now < END_SECONDS && !BROKERS.stream().allMatch(this::isRunning); ) {
      now += STEP_SECONDS;
      for (int broker : BROKERS) {
        if (isRunning(broker)) {
          serve(broker, now);
        } else if (now >= boots.get(broker).loadedAt) {
          tryToStart(broker, now);
        }
      }
    }
  }

  private boolean isRunning(int broker) {
    return partitions.get(0).model.brokers.get(broker).isRunning;
  }

  private boolean mayElect() {
    return !features.contains(Feature.NO_AUTOMATIC_RECOVERY);
  }

  private void serve(int broker, int now) throws IOException {
    onBroker(broker, (model, replica) -> {
      model.fetch(replica, 100);
      if (now <= boots.get(broker).startedAt + REPORT_SECONDS) {
        model.report(replica);
      }
    });
    if (mayElect() && now - boots.get(broker).loadedAt >= ELECTION_GRACE_SECONDS) {
      for (Partition partition : partitions) {
        partition.elector.electIfAllowed(List.of());
      }
    }
  }

  private List<Partition> partitionsOf(int broker) {
    return partitions.stream()
        .filter(each -> each.model.replicas.contains(broker))
        .toList();
  }

  private void tryToStart(int broker, int now) throws IOException {
    onBroker(broker, ReplicationModel::register);
    Boot boot = boots.get(broker);
    List<StartingReplica> replicas = partitionsOf(broker).stream()
        .map(each -> each.model.describeStart(each.id, each.model.brokers.get(broker), guard))
        .toList();
    int waited = now - boot.loadedAt;
    if (mayElect() && waited < StartRule.MAX_WAIT.toSeconds()) {
      onBroker(broker, (model, replica) -> expectHandover(model, replica, now));
    }
    StartDecision decision =
        guard.decide(replicas, queryPeers(now), Duration.ofSeconds(waited), mayElect());
    decision.lost().forEach(lost -> replicaOf(lost.id().partition(), broker).markLoss());
    if (decision.allowsStart()) {
      boot.phase = Phase.LOADED;
      boot.startedAt = now;
      start(broker, now);
      return;
    }
    boot.phase = decision.awaitsOtherLeader() ? Phase.HANDING_OVER : Phase.LOADED;
    hasHeldWithLoss |= !decision.heldWithLoss().isEmpty();
    if (!hasAnyDiskLostRecords && waited >= MAX_DELAY_SECONDS) {
      violations.putIfAbsent(
          Promise.AVAILABILITY, "broker " + broker + " waits for " + decision.heldWithLoss());
    }
    for (Partition partition : partitions) {
      List<ReplicaLog> published = decision.elections().get(partition.id.topicPartition());
      if (published != null && mayElect()) {
        partition.elector.handOver(partition.model.brokers.get(broker), published);
      }
    }
  }

  private ModelBroker replicaOf(int partition, int broker) {
    return partitions.get(partition).model.brokers.get(broker);
  }

  private Map<Integer, PeerLogs> queryPeers(int now) {
    Map<Integer, PeerLogs> peers = new HashMap<>();
    for (int broker : BROKERS) {
      Boot boot = boots.get(broker);
      if (now >= boot.poweredAt) {
        Map<String, ReplicaLog> logs = new HashMap<>();
        for (Partition partition : partitionsOf(broker)) {
          ModelBroker replica = partition.model.brokers.get(broker);
          logs.put(
              PeerLogs.keyOf(partition.id),
              boot.phase == Phase.LOADING ? replica.readCheckpoint() : replica.read());
        }
        peers.put(broker, new PeerLogs(boot.phase, isRunning(broker), logs));
      }
    }
    return peers;
  }

  private void start(int broker, int now) {
    for (Partition partition : partitions) {
      ModelBroker replica = partition.model.brokers.get(broker);
      replica.hasStartedWithShownLoss =
          replica.showsLoss() || isLossShownByPeer(partition.model, replica, now);
      if (wouldErase(partition.model, replica, now)) {
        hasErasedReachableRecords = true;
        if (expectedHandovers.contains(replica)) {
          violations.putIfAbsent(Promise.HANDOVER, "broker " + broker + " leads " + partition.id);
        }
      }
      replica.hasNewDiskMarker = false;
      partition.model.start(replica);
    }
  }

  /** Returns the brokers that have power, and any record that a replica lacks. */
  private List<ModelBroker> longerPeers(ReplicationModel model, ModelBroker replica, int now) {
    return model.replicas.stream()
        .filter(id -> boots.get(id).poweredAt <= now)
        .map(model.brokers::get)
        .filter(peer -> !replica.log.containsAll(peer.log))
        .toList();
  }

  /** Returns whether the replica's start would erase acknowledged records of those brokers. */
  private boolean wouldErase(ReplicationModel model, ModelBroker replica, int now) {
    if (!model.awaits(replica) || !offSinceElection.isEmpty()) {
      return false;
    }
    Set<ModelBroker.Entry> missing = model.recordsMissingOn(replica.id);
    return longerPeers(model, replica, now).stream()
        .anyMatch(peer -> !Collections.disjoint(peer.log, missing));
  }

  private void expectHandover(ReplicationModel model, ModelBroker replica, int now) {
    if (wouldErase(model, replica, now)
        && longerPeers(model, replica, now).stream().allMatch(peer -> peer.isRunning)
        && !hasDivergentLogs(model)) {
      expectedHandovers.add(replica);
    }
  }

  private static boolean hasDivergentLogs(ReplicationModel model) {
    long records =
        model.brokers.stream().flatMap(each -> each.log.stream()).distinct().count();
    return model.brokers.stream().allMatch(each -> each.log.size() < records);
  }

  /**
   * Returns whether a broker that has power has checkpointed the replica's first missing record.
   * The manual makes no promise about a broker that has been off since an unclean election.
   */
  private boolean isLossShownByPeer(ReplicationModel model, ModelBroker replica, int now) {
    int end = replica.log.size();
    return model.replicas.stream()
        .filter(id -> boots.get(id).poweredAt <= now && !offSinceElection.contains(id))
        .map(model.brokers::get)
        .anyMatch(peer -> peer.highWatermark > end
            && peer.log.subList(0, end).equals(replica.log)
            && model.recordsMissingOn(replica.id).contains(peer.log.get(end)));
  }
}
