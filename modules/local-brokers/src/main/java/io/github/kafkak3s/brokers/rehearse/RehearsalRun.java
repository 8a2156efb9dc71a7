package io.github.kafkak3s.brokers.rehearse;

import static io.github.kafkak3s.lint.report.NumberFormat.formatSeconds;

import io.github.kafkak3s.brokers.local.LocalChange;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.PodHandle;
import io.github.kafkak3s.brokers.local.Provisioner;
import io.github.kafkak3s.brokers.rehearse.StepResult.Outcome;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the steps of a rehearsal. */
public final class RehearsalRun {
  private static final String CLIENT_MAIN_CLASS =
      "io.github.kafkak3s.brokers.local.child.RehearsalClient";
  private static final String CLIENT_HEAP = "96m";

  private final RehearsalContext context;
  private final AvailabilityPredictor model;
  private final Guarantees guarantees;
  private final DiskLossSimulator disks;
  private final RehearsalSettings settings;
  private final ProvisioningStep.ProvisionerLauncher provisioner;
  private final List<StepResult> results = new ArrayList<>();

  RehearsalRun(
      RehearsalContext context,
      AvailabilityPredictor model,
      Guarantees guarantees,
      RehearsalSettings settings,
      ProvisioningStep.ProvisionerLauncher provisioner) {
    this.context = context;
    this.model = model;
    this.guarantees = guarantees;
    this.disks =
        new DiskLossSimulator(context, model, guarantees, settings.steps().contains(Step.VERIFY));
    this.settings = settings;
    this.provisioner = provisioner;
  }

  /**
   * Runs a rehearsal. The pods must be down at the start, and are not stopped afterwards.
   *
   * @throws LocalException if the rehearsal could not run at all; broker failures are reported in
   *     the result instead
   */
  public static Rehearsal run(
      ManifestModel bundle,
      KafkaCluster cluster,
      LocalCluster local,
      RehearsalSettings settings,
      ProgressListener progress)
      throws LocalException, InterruptedException {
    RehearsalClock clock = RehearsalClock.system();
    long zero = System.currentTimeMillis();
    List<PodHandle> pods = List.<PodHandle>copyOf(local.pods());
    RecordLedger ledger = new RecordLedger();
    TimelineRecorder recorder = new TimelineRecorder(
        pods.stream().map(PodHandle::name).toList(),
        id -> pods.stream()
            .filter(pod -> pod.id() == id)
            .map(PodHandle::name)
            .findFirst()
            .orElse("node " + id));
    List<String> arguments = List.of(
        local.writeClientProperties(local.preferredClientListener()).toString(),
        Long.toString(zero));
    Path log = local.pods().get(0).log().resolveSibling("drill-clients.log");
    try (ClientProcess client = new ClientProcess(
        local.startChild(CLIENT_MAIN_CLASS, CLIENT_HEAP, arguments, log),
        log,
        new ClientEventParser(ledger, recorder))) {
      RehearsalContext context = new RehearsalContext(
          cluster, pods, client, ledger, recorder, clock, settings.limit().toMillis(), progress);
      context.refusedClients().addAll(local.refusedClients());
      Optional<Proof> proof = Proof.of(bundle).stream()
          .filter(each -> each.cluster().equals(cluster.name()))
          .findFirst();
      RehearsalRun run = new RehearsalRun(
          context,
          new AvailabilityPredictor(proof, cluster),
          Guarantees.testableAmong(bundle.context().guarantees()),
          settings,
          () -> Provisioner.start(bundle, local));
      run.run();
      return run.buildResult(local.localChanges(), local.untestedParts());
    }
  }

  void run() throws LocalException, InterruptedException {
    for (Step step : Step.values()) {
      if (settings.steps().contains(step)) {
        StepResult result = runOrSkipStep(step, context.now());
        results.add(result);
        boolean isTried = result.outcome() != Outcome.SKIPPED;
        context.progress().onProgress(step.label() + ": " + result.summary(), isTried);
      }
    }
  }

  private StepResult runOrSkipStep(Step step, long from)
      throws LocalException, InterruptedException {
    if (from > settings.limit().toMillis()) {
      // Mark only one step as unfinished, and all later steps as skipped, so that the timeout is
      // reported once.
      boolean isFirst = results.stream().noneMatch(each -> each.outcome() == Outcome.UNFINISHED);
      Outcome outcome = isFirst ? Outcome.UNFINISHED : Outcome.SKIPPED;
      return new StepResult(
          step, from, from, outcome, "not tried, because the time limit was reached", List.of());
    }
    Optional<String> obstacle = skipReason(step);
    return obstacle.isPresent()
        ? new StepResult(step, from, from, Outcome.SKIPPED, obstacle.get(), List.of())
        : runStep(step, from);
  }

