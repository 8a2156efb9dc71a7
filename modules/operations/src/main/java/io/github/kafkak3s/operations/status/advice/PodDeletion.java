package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.ControllerPods;
import io.github.kafkak3s.operations.status.model.GitOpsOwner;
import io.github.kafkak3s.operations.status.model.LogLoading;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.Restarter;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Decides whether a Kafka pod can be deleted safely. Every help message that deletes or restarts
 * pods comes from this class, and contains either the command or the reason to wait.
 */
public record PodDeletion(StatusContext context) {
  /** How long a pod that is neither failing nor serving is assumed to be starting normally. */
  private static final int NORMAL_STARTUP_MINUTES = 5;

  private static final String RENEWED = "the Secret already has a renewed certificate";

  /**
   * Returns the command that deletes the first pod that can be deleted safely, or the reason why no
   * pod can be.
   */
  public String safeDeletionAdvice(List<PodState> pods) {
    List<PodState> left = pods.stream().filter(pod -> !pod.isTerminating()).toList();
    if (left.isEmpty()) {
      return "wait until the pod has been replaced, and run the status goal again";
    }
    return left.stream()
        .filter(pod -> deletionImpact(pod).isEmpty())
        .findFirst()
        .map(pod -> Help.lines(
            downtimeWarning(pod),
            "delete the pod so that Kubernetes recreates it: " + deletePodsCommand(List.of(pod))))
        .orElseGet(() -> waitAdvice(left.get(0), deletionImpact(left.get(0)).orElseThrow()));
  }

  /**
   * Returns the commands that replace a pod's disk with an empty disk, or the reason why its data
   * is still needed.
   */
  public String diskReplacementAdvice(PodState pod) {
    Optional<String> obstacle = new DiskDeletion(context).findObstacleToDeletion(pod);
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    if (!context.committed().declaredVolumesOf(pod.name()).isEmpty()) {
      return "a declared volume keeps its directory when its PVC is deleted. To give the pod an"
          + " empty one, follow docs/replace-a-disk.md, \"Replace a declared volume\"";
    }
    List<String> claims = context
        .pvcsOf(pod)
        .filter(claim -> !PodState.isBeingDeleted(claim))
        .map(K8sObject::name)
        .toList();
    String first = claims.isEmpty()
        ? ""
        : samePvcCondition(claims.get(0)) + deletePvcsCommand(claims) + " --wait=false && ";
    return deletionImpact(pod)
        .map(loss -> waitAdvice(pod, loss))
        .orElse(Help.lines(
            new ReplicaRepair(context).beforeDiscarding(List.of(pod.name())),
            "other Kafka nodes have a copy of all the pod's data, so it is safe to run " + first
                + deletePodsCommand(List.of(pod))));
  }

  /**
   * Returns the start of an {@code &&} chain that stops once a PVC has been recreated. Without it,
   * running a deletion again would delete the new PVC of the same name, with its records.
   */
  public String samePvcCondition(String name) {
    String uid = context
        .live()
        .find("PersistentVolumeClaim", name)
        .orElseThrow()
        .node()
        .textAt("metadata", "uid");
    return context.kubectlCommand("get pvc " + name + " -o yaml | grep -q 'uid: " + uid + "' && ");
  }

  /**
   * Returns the commands that delete PVCs. If there is an admission policy, they first add the
   * annotation that it requires.
   */
  public String deletePvcsCommand(List<String> names) {
    String claims = "pvc " + String.join(" ", names);
    String mark = context.kubectlCommand("annotate " + claims + " kafka-k3s/delete=yes && ");
    return (context.committed().hasKind("ValidatingAdmissionPolicy") ? mark : "")
        + context.kubectlCommand("delete " + claims);
  }

  /** Returns the command that deletes unscheduled pods. This is safe because they never ran. */
  public String deleteUnscheduledPodsCommand(List<PodState> pods) {
    return deletePodsCommand(
        pods.stream().filter(pod -> pod.nodeName().isEmpty()).toList());
  }

  /**
   * Returns the steps that move the Kafka pods off a failed Kubernetes node, or empty unless they
   * all keep their data.
   */
  public Optional<String> moveOffNodeAdvice(String node) {
    List<PodState> pods = context.kafkaPods(pod -> pod.nodeName().equals(node));
    if (pods.isEmpty() || !pods.stream().allMatch(this::canMoveWithVolumes)) {
      return Optional.empty();
    }
    String taint = "kubectl taint node " + node + " node.kubernetes.io/out-of-service";
    return Optional.of(Help.steps(List.of(
        "make sure that " + node + " is powered off, because two writers corrupt a volume",
        "release all pods and volumes of that node: " + taint + "=nodeshutdown:NoExecute",
        "if the node returns, remove the taint: " + taint + "-")));
  }

