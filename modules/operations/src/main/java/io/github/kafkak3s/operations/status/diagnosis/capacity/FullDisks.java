package io.github.kafkak3s.operations.status.diagnosis.capacity;

import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.operations.status.diagnosis.capacity.LiveRetention.Kind;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.SpaceReport;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import io.github.kafkak3s.operations.status.text.Sizes;
import java.util.List;
import java.util.Optional;

/** Reports that the brokers reject writes for lack of space, and how to make room. */
public record FullDisks(StatusContext context) {
  private static final String DETAILS = "for details, see docs/full-disks.md";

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
    return Optional.of(Problem.error("Kafka rejects writes, because its disks are almost full")
        .withPods(PodState.names(rejecting), "will serve only consumers until there is room")
        .withEvidence(full.stream().map(this::describeDisk))
        .withHelp(adviseRoom(full), DETAILS)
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

  private String adviseRoom(List<PodState> full) {
    List<SpaceReport> disks = full.stream().map(this::spaceOf).toList();
    if (disks.isEmpty()) {
      return "run the status goal again in a minute, because the broker with the full disk has not reported";
    }
    if (disks.stream().allMatch(disk -> disk.deletingBytes() >= disk.neededBytes())) {
      return "wait, because Kafka has deleted enough records. Their files disappear after a minute,"
          + " or when a running backup ends";
    }
    String otherRoom = "to keep all records, free that space in another way on "
        + NameLists.joinNames(full.stream().map(PodState::nodeName).distinct().toList())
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
    List<String> topics = RoomPlan.largestTopicsFirst(disks);
    boolean isMeasured = disks.stream().allMatch(SpaceReport::hasMeasuredSegments);
    if (!isMeasured || !context.kafka().topics().isComplete() || topics.isEmpty()) {
      return Help.lines(
          otherRoom, "for a retention that frees enough, run the status goal again in a minute");
    }
    List<RoomPlan.Reduction> reductions = RoomPlan.find(disks, this::mayReduce);
    return Help.lines(
        RetentionAdvice.describeObstacle(LiveRetention.of(context, topics.get(0))),
        otherRoom,
        reductions.isEmpty()
            ? "a lower retention for the largest topics would not free enough"
            : new RetentionAdvice(context).describe(reductions));
  }

  private boolean mayReduce(String topic) {
    Kind kind = LiveRetention.of(context, topic).kind();
    return kind == Kind.EXPIRING || kind == Kind.COMPACTED;
  }

  private SpaceReport spaceOf(PodState pod) {
    return SpaceReport.of(context.findings(pod));
  }
}