  private StepResult runStep(Step step, long from) throws LocalException, InterruptedException {
    context.recorder().recordAction(step.label(), from);
    try {
      StepRunner.Result result = actionsFor(step).run();
      List<String> problems = context.recorder().takeClientErrors();
      List<String> details = new ArrayList<>(result.details());
      details.addAll(problems);
      Outcome outcome = result.hasPassed() && problems.isEmpty() ? Outcome.PASSED : Outcome.FAILED;
      return new StepResult(step, from, context.now(), outcome, result.summary(), details);
    } catch (RehearsalTimeoutException e) {
      return new StepResult(
          step,
          from,
          context.now(),
          Outcome.UNFINISHED,
          "not finished within the time limit of "
              + formatSeconds(settings.limit().toMillis()),
          context.supervisor().areReady(context.pods())
              ? List.of()
              : List.of(context.describeHealthProblems()));
    }
  }

  private StepRunner actionsFor(Step step) {
    return switch (step) {
      case FORM -> new ClusterStart(context);
      case TOPICS -> new ProvisioningStep(context, provisioner, new TopicSetup(context));
      case ROLL -> new RollingRestart(context, model, disks);
      case KILL -> {
        List<String> next = settings.steps().contains(Step.LIMITS)
            ? failureSets(true).stream().findFirst().orElse(List.of())
            : List.of();
        yield createFailureStep(step, FailureSets.singlePodSets(context, next), next);
      }
      case LIMITS ->
        createFailureStep(step, failureSets(settings.steps().contains(Step.KILL)), List.of());
      case DISKS -> new DiskLossStep(context, model, guarantees);
      case VERIFY ->
        new RecordVerificationStep(context, disks, settings.steps().contains(Step.DISKS));
    };
  }

  private List<List<String>> failureSets(boolean omitSinglePods) {
    return FailureSets.choose(
        context, model, guarantees.declaredGuarantees(), disks.plannedPodSets(), omitSinglePods);
  }

  private StepRunner createFailureStep(Step step, List<List<String>> sets, List<String> next) {
    return new PodKillStep(context, step, model, guarantees, disks, sets, next);
  }

  private Optional<String> skipReason(Step step) {
    if (step != Step.FORM && results.get(0).outcome() == Outcome.FAILED) {
      return Optional.of("not tried, because the cluster did not form");
    }
    boolean needsTraffic = step != Step.FORM && step != Step.TOPICS;
    if (needsTraffic && context.ledger().partitionCount() == 0) {
      return Optional.of("not tried, because no records could be written");
    }
    if (step == Step.DISKS && model.majorityOfVoters().isEmpty()) {
      return Optional.of("not tried, because the voters of the controller quorum are not known");
    }
    // Not every pod has to be ready, because pods that were killed on purpose may stay down for the
    // next failure scenario.
    List<PodHandle> needed = switch (step) {
      case ROLL, KILL, DISKS -> context.pods();
      case LIMITS -> context.supervisor().podsThatShouldRun();
      case FORM, TOPICS, VERIFY -> List.of();
    };
    return context.supervisor().areReady(needed)
        ? Optional.empty()
        : Optional.of("not tried, because " + context.describeHealthProblems());
  }

  Rehearsal buildResult(List<LocalChange> replacements, List<String> untestedParts) {
    KafkaCluster cluster = context.cluster();
    List<LocalChange> allReplacements = new ArrayList<>(replacements);
    allReplacements.addAll(context.localChanges());
    List<String> allLeftOut = new ArrayList<>(untestedParts);
    allLeftOut.addAll(context.untestedParts());
    allLeftOut.addAll(guarantees.untestedGuarantees(model));
    allLeftOut.addAll(disks.untestedGuarantees());
    if (cluster.oldestRelease().isAtLeast(Threshold.SHARE_GROUPS)) {
      allLeftOut.add("share groups, apart from the replication of their state topic");
    }
    return new Rehearsal(
        cluster.workloads().get(0).object().file(),
        cluster.name(),
        cluster.oldestRelease().version(),
        context.pods().stream().map(RehearsalRun::toPodInfo).toList(),
        results,
        context.predictions(),
        context.ledger().trafficStatistics(context.now()),
        context.recorder().timeline(context.ledger().latencies()),
        allReplacements,
        allLeftOut);
  }

  private static Rehearsal.PodInfo toPodInfo(PodHandle pod) {
    KafkaNode node = pod.node();
    return new Rehearsal.PodInfo(
        pod.name(),
        pod.id(),
        node.roles().stream().map(Role::configValue).sorted().toList(),
        node.workload().object().kind() + "/" + node.workload().object().name());
  }
}