  private boolean canMoveWithVolumes(PodState pod) {
    return context.pvcsOf(pod).findAny().isPresent()
        && context.pvcsOf(pod).allMatch(context.nodes()::canMoveVolume)
        && !new DiskDeletion(context).losesDiskWithPod(pod);
  }

  /** Returns the command that removes a Job's pod from a Kubernetes node that does not respond. */
  public String jobPodReleaseAdvice(PodState pod) {
    return "only if " + pod.nodeName()
        + " is powered off, force-delete the pod to release the volume: "
        + context.kubectlCommand("delete pod " + pod.name() + " --force");
  }

  /**
   * Returns the commands that stop the brokers of a Kubernetes node with a faulty part and bring
   * them back, or the reason to keep them running. Empty if no broker serves clients there.
   */
  public String takeOutAdvice(String node, String faultyPart) {
    List<PodState> pods =
        context.kafkaPods(pod -> pod.nodeName().equals(node) && isBroker(pod) && pod.isServing());
    if (pods.isEmpty()) {
      return "";
    }
    String names = NameLists.joinNames(PodState.names(pods));
    Optional<String> obstacle = new Failover(context, node).findObstacle();
    if (obstacle.isPresent()) {
      return "do not stop " + names + ", because " + obstacle.get();
    }
    List<String> commands = new ArrayList<>(List.of("kubectl cordon " + node));
    if (context.dns().runsOn(node)) {
      commands.add(
          "kubectl -n kube-system delete pods -l k8s-app=kube-dns --wait=false --field-selector spec.nodeName="
              + node);
    }
    // A broker that cannot reach the controller would serve stale metadata for its whole grace
    // period.
    commands.add(deletePodsCommand(pods) + " --grace-period=20");
    return Help.lines(
        "until the " + faultyPart + " is repaired, let the other brokers take over from " + names
            + ": " + String.join(" && ", commands),
        "after the repair, run kubectl uncordon " + node);
  }

  /** Returns instructions for a rolling restart. */
  public String rollingRestartAdvice() {
    String restart = "to restart the pods one at a time, "
        + (context.committed().isGenerated()
            ? "set the field \"restart\" to any new value" + CommittedManifests.APPLY_EDIT_ADVICE
            : "run "
                + context.committed().kafkaWorkloads().stream()
                    .map(each -> restartCommand(each.object()))
                    .collect(Collectors.joining("; ")));
    return context.kafkaPods().stream()
        .filter(pod -> pod.isServing()
            && (!isUpdatedByRestarter(pod) || new DiskDeletion(context).losesDataWithPod(pod)))
        .flatMap(pod -> deletionImpact(pod).map(loss -> waitAdvice(pod, loss)).stream())
        .findFirst()
        .orElse(restart);
  }

  /**
   * Returns whether the restarter updates a pod. The restarter itself waits until a restart is
   * safe.
   */
  private boolean isUpdatedByRestarter(PodState pod) {
    return context.workloadOf(pod).filter(Restarter::manages).isPresent();
  }

  /**
   * Returns the command that restarts a workload's pods. If Flux manages the workload, the command
   * uses a field manager whose changes Flux does not revert.
   */
  public String restartCommand(K8sObject workload) {
    boolean isFlux = context.gitOpsOwner().filter(GitOpsOwner::isFlux).isPresent();
    return context.kubectlCommand("rollout restart " + workload.kind().toLowerCase(Locale.ROOT)
        + "/" + workload.name() + (isFlux ? " --field-manager=flux-client-side-apply" : ""));
  }

  /**
   * Returns advice for recovering from an expired certificate. A broker cannot start with an
   * expired certificate, but a dedicated controller can. Controllers that started before the first
   * recovered broker may therefore still use the expired certificate.
   */
  public String adviceAfterCertificateExpiry(Optional<Instant> expiry) {
    boolean isRenewed = context
        .mountedCertificate()
        .filter(each -> each.getNotAfter().toInstant().isAfter(context.time()))
        .isPresent();
    if (context.kafkaPods().stream().allMatch(PodState::reloadsCertificates)) {
      return Help.sentences(isRenewed ? RENEWED : Advice.RENEWAL_ADVICE, Advice.NO_RESTART_HINT);
    }
    Instant end = expiry.orElse(Instant.MAX);
    Instant renewed = context.kafkaPods(pod -> isBroker(pod) && pod.isServing()).stream()
        .flatMap(pod -> pod.runningSince().stream())
        .filter(end::isBefore)
        .min(Comparator.naturalOrder())
        .orElse(Instant.MAX);
    List<PodState> old = context.kafkaPods(pod -> pod.runningSince()
        .filter(start -> start.isBefore(isBroker(pod) ? end : renewed))
        .isPresent());
    return isRenewed
        ? Help.lines(RENEWED, simultaneousRestartAdvice(old))
        : Help.steps(List.of(
            Advice.RENEWAL_ADVICE,
            simultaneousRestartAdvice(
                old.isEmpty() ? context.kafkaPods(PodState::isServing) : old)));
  }

