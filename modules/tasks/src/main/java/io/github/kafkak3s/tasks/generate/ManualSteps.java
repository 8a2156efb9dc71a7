package io.github.kafkak3s.tasks.generate;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Security;
import io.github.kafkak3s.compiler.plan.Change;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Plan;
import io.github.kafkak3s.compiler.plan.ProgramChanges;
import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.compiler.transition.BundleChanges;
import io.github.kafkak3s.compiler.transition.ManualStep;
import io.github.kafkak3s.compiler.upgrade.UpgradeSteps;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.secrets.LocalSecrets;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the manual steps of a plan, with commands that work in this module. */
record ManualSteps(Project project, Compilation compilation, BundleChanges changes) {
  private static final String FETCH_SECRETS =
      "if the cluster is already running, first fetch its Secrets, because the new Secrets must"
          + " match them";
  private static final String PRUNE =
      "if you deploy with kubectl apply, wait for the rollout, and then delete the removed objects."
          + " Argo CD and Flux delete them for you";
  private static final String ADD_ADMISSION_POLICY =
      "set validatingAdmissionPolicy: true. The cluster has no admission policy, so kubectl delete"
          + " -k or deleting the namespace would destroy all records without confirmation"
          + " (docs/protection.md)";
  private static final String DISABLE_BOOTSTRAP =
      "once the cluster is running, set bootstrap: false. Otherwise, if all controllers lose their"
          + " disks, they form a new, empty cluster. The surviving brokers then abandon their records"
          + " (docs/running.md#disable-bootstrapping)";
  private static final String UNGUARDED_BOOTSTRAP =
      ". Without the agent, controllers that lose their disks could otherwise form a new cluster, which erases all topics";

  private static final String RESTART_AFTER_RENEWAL =
      "restart the Kafka pods after each renewal of a certificate, or let the restarter do it"
          + " (docs/security.md#certificate-renewal). Kafka otherwise keeps the old certificate until it expires";
  private static final String RESTORE_NEEDS_BOOTSTRAP =
      ". In exchange, whenLost: restore then waits for a commit that removes bootstrap: false";

  /** Returns the steps for the planned changes of one bundle. */
  List<Plan.Step> of(String directory, List<Change> planned) {
    List<Plan.Step> steps = new ArrayList<>();
    for (ManualStep each : changes.steps().getOrDefault(directory, List.of())) {
      if (each.needsExistingSecrets()) {
        fetchSecretsCommand(directory)
            .ifPresent(command ->
                steps.add(new Plan.Step(FETCH_SECRETS, Optional.of(command), Severity.WARNING)));
      }
      steps.add(toPlanStep(each));
    }
    steps.addAll(upgradeSteps(directory, planned));
    String deleteCommand = changes.deleteCommands().get(directory);
    if (deleteCommand != null) {
      steps.add(new Plan.Step(PRUNE, Optional.of(deleteCommand), Severity.INFO));
    }
    if (planned.stream().anyMatch(change -> change.section() == Section.CLUSTER)) {
      steps.addAll(protectionSteps(directory));
    }
    if (!planned.isEmpty() && compilation.clusters().containsKey(directory)) {
      unguardedBootstrapStep(directory).ifPresent(steps::add);
    }
    if (changes.newClusterDirectories().contains(directory)) {
      steps.addAll(
          UnmodifiedKafkaSteps.of(compilation.clusters().get(directory), project.module()));
    }
    return steps;
  }

  private List<Plan.Step> upgradeSteps(String directory, List<Change> planned) {
    UpgradeSteps upgrade = new UpgradeSteps(
        compilation.clusters().get(directory), compilation.versions().get(directory));
    return ProgramChanges.upgradesIn(planned).entrySet().stream()
        .flatMap(former -> upgrade.from(former.getKey(), former.getValue()).stream())
        .map(text ->
            new Plan.Step(project.module().qualifyCommands(text), Optional.empty(), Severity.INFO))
        .toList();
  }

