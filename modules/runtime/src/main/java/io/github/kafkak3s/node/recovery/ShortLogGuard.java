package io.github.kafkak3s.node.recovery;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.election.LeadershipRule;
import io.github.kafkak3s.node.election.ReplicaLog;
import io.github.kafkak3s.node.evidence.MetadataLog;
import io.github.kafkak3s.node.evidence.ReportStamps;
import io.github.kafkak3s.node.recovery.LogEnds.Phase;
import io.github.kafkak3s.program.admin.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Keeps a broker with a new, damaged or old disk from erasing the other replicas of its partitions.
 *
 * <p>If all replicas of a partition have been down, Kafka elects the last leader or the last member
 * of the ISR without comparing logs. The other replicas then truncate their logs to match.
 *
 * <p>This guard runs after the broker has loaded its logs and registered, and keeps it fenced. It
 * applies the {@link LeadershipRule} to each replica that Kafka could elect, and elects a better
 * replica first. The other brokers usually have no such replica, and start at once. Every wait is
 * limited, unless the replica has {@linkplain LostRecords lost records} or all others are loading.
 */
public final class ShortLogGuard {

  private static final long PAUSE_MILLIS = 300;
  private static final long RETRY_PAUSE_MILLIS = 3_000;

  /** How long a replica without a known loss waits for absent brokers. */
  private static final long ABSENCE_NANOS = LeaderRecovery.GRACE_NANOS / 2;

  /** How long a replica without a known loss waits for a longer log to be elected. */
  private static final long HANDOVER_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final int MAX_REPORTED_PARTITIONS = 100;

  private final AgentContext context;
  private final NodeProperties node;
  private final LeaderRecovery recovery;
  private final LostRecords lost;
  private final RequestFile startRequest;
  private final Log log = new Log(System.out);
  private final Map<TopicPartition, Long> handoverSinceNanos = new HashMap<>();

  private volatile Phase phase = Phase.ABSENT;
  private volatile LocalBroker broker;
  private volatile Map<String, Long> usage = Map.of();
  private long startNanos;

  private ShortLogGuard(AgentContext context, LeaderRecovery recovery) throws IOException {
    this.context = context;
    this.node = context.node();
    this.recovery = recovery;
    this.lost = new LostRecords(node);
    this.startRequest = new RequestFile(context.directory().resolve("start-broker"));
  }

  /** Guards the start of the broker in this JVM. */
  public static void install(AgentContext context, LeaderRecovery recovery)
      throws IOException, ReflectiveOperationException {
    ShortLogGuard guard = new ShortLogGuard(context, recovery);
    context.reports().addPage(LogEnds.PAGE, guard::page);
    context.reports().addUsage(values -> values.putAll(guard.usage));
    BrokerStartHook.runBeforeRegistration(() -> {
      Object server = BrokerStartHook.findServer();
      guard.broker = new LocalBroker(context.node(), server);
      guard.phase = Phase.LOADING;
      BrokerStartHook.runBeforeUnfencing(server, guard::examineLogs, guard::awaitSafeStart);
    });
  }

  private String page() {
    Phase current = phase;
    try {
      boolean hasLogs = current == Phase.LOADED || current == Phase.HANDING_OVER;
      return LogEnds.format(current, hasLogs ? broker.replicas() : List.of());
    } catch (ReflectiveOperationException e) {
      return LogEnds.format(Phase.ABSENT, List.of());
    }
  }

  private void examineLogs() throws IOException, ReflectiveOperationException {
    lost.addShortened(broker.replicas());
    phase = Phase.LOADED;
  }

  /** Returns once the broker may start. No error of the network ends the wait. */
  private void awaitSafeStart()
      throws IOException, InterruptedException, ReflectiveOperationException {
    // The first metadata may have lacked partitions that the broker has created since.
    lost.addShortened(broker.replicas());
    for (Path directory : new ReportStamps(node).findOldDirectories(broker.clientIdsWithQuotas())) {
      lost.addOldDisk(directory, broker.replicas());
    }
    NewDiskMarker marker = new NewDiskMarker(node);
    boolean hadMarker = marker.blocksStart();
    MetadataLog metadataLog = new MetadataLog(node.logDirectories().get(0), broker::metadataOffset);
    startNanos = System.nanoTime();
    // An administrator can end the wait with a request, or by deleting the marker.
    while (!startRequest.isPending() && marker.blocksStart() == hadMarker) {
      try {
        if (new Round(metadataLog).allowsStart()) {
          break;
        }
        Thread.sleep(PAUSE_MILLIS);
      } catch (IOException | ExecutionException | RuntimeException e) {
        log.printOnce("The comparison of the replicas has failed, and is retried: " + e);
        Thread.sleep(RETRY_PAUSE_MILLIS);
      }
    }
    lost.forget();
    marker.allowStart();
    recovery.shortenFirstGracePeriod(System.nanoTime() - startNanos);
    phase = Phase.LOADED;
    usage = Map.of();
  }