  /**
   * Returns the command that restarts all pods with an expired certificate at once. These pods
   * accept no new connections anyway, and in a rolling restart the first restarted pod would reject
   * connections from the other pods.
   */
  public String simultaneousRestartAdvice(List<PodState> pods) {
    if (pods.isEmpty()) {
      return "wait for the unready pods to restart by themselves. They read the Secret at"
          + " their next start";
    }
    // A single pod's disk may have replicas elsewhere, but not if all pods lose their disks
    // together.
    if (pods.stream().anyMatch(new DiskDeletion(context)::losesDiskWithPod)) {
      return "the pods with the expired certificate must restart together, but their records would be deleted with them. Copy their log directories to persistent volumes first";
    }
    return Help.lines(
        "restart the pods at the same time, because a restarted pod rejects any pod that still uses the expired certificate",
        "clients cannot connect until the pods are ready again. To restart the pods, run "
            + deletePodsCommand(pods));
  }

  /**
   * Adds a note to a pod's error that explains how a rolling update, either in progress or caused
   * by the suggested fix, affects the other pods.
   */
  public Problem withRolloutAdvice(PodState pod, Problem problem) {
    if (!problem.isError()) {
      return problem;
    }
    Optional<K8sObject> workload = context.workloadOf(pod);
    if (workload
        .filter(each -> !pod.hasOldRevision(each) && !outdatedPods(each).isEmpty())
        .isPresent()) {
      return problem.withMoreHelp(
          "if the last commit caused this error, revert that commit. Until the error is fixed, do not delete any other"
              + " pod, because its replacement would get the same faulty revision");
    }
    // Warn about the impact of restarting the pod with the highest ordinal, because Kubernetes
    // updates that pod first, even if other pods are not ready.
    return workload.stream()
        .filter(each -> !Restarter.manages(each))
        .flatMap(each -> context.live().podsOf(each).stream())
        .max(Comparator.comparing(PodState::ordinal))
        .filter(last -> last.isServing()
            && problem.hasTrait(Trait.EDITS_MANIFESTS)
            && context.committed().isGenerated())
        .flatMap(last -> deletionImpact(last)
            .map(loss -> problem.withMoreHelp(
                "expect an interruption when you deploy this fix. The rolling update stops "
                    + last.name() + " first, so " + loss)))
        .orElse(problem);
  }

  /** Returns a StatefulSet's pods that run an old revision, in the order they will be updated. */
  public List<PodState> outdatedPods(K8sObject workload) {
    return context.live().podsOf(workload).stream()
        .filter(pod -> pod.hasOldRevision(workload))
        .sorted(Comparator.comparing(PodState::ordinal).reversed())
        .toList();
  }

  /** Returns the reason against rebooting a Kubernetes node now. */
  Optional<String> findObstacleToReboot(String node) {
    return context.kafkaPods(pod -> pod.nodeName().equals(node) && pod.isServing()).stream()
        .flatMap(pod -> describeQuorumLoss(pod)
            .or(() -> describeReplicaRisk(pod))
            .map(impact -> "that would stop " + pod.name() + ", and " + impact)
            .stream())
        .findFirst();
  }

  /** Describes the impact of deleting a pod now, or returns empty if deleting it is safe. */
  Optional<String> deletionImpact(PodState pod) {
    if (new DiskDeletion(context).losesDataWithPod(pod)) {
      return Optional.of(
          "its disk would be deleted with it, and may hold the only copy of some data");
    }
    if (pod.isFailing()) {
      return Optional.empty();
    }
    List<String> repairs = context.findings(pod).partitionsUnderRepair();
    if (!repairs.isEmpty()) {
      return Optional.of("it is repairing " + NameLists.nounWithNames("partition", repairs));
    }
    boolean isStarting = pod.runningContainer().isPresent()
        ? !context.isOlderThan(pod.runningSince(), NORMAL_STARTUP_MINUTES)
        : context.wasCreatedWithin(pod.object(), NORMAL_STARTUP_MINUTES);
    boolean isWell =
        context.relevantWarnings(pod).stream().allMatch(each -> KafkaErrors.mayBeTransient(each));
    boolean isLoading =
        LogLoading.of(context, pod).filter(each -> !each.isStalled()).isPresent();
    if (!pod.isServing() && (isLoading || (isStarting && isWell))) {
      return Optional.of("it is still starting and would have to start over");
    }
    if (!pod.isServing()) {
      // The pod serves no clients, but its vote may be needed to keep the leader.
      return pod.runningContainer().isPresent() && context.hasLeader()
          ? describeQuorumLoss(pod)
          : Optional.empty();
    }
    return describeQuorumLoss(pod)
        .or(() -> describeReplicaRisk(pod))
        .or(() -> findReasonReplacementWouldFail(pod));
  }

