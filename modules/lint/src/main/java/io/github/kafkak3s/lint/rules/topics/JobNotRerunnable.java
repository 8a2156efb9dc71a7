package io.github.kafkak3s.lint.rules.topics;

import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.JobUpdates;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.shell.Command;
import java.util.List;
import java.util.Optional;

/** KK3111: reports a Job that cannot run again, or that completes even though a command failed. */
public final class JobNotRerunnable implements LintRule {

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    List<KafkaNode> nodes = bundle.nodes();
    boolean isKraft = !nodes.isEmpty() && nodes.stream().noneMatch(KafkaNode::usesZooKeeper);
    for (Workload workload : bundle.workloads()) {
      K8sObject job = workload.object();
      boolean isJob = job.hasKind("Job");
      if (isJob || job.hasKind("CronJob")) {
        List<JobScript> scripts = JobScript.findAllIn(workload);
        if (isKraft) {
          scripts.forEach(script -> checkAlwaysFailingCommands(script, reporter));
        }
        scripts.forEach(script -> script
            .findIgnoredFailure()
            .ifPresent(hidden -> reportIgnoredFailure(hidden, script, reporter)));
        if (isJob) {
          checkRetries(workload, scripts, reporter);
        }
        if (isJob && bundle.isGitOps() && !new JobUpdates(job).isRecreatedOnSync()) {
          checkTtl(job, reporter);
          checkJobNameHasHash(job, scripts, reporter);
        }
      }
    }
  }

  private static void checkAlwaysFailingCommands(JobScript script, Reporter reporter) {
    for (Command command : script.run().commands()) {
      Optional<TopicCommandValidator.Problem> error =
          TopicCommandValidator.findProblem(command, reporter.bundle().nodes());
      if (error.isPresent()) {
        reporter
            .at(command.location(), error.get().message())
            .consequence("kafka-topics always fails, and no topic is created")
            .help(error.get().help());
        return;
      }
    }
  }

  /**
   * Reports a command whose failure the Job's script ignores. If the script waits for Kafka or
   * fails without it, the risk is low, because the command then rarely fails. Otherwise the command
   * may run before Kafka is up and fail unnoticed.
   */
  private static void reportIgnoredFailure(
      JobScript.IgnoredFailure ignoredFailure, JobScript script, Reporter reporter) {
    boolean needsKafka = script.mayWaitInLoop() || script.failsWithoutKafka();
    Reporter.FindingBuilder report = reporter
        .at(
            ignoredFailure.location(),
            "the script ignores a failure of " + ignoredFailure.program() + ", because "
                + ignoredFailure.reason())
        .consequence(
            needsKafka
                ? "if only this command fails, the Job still completes"
                : "the Job is reported as complete even if nothing was created")
        .help(
            "add set -e to the script. If it runs commands in the background, wait for each one by its process id");
    if (script.mayWaitInLoop()) {
      report.severity(WARNING);
    } else if (needsKafka) {
      report.markLatent();
    }
  }

  private static void checkRetries(Workload workload, List<JobScript> scripts, Reporter reporter) {
    K8sObject job = workload.object();
    boolean isOnce = job.node().textAt("spec", "backoffLimit").equals("0")
        && workload.podSpec().textAt("restartPolicy").equals("Never");
    boolean asks = scripts.stream().anyMatch(JobScript::callsKafkaAdminTool);
    if (isOnce && asks && scripts.stream().noneMatch(JobScript::mayWaitInLoop)) {
      reporter
          .at(
              job,
              job.keyLocationOf("spec", "backoffLimit"),
              "%s is never retried (backoffLimit: 0), and its script does not wait for Kafka"
                  .formatted(job.quotedName()))
          .consequence(
              "the Job starts at the same time as the brokers, cannot connect to them, and stays Failed")
          .help("raise backoffLimit, or retry in the script until a broker responds");
    }
  }

  private static void checkTtl(K8sObject job, Reporter reporter) {
    // Exempt the generated restore Job. Running it again has no effect, and it needs a TTL because
    // its finished pod would otherwise keep a PVC in use.
    boolean isRestore =
        job.node().at("spec", "template", "metadata", "labels", "kafka-k3s/backup") != null;
    if (job.node().at("spec", "ttlSecondsAfterFinished") != null && !isRestore) {
      reporter
          .at(
              job,
              job.keyLocationOf("spec", "ttlSecondsAfterFinished"),
              job.quotedName()
                  + " has ttlSecondsAfterFinished, so Kubernetes deletes the finished Job although it is still in Git")
          .markLatent()
          .consequence(
              "the Argo CD application stays OutOfSync, or every GitOps sync creates and runs the Job again")
          .help("remove ttlSecondsAfterFinished, or make the Job an Argo CD hook");
    }
  }

  private static void checkJobNameHasHash(
      K8sObject job, List<JobScript> scripts, Reporter reporter) {
    boolean holdsWork = scripts.stream().anyMatch(JobScript::callsKafkaAdminTool);
    if (holdsWork && !new JobUpdates(job).hasHashedName()) {
      reporter
          .at(
              job,
              job.keyLocationOf("metadata", "name"),
              job.quotedName()
                  + " cannot be updated, because it has a fixed name and its commands are in the immutable pod template")
          .severity(WARNING)
          .consequence(
              "when you change a command or the image, the API server rejects the Job with \"field is immutable\", and the GitOps sync fails")
          .help(
              "append a hash of the Job's content to its name, so that each change creates a new Job. With Argo CD, you can make the Job a hook instead. With Flux, you can add the annotation "
                  + JobUpdates.FLUX_FORCE_ANNOTATION + ": enabled");
    }
  }
}
