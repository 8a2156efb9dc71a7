package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.manifests.objects.K8sObject;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Decides whether a Kafka pod can be deleted safely. Every help message that deletes or restarts
 * pods comes from this class, and contains either the command or the reason to wait.
 */
record PodDeletion(StatusContext context) {
  /** How long a pod that is neither failing nor serving is assumed to be starting normally. */
  private static final int NORMAL_STARTUP_MINUTES = 5;

  /**
   * Returns the command that deletes the first pod that can be deleted safely, or the reason why no
   * pod can be.
   */
  String safeDeletionAdvice(List<PodState> pods) {
    List<PodState> left = pods.stream().filter(pod -> !pod.isTerminating()).toList();
    if (left.isEmpty()) {
      return "run this goal again";
    }
    return left.stream()
        .filter(pod -> deletionImpact(pod).isEmpty())
        .findFirst()
        .map(pod -> "run " + deletePodsCommand(List.of(pod)) + downtimeWarning(pod))
        .orElseGet(() -> waitAdvice(left.get(0), deletionImpact(left.get(0)).orElseThrow()));
  }

  /**
   * Returns the commands that replace a pod's disk with an empty disk, or the reason why its data
   * is still needed.
   */
  String diskReplacementAdvice(PodState pod) {
    DiskDeletion disk = new DiskDeletion(context);
    Optional<String> obstacle = disk.findObstacleToDeletion(pod);
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    List<String> claims = context
        .pvcsOf(pod)
        .filter(claim -> !PodState.isBeingDeleted(claim))
        .map(K8sObject::name)
        .toList();
    String first = claims.isEmpty() ? "" : deletePvcsCommand(claims) + " --wait=false; ";
    return deletionImpact(pod)
        .map(loss -> waitAdvice(pod, loss))
        .orElse("run " + first + deletePodsCommand(List.of(pod))
            + disk.dataLossWarning(List.of(pod.name())));
  }

  /**
   * Returns the commands that delete PVCs. If there is an admission policy, they first add the
   * annotation that it requires.
   */
  String deletePvcsCommand(List<String> names) {
    String claims = "pvc " + String.join(" ", names);
    String mark = context.kubectlCommand("annotate " + claims + " kafka-k3s/delete=yes; ");
    return (context.committed().hasKind("ValidatingAdmissionPolicy") ? mark : "")
        + context.kubectlCommand("delete " + claims);
  }

  /** Returns the command that deletes unscheduled pods. This is safe because they never ran. */
  String deleteUnscheduledPodsCommand(List<PodState> pods) {
    return deletePodsCommand(
        pods.stream().filter(pod -> pod.nodeName().isEmpty()).toList());
  }

  /** Returns instructions for a rolling restart. */
  String rollingRestartAdvice() {
    String restart = context.committed().isGenerated()
        ? "set restart to a new value" + CommittedManifests.APPLY_EDIT_ADVICE
        : context.committed().kafkaWorkloads().stream()
            .map(each -> restartCommand(each.object()))
            .collect(Collectors.joining("; "));
    return context.kafkaPods().stream()
        .filter(PodState::isReady)
        .flatMap(pod ->
            deletionImpact(pod).map(loss -> waitAdvice(pod, loss) + ". Later, " + restart).stream())
        .findFirst()
        .orElse(restart);
  }

  /**
   * Returns the command that restarts a workload's pods. If Flux manages the workload, the command
   * uses a field manager whose changes Flux does not revert.
   */
  String restartCommand(K8sObject workload) {
    boolean isFlux =
        GitOpsOwner.detect(context.live()).filter(GitOpsOwner::isFlux).isPresent();
    return context.kubectlCommand("rollout restart " + workload.kind().toLowerCase(Locale.ROOT)
        + "/" + workload.name() + (isFlux ? " --field-manager=flux-client-side-apply" : ""));
  }

