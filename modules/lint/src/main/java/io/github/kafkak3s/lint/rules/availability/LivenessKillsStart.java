package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.Probe;
import io.github.kafkak3s.manifests.objects.ProgressProbe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** KK7001: reports a startup or liveness probe that kills a broker before it has started. */
public final class LivenessKillsStart implements TemplateRule {
  /**
   * The minimum time in seconds that a liveness probe should allow. It is enough for a broker to
   * restart after a crash on a small Kubernetes node. A large disk may require more time.
   */
  private static final long MIN_LIVENESS_SECONDS = 300;

  /**
   * The minimum time in seconds that any startup probe should allow. It is enough to start the JVM
   * and read the logs on half a CPU core.
   */
  private static final long MIN_STARTUP_SECONDS = 60;

  /** The assumed sequential read rate of a low-end disk. */
  private static final double DISK_READ_BYTES_PER_SECOND = 100e6;

  /** The minimum startup time that the help text recommends: 60 probes, 10 s apart. */
  private static final long RECOMMENDED_STARTUP_SECONDS = 590;

  /** Matches a command that only checks whether a process exists. */
  private static final String PROCESS_CHECK =
      "(?:\\S*sh -\\w*c )?(?:\\S*/)?(?:pgrep|pidof|ps) [^;&`$\\n]*+(?:&1)?\\s*";

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    Optional<Probe> written = Probe.of(node.container(), "startupProbe");
    Optional<Probe> early = written.filter(probe -> succeedsBeforeBrokerStarts(node, probe));
    Optional<Probe> startup = early.isEmpty() ? written : Optional.empty();
    Optional<Probe> first =
        startup.isPresent() ? startup : Probe.of(node.container(), "livenessProbe");
    if (first.isEmpty() || node.usesZooKeeper() || !probesBrokerListener(node, first.get())) {
      return;
    }
    Optional<Long> timeout =
        node.declaredConfig().longValue("initial.broker.registration.timeout.ms");
    long budget = first.get().secondsUntilFailureThreshold()
        + early.map(probe -> probe.numericField("initialDelaySeconds")).orElse(0);
    String help = probeSettingsHelp(
            first.get(), Math.max(timeout.orElse(0L) / 1000 + 1, estimateRecoverySeconds(node)))
        + (startup.isPresent() ? "" : new ProbePrerequisites(node, reporter.bundle()).help());
    Optional<ProgressProbe> progress = first.get().asProgressProbe();
    if (timeout.isPresent() && progress.isPresent() && reporter.bundle().nodes().size() > 1) {
      checkStallTime(node, first.get(), progress.get(), timeout.get() / 1000, reporter);
    }
    // Skip a single combined broker and controller, because it does not wait for other quorum
    // voters.
    if (timeout.isPresent()
        && early.isEmpty()
        && reporter.bundle().nodes().size() > 1
        && budget * 1000 < timeout.get()) {
      reporter
          .at(
              first.get().location(),
              "the %s probe kills a broker after %s s, but a starting broker may wait %s s for the quorum"
                  .formatted(
                      startup.isPresent() ? "startup" : "liveness", budget, timeout.get() / 1000))
          .markLatent()
          .consequence(
              "a broker opens its port only after the quorum has formed and its logs are recovered. If the probe kills the broker before then, the broker never finishes starting")
          .help(help)
          .causedBy("KK5001");
    } else if (timeout.isPresent() && logSurvivesRestart(node)) {
      checkRecoveryTime(node, first.get(), budget, help, reporter);
    }
  }

  /** Reports a probe that gives up while a broker waits for the quorum, which is not progress. */
  private static void checkStallTime(
      KafkaNode node, Probe probe, ProgressProbe progress, long waitSeconds, Reporter reporter) {
    if (progress.stallSeconds() < waitSeconds
        && Probe.of(node.container(), "livenessProbe").isPresent()) {
      reporter
          .at(
              probe.location(),
              "the startup probe gives up after %s s without progress, but a starting broker may wait %s s for the quorum"
                  .formatted(progress.stallSeconds(), waitSeconds))
          .severity(Severity.WARNING)
          .consequence("the liveness probe then restarts a broker that is only waiting")
          .help("set the last argument of the startupProbe's command to \"%s\" or more"
              .formatted(waitSeconds));
    }
  }

  /**
   * Reports a probe that allows too little time for log recovery. After a crash, a broker rereads
   * its unflushed records, which in the worst case fill all of its active segments.
   */
  private static void checkRecoveryTime(
      KafkaNode node, Probe probe, long budget, String help, Reporter reporter) {
    boolean isLiveness = probe.field().equals("livenessProbe");
    long needed = Math.max(
        isLiveness ? MIN_LIVENESS_SECONDS : MIN_STARTUP_SECONDS, estimateRecoverySeconds(node));
    if (budget >= needed) {
      return;
    }
    reporter
        .at(
            probe.location(),
            "the %s kills a broker that has not opened its port after %s s%s"
                .formatted(
                    probe.field(),
                    budget,
                    isLiveness
                        ? ", and there is no startup probe on that port"
                        : ", but log recovery can take "
                            + (needed <= 60 ? "a minute" : (needed + 59) / 60 + " minutes")))
        .consequence(
            "after a crash, a broker recovers its logs before it opens its port. If the probe kills the broker during recovery, the broker never finishes starting")
        .help(help);
  }

  /**
   * Returns whether Kafka's log directories survive a container restart. This includes an emptyDir,
   * because the kubelet restarts only the container and keeps the pod's volumes.
   */
  private static boolean logSurvivesRestart(KafkaNode node) {
    return node.hasPersistentLogDirectory()
        || node.logDirectories().stream()
            .anyMatch(each -> each.kind() == LogDirectory.Kind.EMPTY_DIR);
  }

  /** Returns help text with the probe settings that allow at least the given startup time. */
  private static String probeSettingsHelp(Probe probe, long seconds) {
    boolean isStartup = probe.field().equals("startupProbe");
    long period = isStartup ? Math.max(1, probe.numericField("periodSeconds")) : 10;
    long threshold = (Math.max(RECOMMENDED_STARTUP_SECONDS, seconds) + period - 1) / period + 1;
    return isStartup
        ? "set failureThreshold: %s in the startupProbe".formatted(threshold)
        : "use a startupProbe on the same port with periodSeconds 10 and failureThreshold "
            + threshold;
  }

  /**
   * Estimates how many seconds it takes to read the active segments of a full disk. Returns 0 if
   * partitions have no size limit or the disk size is unknown.
   */
  private static long estimateRecoverySeconds(KafkaNode node) {
    long retention = node.declaredConfig().longValue("log.retention.bytes").orElse(-1L);
    long segment = node.declaredConfig().longValue("log.segment.bytes").orElse(0L);
    long longest = 0;
    for (LogDirectory directory : node.logDirectories()) {
      if (retention > 0 && segment > 0 && directory.size().isPresent()) {
        double bytes = directory.size().get().mebibytes() * (double) (1 << 20);
        double active = bytes / ((double) retention + segment) * segment;
        longest = Math.max(longest, (long) (active / DISK_READ_BYTES_PER_SECOND));
      }
    }
    return longest;
  }

  /**
   * Returns whether a probe succeeds before the broker is up, because it checks only the process or
   * the controller port. Kafka starts its controller before its broker
   * ({@code KafkaRaftServer.startup}).
   */
  private static boolean succeedsBeforeBrokerStarts(KafkaNode node, Probe probe) {
    return probedListeners(node, probe).isEmpty()
        ? ProbedAddress.effectiveCommand(node, probe).matches(PROCESS_CHECK)
        : !probesBrokerListener(node, probe);
  }

  private static boolean probesBrokerListener(KafkaNode node, Probe probe) {
    return probedListeners(node, probe).stream().anyMatch(listener -> !listener.isController());
  }

  private static List<NodeListener> probedListeners(KafkaNode node, Probe probe) {
    List<Integer> ports = new ArrayList<>();
    probe.port(node.container()).ifPresent(ports::add);
    ProbedAddress.findAll(node, probe).forEach(asked -> ports.add(asked.port()));
    return ports.stream().flatMap(port -> node.listenerAt(port).stream()).toList();
  }
}
