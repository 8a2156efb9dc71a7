package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.operations.status.advice.ErrorContext;
import io.github.kafkak3s.operations.status.advice.HelperMemory;
import io.github.kafkak3s.operations.status.advice.KafkaErrors;
import io.github.kafkak3s.operations.status.advice.ProbeErrors;
import io.github.kafkak3s.operations.status.diagnosis.damage.DamageMessages;
import io.github.kafkak3s.operations.status.model.ContainerState;
import io.github.kafkak3s.operations.status.model.ContainerState.Termination;
import io.github.kafkak3s.operations.status.model.Event;
import io.github.kafkak3s.operations.status.model.FailureLog;
import io.github.kafkak3s.operations.status.model.LogLoading;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.ReleasedMessage;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import io.github.kafkak3s.operations.status.text.Lines;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Explains why a container's process has failed or is not ready. */
public record ProcessProblems(StatusContext context) {
  /** The exit code with which the agent stops Kafka because of its clock. */
  private static final int CLOCK_EXIT_CODE = 75;

  /** The exit code of a JVM with {@code -XX:+ExitOnOutOfMemoryError}. */
  private static final int OUT_OF_MEMORY_EXIT_CODE = 3;

  private static final Pattern PROBE_TIMEOUT =
      Pattern.compile("(?i)time(d )?out|deadline exceeded");

  private static final Pattern SETTING_NAME = Pattern.compile("[a-z]+(\\.[a-z]+)+");

  /** Returns why a process failed. */
  Problem diagnoseFailure(PodState pod, ContainerState container, Termination termination) {
    if (termination.reason().equals("OOMKilled")) {
      return diagnoseOomKill(pod, container);
    }
    if (termination.reason().equals("StartError")
        || termination.reason().equals("ContainerCannotRun")) {
      return new StartProblems(context).diagnoseStartFailure(pod, container, termination.message());
    }
    if (termination.exitCode() == CLOCK_EXIT_CODE
        && context.committed().isKafkaPod(pod.name())
        && !container.isInit()) {
      return ProcessMessages.stoppedForClock(pod.nodeName());
    }
    FailureLog log = failureLog(pod, container);
    if (termination.exitCode() == OUT_OF_MEMORY_EXIT_CODE
        && context.committed().runsKafka(pod, container)
        && log.findFatalError().isEmpty()) {
      return new ErrorContext(context, pod, container.name(), "").explainFullHeap();
    }
    boolean isKilled = termination.exitCode() == 137 || termination.exitCode() == 143;
    Optional<String> reason = isKilled
        ? log.findFatalError()
        : log.findFailureReason()
            .or(() -> new FailureLog(termination.message()).findFailureReason());
    Instant end = termination.finishedAt().orElse(Instant.MIN);
    Optional<Problem> warning = context.relevantWarnings(log, end).stream()
        .findFirst()
        .map(words -> diagnoseLoggedWarning(pod, container, words).withSeverity(Severity.ERROR));
    Optional<String> probe = isKilled ? findKillingProbe(pod, container) : Optional.empty();
    if (probe.isPresent()) {
      // Prefer a logged warning as the cause, because a process that is waiting for its peers fails
      // its probe however long the probe timeout is.
      Problem problem = LogLoading.fromLog(log, end)
          .map(loading -> diagnoseKilledLoading(pod, probe.get(), loading))
          .or(() -> warning)
          .orElseGet(() -> ProcessMessages.killedByProbe(context, container.name(), probe.get())
              .withEvidence(reason.orElse("")));
      return context.lastFailedProbe(pod).map(problem::withEvidence).orElse(problem);
    }
    if (reason.isPresent() && FailureLog.isQuorumFailure(reason.get())) {
      return warning.orElseGet(() -> ProcessMessages.cannotJoin()).withEvidence(reason.get());
    }
    // If a process leaves no message, the kubelet fills in the end of the log.
    boolean isOwnMessage = !isKilled && !new FailureLog(termination.message()).hasEntries();
    String message = isOwnMessage ? termination.message().strip() : "";
    if (reason.isPresent() || !message.isEmpty()) {
      return diagnoseFailure(pod, container, reason.orElse(message));
    }
    if (termination.exitCode() == 137) {
      return ProcessMessages.killed(container.name(), pod.nodeName());
    }
    String last = log.lastLine()
        .map(line -> ". Its last log line is: " + Lines.escapeAndTruncate(line))
        .orElse("");
    return ProcessMessages.exited(
        context, pod.name(), container.name(), termination.exitCode(), last);
  }