  /**
   * Returns advice for recovering from an expired certificate. A broker cannot start with an
   * expired certificate, but a dedicated controller can. Controllers that started before the first
   * recovered broker may therefore still use the expired certificate.
   */
  String adviceAfterCertificateExpiry(Optional<Instant> expiry) {
    boolean isRenewed = context
        .mountedCertificate()
        .filter(each -> each.getNotAfter().toInstant().isAfter(context.time()))
        .isPresent();
    if (context.kafkaPods().stream().allMatch(PodState::reloadsCertificates)) {
      return (isRenewed ? "the Secret is renewed; wait" : "renew it")
          + CertificateProblems.NO_RESTART_HINT;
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
        ? "the Secret is renewed; " + simultaneousRestartAdvice(old)
        : "renew it, then "
            + simultaneousRestartAdvice(
                old.isEmpty() ? context.kafkaPods(PodState::isServing) : old);
  }

  /**
   * Returns the command that restarts all pods with an expired certificate at once. These pods
   * accept no new connections anyway, and in a rolling restart the first restarted pod would reject
   * connections from the other pods.
   */
  String simultaneousRestartAdvice(List<PodState> pods) {
    return pods.isEmpty()
        ? "wait: the pods that are not ready read the Secret at their next start"
        : "restart the pods with the expired certificate together, since new pods reject it: "
            + deletePodsCommand(pods) + ". Their clients wait until they are ready again";
  }

  /**
   * Adds a note to a pod's error that explains how a rolling update, either in progress or caused
   * by the suggested fix, affects the other pods.
   */
  Problem withRolloutAdvice(PodState pod, Problem problem) {
    if (!problem.isError()) {
      return problem;
    }
    Optional<K8sObject> workload = context.workloadOf(pod);
    if (workload
        .filter(each -> !pod.hasOldRevision(each) && !outdatedPods(each).isEmpty())
        .isPresent()) {
      return problem.withHelp(
          problem.help() + ". If the last commit caused it, revert that. Delete no"
              + " other pod meanwhile: it would get the same revision");
    }
    // Warn about the impact of restarting the pod with the highest ordinal, because Kubernetes
    // updates that pod first, even if other pods are not ready.
    return workload.stream()
        .flatMap(each -> context.live().podsOf(each).stream())
        .max(Comparator.comparing(PodState::ordinal))
        .filter(last -> last.isReady()
            && problem.hasTrait(Trait.EDITS_MANIFESTS)
            && context.committed().isGenerated())
        .flatMap(last -> deletionImpact(last)
            .map(loss -> problem.withHelp(problem.help() + ". The rolling update stops "
                + last.name() + " first, and until it is back " + loss)))
        .orElse(problem);
  }

  /** Returns a StatefulSet's pods that run an old revision, in the order they will be updated. */
  List<PodState> outdatedPods(K8sObject workload) {
    return context.live().podsOf(workload).stream()
        .filter(pod -> pod.hasOldRevision(workload))
        .sorted(Comparator.comparing(PodState::ordinal).reversed())
        .toList();
  }

  /** Describes the impact of deleting a pod now, or returns empty if deleting it is safe. */
  Optional<String> deletionImpact(PodState pod) {
    if (pod.isFailing()) {
      return Optional.empty();
    }
    boolean isStarting = pod.runningContainer().isPresent()
        ? !context.isOlderThan(pod.runningSince(), NORMAL_STARTUP_MINUTES)
        : context.wasCreatedWithin(pod.object(), NORMAL_STARTUP_MINUTES);
    boolean isWell = context.relevantWarnings(context.log(pod)).stream()
        .allMatch(each -> KnownError.mayBeTransient("kafka", each));
    if (!pod.isServing() && isStarting && isWell) {
      return Optional.of("its startup begins again");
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
    long others =
        controllers.ready().stream().filter(each -> !each.equals(pod.name())).count();
    return controllers.all().contains(pod.name()) && all > 2 && others <= all / 2
        ? Optional.of("the quorum has no majority (" + others + " of " + all + " controllers)")
        : Optional.empty();
  }

  private Optional<String> describeReplicaRisk(PodState pod) {
    List<String> needed = matchingPartitionNames(
        pod,
        (each, id) -> each.inSync().contains(id)
            && !each.outOfSyncReplicas().isEmpty()
            && each.inSync().size() <= each.minIsr());
    if (!needed.isEmpty()) {
      return Optional.of("too few replicas of " + NameLists.joinNames(needed) + " are in sync");
    }
    return context.kafkaPods().stream()
        .filter(other -> context.kafka().leader().isEmpty() && !other.isReady())
        .filter(other -> !other.equals(pod) && isBroker(other) && isBroker(pod))
        .findFirst()
        .map(other -> "too few replicas may be in sync, as " + other.name() + " is not ready");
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
        .map(other ->
            "its replacement gets the revision on which " + other.name() + " is not ready");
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
    return pod.isServing() && isNeeded ? ". Clients cannot write until it is back" : "";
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

  static String waitAdvice(PodState pod, String loss) {
    return "leave " + pod.name() + " alone for now, and run this goal again. If it stops, " + loss;
  }

  private String deletePodsCommand(List<PodState> pods) {
    return context.kubectlCommand("delete pod " + String.join(" ", PodState.names(pods)));
  }
}
