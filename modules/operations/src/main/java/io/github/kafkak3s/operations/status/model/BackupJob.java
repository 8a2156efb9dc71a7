package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.status.model.ContainerState.Termination;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A committed Job or CronJob that runs {@code backup.jar}, with the report of its last run. A
 * command that mounts a broker's volume leaves the report there, because its pod is deleted soon.
 * The other commands leave it in their pod's termination message.
 *
 * @param command {@code backup}, {@code restore}, {@code recover}, {@code check}, {@code prune} or
 *     {@code verify}
 * @param broker the pod whose volumes the command mounts, or an empty string
 * @param pods the live pods, including those of Jobs that were started by hand
 */
public record BackupJob(
    K8sObject object,
    String command,
    String broker,
    List<PodState> pods,
    CompletableFuture<BackupReport> reportQuery) {
  public static final String LABEL = "kafka-k3s/backup";

  private static final int NORMAL_START_MINUTES = 10;

  /** Finds the jobs in the committed manifests, and starts fetching their reports. */
  public static List<BackupJob> findAll(StatusContext context) {
    return context.committed().bundle().workloads().stream()
        .filter(workload -> workload.podLabels(0).containsKey(LABEL))
        .map(workload -> of(workload, context))
        .toList();
  }

  /**
   * Creates a job from a workload's container arguments: the command, the settings, the broker's
   * pod name and the broker's disks.
   */
  private static BackupJob of(Workload workload, StatusContext context) {
    String command = argument(workload.podSpec(), 0);
    String broker = argument(workload.podSpec(), 2);
    List<PodState> pods =
        context.live().pods().stream().filter(pod -> isRunOf(workload, pod)).toList();
    String file = argument(workload.podSpec(), 3).split("=", 2)[0] + "/kafka-k3s-backup/"
        + (command.equals("backup") ? "backup" : "restore") + ".report";
    CompletableFuture<BackupReport> report = broker.isEmpty()
        ? CompletableFuture.completedFuture(lastTerminationReport(pods))
        : context.details().backupReport(broker, file);
    return new BackupJob(workload.object(), command, broker, pods, report);
  }

  private static boolean isRunOf(Workload workload, PodState pod) {
    if (workload.object().hasKind("Job")) {
      return pod.isOwnedBy(workload.object());
    }
    YamlNode spec = pod.object().node().at("spec");
    return spec != null
        && Stream.of(LABEL, KafkaCluster.CLUSTER_NAME_LABEL)
            .allMatch(label -> workload
                .podLabels(0)
                .getOrDefault(label, "")
                .equals(pod.object().labels().get(label)))
        && Stream.of(0, 2).allMatch(i -> argument(spec, i).equals(argument(workload.podSpec(), i)));
  }

  private static String argument(YamlNode podSpec, int index) {
    return podSpec.textAt("containers", "0", "args", Integer.toString(index));
  }

  private static BackupReport lastTerminationReport(List<PodState> pods) {
    return pods.stream()
        .flatMap(pod -> pod.containers().stream())
        .filter(container -> !container.isInit())
        .flatMap(each -> each.currentTermination().or(each::lastTermination).stream())
        .max(Comparator.comparing(end -> end.finishedAt().orElse(Instant.MIN)))
        .map(BackupJob::toReport)
        .orElse(BackupReport.NONE);
  }

  private static BackupReport toReport(Termination end) {
    BackupReport report = BackupReport.parse(end.message());
    if (report.hasFailed() || report.hasSucceeded() || !end.isFailure()) {
      return report;
    }
    // The process was killed or is of an earlier release, so the message is the end of its log.
    return new BackupReport(Map.of(
        "state",
        "failed",
        "message",
        "the container exited with code %s%s\n%s"
            .formatted(
                end.exitCode(),
                end.reason().isEmpty() ? "" : " (" + end.reason() + ")",
                end.message()),
        "time",
        end.finishedAt().map(Instant::toString).orElse("")));
  }

  public String name() {
    return object.name();
  }

  /** Returns the report of the last run; without fields if there is none or the broker is down. */
  public BackupReport report() {
    return reportQuery.join();
  }

  /** Returns the command that starts a run of this CronJob now. */
  public String startCommand(StatusContext context) {
    // Finished Jobs without a volume are kept, so the name must differ from earlier manual runs.
    String suffix = broker.isEmpty() ? Long.toString(context.time().getEpochSecond(), 36) : "now";
    return context.kubectlCommand(
        "create job --from=cronjob/%1$s %1$s-%2$s".formatted(name(), suffix));
  }

  /** Returns the command that runs this Job again. Argo CD and Flux recreate a deleted Job. */
  public String rerunCommand(StatusContext context) {
    String delete = context.kubectlCommand("delete job --ignore-not-found " + name());
    return context.gitOpsOwner().isPresent() ? delete : delete + "; " + context.applyCommand();
  }

  /** Returns why a pod of this job cannot start, such as a missing Secret or image. */
  public List<String> podStartErrors(StatusContext context) {
    return startErrorsByJob(context).values().stream().flatMap(List::stream).toList();
  }

  /**
   * Returns the help for runs of a CronJob that cannot start, or an empty string. A Job keeps its
   * pod template, so a commit does not repair it.
   */
  public String stuckRunAdvice(StatusContext context) {
    Set<String> jobs = startErrorsByJob(context).keySet();
    if (jobs.isEmpty()) {
      return "";
    }
    return "a Job that cannot start keeps its old settings, and blocks later runs. If it is"
        + " still stuck after the fix, run "
        + context.kubectlCommand("delete job " + String.join(" ", jobs));
  }

  private Map<String, List<String>> startErrorsByJob(StatusContext context) {
    Map<String, List<String>> errors = new TreeMap<>();
    for (PodState pod : pods) {
      if (pod.phase().equals("Pending") && !pod.isTerminating()) {
        errors.put(
            pod.object().node().textAt("metadata", "ownerReferences", "0", "name"),
            startErrorsOf(pod, context));
      }
    }
    LiveObjects live = context.live();
    live.ofKind("Job").stream()
        .filter(job -> job.name().equals(name()) || job.name().startsWith(name() + "-"))
        .filter(job -> live.podsOf(job).isEmpty() && !PodState.isConditionTrue(job, "Complete"))
        .forEach(job -> live.findLatestEvent(job, "FailedCreate")
            .ifPresent(event -> errors.put(job.name(), List.of(event.message()))));
    errors.values().removeIf(List::isEmpty);
    return errors;
  }

  private static List<String> startErrorsOf(PodState pod, StatusContext context) {
    List<String> errors = Stream.concat(
            pod.containers().stream().map(ContainerState::waitingMessage),
            context
                .live()
                .findLatestEvent(
                    pod.object(), "FailedScheduling", "FailedMount", "FailedAttachVolume")
                .stream()
                .map(Event::message))
        .filter(message -> !message.isBlank())
        .toList();
    // Events expire after an hour, and a mount that hangs has none.
    Optional<Instant> created =
        Timestamps.parseField(pod.object(), "metadata", "creationTimestamp");
    if (errors.isEmpty() && context.isOlderThan(created, NORMAL_START_MINUTES)) {
      return List.of("pod " + pod.name() + " has been Pending since " + Timestamps.format(created));
    }
    return errors;
  }
}
