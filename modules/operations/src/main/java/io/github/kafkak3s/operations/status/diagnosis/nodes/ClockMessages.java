package io.github.kafkak3s.operations.status.diagnosis.nodes;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;

/** The messages about the clocks of Kubernetes nodes. */
final class ClockMessages {
  private static final String SYNCHRONIZE = Help.lines(
      "find the wrong clock with \"timedatectl\" on each machine, and enable time synchronization there (docs/clocks.md)",
      Advice.STEP_CHRONY);

  private ClockMessages() {}

  static Problem farAhead(String node) {
    return Problem.error("The clock of " + node + " is far ahead of the other nodes")
        .withEffect("will not run, because retention would delete records early")
        .withHelp(SYNCHRONIZE);
  }

  static Problem steppedBack(String node, boolean restartsByItself, String deletionAdvice) {
    return Problem.warning("The clock of " + node + " has stepped back")
        .withEffect("can block a failover until Kafka restarts")
        .withHelp(
            restartsByItself ? "wait. Kafka restarts by itself (docs/clocks.md)" : deletionAdvice);
  }

  static Problem differsFromPeers(String node) {
    return Problem.warning("The clock of " + node + " differs from the other nodes")
        .withEffect("can delete records at the wrong time, or reject their timestamps")
        .withHelp(SYNCHRONIZE);
  }

  static Problem differsFromThisComputer(String nodes) {
    return Problem.warning("The clock of this computer differs from the time on " + nodes)
        .withHelp(SYNCHRONIZE);
  }
}
