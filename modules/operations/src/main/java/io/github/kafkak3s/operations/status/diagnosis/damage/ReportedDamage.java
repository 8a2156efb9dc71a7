package io.github.kafkak3s.operations.status.diagnosis.damage;

import io.github.kafkak3s.operations.status.advice.HoldAdvice;
import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.advice.ReplicaRepair;
import io.github.kafkak3s.operations.status.model.AgentFindings;
import io.github.kafkak3s.operations.status.model.AgentFindings.Damage;
import io.github.kafkak3s.operations.status.model.Hold;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports the damage that the agents have found on their disks. */
public record ReportedDamage(StatusContext context) {

  public List<Problem> findProblems() {
    List<Problem> problems = new ArrayList<>();
    diagnoseTwoInstallations().ifPresent(problems::add);
    FailingDisks failing = new FailingDisks(context);
    context
        .kafkaPods(pod -> !failing.explainsDamage(pod))
        .forEach(pod -> problems.addAll(diagnoseDisks(pod)));
    return problems;
  }

  private List<Problem> diagnoseDisks(PodState pod) {
    AgentFindings findings = context.findings(pod);
    List<String> repairs = findings.partitionsUnderRepair();
    List<Problem> problems = new ArrayList<>();
    if (!repairs.isEmpty()) {
      problems.add(DamageMessages.underRepair(context, pod.name(), NameLists.joinNames(repairs))
          .withPods(
              pod.isReady() ? List.of() : List.of(pod.name()), "will be ready after the repair"));
    }
    findings.damage().stream()
        .filter(damage -> !repairs.contains(damage.partition()))
        .collect(Collectors.partitioningBy(Damage::isInMetadata))
        .values()
        .stream()
        .filter(damage -> !damage.isEmpty())
        .forEach(damage -> problems.add(diagnose(pod, damage)));
    if (findings.isHeldFor(Hold.Reason.DAMAGE) && !problems.isEmpty()) {
      // The override follows the last repair command.
      int last = problems.size() - 1;
      problems.set(
          last,
          new HoldAdvice(context).describe(problems.get(last), Hold.Reason.DAMAGE, List.of(pod)));
    }
    return problems;
  }

  private Problem diagnose(PodState pod, List<Damage> damage) {
    boolean isHeld = context.findings(pod).isHeldFor(Hold.Reason.DAMAGE);
    List<String> partitions = damage.stream().map(Damage::partition).distinct().toList();
    String repair = new ReplicaRepair(context).forDamage(pod, partitions);
    Problem problem = DamageMessages.damagedReplicas(pod.name(), partitions, repair);
    if (damage.get(0).isInMetadata()) {
      problem = DamageMessages.damagedMetadata(pod.name(), isHeld ? repair : restartAdvice(pod));
    }
    if (isHeld) {
      problem = problem.withEffect("will not start until the damage is repaired");
    }
    return problem.withEvidenceSample(
        damage.stream().map(DamageMessages::describe).toList());
  }

  private String restartAdvice(PodState pod) {
    boolean hasIntactCopy = !context
        .kafkaPods(other -> other.isServing()
            && context.controllers().all().contains(other.name())
            && context.findings(other).damage().stream().noneMatch(Damage::isInMetadata))
        .isEmpty();
    if (!hasIntactCopy) {
      return "keep " + pod.name()
          + " running, because no running controller has an intact copy. See docs/damaged-disks.md, \"Damaged metadata\"";
    }
    return Help.steps(
        List.of(
            new PodDeletion(context).safeDeletionAdvice(List.of(pod)),
            "run the status goal again. If the restart has not repaired the metadata, it prints the repair command"));
  }

  private Optional<Problem> diagnoseTwoInstallations() {
    List<PodState> held =
        context.kafkaPods(pod -> context.findings(pod).isHeldFor(Hold.Reason.FOREIGN_DISK));
    if (held.isEmpty()) {
      return Optional.empty();
    }
    Problem problem = DamageMessages.twoInstallations()
        .withEvidence(held.stream()
            .map(pod -> pod.name() + " is not from the same installation as "
                + NameLists.joinNames(context
                    .findings(pod)
                    .hold(Hold.Reason.FOREIGN_DISK)
                    .orElseThrow()
                    .subjects())));
    return Optional.of(new HoldAdvice(context).describe(problem, Hold.Reason.FOREIGN_DISK, held));
  }
}
