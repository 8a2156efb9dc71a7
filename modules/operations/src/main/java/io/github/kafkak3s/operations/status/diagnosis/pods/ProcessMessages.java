package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.advice.DiskErrors;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;

/** The messages about the process in a container. */
public final class ProcessMessages {
  private ProcessMessages() {}

  static Problem outOfSync(StatusContext context, String pod, String partitions) {
    return Problem.info("Broker " + pod + " is still catching up on " + partitions)
        .withHelp("wait until the broker is in sync. If it makes no progress,"
            + " read the broker's log: " + context.kubectlCommand("logs " + pod))
        .withQuotedValues(pod, partitions);
  }

  static Problem fenced(StatusContext context, String pod, String node, String deletionAdvice) {
    return Problem.warning(
            "Broker " + pod
                + " is fenced, because it no longer sends heartbeats. Its process hangs, or cannot reach the active controller")
        .withHelp("do not stop another broker until this broker is in sync again")
        .withSteps(
            "read the end of its log: " + context.kubectlCommand("logs " + pod),
            DiskErrors.inspectStorage(node),
            "if the disk and the network work, and the broker stays fenced for a minute, it needs a restart",
            deletionAdvice)
        .withQuotedValues(pod)
        .withTraits(Trait.FOLLOWS_CPU_SHORTAGE);
  }

  static Problem cannotJoin() {
    return Problem.error("Kafka exits, because it cannot join the controller quorum")
        .withHelp("look for the reason in the logs of the controller pods");
  }

  static Problem correctedSecret(String deletionAdvice) {
    return Problem.info("The pod failed with an earlier version of the TLS Secret. The Secret has"
            + " since been fixed")
        .withHelp(
            "you can wait, because Kubernetes restarts the container within five"
                + " minutes. Recreating the pod is faster",
            deletionAdvice);
  }

  static Problem killed(String container, String node) {
    return Problem.error(
            "Container \"" + container + "\" was killed (exit code 137), but not by Kubernetes")
        .withHelp(
            "on node " + node + ", check whether Linux ran out of memory: dmesg | grep -i oom")
        .withRule("KK7016")
        .withQuotedValues(container);
  }

  static Problem killedEarlier(String node) {
    return Problem.error("Kafka was killed, and Kubernetes keeps the reason for only an hour")
        .withHelp(
            "on node " + node
                + ", look for a failed liveness probe with journalctl -u 'k3s*', and for a lack of memory with dmesg | grep -i oom");
  }

  static Problem stoppedForClock(String node) {
    return Problem.error(
            "Kafka stopped, because the clock of " + node + " stepped back or was far ahead")
        .withHelp(
            "check with \"timedatectl\" on " + node
                + " that the clock is synchronized (docs/clocks.md)",
            Advice.STEP_CHRONY,
            "Kafka starts by itself once the clock is correct");
  }

  static Problem exited(
      StatusContext context, String pod, String container, int exitCode, String lastLineSuffix) {
    return Problem.error(
            "Container \"" + container + "\" exited with code " + exitCode + lastLineSuffix)
        .withHelp("look for the reason in the container's log: "
            + context.kubectlCommand("logs --previous " + pod + " -c " + container))
        .withQuotedValues(container, lastLineSuffix);
  }

  static Problem oomKilled(StatusContext context, String container, String available) {
    Advice advice = new Advice(context);
    return Problem.error(oomCause(container, available))
        .withHelp(
            "keep the heap at no more than about half of the memory limit",
            advice.correct(
                "the node pool's heap size and memory limit", "the heap size and the memory limit"))
        .withRule("KK7010")
        .withQuotedValues(container, available)
        .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE);
  }

  static Problem helperOomKilled(String container, String available, String help) {
    return Problem.error(oomCause(container, available))
        .withHelp(help)
        .withQuotedValues(container, available);
  }

  private static String oomCause(String container, String available) {
    return "Container \"" + container + "\" was OOMKilled, because it used more memory than "
        + available;
  }

  static Problem killedByProbe(StatusContext context, String container, String probe) {
    String stalledStart =
        probe.equals("liveness") && context.committed().isGenerated() && !context.isAgentOff()
            ? "from defaults version 14, this probe also ends a start that has made no progress for 15 minutes"
            : "";
    return Problem.error("The kubelet kills container \"" + container + "\", because its " + probe
            + " probe fails")
        .withHelp(
            "check why the container does not respond in time, and read the end of its previous log",
            stalledStart)
        .withRule("KK7001")
        .withTraits(Trait.FOLLOWS_CPU_SHORTAGE)
        .withQuotedValues(container, probe);
  }

  static Problem kafkaStarts(StatusContext context, String pod) {
    return Problem.info("Kafka is starting")
        .withHelp("wait until Kafka has started. To watch its progress, run "
            + context.kubectlCommand("logs -f " + pod));
  }

  static Problem loading(String pod, boolean isRecovery) {
    return Problem.info(
            isRecovery
                ? pod + " is recovering its partitions after an unclean shutdown"
                : pod + " is loading its partitions")
        .withHelp("wait, and do not restart the pod, because it would have to start over");
  }

  static Problem loadingStalled(String pod, String node) {
    return Problem.warning(pod + " has made no progress with loading its partitions for 15 minutes")
        .withHelp("keep the PVC", DiskErrors.inspectStorage(node));
  }

  static Problem killedWhileLoading(StatusContext context, String probe) {
    Advice advice = new Advice(context);
    String upgrade = context.committed().isGenerated() && !context.committed().omitsAgent()
        ? "from defaults version 14, the probe waits as long as Kafka makes progress (docs/upgrading.md)"
        : "";
    return Problem.error("The " + probe + " probe kills Kafka before it has loaded its partitions")
        .withHelp(
            advice.edit(
                "raise failureThreshold of the startup probe with a spec.patches entry",
                "add a startup probe, or raise its failureThreshold, to cover the whole recovery"),
            upgrade)
        .withRule("KK7001")
        .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE);
  }

  static Problem probeTimeout() {
    return Problem.warning("Kafka is running, but its readiness probe times out")
        .withHelp("check whether the pod's Kubernetes node is overloaded: kubectl top nodes")
        .withTraits(Trait.PROBE_TIMEOUT);
  }

  static Problem wrongSetting(StatusContext context, String cause) {
    Advice advice = new Advice(context);
    return Problem.error(cause)
        .withHelp(advice.correctSetting())
        .withQuotedValues(cause)
        .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE, Trait.WRONG_SETTING);
  }

  static Problem unknownError(StatusContext context, String cause, String logArguments) {
    return Problem.error(cause)
        .withHelp("look for the cause in the full log: " + context.kubectlCommand(logArguments))
        .withQuotedValues(cause);
  }

  static Problem notProbed(StatusContext context, String pod) {
    return Problem.info("Kafka has started, but the kubelet has not probed it yet")
        .withHelp("wait a few seconds. If the pod stays unready, read its events: "
            + context.kubectlCommand("describe pod " + pod));
  }

  static Problem noLongerReady(StatusContext context, String pod) {
    return Problem.warning("Kafka is running, but its pod is no longer ready")
        .withHelp("look for the reason in the pod's log: " + context.kubectlCommand("logs " + pod));
  }

  static Problem failingProbe(StatusContext context) {
    Advice advice = new Advice(context);
    return Problem.error("Kafka is running, but the readiness probe of its pod fails")
        .withHelp(advice.correct(
            "the spec.patches entry for the probe", "the port and command of the probe"))
        .withRule("KK7020")
        .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE);
  }
}