  private Plan.Step toPlanStep(ManualStep manual) {
    BuildModule module = project.module();
    String instruction = module.qualifyCommands(manual.instruction());
    Optional<String> command =
        Optional.of(manual.command()).filter(text -> !text.isEmpty()).map(module::qualifyCommands);
    if (manual.rule().severity() == Severity.INFO) {
      return new Plan.Step(instruction, command, Severity.INFO);
    }
    String explain = module.explainRuleCommand(manual.rule().id());
    return new Plan.Step(instruction, Optional.of(command.orElse(explain)), Severity.WARNING);
  }

  /** Returns reminders of the safeguards that are turned off. */
  private List<Plan.Step> protectionSteps(String directory) {
    KafkaSpec spec = compilation.files().get(directory).spec();
    List<Plan.Step> steps = new ArrayList<>();
    if (changes.newClusterDirectories().contains(directory)
        && !spec.get(KafkaSpec.ADMISSION_POLICY).isExplicit()) {
      steps.add(new Plan.Step(ADD_ADMISSION_POLICY, Optional.empty(), Severity.INFO));
    }
    Cluster cluster = compilation.clusters().get(directory);
    if (spec.value(KafkaSpec.BOOTSTRAP)
        && !cluster.needsAgentToStayBootstrapping()
        && hasBrokerOnlyPool(spec)) {
      String caveat = restoresAutomatically(spec) ? RESTORE_NEEDS_BOOTSTRAP : "";
      steps.add(new Plan.Step(DISABLE_BOOTSTRAP + caveat, Optional.empty(), Severity.WARNING));
    }
    if (needsManualRestartAfterRenewal(cluster)) {
      steps.add(new Plan.Step(RESTART_AFTER_RENEWAL, Optional.empty(), Severity.WARNING));
    }
    return steps;
  }

  /**
   * Returns the reminder that accompanies every change, for as long as lost disks can erase the
   * cluster.
   */
  private Optional<Plan.Step> unguardedBootstrapStep(String directory) {
    Cluster cluster = compilation.clusters().get(directory);
    if (!cluster.spec().value(KafkaSpec.BOOTSTRAP) || !cluster.needsAgentToStayBootstrapping()) {
      return Optional.empty();
    }
    return Optional.of(
        changes.newClusterDirectories().contains(directory)
            ? new Plan.Step(
                "once the cluster is running, set bootstrap: false" + UNGUARDED_BOOTSTRAP,
                Optional.empty(),
                Severity.INFO)
            : new Plan.Step(
                "if the cluster is already running, set bootstrap: false in this commit"
                    + UNGUARDED_BOOTSTRAP,
                Optional.empty(),
                Severity.WARNING));
  }

  /** Leaves out the certificates that last ten years, which routine restarts replace in time. */
  private static boolean needsManualRestartAfterRenewal(Cluster cluster) {
    boolean mayBeShortLived = cluster
            .security()
            .flatMap(Security::issuer)
            .flatMap(Security.Issuer::duration)
            .isPresent()
        || cluster.hasListenerCertificate();
    return mayBeShortLived && !cluster.reloadsCertificates() && !cluster.restartsAfterRenewal();
  }

  private static boolean restoresAutomatically(KafkaSpec spec) {
    return spec.optionalValue(KafkaSpec.BACKUP)
        .filter(backup -> backup.value(BackupSpec.WHEN_LOST) == BackupSpec.WhenLost.RESTORE)
        .isPresent();
  }

  /**
   * Returns the command that fetches the Secrets of the running cluster, or empty if a local copy
   * of the Secrets already exists.
   */
  private Optional<String> fetchSecretsCommand(String directory) {
    File named = project.module().secretsDirectory();
    return compilation.bundles().stream()
        .filter(bundle -> bundle.directory().equals(directory))
        .flatMap(bundle -> LocalSecrets.of(project, compilation, bundle, named).stream())
        .filter(files -> files.directory(false).isEmpty())
        .map(LocalSecrets::createDirectoryAndGetFetchCommand)
        .findFirst();
  }

  /**
   * Returns whether any node pool has brokers without the controller role. The records in such a
   * pool survive the loss of all controllers.
   */
  private static boolean hasBrokerOnlyPool(KafkaSpec spec) {
    return spec.value(KafkaSpec.NODE_POOLS).values().stream()
        .flatMap(pool -> pool.value().optionalValue(PoolSpec.ROLES).stream())
        .anyMatch(roles -> !Located.withoutLocations(roles).contains(Role.CONTROLLER));
  }
}
