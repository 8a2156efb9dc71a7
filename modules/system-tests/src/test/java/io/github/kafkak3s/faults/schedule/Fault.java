package io.github.kafkak3s.faults.schedule;

import java.util.Optional;

/**
 * The faults, each with the commands of tools/lab that start and repair it. A command runs once for
 * each {@code $node}, or once for all {@code $nodes}.
 */
public enum Fault implements Verb {
  KILL("", Effect.FAILOVER, 1, signalKafka("KILL"), ""),
  PAUSE("", Effect.OUTAGE, 0, signalKafka("STOP"), signalKafka("CONT")),
  // A broker that waits for the other nodes can exit once more.
  STOP("", Effect.OUTAGE, 2, "node $node stop", "node $node start"),
  POWER_CUT("", Effect.OUTAGE, 2, "power-cut $nodes", "node $node start"),
  HANG("", Effect.OUTAGE, 1, "node $node freeze", "node $node thaw"),
  HANG_DEVICE("", Effect.OUTAGE, 1, "disk $node hang", "disk $node resume"),
  ISOLATE("", Effect.OUTAGE, 0, "node $node disconnect", "node $node connect"),
  EMPTY_DISK("", Effect.NONE, 0, "node $node empty-volumes", ""),
  OLD_DISK("", Effect.NONE, 0, "node $node restore-volumes old", ""),
  DAMAGE(
      " [a-z]+-[0-9] (value|length|time-index|snapshot)",
      Effect.NONE,
      0,
      "damage $node $arguments",
      ""),
  SLOW_DISK(
      " (reads|writes) " + SIZE,
      Effect.FAILOVER,
      0,
      "disk $node slow $arguments",
      "disk $node fast"),
  // Kafka crashes until the repair, with the kubelet's growing delays.
  FAIL_DISK("", Effect.OUTAGE, 8, "disk $node fail", "node $node reboot"),
  FILL_DISK(
      " " + SIZE + "( shared)?", Effect.NONE, 0, "disk $node fill $arguments", "disk $node free"),
  EXHAUST_DISK("( shared)?", Effect.OUTAGE, 8, "disk $node fill 0 $arguments", "disk $node free"),
  CLOCK(" [-+]" + DURATION, Effect.FAILOVER, 2, "clock $node $arguments", "clock $node 0"),
  POD_NETWORK(
      " (all|inbound|large|link [1-3])",
      Effect.NO_PROMISE,
      0,
      "pod-network $node $arguments",
      "pod-network $node repair");

  /** The effect on writes that the manual allows. */
  public enum Effect {
    NONE,
    /** Writes pause, and the node returns by itself. */
    FAILOVER,
    /** Writes pause, and the node is out of service until the repair. */
    OUTAGE,
    /** Writes may stop until the repair. */
    NO_PROMISE
  }

  private final String arguments;
  private final Effect effect;
  private final int restarts;
  private final String command;
  private final String repairCommand;

  Fault(String arguments, Effect effect, int restarts, String command, String repairCommand) {
    this.arguments = arguments;
    this.effect = effect;
    this.restarts = restarts;
    this.command = command;
    this.repairCommand = repairCommand;
  }

  /** The command waits for the process, which a rolling update may just be replacing. */
  private static String signalKafka(String signal) {
    return "node $node exec sh -c 'until pkill -" + signal
        + " -f \"java .* kafka[.]Kafka\"; do sleep 1; done'";
  }

  @Override
  public String syntax() {
    return NODES + arguments;
  }

  public Effect effect() {
    return effect;
  }

  /** Returns the number of restarts that the fault explains for each pod on its node. */
  public int restarts() {
    return restarts;
  }

  public String command() {
    return command;
  }

  /** Returns empty if the cluster must recover without a repair. */
  public Optional<String> repairCommand() {
    return Optional.of(repairCommand).filter(text -> !text.isEmpty());
  }
}
