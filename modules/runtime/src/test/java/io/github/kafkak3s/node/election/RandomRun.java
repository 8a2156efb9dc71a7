package io.github.kafkak3s.node.election;

import static io.github.kafkak3s.node.election.ReplicationModel.FLUSH;
import static io.github.kafkak3s.node.election.ReplicationModel.MIN_ISR;

import io.github.kafkak3s.node.common.SampleMetadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.config.ConfigResource;

/** A seeded sequence of writes, outages and faults, in which a rule holds the elections. */
final class RandomRun {
  /** The events beyond power cuts and lost disks. Any of them can happen while brokers are down. */
  enum Fault {
    MIN_ISR_CHANGE,
    FLUSH_CHANGE,
    DELETED_MARKER,
    DELETED_DIRECTORY,
    REASSIGNMENT,
    DELETED_RECORDS,
    MANUAL_ELECTION,
    TRUNCATED_METADATA_LOG,
    SHORTENED_LOG,
    OLD_DISK
  }

  /** The guard that runs before a broker starts. */
  enum Guard {
    /** The guard of commit 2f780f873 and earlier. */
    NEW_DISKS,
    SHORT_LOGS
  }

  /** The holders of elections. */
  enum Elector {
    KAFKA,
    AGENT
  }

  /** Decides whether the best candidate is elected automatically. */
  interface Rule {
    boolean allows(RandomRun run, Candidates candidates, List<ReplicaLog> published)
        throws IOException;
  }

  private static final int OUTAGES = 6;

  final ReplicationModel model;

  /** The first offset of the metadata log on the disk of the broker that holds the elections. */
  int metadataStart;

  /** The automatic elections in which a disk that may have records was not compared. */
  int electionsWithoutDisk;

  private final Random random;
  private final List<Fault> faults;
  private final Rule rule;
  private final Guard guard;
  private final Map<Elector, String> losses = new EnumMap<>(Elector.class);

  RandomRun(
      int replicationFactor, int minIsr, List<Fault> faults, Rule rule, Guard guard, long seed) {
    this.model = new ReplicationModel(replicationFactor, minIsr);
    this.random = new Random(seed);
    this.faults = faults;
    this.rule = rule;
    this.guard = guard;
  }

  /** Describes the first automatic elections that remove a record from its last disk. */
  Map<Elector, String> findLosses() throws IOException {
    for (int outage = 0; outage < OUTAGES && losses.isEmpty(); outage++) {
      takeSteps(random.nextInt(50));
      model.brokers.forEach(broker -> broker.losePower(random));
      takeSteps(random.nextInt(3));
      ModelBroker absent = anyBroker();
      if (random.nextInt(3) == 0) {
        loseDisk(anyBroker());
      }
      model.brokers.forEach(broker -> model.fence(anyBroker()));
      model.brokers.forEach(model::fence);
      List<ModelBroker> returning = new ArrayList<>(model.brokers);
      returning.remove(absent);
      // The guard waits for the brokers that are starting too.
      returning.sort(Comparator.comparing(model::awaits));
      for (ModelBroker broker : returning) {
        start(broker);
      }
      model.brokers.forEach(model::report);
      takeSteps(random.nextInt(3));
      electIfAllowed();
    }
    return losses;
  }

  private ModelBroker anyBroker() {
    return model.brokers.get(random.nextInt(model.brokers.size()));
  }

  private void takeSteps(int count) throws IOException {
    for (int step = 0; step < count; step++) {
      ModelBroker broker = anyBroker();
      switch (random.nextInt(24)) {
        case 0, 1, 2, 3 -> model.append();
        case 4 -> model.dropFollower(broker);
        case 5 -> broker.losePower(random);
        case 6 -> model.fence(broker);
        case 7, 8, 9 -> start(broker);
        case 10, 11, 12 -> model.report(broker);
        case 13 -> loseDisk(broker);
        case 14 -> electIfAllowed();
        case 15, 16, 17 -> addFault(broker);
        default -> model.fetch(broker, 1 + random.nextInt(3));
      }
    }
  }

  private void loseDisk(ModelBroker broker) {
    if (!broker.isRunning) {
      broker.deleteDirectory();
      broker.hasNewDiskMarker = true;
    }
  }

  private void addFault(ModelBroker broker) {
    if (faults.isEmpty()) {
      return;
    }
    switch (faults.get(random.nextInt(faults.size()))) {
      case MIN_ISR_CHANGE -> changeMinIsr(broker, 1 + random.nextInt(2));
      case FLUSH_CHANGE -> changeFlush(broker, random.nextBoolean());
      case DELETED_MARKER -> broker.hasNewDiskMarker = false;
      case SHORTENED_LOG -> damageDisk(broker, () -> broker.shortenLog(random));
      case OLD_DISK -> saveOrRestoreImage(broker);
      case DELETED_DIRECTORY -> deleteDirectory(broker);
      case REASSIGNMENT -> model.move(broker.id, anyBroker().id);
      case DELETED_RECORDS -> model.deleteRecords(broker);
      case MANUAL_ELECTION ->
        candidates().ifPresent(each -> model.elect(each.best().broker()));
      case TRUNCATED_METADATA_LOG ->
        metadataStart = random.nextInt((int) model.metadata.lastOffset());
    }
  }

  private void saveOrRestoreImage(ModelBroker broker) {
    if (broker.isRunning) {
      broker.saveImage();
    } else if (broker.hasImage()) {
      damageDisk(broker, broker::restoreImage);
    }
  }

