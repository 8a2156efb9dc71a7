package io.github.kafkak3s.operations.status.diagnosis.damage;

import io.github.kafkak3s.operations.status.advice.DiskErrors;
import io.github.kafkak3s.operations.status.advice.ErrorContext;
import io.github.kafkak3s.operations.status.advice.KafkaErrors;
import io.github.kafkak3s.operations.status.model.AgentFindings.DamageKind;
import io.github.kafkak3s.operations.status.model.ContainerState;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.Hold;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.List;
import java.util.Optional;

/**
 * Reports the disks that return errors. Intact files on such a disk look damaged or missing, both
 * to Kafka and to the agent.
 */
public record FailingDisks(StatusContext context) {
  public List<Problem> findProblems() {
    return context.kafkaPods().stream().flatMap(pod -> diagnose(pod).stream()).toList();
  }

  /**
   * Returns whether the damage that a pod reports can be an illusion, or cannot be repaired yet.
   */
  boolean explainsDamage(PodState pod) {
    return findError(pod).isPresent()
        || (!pod.isServing() && !unreadableFiles(pod).isEmpty());
  }

  private Optional<Problem> diagnose(PodState pod) {
    Optional<String> message = findError(pod);
    List<String> unreadable = unreadableFiles(pod);
    if (message.isEmpty() && unreadable.isEmpty()) {
      return Optional.empty();
    }
    ErrorContext error = new ErrorContext(context, pod, "kafka", message.orElse(""));
    // The test write also fails for other reasons, such as a missing permission.
    return Optional.of(error
        .explainWith(KafkaErrors.TABLE)
        .orElseGet(() -> DiskErrors.failingDisk(error))
        .withPods(List.of(pod.name()), pod.isServing() ? "can stop at any time" : "cannot run")
        .withEvidence(error.message())
        .withEvidenceSample(unreadable));
  }

  private Optional<String> findError(PodState pod) {
    boolean isReported = context.findings(pod).isDiskFailing();
    if (pod.isTerminating() || (pod.isServing() && !isReported)) {
      return Optional.empty();
    }
    Optional<String> logged = pod.containers().stream()
        .filter(each -> !each.isInit() && !each.isAwaitingFirstStart())
        .findFirst()
        .flatMap(container -> findLoggedError(pod, container));
    return isReported ? logged.or(() -> Optional.of("the agent's test write fails")) : logged;
  }

  private Optional<String> findLoggedError(PodState pod, ContainerState container) {
    Optional<String> current = context.log(pod, container, false).findDiskError();
    // An older agent holds Kafka back for a file that it cannot read, and does not log the error.
    if (current.isEmpty()
        && context.findings(pod).isHeldFor(Hold.Reason.DAMAGE)
        && container.failure().isPresent()) {
      return context.log(pod, container, true).findFailureReason().filter(FailureLog::isIoError);
    }
    return current;
  }

  private List<String> unreadableFiles(PodState pod) {
    return context.findings(pod).damage().stream()
        .filter(damage -> damage.kind() == DamageKind.UNREADABLE)
        .filter(
            damage -> !context.findings(pod).partitionsUnderRepair().contains(damage.partition()))
        .map(DamageMessages::describe)
        .toList();
  }
}