  private Problem diagnoseFailure(PodState pod, ContainerState container, String reason) {
    String name = container.name();
    String effect = "Container \"" + name + "\" fails: ";
    if (context.committed().runsKafka(pod, container)) {
      boolean hasRun = pod.isReady() || failureLog(pod, container).hasStarted();
      effect = hasRun ? "Kafka exited: " : "Kafka does not start: ";
    }
    return explainLogMessage(pod, name, reason, effect, "logs --previous ");
  }

  /** Returns the problem behind a repeated warning of a running container. */
  public Problem diagnoseLoggedWarning(PodState pod, ContainerState container, String warning) {
    return explainLogMessage(
            pod,
            container.name(),
            warning,
            "Kafka is running, but keeps logging this error: ",
            "logs ")
        .withSeverity(Severity.WARNING);
  }

  /**
   * Returns the problem that explains a Kafka log message.
   *
   * @param messagePrefix the text to put before the log message if the cause is unknown
   * @param logArguments the kubectl arguments that print the full log
   */
  public Problem explainLogMessage(
      PodState pod, String container, String reason, String messagePrefix, String logArguments) {
    String text =
        messagePrefix + Lines.escapeAndTruncate(reason.replaceFirst("^requirement failed: ", ""));
    String arguments = logArguments + pod.name() + (container.isEmpty() ? "" : " -c " + container);

    return diagnoseMissingService(reason)
        .or(() ->
            new ErrorContext(context, pod, container, reason, text).explainWith(KafkaErrors.TABLE))
        .orElseGet(() -> mentionsKafkaSetting(pod, reason)
            ? ProcessMessages.wrongSetting(context, text)
            : ProcessMessages.unknownError(context, text, arguments))
        .withEvidence(reason);
  }

  private boolean mentionsKafkaSetting(PodState pod, String reason) {
    return context.committed().node(pod.name()).stream()
        .anyMatch(node -> SETTING_NAME
            .matcher(reason)
            .results()
            .anyMatch(name -> node.declaredConfig()
                .catalogue()
                .findBrokerProperty(name.group())
                .isPresent()));
  }

  /** Reports a missing headless Service, without which pod host names do not resolve. */
  private Optional<Problem> diagnoseMissingService(String reason) {
    return context.committed().bundle().services().stream()
        .map(Service::name)
        .filter(name -> reason.contains("UnknownHost") && reason.contains("." + name + "."))
        .filter(name -> context.isMissing("Service", name))
        .findFirst()
        .map(name -> new MissingObjectProblems(context).diagnoseMissingObject("Service", name));
  }

