package io.github.kafkak3s.operations.status.diagnosis.nodes;

import io.github.kafkak3s.operations.status.advice.HoldAdvice;
import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.model.Hold;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.text.NameLists;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reports wrong clocks. The alert uses the same threshold. */
public record ClockProblems(StatusContext context) {
  private static final Duration TOLERANCE = Duration.ofMinutes(5);

  /** Reports the clocks that keep Kafka from running or from failing over. */
  public List<Problem> diagnoseStoppedNodes() {
    List<Problem> problems = new ArrayList<>();
    context.kafkaPods(this::isHeld).stream()
        .collect(Collectors.groupingBy(PodState::nodeName, TreeMap::new, Collectors.toList()))
        .forEach((node, pods) -> problems.add(new HoldAdvice(context)
            .describe(
                ClockMessages.farAhead(node).withEvidenceSample(offsetsFromPeers(pods.get(0))),
                Hold.Reason.CLOCK,
                pods)));
    List<PodState> frozen = context.kafkaPods(pod -> findStepBack(pod).isPresent());
    for (PodState pod : frozen) {
      boolean restartsByItself =
          !pod.agent().isAbsent() && context.findings(pod).recoversAutomatically();
      problems.add(ClockMessages.steppedBack(
              pod.nodeName(), restartsByItself, new PodDeletion(context).safeDeletionAdvice(frozen))
          .withPods(List.of(pod.name()))
          .withEvidence(
              "Kafka's timers are frozen for " + format(findStepBack(pod).orElseThrow())));
    }
    return problems;
  }

  /** Returns for how long Kafka's timers stay frozen, according to the agent or the probe. */
  private Optional<Duration> findStepBack(PodState pod) {
    return context.findings(pod).clockStepBack().or(() -> context.frozenTimersOfUnreadyPod(pod));
  }

  /**
   * Reports the clocks that differ from most of their peers or, failing that, from this computer.
   */
  public List<Problem> diagnoseOffsets() {
    List<PodState> outliers = context.kafkaPods(pod ->
        2 * offsetsFromPeers(pod).size() > context.findings(pod).clockOffsets().size());
    if (outliers.isEmpty()) {
      return compareWithThisComputer();
    }
    return outliers.stream()
        .filter(pod -> !isHeld(pod))
        .map(pod -> ClockMessages.differsFromPeers(pod.nodeName())
            .withPods(List.of(pod.name()))
            .withEvidenceSample(offsetsFromPeers(pod)))
        .toList();
  }

  private boolean isHeld(PodState pod) {
    return context.findings(pod).isHeldFor(Hold.Reason.CLOCK);
  }

  private List<Problem> compareWithThisComputer() {
    List<PodState> pods = context.kafkaPods(
        pod -> context.usage(pod.name()).age().isPresent() && isLarge(offsetFromThisComputer(pod)));
    if (pods.isEmpty()) {
      return List.of();
    }
    return List.of(ClockMessages.differsFromThisComputer(NameLists.joinNames(
            pods.stream().map(PodState::nodeName).distinct().sorted().toList()))
        .withEvidence(
            pods.stream().map(pod -> describe(pod, offsetFromThisComputer(pod), "this computer"))));
  }

  private Duration offsetFromThisComputer(PodState pod) {
    return Duration.between(context.time(), context.clockOf(pod));
  }

  /** Describes the offsets that exceed the tolerance. */
  private List<String> offsetsFromPeers(PodState pod) {
    return context.findings(pod).clockOffsets().entrySet().stream()
        .filter(peer -> isLarge(peer.getValue()))
        .map(peer -> describe(pod, peer.getValue(), peer.getKey()))
        .toList();
  }

  private static boolean isLarge(Duration offset) {
    return offset.abs().compareTo(TOLERANCE) >= 0;
  }

  private static String describe(PodState pod, Duration offset, String reference) {
    return pod.name() + " is " + format(offset.abs())
        + (offset.isNegative() ? " behind " : " ahead of ") + reference;
  }

  private static String format(Duration duration) {
    return duration.toDays() < 3
        ? Timestamps.format(duration)
        : duration.plusHours(12).toDays() + " days";
  }
}