  private Optional<String> describeQuorumLoss(PodState pod) {
    ControllerPods controllers = context.controllers();
    int all = controllers.all().size();
    // Count only ready pods, because a controller that runs but lags cannot keep the quorum going.
    long others = context.podNames(each -> keepsQuorumWithout(pod, each)).stream()
        .filter(each -> !each.equals(pod.name()) && controllers.all().contains(each))
        .count();
    return controllers.all().contains(pod.name()) && all > 2 && others <= all / 2
        ? Optional.of("only " + others + " of " + all
            + " controllers would be ready, which is not a majority")
        : Optional.empty();
  }

  /** A voter with frozen timers still supports a leader, but does not elect a new leader. */
  private boolean keepsQuorumWithout(PodState stopped, PodState voter) {
    OptionalInt leader = context.kafka().leader();
    boolean keepsLeader = leader.isPresent()
        && !context.committed().podNameOf(leader.getAsInt()).equals(stopped.name());
    return voter.isReady()
        ? !context.isFencedWhileRunning(voter)
        : keepsLeader && context.frozenTimersOfUnreadyPod(voter).isPresent();
  }

  private Optional<String> describeReplicaRisk(PodState pod) {
    List<String> needed = matchingPartitionNames(
        pod,
        (each, id) -> each.inSync().contains(id)
            && !each.outOfSyncReplicas().isEmpty()
            && each.inSync().size() <= each.minIsr());
    if (!needed.isEmpty()) {
      return Optional.of("too few replicas of " + NameLists.nounWithNames("partition", needed)
          + " would be in sync");
    }
    return context.kafkaPods().stream()
        .filter(other -> context.kafka().leader().isEmpty() && !other.isReady())
        .filter(other -> !other.equals(pod) && isBroker(other) && isBroker(pod))
        .findFirst()
        .map(other -> "too few replicas might be in sync while " + other.name() + " is not ready");
  }

  /**
   * Returns why a pod's replacement would not become ready if the pod were deleted now, or empty if
   * no reason is known.
   */
  private Optional<String> findReasonReplacementWouldFail(PodState pod) {
    if (context.kafka().hasTlsError()) {
      return Optional.of("its replacement would not start with the current Secret");
    }
    return context.workloadOf(pod).filter(pod::hasOldRevision).stream()
        .flatMap(each ->
            context.live().podsOf(each).stream().filter(other -> !other.hasOldRevision(each)))
        .filter(other -> !other.isReady())
        .findFirst()
        .map(other -> "its replacement would get the same revision as " + other.name()
            + ", which is not ready");
  }

  /**
   * Returns a warning if the cluster has no redundancy, so that restarting the pod always
   * interrupts writes.
   */
  private String downtimeWarning(PodState pod) {
    List<String> controllers = context.controllers().all();
    boolean isNeeded = controllers.size() <= 2 && controllers.contains(pod.name())
        || !matchingPartitionNames(
                pod,
                (each, id) -> each.inSync().contains(id) && each.inSync().size() <= each.minIsr())
            .isEmpty();
    return pod.isServing() && isNeeded
        ? "clients cannot write while " + pod.name() + " restarts"
        : "";
  }

  private List<String> matchingPartitionNames(
      PodState pod, BiPredicate<Partition, Integer> withBroker) {
    return context.committed().nodeId(pod.name()).stream()
        .flatMap(id -> context.kafka().partitions(each -> withBroker.test(each, id)).stream())
        .map(Partition::name)
        .toList();
  }

  private boolean isBroker(PodState pod) {
    return context.committed().isBrokerPod(pod.name());
  }

  private static String waitAdvice(PodState pod, String loss) {
    return "do not stop " + pod.name() + " yet, because " + loss
        + ". Run the status goal again later";
  }

  private String deletePodsCommand(List<PodState> pods) {
    return context.kubectlCommand("delete pod " + String.join(" ", PodState.names(pods)));
  }
}