  private Problem diagnoseOomKill(PodState pod, ContainerState container) {
    String limit = PodState.containerSpecField(
        pod.object(), container.name(), "resources", "limits", "memory");
    String available = limit.isEmpty() ? "the node has" : "its limit of " + limit;
    Optional<HelperMemory> helper = HelperMemory.of(context, pod, container.name());
    if (helper.isEmpty()) {
      return ProcessMessages.oomKilled(context, container.name(), available);
    }
    Problem problem = ProcessMessages.helperOomKilled(
        container.name(), available, helper.get().raiseLimit());
    return context.committed().isKafkaPod(pod.name())
        ? problem.withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)
        : problem;
  }

  private Optional<String> findKillingProbe(PodState pod, ContainerState container) {
    return context.live().eventsOf(pod.object()).stream()
        .filter(event -> event.reason().equals("Killing"))
        .map(Event::message)
        .filter(message -> message.contains("probe") && message.contains(container.name()))
        .findFirst()
        .map(message -> message.contains("startup") ? "startup" : "liveness");
  }

  /** The generated liveness probe runs during a start only if that start has stalled. */
  private Problem diagnoseKilledLoading(PodState pod, String probe, LogLoading loading) {
    Problem problem = probe.equals("liveness") && context.committed().isGenerated()
        ? ProcessMessages.loadingStalled(pod.name(), pod.nodeName()).withSeverity(Severity.ERROR)
        : ProcessMessages.killedWhileLoading(context, probe);
    return problem.withEvidence("the killed container had " + ProgressProblems.describe(loading));
  }

  /** Returns whether SIGTERM ended a process that had no problem, for example during a reboot. */
  boolean wasStoppedOnRequest(PodState pod, ContainerState container, Termination termination) {
    return termination.exitCode() == 143
        && findKillingProbe(pod, container).isEmpty()
        && failureLog(pod, container).findFatalError().isEmpty();
  }

  /** Returns whether Kafka is recovering from a kill, and no probe is likely to kill it again. */
  boolean isRecoveringFromKill(PodState pod, ContainerState container) {
    return !container.isFailing()
        && findKillingProbe(pod, container).filter("startup"::equals).isEmpty()
        && LogLoading.of(context, pod).filter(loading -> !loading.isStalled()).isPresent();
  }

  /** Returns why a running container is not ready. */
  Problem diagnoseUnreadyContainer(PodState pod, ContainerState container) {
    Instant start = container.runningSince().orElse(context.time());

    FailureLog log = context.log(pod, container, false);
    Optional<String> conflict = log.findIdConflict();
    if (conflict.isPresent()) {
      return diagnoseFailure(pod, container, conflict.get());
    }
    List<String> repairs = context.findings(pod).partitionsUnderRepair();
    if (!repairs.isEmpty() && container.hasStarted()) {
      return DamageMessages.underRepair(context, pod.name(), NameLists.joinNames(repairs));
    }
    // Kafka loads its partitions only once it has joined the cluster, so no warning holds it up.
    Optional<LogLoading> loading = LogLoading.of(context, pod);
    if (loading.isPresent()) {
      return new ProgressProblems(context).diagnoseLoading(pod, loading.get());
    }
    Optional<String> warning = context.relevantWarnings(log, context.clockOf(pod)).stream()
        .filter(each -> !KafkaErrors.mayBeTransient(each) || areNodeAndPeersPastStartup(pod, each))
        .findFirst();
    if (warning.isPresent()) {
      return diagnoseLoggedWarning(pod, container, warning.get()).withSeverity(Severity.ERROR);
    }
    // The line that marks the end of the startup drops out of the log of a pod that has run for
    // long.
    boolean wasReady =
        pod.lastTransitionTime("Ready").filter(start.plusSeconds(30)::isBefore).isPresent();
    if (!log.hasStarted() && !(wasReady && container.hasStarted())) {
      // A long recovery does not count towards the time that the rest of the start may take.
      Optional<Instant> since = LogLoading.endTime(log).or(container::runningSince);
      return ProcessMessages.kafkaStarts(context, pod.name())
          .withSeverity(context.isOlderThan(since, 15) ? Severity.WARNING : Severity.INFO);
    }
    // Ignore probe failures from before Kafka started.
    Instant started = log.startTime().filter(start::isBefore).orElse(start);
    Optional<Event> last = context
        .lastFailedProbe(pod)
        .filter(probe -> probe.time().isAfter(started) && !probe.message().matches(".*:\\s*"));
    return last.map(probe -> diagnoseFailingProbe(pod, container, probe))
        .orElseGet(() -> wasReady && container.hasStarted()
            ? ProcessMessages.noLongerReady(context, pod.name())
            : ProcessMessages.notProbed(context, pod.name()));
  }

  /**
   * Returns whether a Kafka node and the peers named in its warning have all had enough time to
   * start. Before that, connection failures are normal.
   */
  private boolean areNodeAndPeersPastStartup(PodState pod, String warning) {
    List<String> all =
        context.committed().nodes().stream().map(KafkaNode::podName).toList();
    List<String> named =
        all.stream().filter(name -> warning.contains(name + ".")).toList();
    List<String> settled = PodState.names(podsPastStartup());
    return settled.contains(pod.name()) && settled.containsAll(named.isEmpty() ? all : named);
  }

  /** Returns the pods where Kafka has run long enough to connect to its peers. */
  public List<PodState> podsPastStartup() {
    return context.kafkaPods(
        pod -> context.isOlderThan(pod.runningSince(), PodState.PEER_CONNECT_MINUTES));
  }

  /**
   * Returns why a probe fails although Kafka is running. The generated probe prints the reason in
   * its output.
   */
  private Problem diagnoseFailingProbe(PodState pod, ContainerState container, Event probe) {
    Optional<String> copying = ReleasedMessage.CATCHING_UP.valueIn(probe.message());
    if ((copying.isPresent() || isProbeTimeout(probe)) && context.isFencedWhileRunning(pod)) {
      return new FencedBrokers(context).diagnose(pod).withEvidence(probe);
    }
    if (copying.isPresent()) {
      return new ProgressProblems(context).diagnoseCatchUp(pod.name(), copying.get());
    }
    // The probe can be ahead of the agent's report, or behind it.
    Optional<String> repairing = ReleasedMessage.REPAIRING.valueIn(probe.message());
    if (repairing.isPresent()) {
      return DamageMessages.underRepair(context, pod.name(), repairing.get());
    }
    Optional<Problem> lagging = new ErrorContext(context, pod, container.name(), probe.message())
        .explainWith(ProbeErrors.TABLE);
    if (lagging.isPresent()) {
      boolean isPastStartup =
          context.isOlderThan(container.runningSince(), PodState.PEER_CONNECT_MINUTES);
      return lagging
          .get()
          .withSeverity(isPastStartup ? Severity.WARNING : Severity.INFO)
          .withEvidence(probe);
    }
    if (isProbeTimeout(probe)) {
      return ProcessMessages.probeTimeout().withEvidence(probe);
    }
    Optional<String> silent = ReleasedMessage.NO_RESPONSE.valueIn(probe.message());
    return silent.isPresent()
        ? explainLogMessage(
                pod, container.name(), silent.get(), "New clients cannot connect: ", "logs ")
            .withSeverity(Severity.WARNING)
        : ProcessMessages.failingProbe(context).withEvidence(probe);
  }

  public static boolean isProbeTimeout(Event probe) {
    return PROBE_TIMEOUT.matcher(probe.message()).find()
        || ReleasedMessage.PROBE_QUERY_TIMEOUT.appearsIn(probe.message());
  }

  /**
   * Returns the log of the failed process: the previous log if the container has restarted, and
   * otherwise the current log. Falls back to the other log only if the kubelet has deleted that
   * log.
   */
  private FailureLog failureLog(PodState pod, ContainerState container) {
    FailureLog current = context.log(pod, container, false);
    FailureLog previous = container.lastTermination().isPresent()
        ? context.log(pod, container, true)
        : new FailureLog("");
    if (container.runningSince().isEmpty()) {
      return current.lastLine().isPresent() ? current : previous;
    }
    // The log of the running process counts only if that process is about to fail as well.
    return previous.lastLine().isEmpty() && current.findFatalError().isPresent()
        ? current
        : previous;
  }
}
