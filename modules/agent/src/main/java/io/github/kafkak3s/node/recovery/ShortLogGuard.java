package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.Hold;
import io.github.kafkak3s.node.common.Hold.Reason;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.election.PeerLogs;
import io.github.kafkak3s.node.election.PeerLogs.Phase;
import io.github.kafkak3s.node.election.StartDecision;
import io.github.kafkak3s.node.election.StartRule;
import io.github.kafkak3s.node.election.StartingReplica;
import io.github.kafkak3s.node.evidence.ClusterHistory;
import io.github.kafkak3s.node.evidence.MetadataLog;
import io.github.kafkak3s.node.evidence.ReportStamps;
import io.github.kafkak3s.node.internals.LocalBroker;
import io.github.kafkak3s.program.admin.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Keeps a broker with a new, damaged or old disk from erasing the other replicas of its partitions.
 *
 * <p>The guard runs in Kafka's main thread after the broker has loaded its logs and registered, and
 * keeps it fenced. It only collects the facts for the {@link StartRule}, and carries out the
 * decision. The {@link LeaderRecovery} holds the elections, so they cannot delay the start.
 */
public final class ShortLogGuard {

  private static final long PAUSE_MILLIS = 300;

  private final NodeProperties node;
  private final LeaderRecovery recovery;
  private final StartRule rule = new StartRule(LeaderRecovery.GRACE.dividedBy(2));
  private final NewDiskMarker marker;
  private final CheckpointedLogs checkpoints;
  private final LostRecords lost;
  private final LocalReplicas replicas;
  private final Set<Path> oldDisks = new HashSet<>();
  private final Hold newDisk;
  private final Hold shortLog;
  private final Hold comparing;
  private final Log log = new Log(System.out);
  private volatile Phase phase = Phase.LOADING;

  /** Reads the broker's checkpoints and publishes them. Call it before Kafka starts. */
  public ShortLogGuard(AgentContext context, LeaderRecovery recovery) throws IOException {
    this.node = context.node();
    this.recovery = recovery;
    this.marker = new NewDiskMarker(node);
    this.checkpoints = new CheckpointedLogs(node);
    this.lost = new LostRecords(node);
    this.replicas = new LocalReplicas(node, checkpoints, lost);
    this.newDisk = context.hold(Reason.NEW_DISK);
    this.shortLog = context.hold(Reason.SHORT_LOG);
    this.comparing = context.hold(Reason.COMPARING);
    if (marker.blocksStart()) {
      newDisk.begin();
    }
    context.reports().addPage(LogEndsPage.NAME, this::page);
  }

  private String page() {
    Phase current = phase;
    return LogEndsPage.format(
        current, current == Phase.LOADING ? checkpoints.committedParts() : replicas.logEnds());
  }

  /** Records the losses at once, because the registration can take arbitrarily long. */
  public void examineLoadedLogs() throws IOException {
    recordVisibleLosses();
    phase = Phase.LOADED;
  }

  private void recordVisibleLosses() throws IOException {
    lost.addAll(replicas.read(new ClusterHistory(0), oldDisks).stream()
        .filter(StartingReplica::showsLoss)
        .collect(Collectors.toList()));
  }

  /** Returns once the broker may start. No error of the network ends the wait. */
  public void awaitSafeStart() throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    new ReportStamps(node)
        .findOldDirectories(LocalBroker.clientIdsWithQuotas())
        .forEach(this::addOldDisk);
    // The first metadata may have lacked partitions that the broker has created since.
    recordVisibleLosses();
    MetadataLog metadataLog =
        new MetadataLog(node.logDirectories().get(0), LocalBroker::committedMetadataOffset);
    boolean hadMarker = marker.blocksStart();
    // Deleting the marker is the override of earlier releases.
    while (!isOverridden() && marker.blocksStart() == hadMarker) {
      StartDecision decision = decide(metadataLog, startNanos);
      decision.oldDisks().forEach(this::addOldDisk);
      lost.addAll(decision.lost());
      if (decision.allowsStart()) {
        break;
      }
      holdBack(decision);
      Thread.sleep(PAUSE_MILLIS);
    }
    recovery.endHandover(System.nanoTime() - startNanos);
    lost.forget();
    marker.allowStart();
    phase = Phase.LOADED;
    Stream.of(newDisk, shortLog, comparing).forEach(Hold::end);
  }

  private boolean isOverridden() {
    return shortLog.endIfOverridden() || comparing.endIfOverridden() || newDisk.endIfOverridden();
  }

  private void addOldDisk(Path logDirectory) {
    if (oldDisks.add(logDirectory)) {
      log.printLine(logDirectory + " on " + node.pod()
          + " looks older than the broker's last run, as after a restore from a disk image.");
    }
  }

  private StartDecision decide(MetadataLog metadataLog, long startNanos) {
    Set<Integer> brokers = replicas.read(new ClusterHistory(0), oldDisks).stream()
        .filter(StartingReplica::isElectable)
        .flatMap(replica -> replica.leadership().replicas().stream())
        .filter(broker -> broker != node.nodeId())
        .collect(Collectors.toSet());
    // Query the peers first. Their logs may have grown under a leader that was elected meanwhile.
    Map<Integer, PeerLogs> peers = new OtherBrokers(node).query(brokers);
    ClusterHistory history = brokers.isEmpty() ? new ClusterHistory(0) : readHistory(metadataLog);
    return rule.decide(
        replicas.read(history, oldDisks),
        peers,
        Duration.ofNanos(System.nanoTime() - startNanos),
        recovery::canElect);
  }

  private ClusterHistory readHistory(MetadataLog metadataLog) {
    try {
      return metadataLog.read();
    } catch (IOException | RuntimeException e) {
      log.printOnce("The comparison of the logs does not know of earlier unclean elections, because"
          + " the metadata log is unreadable: " + e.getMessage());
      return new ClusterHistory(0);
    }
  }

  private void holdBack(StartDecision decision) throws IOException {
    phase = decision.awaitsOtherLeader() ? Phase.HANDING_OVER : Phase.LOADED;
    recovery.handOver(decision.elections());
    List<String> partitions =
        decision.heldWithLoss().stream().map(TopicPartition::toString).collect(Collectors.toList());
    if (partitions.isEmpty()) {
      comparing.begin();
      shortLog.end();
      log.printOnce(node.pod() + " compares its logs with the other replicas before it leads.");
    } else {
      shortLog.begin(partitions);
      comparing.end();
      log.printOnce(node.pod() + " may lack records that other replicas have. Its broker waits"
          + " until its offline partitions have a leader on another broker.");
    }
  }
}
