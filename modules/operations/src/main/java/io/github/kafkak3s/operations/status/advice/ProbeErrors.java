package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.model.ReleasedMessage;
import io.github.kafkak3s.operations.status.problem.Problem;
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
      KnownError.of(
          ReleasedMessage.CONTROLLER_UNREACHABLE,
          (error, match) -> Problem.error(
                  match.group(1) + " is running, but cannot reach the active controller")
              .withHelp("check that a majority of the controllers is running, and that"
                  + " NetworkPolicies and firewalls allow traffic between the pods")
              .withQuotedValues(match.group(1)))));

  private ProbeErrors() {}
}