  /** One comparison of all replicas, and the elections that follow from it. */
  private final class Round {
    private final MetadataLog metadataLog;
    private final OtherBrokers others = new OtherBrokers(broker);
    private final Set<String> waitingWithLoss = new TreeSet<>();
    private final Map<TopicPartition, List<ReplicaLog>> elections = new HashMap<>();
    private boolean isComparing;
    private boolean isHandingOver;

    Round(MetadataLog metadataLog) {
      this.metadataLog = metadataLog;
    }

    boolean allowsStart()
        throws IOException, ExecutionException, InterruptedException, ReflectiveOperationException {
      // Query the others first. Their logs may have grown under a leader that was elected
      // meanwhile.
      broker.replicas().stream().filter(this::mayLeadWithoutKnownLoss).forEach(others::compare);
      List<LocalReplica> replicas = broker.replicas();
      for (LocalReplica replica : replicas) {
        if (mayLeadWithoutKnownLoss(replica)
            && replica.syncsEveryAppend()
            && others.compare(replica).lacksCommittedRecords()) {
          // The checkpoints agree with the short log, so the whole disk may be old.
          lost.addOldDisk(replica.directory().getParent(), replicas);
        }
      }
      for (LocalReplica replica : replicas) {
        if (mayLeadWithoutKnownLoss(replica)) {
          checkWithoutKnownLoss(replica, others.compare(replica));
        } else if (lost.contains(replica)
            && (replica.isTrustedByKafka() || replica.awaitsUncleanElection())) {
          checkWithLoss(replica, others.compare(replica));
        }
      }
      if (waitingWithLoss.isEmpty() && !isComparing && !isHandingOver) {
        return true;
      }
      report();
      Optional<String> address = others.anyRunningAddress();
      if (address.isPresent()
          && !recovery.handOver(address.get(), elections, metadataLog)
          && !waitingWithLoss.isEmpty()) {
        Thread.sleep(RETRY_PAUSE_MILLIS);
      }
      return false;
    }

    private boolean mayLeadWithoutKnownLoss(LocalReplica replica) {
      return !lost.contains(replica)
          && replica.isTrustedByKafka()
          && others.runningLeaderOf(replica).isEmpty();
    }

    private void checkWithLoss(LocalReplica replica, LeadershipRule rule) {
      if (!rule.allowsLeaderWithLoss()) {
        waitingWithLoss.add(replica.id().toString());
        if (successors(rule).stream().allMatch(others::isRunning)) {
          elections.put(replica.id(), rule.knownLogs());
        }
      }
    }

    private void checkWithoutKnownLoss(LocalReplica replica, LeadershipRule rule) {
      if (awaitsUnknownLogs(rule)) {
        isComparing = true;
        return;
      }
      List<Integer> successors = successors(rule);
      if (successors.isEmpty() || !context.mayIntervene() || hasHandoverFailed(replica.id())) {
        return;
      }
      isHandingOver = true;
      if (successors.stream().allMatch(others::isRunning)) {
        elections.put(
            replica.id(),
            replica.isElectedOnStart() ? rule.logsIgnoringUnknown() : rule.knownLogs());
      }
    }

    /** An old image that was shut down cleanly loads much faster than the disks that lost power. */
    private boolean awaitsUnknownLogs(LeadershipRule rule) {
      if (System.nanoTime() - startNanos < ABSENCE_NANOS) {
        return !rule.unknownBrokers().isEmpty();
      }
      return !rule.hasComparedAnyLog()
          && rule.unknownBrokers().stream().anyMatch(id -> others.isInPhase(id, Phase.LOADING));
    }

    /** Leaves out the brokers that are waiting too, so that no two brokers wait for each other. */
    private List<Integer> successors(LeadershipRule rule) {
      return rule.brokersWithMore().stream()
          .filter(id -> !others.isInPhase(id, Phase.HANDING_OVER))
          .collect(Collectors.toList());
    }

    private boolean hasHandoverFailed(TopicPartition partition) {
      long since = handoverSinceNanos.computeIfAbsent(partition, key -> System.nanoTime());
      return recovery.needsPerson(partition) || System.nanoTime() - since > HANDOVER_NANOS;
    }

    private void report() {
      phase = isHandingOver || !waitingWithLoss.isEmpty() ? Phase.HANDING_OVER : Phase.LOADED;
      if (waitingWithLoss.isEmpty()) {
        usage = Map.of("hold.COMPARING", 1L);
        log.printOnce(node.pod() + " compares its logs with the other replicas before it leads.");
      } else {
        usage = waitingWithLoss.stream()
            .limit(MAX_REPORTED_PARTITIONS)
            .collect(Collectors.toMap(name -> "hold.SHORT_LOG." + name, name -> 1L));
        log.printOnce(
            node.pod()
                + " has a new, damaged or old disk. Its broker waits until its offline partitions have a leader on another broker.");
      }
    }
  }
}
