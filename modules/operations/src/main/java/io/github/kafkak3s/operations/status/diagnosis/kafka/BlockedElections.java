package io.github.kafkak3s.operations.status.diagnosis.kafka;

import io.github.kafkak3s.manifests.nodes.NewDiskProtection;
import io.github.kafkak3s.operations.status.advice.PodCommands;
import io.github.kafkak3s.operations.status.model.ElectionObstacle;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Explains why the brokers have not elected leaders of offline partitions, from the reports of
 * their agents.
 */
record BlockedElections(StatusContext context, List<Partition> offline) {
  /** Returns the problem with the reported causes, and with their remedies before its own help. */
  Problem explain(Problem problem) {
    List<String> remedies = new ArrayList<>();
    Problem explained = problem;
    for (ElectionObstacle obstacle : ElectionObstacle.values()) {
      List<PodState> reporters = reportersOf(obstacle);
      if (!reporters.isEmpty()) {
        String partitions = NameLists.joinNames(blockedOn(reporters, obstacle));
        explained = explained.withEvidence(OfflineMessages.causeOf(obstacle, partitions));
        remedies.add(remedyFor(obstacle, reporters.get(0)));
      }
    }
    return explained.withHelp(Help.lines(remedies), problem.help());
  }

  boolean has(ElectionObstacle obstacle) {
    return !reportersOf(obstacle).isEmpty();
  }

  private List<PodState> reportersOf(ElectionObstacle obstacle) {
    return context.kafkaPods(pod -> context.committed().isBrokerPod(pod.name())
        && !blockedOn(List.of(pod), obstacle).isEmpty());
  }

  private List<String> blockedOn(List<PodState> pods, ElectionObstacle obstacle) {
    return Partition.names(offline).stream()
        .filter(name -> pods.stream()
            .anyMatch(pod ->
                context.details().reportedUsage(pod.name()).blockedElections().get(name)
                    == obstacle))
        .toList();
  }

  private String remedyFor(ElectionObstacle obstacle, PodState reporter) {
    String logCommand = context.kubectlCommand("logs " + reporter.name() + " -c kafka");
    return switch (obstacle) {
      case REJECTED -> OfflineMessages.removeRejectedBroker(logCommand, reassignCommand(reporter));
      case UNREADABLE -> OfflineMessages.repairUnreadableBroker(logCommand);
      case HELD_REPLICA -> OfflineMessages.AWAIT_HELD_REPLICA;
      case CONFLICT, UNPROVEN -> "";
    };
  }

  /** The reporter has the plan, but its own broker may be waiting with a new disk. */
  private Optional<String> reassignCommand(PodState reporter) {
    return new PodCommands(context)
        .toolIn(
            reporter,
            "kafka-reassign-partitions",
            "--execute --additional --reassignment-json-file /tmp/"
                + NewDiskProtection.RUNNING_REPLICAS_FILE);
  }
}
