package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.SpaceReport;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import io.github.kafkak3s.operations.status.text.Sizes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports that the brokers reject writes for lack of space, and how to make room. */
public record FullDisks(StatusContext context) {
  private static final String SWITCH =
      "to accept writes instead, set spec.rejectWritesOnFullDisks to false."
          + " That restarts the brokers, which then stop when a disk fills or the kubelet evicts them";
  private static final String DETAILS =
      "applications that do not await their sends can lose records meanwhile (docs/full-disks.md)";

  public List<PodState> podsThatRejectWrites() {
    return context.kafkaPods(pod -> pod.isServing() && spaceOf(pod).rejectsWrites());
  }

  /** Returns whether a guarded disk is almost full, but no broker's space guard has reported. */
  public boolean mayRejectWrites() {
    List<PodState> guarded =
        context.kafkaPods(pod -> pod.isServing() && context.runs(pod, AgentPart.SPACE_GUARD));
    return guarded.stream().noneMatch(pod -> spaceOf(pod).isGuarded())
        && guarded.stream()
            .flatMap(pod -> context.usage(pod.name()).disk().stream())
            .anyMatch(disk -> CapacityProblems.isNear(disk.used(), disk.total()));
  }

  public Optional<Problem> diagnoseRejectedWrites() {
    List<PodState> rejecting = podsThatRejectWrites();
    if (rejecting.isEmpty()) {
      return Optional.empty();
    }
    List<PodState> full = context.kafkaPods(pod -> spaceOf(pod).isFull());
    List<PodState> nearlyFull = context.kafkaPods(pod -> spaceOf(pod).isNearlyFull());
    return Optional.of(Problem.error("Kafka rejects writes, because its disks are almost full")
        .withPods(PodState.names(rejecting), "will serve only consumers until there is room")
        .withEvidence(full.stream().map(this::describeDisk))
        .withEvidence(nearlyFull.stream().map(this::describeNearlyFullDisk))
        .withEvidence(explainSingleDisk(full))
        .withHelp(
            adviseOnSnapshots(full),
            adviseOnStoppedBrokers(full, nearlyFull),
            adviseRoom(full),
            SWITCH,
            DETAILS)
        .withRule("KK6002"));
  }

  private String describeDisk(PodState pod) {
    SpaceReport disk = spaceOf(pod);
    return "the disk of %s on %s has %s free, and needs %s more"
        .formatted(
            pod.name(),
            pod.nodeName(),
            Sizes.format(disk.freeBytes()),
            Sizes.format(disk.neededBytes()));
  }

  private String describeNearlyFullDisk(PodState pod) {
    return "the disk of %s on %s is nearly full too, with %s free"
        .formatted(pod.name(), pod.nodeName(), Sizes.format(spaceOf(pod).freeBytes()));
  }

  private Stream<String> explainSingleDisk(List<PodState> full) {
    if (full.size() != 1 || context.committed().brokers().size() == 1) {
      return Stream.empty();
    }
    return Stream.of("without " + full.get(0).name()
        + ", a partition or the quorum would have too few replicas that are in sync and have room");
  }

  private String adviseOnSnapshots(List<PodState> full) {
    List<PodState> pods =
        full.stream().filter(pod -> spaceOf(pod).mayHaveSnapshots()).toList();
    if (pods.isEmpty()) {
      return "";
    }
    return "first look for btrfs or ZFS snapshots on " + nodesOf(pods)
        + ". Deleting records frees no space while a snapshot contains them";
  }

  /** The brokers resume writes once the cluster can spare the only broker with a full disk. */
  private String adviseOnStoppedBrokers(List<PodState> full, List<PodState> nearlyFull) {
    boolean hasRoomElsewhere = full.size() == 1 && nearlyFull.isEmpty();
    List<String> stopped = context.podNames(pod ->
        !pod.isServing() && !full.contains(pod) && context.committed().isBrokerPod(pod.name()));
    if (!hasRoomElsewhere || stopped.isEmpty() || context.committed().brokers().size() < 3) {
      return "";
    }
    String fullBroker = full.get(0).name();
    return ("before you delete records, try to get %s running again. If each partition of %s then has two"
            + " other in-sync replicas, writes can resume. Only %2$s fails when its disk has no space left")
        .formatted(NameLists.joinNames(stopped), fullBroker);
  }

  private static String nodesOf(List<PodState> pods) {
    return NameLists.joinNames(pods.stream().map(PodState::nodeName).distinct().toList());
  }

  private String adviseRoom(List<PodState> full) {
    List<SpaceReport> disks = full.stream().map(this::spaceOf).toList();
    if (disks.isEmpty()) {
      return "run the status goal again in a minute, because the broker with the full disk has not reported";
    }
    if (disks.stream().allMatch(disk -> disk.deletingBytes() >= disk.neededBytes())) {
      return "wait, because Kafka has deleted enough records. Their files disappear within a minute,"
          + " or when a running backup ends";
    }
    String otherRoom = "to keep all records, free that space in another way on "
        + nodesOf(full)
        + ", or enlarge the disks";
    List<PodState> starting = full.stream()
        .filter(pod -> !pod.isServing() && !spaceOf(pod).hasMeasuredSegments())
        .toList();
    if (!starting.isEmpty()) {
      return Help.lines(
          otherRoom,
          "retention frees space only on running brokers. For a retention that frees enough, run the status goal again once Kafka has started in "
              + NameLists.joinNames(PodState.names(starting)));
    }
    List<SpaceReport> withTopics =
        disks.stream().filter(disk -> !disk.bytesByTopic().isEmpty()).toList();
    boolean isMeasured = disks.stream().allMatch(SpaceReport::hasMeasuredSegments);
    if (!isMeasured || !context.kafka().topics().isComplete() || withTopics.isEmpty()) {
      return Help.lines(
          otherRoom, "for a retention that frees enough, run the status goal again in a minute");
    }
    return new RetentionAdvice(context, withTopics).describe(otherRoom);
  }

  private SpaceReport spaceOf(PodState pod) {
    return SpaceReport.of(context.findings(pod));
  }
}
