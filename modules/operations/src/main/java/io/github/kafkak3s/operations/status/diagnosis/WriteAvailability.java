package io.github.kafkak3s.operations.status.diagnosis;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.status.advice.KafkaErrors;
import io.github.kafkak3s.operations.status.diagnosis.capacity.CapacityProblems;
import io.github.kafkak3s.operations.status.diagnosis.capacity.DiskBottlenecks;
import io.github.kafkak3s.operations.status.diagnosis.capacity.FullDisks;
import io.github.kafkak3s.operations.status.diagnosis.capacity.StalledDisks;
import io.github.kafkak3s.operations.status.diagnosis.kafka.RejectedTimestamps;
import io.github.kafkak3s.operations.status.diagnosis.network.DnsProblems;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.Link;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A summary of whether clients can write, which is the first thing that {@code status} reports.
 *
 * @param isOutage whether some or all clients cannot write although the cluster is supposed to be
 *     running
 */
public record WriteAvailability(boolean isOutage, String text) {
  private static final String CAN_WRITE = "clients can write";
  private static final String CANNOT_WRITE = "clients cannot write";
  private static final String UNKNOWN = "it is unknown whether " + CAN_WRITE;
  private static final String ONLY_CONNECTED_CLIENTS_PREFIX =
      "only clients that are already connected can write, because ";

  /** A broker that is cut off serves stale metadata, and transactions need all links. */
  private static final WriteAvailability SOME_LINKS_BROKEN = new WriteAvailability(
      false, "some writes may fail, because not all Kafka pods reach each other");

  public static WriteAvailability of(StatusContext context) {
    KafkaState kafka = context.kafka();
    List<KafkaNode> brokers = context.committed().brokers();
    List<String> serving = context.podNames(PodState::isServing);
    long down =
        brokers.stream().filter(each -> !serving.contains(each.podName())).count();
    if (context.isStopped()) {
      return new WriteAvailability(
          false,
          CANNOT_WRITE + ", because the cluster "
              + (context.kafkaPods().isEmpty() ? "is stopped" : "is stopping") + " on purpose");
    }
    if (down == brokers.size()) {
      return outage(CANNOT_WRITE + ", because no broker is running");
    }
    if (!new FullDisks(context).podsThatRejectWrites().isEmpty()) {
      return outage(CANNOT_WRITE + ", because the disks are almost full");
    }
    if (new DnsProblems(context).diagnoseDns().isPresent()) {
      return outage(
          context.committed().replicationNeedsDns() && brokers.size() > 1
              ? "clients cannot connect, and replication stops, because host names do not resolve"
              : ONLY_CONNECTED_CLIENTS_PREFIX + "host names do not resolve");
    }
    if (kafka.leader().isEmpty()) {
      return context.brokenLinks().isEmpty()
          ? inferFromPodStates(context, down)
          : inferFromBrokenLinks(context);
    }
    Set<Integer> hung = new StalledDisks(context)
        .podsWithHungDisk().stream()
            .flatMap(pod -> context.committed().nodeId(pod.name()).stream())
            .collect(Collectors.toSet());
    int all = kafka.partitions().size();
    // A write with acks=all waits for every replica in the ISR.
    int blocked = kafka
        .partitions(each -> !each.hasLeader()
            || each.isReadOnly()
            || losesLargePackets(context, each)
            || !Collections.disjoint(each.inSync(), hung))
        .size();
    if (blocked > 0) {
      return outage(
          CANNOT_WRITE + (blocked == all ? "" : " to %s of %s partitions".formatted(blocked, all)));
    }
    if (!context.brokenLinks().isEmpty()) {
      return SOME_LINKS_BROKEN;
    }
    return findRejectedClients(context).orElseGet(() -> inferFromDisks(context));
  }

  /** Used when all partitions are writable, and Kafka is not known to reject any client. */
  private static WriteAvailability inferFromDisks(StatusContext context) {
    if (new FullDisks(context).mayRejectWrites()) {
      return new WriteAvailability(
          false,
          UNKNOWN
              + " (a disk is almost full, and no broker has reported whether it rejects writes)");
    }
    String speed = new DiskBottlenecks(context).diagnose().isPresent() ? ", but slowly" : "";
    return new WriteAvailability(false, CAN_WRITE + speed);
  }

