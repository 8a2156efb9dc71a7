package io.github.kafkak3s.e2e;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.faults.checker.Checker;
import io.github.kafkak3s.faults.checker.Timeline;
import io.github.kafkak3s.faults.checker.Violation;
import io.github.kafkak3s.faults.history.Event.Acknowledged;
import io.github.kafkak3s.faults.history.Event.ReplicasDeclared;
import io.github.kafkak3s.faults.history.History;
import io.github.kafkak3s.faults.history.HistoryFile;
import io.github.kafkak3s.faults.schedule.Action;
import io.github.kafkak3s.faults.schedule.Fault;
import io.github.kafkak3s.faults.schedule.Schedule;
import io.github.kafkak3s.faults.schedule.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs one schedule under the workload, checks its history, and writes the results to
 * target/faults.
 */
final class ScheduleRun {
  private final FaultSite site;
  private final Schedule schedule;
  private final Path directory;
  private final HistoryFile history;
  private final WorkloadPod workload;
  private final FaultInjector injector;
  private final ContainerLogs logs;

  ScheduleRun(FaultSite site, Schedule schedule) {
    this.site = site;
    this.schedule = schedule;
    this.directory = Path.of("target", "faults", schedule.name()).toAbsolutePath();
    this.history = new HistoryFile(directory);
    this.workload = new WorkloadPod(site, directory, site.nextTopicPrefix(), schedule.topics());
    this.injector = new FaultInjector(site, history, workload.prefix());
    this.logs = new ContainerLogs(site.lab(), site.namespace().name());
  }

  void runAndCheck() throws IOException {
    CaseFiles.replaceContents(directory, Map.of("schedule.txt", schedule.text()));
    Optional<Throwable> failedStep = Optional.empty();
    try {
      runSteps();
    } catch (AssertionError | RuntimeException e) {
      failedStep = Optional.of(e);
    }
    try {
      logs.copyTo(directory.resolve("logs"));
      new ContainerLogs(site.lab(), site.clientNamespace().name())
          .copyTo(directory.resolve("logs"));
      injector.repair(Lab.ALL_NODES, EnumSet.allOf(Fault.class));
      judge(history.read(), failedStep);
    } catch (AssertionError e) {
      site.retire();
      throw e;
    }
    workload.delete();
    new LoadPod(site, directory).delete();
    if (hasStep(Action.LOAD) || hasStep(Action.START_LOAD)) {
      // The loaded records would change the disk usage and the advice in the next schedule.
      site.retire();
    }
  }

  private boolean hasStep(Action action) {
    return schedule.steps().stream().anyMatch(step -> step.verb() == action);
  }

  /** Runs the steps, up to the first verification that finds a violation. */
  private void runSteps() throws IOException {
    if (hasStep(Action.CRICTL_CHECK)) {
      site.lab().run("addon crictl");
    }
    site.lab().setServerCount(1);
    site.cluster().awaitRolloutWithoutJobs();
    StepRunner runner = new StepRunner(site, workload, injector, history);
    List<KafkaProcess> kafkaNodes = site.kafkaOn(Lab.ALL_NODES);
    long brokers = kafkaNodes.stream().filter(kafka -> kafka.hasRole("broker")).count();
    history.append(new ReplicasDeclared(System.currentTimeMillis(), (int) Math.min(3, brokers)));
    workload.start(!schedule.hasDefaultClients());
    runner.run(Step.parse("await-writes"));
    injector.markRecovered();
    long start = history.read().start();
    RestartWatcher restarts = new RestartWatcher(logs, history);
    DowntimeWatcher downtimes = new DowntimeWatcher(site, kafkaNodes, history);
    EvictionWatcher evictions = new EvictionWatcher(site.lab(), history);
    try (PeriodicTask restartPolling = new PeriodicTask(restarts::poll);
        PeriodicTask evictionPolling = new PeriodicTask(evictions::poll);
        PeriodicTask downtimePolling = new PeriodicTask(downtimes::poll)) {
      for (Step step : schedule.steps()) {
        Step resolved = runner.resolve(step);
        System.out.println(schedule.name() + " at " + (System.currentTimeMillis() - start) / 1000
            + " s: " + resolved.text());
        runner.run(resolved);
        restartPolling.assertRunning();
        evictionPolling.assertRunning();
        downtimePolling.assertRunning();
        if (step.verb() == Action.VERIFY && !Checker.check(history.read()).isEmpty()) {
          return;
        }
      }
    }
  }

  private void judge(History result, Optional<Throwable> failedStep) throws IOException {
    List<Violation> violations = Checker.check(result);
    Timeline timeline = new Timeline(result);
    Files.writeString(directory.resolve("timeline.svg"), timeline.toSvg(violations));
    Files.write(
        directory.resolve("violations.txt"),
        violations.stream().map(each -> each.describe(result)).toList());
    String summary = "Schedule %s: %s s, %s acknowledged records, %s violations%s\n%s"
        .formatted(
            schedule.name(),
            (result.end() - result.start()) / 1000,
            result.all(Acknowledged.class).size(),
            violations.size(),
            failedStep.isPresent() ? ", and a step failed" : "",
            timeline.describePauses());
    Files.writeString(directory.resolve("summary.txt"), summary);
    System.out.print(summary);

    List<String> problems = new ArrayList<>();
    schedule.unexpected(violations).stream()
        .findFirst()
        .ifPresent(first -> problems.add("First unexpected violation: " + first.describe(result)));
    failedStep.ifPresent(error -> problems.add("A step failed: " + error));
    schedule
        .missing(violations)
        .forEach(expected -> problems.add("An expected violation did not occur: " + expected));
    if (!problems.isEmpty()) {
      String reasons = String.join("\n", problems);
      System.out.println(reasons);
      throw new AssertionError(
          "Schedule %s failed. The results are in %s\n%s\n\n%s"
              .formatted(schedule.name(), directory, reasons, schedule.text()),
          failedStep.orElse(null));
    }
  }
}
