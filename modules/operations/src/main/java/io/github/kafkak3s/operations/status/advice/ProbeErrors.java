package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.ReleasedMessage;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.List;

/** The reasons for which the generated readiness probe fails. */
public final class ProbeErrors {

  public static final ErrorTable<ErrorContext> TABLE = new ErrorTable<>(List.of(
      KnownError.of(
          ReleasedMessage.OUT_OF_SYNC,
          (error, match) -> Problem.error(
                  match.group(1) + " is running, but has fallen out of sync on " + match.group(2))
              .withHelp(
                  "do not stop another broker until this broker is in sync again",
                  "check the broker's disk, its CPU and its connection to the other brokers."
                      + " Also read its log: "
                      + error.kubectl("logs " + error.pod().name()))
              .withQuotedValues(match.group(1), match.group(2))),
      KnownError.of(
          ReleasedMessage.FENCED,
          (error, match) -> Problem.error(match.group(1)
                  + " is running, but the controller has fenced it, so it leads no partitions")
              .withHelp(
                  "check the pod's CPU and its connection to the controllers. Also read its log: "
                      + error.kubectl("logs " + error.pod().name()))
              .withQuotedValues(match.group(1))),
      KnownError.of(
          ReleasedMessage.BEHIND_METADATA_LOG,
          (error, match) -> Problem.error(
                  match.group(1) + " is running, but has not caught up with the metadata log")
              .withHelp(
                  "do not stop another controller until this pod is ready",
                  "check the pod's CPU and its connection to the controllers. Also read its log: "
                      + error.kubectl("logs " + error.pod().name()))
              .withQuotedValues(match.group(1))),
      KnownError.when(
          ReleasedMessage.STALE_METADATA.pattern().pattern(),
          error ->
              error.context().isLeaderless() || !error.context().controllers().hasMajority(),
          (error, match) -> Problem.error(
                  "Kafka is running, but receives no metadata, because the controller quorum has no leader")
              .withHelp(
                  "do not restart these pods. They become ready by themselves once the quorum has a leader")
              .withTraits(Trait.MAY_BE_CONSEQUENCE)),
      KnownError.when(
          ReleasedMessage.STALE_METADATA.pattern().pattern(),
          error -> new IdleQuorum(error.context()).podsWithOldProbe().contains(error.pod()),
          (error, match) -> new IdleQuorum(error.context()).explainOldProbes()),
      KnownError.when(
          ReleasedMessage.STALE_METADATA.pattern().pattern(),
          error -> error.context().kafka().leader().isPresent()
              && error.context().kafkaPods(PodState::isReady).isEmpty(),
          (error, match) -> Problem.error(
                  "The controller quorum has a leader, but the metadata log does not grow in any pod")
              .withHelp(
                  "if the quorum has just recovered, wait a minute",
                  "otherwise, check that metadata.max.idle.interval.ms of the controllers is between 1 and 5000, because the readiness probe needs these regular records")),
      KnownError.of(
          ReleasedMessage.STALE_METADATA,
          (error, match) -> Problem.error(
                  match.group(1)
                      + " is running, but no longer stores metadata. It cannot reach the active controller, or its process or disk hangs")
              .withHelp(
                  "do not stop another Kafka pod. This pod becomes ready by itself once the cause is gone",
                  "read the end of its log: "
                      + error.kubectl("logs " + error.pod().name()),
                  DiskErrors.inspectStorage(error.nodeName()),
                  new IdleQuorum(error.context()).adviceForUpdatedPod(error.pod()),
                  "if the disk and the network work, and the pod stays unready for a minute, it needs a restart",
                  error.deletionAdvice())
              .withQuotedValues(match.group(1))
              .withTraits(Trait.FOLLOWS_CPU_SHORTAGE, Trait.DELETES_POD)),
      KnownError.of(
          ReleasedMessage.FROZEN_TIMERS,
          (error, match) -> Problem.error(
                  "Kafka's timers are frozen, because the clock has stepped back")
              .withHelp("restart one pod at a time, as docs/clocks.md describes")),
      KnownError.of(
          ReleasedMessage.STALE_CHECKPOINT,
          (error, match) -> Problem.error(
                  match.group(1) + " is running, but one of its disks does not complete writes")
              .withHelp(
                  "keep the PVCs, and do not stop another broker. The pod becomes ready by itself when the disk responds again",
                  DiskErrors.inspectStorage(error.nodeName()))
              .withQuotedValues(match.group(1))),
      KnownError.of(
          ReleasedMessage.CONTROLLER_UNREACHABLE,
          (error, match) -> Problem.error(
                  match.group(1) + " is running, but cannot reach the active controller")
              .withHelp("check that a majority of the controllers is running, and that"
                  + " NetworkPolicies and firewalls allow traffic between the pods")
              .withQuotedValues(match.group(1)))));

  private ProbeErrors() {}
}