  /** Such a follower stays in the ISR, because its small fetch requests still arrive. */
  private static boolean losesLargePackets(StatusContext context, Partition partition) {
    CommittedManifests committed = context.committed();
    return context.brokenLinks().stream()
        .filter(link -> link.state() == Link.State.LARGE_PACKETS_LOST)
        .anyMatch(link -> partition.inSync().stream()
            .anyMatch(follower -> link.connects(
                committed.podNameOf(partition.leader()), committed.podNameOf(follower))));
  }

  /** Used when Kafka has not reported an active controller. */
  private static WriteAvailability inferFromBrokenLinks(StatusContext context) {
    List<String> brokers =
        context.podNames(pod -> pod.isServing() && context.committed().isBrokerPod(pod.name()));
    long broken = context.brokenLinks().stream()
        .filter(link -> brokers.contains(link.source().name())
            && brokers.contains(link.target().name()))
        .count();
    return broken > 0 && broken == brokers.size() * (brokers.size() - 1L)
        ? outage(CANNOT_WRITE + ", because the brokers cannot reach each other")
        : SOME_LINKS_BROKEN;
  }

  /** Returns the summary if Kafka rejects some clients, although its partitions accept writes. */
  private static Optional<WriteAvailability> findRejectedClients(StatusContext context) {
    CapacityProblems capacity = new CapacityProblems(context);
    List<String> full = capacity.podsAtConnectionLimit();
    if (!full.isEmpty()) {
      return Optional.of(outage("new clients cannot connect to " + NameLists.joinNames(full)
          + ", because a connection limit is reached"));
    }
    if (capacity.refusesSomeAddress()) {
      return Optional.of(new WriteAvailability(
          false, "some clients cannot connect, because their address has too many connections"));
    }
    return new RejectedTimestamps(context)
        .diagnose()
        .map(problem -> new WriteAvailability(
            false, "Kafka rejects the records of some clients, because of their timestamps"));
  }

  /**
   * Infers from the pod states that clients cannot write, if possible. Used when Kafka has not
   * reported an active controller.
   */
  private static WriteAvailability inferFromPodStates(StatusContext context, long down) {
    KafkaState kafka = context.kafka();
    List<KafkaNode> brokers = context.committed().brokers();
    boolean isOfTools =
        context.isTlsErrorLimitedToCliTools() || KafkaErrors.hasUnusableCertificateFiles(kafka);
    if (kafka.hasTlsError() && !isOfTools) {
      return outage(ONLY_CONNECTED_CLIENTS_PREFIX + "TLS rejects new connections");
    }
    if (!new StalledDisks(context).podsWithHungDisk().isEmpty()) {
      return new WriteAvailability(false, UNKNOWN + " (a disk does not respond)");
    }
    boolean hasMajority = context.controllers().hasMajority() || context.hasLeader();
    if (context.isLeaderless() || !hasMajority) {
      // Without an active controller the ISR cannot shrink, so writes succeed only while every
      // broker is running.
      String why =
          ", because the controller quorum has no " + (hasMajority ? "leader" : "majority");
      return down == 0
          ? new WriteAvailability(false, CAN_WRITE + " only until a broker stops" + why)
          : outage(CANNOT_WRITE + why);
    }
    int minimum = intSetting(brokers.get(0), "min.insync.replicas");
    if (brokers.size() - down < minimum && down > 0) {
      return outage(CANNOT_WRITE + " with acks=all, because " + down + " of " + brokers.size()
          + " brokers are down");
    }
    String answer = kafka.query().clientError().isEmpty()
        ? "did not answer the status query"
        : "rejected a new connection";
    return new WriteAvailability(
        false,
        UNKNOWN
            + (isOfTools
                ? " (Kafka's command-line tools cannot use the TLS Secret)"
                : " (Kafka " + answer + ")"));
  }

  private static WriteAvailability outage(String text) {
    return new WriteAvailability(true, text);
  }

  private static int intSetting(KafkaNode broker, String option) {
    return broker
        .effectiveConfig()
        .value(option)
        .map(value -> Digits.parseOrMinusOne(value, 4))
        .orElse(1);
  }
}
