package io.github.kafkak3s.node.election;

import static io.github.kafkak3s.node.election.ReplicationModel.FLUSH;
import static io.github.kafkak3s.node.election.ReplicationModel.MIN_ISR;
import static io.github.kafkak3s.node.evidence.RecordedMetadata.PARTITION;

import io.github.kafkak3s.node.election.ModelElector.Elector;
import io.github.kafkak3s.node.election.ModelElector.Rule;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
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
    /** The guard of defaults version 12 and earlier. */
    NEW_DISKS,
    SHORT_LOGS
  }

  private static final int OUTAGES = 6;

  private final ReplicationModel model;
  final ModelElector elector;

  private final Random random;
  private final List<Fault> faults;
  private final Guard guard;

  RandomRun(
      int replicationFactor, int minIsr, List<Fault> faults, Rule rule, Guard guard, long seed) {
    // The earlier guard is only a control, which needs no second mode.
    boolean hasEligibleReplicas = guard == Guard.SHORT_LOGS && seed % 2 == 1;
    this.model = new ReplicationModel(
        IntStream.range(0, replicationFactor).boxed().toList(),
        replicationFactor + 1,
        minIsr,
        hasEligibleReplicas);
    this.random = new Random(seed);
    this.faults = faults;
    this.elector = new ModelElector(model, rule);
    this.guard = guard;
  }

  /** Describes the first automatic elections that remove a record from its last disk. */
  Map<Elector, String> findLosses() throws IOException {
    for (int outage = 0; outage < OUTAGES && elector.losses.isEmpty(); outage++) {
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
    return elector.losses;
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
      broker.replaceDisk();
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
      case SHORTENED_LOG -> shortenLog(broker);
      case OLD_DISK -> saveOrRestoreImage(broker);
      case DELETED_DIRECTORY -> deleteDirectory(broker);
      case REASSIGNMENT -> model.move(broker.id, anyBroker().id);
      case DELETED_RECORDS -> model.deleteRecords(broker);
      case MANUAL_ELECTION -> elector.electOnRequest();
      case TRUNCATED_METADATA_LOG ->
        model.truncateMetadataLog(random.nextInt((int) model.metadata.lastOffset()));
    }
  }

  private void saveOrRestoreImage(ModelBroker broker) {
    if (broker.isRunning) {
      broker.saveImage();
    } else if (broker.hasImage()) {
      broker.restoreImage();
    }
  }

  private void shortenLog(ModelBroker broker) {
    if (!broker.isRunning) {
      broker.shortenLog(random);
    }
  }

  private void start(ModelBroker broker) throws IOException {
    model.register(broker);
    if (broker.isRunning) {
      return;
    }
    if (guard == Guard.SHORT_LOGS) {
      if (!passesStartRule(broker)) {
        return;
      }
      broker.hasStartedWithShownLoss = broker.showsLoss();
      broker.hasNewDiskMarker = false;
    } else {
      broker.hasStartedWithShownLoss = broker.showsLoss() && !broker.hasNewDiskMarker;
    }
    model.start(broker);
  }

  /** Applies the agent's rule after its wait for absent brokers, and again after its elections. */
  private boolean passesStartRule(ModelBroker broker) throws IOException {
    StartDecision decision = decide(broker, StartGuard.WAIT_FOR_LOGS);
    for (List<ReplicaLog> published : decision.elections().values()) {
      elector.handOver(broker, published);
    }
    return decide(broker, StartRule.MAX_WAIT).allowsStart();
  }

  private StartDecision decide(ModelBroker broker, Duration waited) {
    Map<Integer, PeerLogs> peers = new HashMap<>();
    for (ModelBroker peer : model.runningReplicas()) {
      peers.put(
          peer.id,
          new PeerLogs(
              PeerLogs.Phase.LOADED, true, Map.of(PeerLogs.keyOf(PARTITION), peer.read())));
    }
    StartDecision decision = StartGuard.CURRENT.decide(
        List.of(model.describeStart(PARTITION, broker, StartGuard.CURRENT)), peers, waited, true);
    if (!decision.lost().isEmpty()) {
      broker.markLoss();
    }
    return decision;
  }

  private void changeMinIsr(ModelBroker broker, int value) {
    if (model.hasEligibleReplicas) {
      // Kafka allows no value for a single broker, and a change ends all eligibility.
      changeOverride(MIN_ISR, String.valueOf(value));
      model.eligible.clear();
    } else if (!broker.isRunning) {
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

  /** The earlier guard knows that a disk is empty, but only of its own disk. */
  private void electIfAllowed() throws IOException {
    ModelBroker broker = anyBroker();
    elector.electIfAllowed(broker.hasNewDiskMarker ? List.of(broker.read()) : List.of());
  }
}