  /** Applies a change, which returns whether the guard can detect it, to a broker that is down. */
  private void damageDisk(ModelBroker broker, BooleanSupplier change) {
    if (!broker.isRunning) {
      broker.hasKnownLoss |= change.getAsBoolean();
      broker.hasUndetectableLoss = !broker.hasKnownLoss;
      if (broker.hasKnownLoss && guard == Guard.SHORT_LOGS) {
        broker.markLoss();
      }
    }
  }

  private void start(ModelBroker broker) throws IOException {
    model.fence(broker);
    if (broker.isRunning) {
      return;
    }
    boolean isPromised = broker.hasKnownLoss;
    if (guard == Guard.SHORT_LOGS) {
      if (model.awaits(broker)) {
        LeadershipRule leadership = new LeadershipRule(
            broker.read(),
            model.runningReplicas().stream().map(ModelBroker::read).toList(),
            model.replicas);
        if (!handOver(broker, leadership)) {
          return;
        }
        isPromised = broker.hasKnownLoss || leadership.allowsLeaderWithLoss();
      }
      broker.hasNewDiskMarker = false;
    }
    if (isPromised && model.awaits(broker) && !broker.hasNewDiskMarker) {
      recordLoss(Elector.KAFKA, broker.id, model.recordsMissingOn(broker.id));
    }
    model.start(broker);
  }

  /** Does what {@code ShortLogGuard} does, and returns whether the broker may start. */
  private boolean handOver(ModelBroker broker, LeadershipRule leadership) throws IOException {
    if (broker.hasNewDiskMarker || leadership.lacksCommittedRecords()) {
      broker.markLoss();
    }
    if (broker.hasKnownLoss) {
      if (leadership.allowsLeaderWithLoss()) {
        return true;
      }
      electIfAllowed(leadership.knownLogs(), Set.of());
      return !model.isOffline();
    }
    if (!leadership.brokersWithMore().isEmpty()) {
      // With an absent broker, the election only promises to be no worse than Kafka's.
      electIfAllowed(
          leadership.logsIgnoringUnknown(),
          leadership.unknownBrokers().isEmpty() ? Set.of() : model.recordsMissingOn(broker.id));
    }
    return true;
  }

  private void recordLoss(Elector elector, int leader, Set<ModelBroker.Entry> records) {
    if (!records.isEmpty()) {
      losses.putIfAbsent(
          elector, "broker " + leader + " lacks " + records + "; running: " + candidates());
    }
  }

  private void changeMinIsr(ModelBroker broker, int value) {
    if (!broker.isRunning) {
      broker.staticMinIsr = value;
    } else if (random.nextInt(3) == 0) {
      broker.dynamicMinIsr = random.nextBoolean() ? value : 0;
      model.metadata.changeConfig(ConfigResource.Type.BROKER, String.valueOf(broker.id), MIN_ISR);
    } else {
      changeOverride(MIN_ISR, String.valueOf(value));
    }
  }

  private void changeFlush(ModelBroker broker, boolean syncs) {
    if (broker.isRunning) {
      changeOverride(FLUSH, syncs ? "1" : "1000");
    } else {
      broker.syncsByStaticConfig = syncs;
    }
  }

  private void changeOverride(String property, String value) {
    if (random.nextBoolean()) {
      model.overrides.put(property, value);
    } else {
      model.overrides.remove(property);
    }
    model.metadata.changeConfig(ConfigResource.Type.TOPIC, "orders", property);
  }

  private static void deleteDirectory(ModelBroker broker) {
    if (!broker.isRunning) {
      broker.deleteDirectory();
    }
  }

  private Optional<Candidates> candidates() {
    List<ModelBroker> running = model.runningReplicas();
    if (!model.isOffline() || running.isEmpty()) {
      return Optional.empty();
    }
    SampleMetadata response = new SampleMetadata(
            running.stream().map(each -> each.id).toList())
        .offlinePartition(List.copyOf(model.replicas));
    return Optional.of(new Candidates(
        response.partitions().get(0), running.stream().map(ModelBroker::read).toList()));
  }

  /** The earlier guard knows that a disk is empty, but only of its own disk. */
  private void electIfAllowed() throws IOException {
    ModelBroker elector = anyBroker();
    electIfAllowed(elector.hasNewDiskMarker ? List.of(elector.read()) : List.of(), Set.of());
  }

  private void electIfAllowed(List<ReplicaLog> published, Set<ModelBroker.Entry> lostAnyway)
      throws IOException {
    Optional<Candidates> candidates = candidates();
    if (candidates.isEmpty() || !rule.allows(this, candidates.get(), published)) {
      return;
    }
    int best = candidates.get().best().broker();
    Set<Integer> unknown = new HashSet<>(model.replicas);
    candidates.get().brokers().forEach(unknown::remove);
    published.forEach(log -> unknown.remove(log.broker()));
    Set<ModelBroker.Entry> missing = model.recordsMissingOn(best);
    missing.removeAll(lostAnyway);
    // The documented limit: while a disk is absent, a loss that no file shows cannot be known.
    if (unknown.isEmpty()
        || model.runningReplicas().stream().noneMatch(ModelBroker::hasHiddenLoss)) {
      recordLoss(Elector.AGENT, best, missing);
    }
    if (!unknown.isEmpty()) {
      electionsWithoutDisk++;
    }
    model.elect(best);
  }
}
