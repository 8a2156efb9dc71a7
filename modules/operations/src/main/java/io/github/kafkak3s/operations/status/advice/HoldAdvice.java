package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NewDiskProtection;
import io.github.kafkak3s.operations.status.model.Hold;
import io.github.kafkak3s.operations.status.model.Hold.Reason;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.util.List;
import java.util.Optional;

/**
 * Gives every {@link Hold} the same form: its start, what ends it, and the command that overrides
 * it, with the cost.
 */
public record HoldAdvice(StatusContext context) {
  private static final String START_BROKER = "touch /tmp/start-broker";

  /**
   * Completes the problem that states the reason for a hold. The problem's own help stays first, so
   * that the override is never the first advice.
   *
   * @param pods the pods that are held for this reason; at least one
   */
  public Problem describe(Problem problem, Reason reason, List<PodState> pods) {
    return problem
        .withPods(PodState.names(pods))
        .withEvidence(pods.stream().flatMap(pod -> describeStart(pod, reason).stream()))
        .withHelp(
            problem.help(),
            "the hold ends " + endOf(holdOf(pods.get(0), reason)),
            describeOverride(reason, pods),
            "for details, see docs/agent.md#holds");
  }

  private Optional<String> describeStart(PodState pod, Reason reason) {
    Hold hold = holdOf(pod, reason);
    // A probe restarts a held container, and the agent then counts from zero.
    String subject = pod.restarts() == 0 ? pod.name() : "the current container of " + pod.name();
    return context
        .startOf(hold)
        .map(start -> subject + " has been held since " + Timestamps.format(start) + " ("
            + Timestamps.format(hold.duration().orElseThrow()) + ")");
  }

  private static String endOf(Hold hold) {
    return switch (hold.reason()) {
      case COMPARING ->
        hold.isOfOlderAgent()
            ? "when the other brokers have loaded their logs"
            : "by itself within a minute";
      case SHORT_LOG, NEW_DISK ->
        hold.isOfOlderAgent()
            ? "when other brokers lead the affected partitions"
            : "when each affected partition has a leader on another broker, or when all its"
                + " replicas have been compared and none has more records";
      case FOREIGN_DISK ->
        hold.isOfOlderAgent()
            ? "when no running controller is from another installation"
            : "when a majority of the controllers responds, and none is from another installation";
      case DAMAGE -> "when the damage has been repaired";
      case CLOCK -> "when the clocks agree";
    };
  }

  private String describeOverride(Reason reason, List<PodState> pods) {
    List<String> commands = pods.stream()
        .flatMap(pod -> overrideCommand(pod, reason)
            .map(command -> "to override the hold of " + pod.name() + ", run " + command)
            .stream())
        .toList();
    return commands.isEmpty()
        ? ""
        : Help.lines(
            Help.sentences("an override is a last resort", costOf(reason)), Help.lines(commands));
  }

  private static String costOf(Reason reason) {
    return switch (reason) {
      case COMPARING ->
        "it skips the comparison, so if the disk has lost records unnoticed, the other replicas"
            + " drop them too";
      case SHORT_LOG -> "the other replicas then drop the records that this broker lacks";
      case NEW_DISK ->
        "the partitions that the broker then leads start empty, and the other replicas drop their"
            + " records";
      case FOREIGN_DISK ->
        "the metadata of one installation then overwrites that of the other, whose topics are lost";
      case DAMAGE ->
        "with a damaged time index, retention may then delete that segment and older ones early."
            + " With a damaged snapshot, Kafka will probably crash";
      case CLOCK ->
        "Kafka then starts, and is not halted again in this container. If this clock really is"
            + " ahead, retention deletes records early on all replicas";
    };
  }

  /**
   * Returns the command that overrides a pod's hold; empty if the pod has none or cannot run it.
   */
  public Optional<String> overrideCommand(PodState pod, Reason reason) {
    boolean isOlder = holdOf(pod, reason).isOfOlderAgent();
    Optional<String> command = switch (reason) {
      case COMPARING, SHORT_LOG -> Optional.of(START_BROKER);
      case NEW_DISK ->
        isOlder && !context.findings(pod).isHeldFor(Reason.SHORT_LOG)
            ? context.committed().node(pod.name()).map(HoldAdvice::markerRemoval)
            : Optional.of(START_BROKER);
      case FOREIGN_DISK -> isOlder ? Optional.empty() : Optional.of("touch /tmp/ignore-lineage");
      case DAMAGE -> isOlder ? Optional.empty() : Optional.of("touch /tmp/ignore-damage");
      case CLOCK -> isOlder ? Optional.empty() : Optional.of("touch /tmp/ignore-clock");
    };
    return command.flatMap(each -> new PodCommands(context).exec(pod, each));
  }

  private static String markerRemoval(KafkaNode node) {
    return "rm " + node.logDirectories().get(0).path() + "/" + NewDiskProtection.MARKER_FILE;
  }

  private Hold holdOf(PodState pod, Reason reason) {
    return context.findings(pod).hold(reason).orElseThrow();
  }
}
