package io.github.kafkak3s.operations.status.diagnosis.rollout;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.status.advice.PodDeletion;
import io.github.kafkak3s.operations.status.diagnosis.pods.MissingPodProblems;
import io.github.kafkak3s.operations.status.diagnosis.pods.PodProblems;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.Restarter;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports on rolling updates that the restarter performs, and on the restarter itself. The
 * restarter evicts an outdated pod once all other Kafka pods are ready. Its own pod is not ready
 * during an update, which is not a problem.
 */
public record RestarterProblems(StatusContext context) {
  /** How long the restarter may take to act once all pods are ready. */
  private static final int REACTION_MINUTES = 3;

  /** How long an updated pod must run after a restart, before the restarter evicts the next pod. */
  private static final int CRASH_FREE_MINUTES = 10;

  /**
   * Reports a restarter that is missing, fails or does not act. This is an error while pods are
   * outdated, and a warning otherwise.
   */
  public Optional<Problem> diagnoseRestarter() {
    if (context.isStopped() || managedStatefulSets().findAny().isEmpty()) {
      return Optional.empty();
    }
    List<String> outdated = PodState.names(outdatedPods());
    return context.committed().bundle().workloads().stream()
        .filter(Restarter::isRestarter)
        .findFirst()
        .flatMap(restarter -> diagnoseMissing(restarter.object())
            .or(() -> diagnoseFailure(restarter))
            .or(() -> diagnoseInaction(restarter.object(), outdated)))
        .map(problem -> problem
            .withPods(outdated)
            .withSeverity(outdated.isEmpty() ? Severity.WARNING : Severity.ERROR));
  }

  private Optional<Problem> diagnoseMissing(K8sObject restarter) {
    return context.isMissing(restarter.kind(), restarter.name())
        ? Optional.of(UpdateMessages.noRestarter(context, restarter.name())
            .withExplainedDifference(restarter.kind(), restarter.name(), ""))
        : Optional.empty();
  }

  private Optional<Problem> diagnoseFailure(Workload restarter) {
    List<PodState> pods = context.live().podsOf(restarter.object());
    return new MissingPodProblems(context)
        .diagnoseWorkload(restarter)
        .or(() -> pods.stream()
            .filter(pod -> !pod.isReady() && !pod.isTerminating() && !pod.isRunningNormally())
            .map(new PodProblems(context)::diagnoseUnreadyPod)
            .filter(problem -> !problem.isInfo())
            .findFirst())
        .map(cause -> UpdateMessages.failingRestarter(helpForFailure(cause, restarter.object()))
            .withEvidence(cause.cause())
            .withEvidence(cause.evidence().stream()));
  }

  /** Advice on the fields of a node pool does not apply to the restarter, so it is replaced. */
  private String helpForFailure(Problem cause, K8sObject restarter) {
    return cause.hasTrait(Trait.EDITS_MANIFESTS)
        ? "read the restarter's events and log: "
            + context.kubectlCommand("describe pod -l " + Restarter.LABEL) + "; "
            + context.kubectlCommand("logs --previous deployment/" + restarter.name())
        : cause.help();
  }

  /**
   * Reports a running restarter that has had time to evict a pod or to become ready, but has not.
   */
  private Optional<Problem> diagnoseInaction(K8sObject restarter, List<String> outdated) {
    List<PodState> pods = context.live().podsOf(restarter);
    boolean isSettled = missingPods().isEmpty()
        && (outdated.isEmpty() || recentlyRestartedPods().isEmpty())
        && context.kafkaPods().stream()
            .allMatch(pod -> context.isOlderThan(pod.readySince(), REACTION_MINUTES))
        && pods.stream().allMatch(pod -> context.isOlderThan(pod.runningSince(), REACTION_MINUTES));
    return pods.stream()
        .filter(pod -> isSettled && !pod.isReady())
        .findFirst()
        .map(pod -> UpdateMessages.stuckRestarter(
                context,
                outdated.isEmpty()
                    ? "does not report the update as complete"
                    : "does not restart the outdated pods",
                restarter.name())
            .withEvidence(context.log(pod).lastLine().orElse("")));
  }

  /**
   * Reports an update that is not complete, with the pods that it waits for.
   *
   * @param known the problems found so far, which explain why those pods are not ready
   */
  public Optional<Problem> diagnoseUpdate(List<Problem> known) {
    List<PodState> outdated =
        outdatedPods().stream().filter(pod -> !pod.isTerminating()).toList();
    if (outdated.isEmpty()) {
      return Optional.empty();
    }
    List<PodState> unready = context.kafkaPods(pod -> !pod.isReady());
    List<String> missing = missingPods();
    // An outdated pod does not wait for itself.
    if (missing.isEmpty() && unready.size() <= 1 && outdated.containsAll(unready)) {
      List<String> restarted = recentlyRestartedPods();
      Problem update = restarted.isEmpty()
          ? UpdateMessages.rollingUpdate()
          : UpdateMessages.updatePausedAfterRestart(context, restarted.get(0), CRASH_FREE_MINUTES);
      return Optional.of(update.withPods(PodState.names(outdated)));
    }
    List<String> names =
        Stream.concat(missing.stream(), unready.stream().map(PodState::name)).toList();
    List<String> reasons = Stream.concat(
            missing.stream().map(name -> name + ", which does not exist"),
            unready.stream().map(pod -> pod.name() + ", which " + describeUnreadiness(pod)))
        .toList();
    List<Problem> causes = known.stream()
        .filter(problem -> !problem.isInfo()
            && (problem.pods().stream().anyMatch(names::contains)
                || !missing.isEmpty() && problem.isError()))
        .toList();
    Problem problem = causes.isEmpty() && missing.isEmpty()
        ? UpdateMessages.updateInProgress(String.join(", and for ", reasons))
        : UpdateMessages.updateWaits(
            String.join(", and for ", reasons), NameLists.joinNames(names));
    return Optional.of(problem
        .withPods(PodState.names(outdated))
        .withEvidence(causes.stream().map(Problem::cause)));
  }

  private String describeUnreadiness(PodState pod) {
    if (context.nodeOf(pod).filter(context.nodes()::isDown).isPresent()) {
      return "is on a Kubernetes node that is down";
    }
    if (pod.isTerminating()) {
      return "is terminating";
    }
    if (pod.nodeName().isEmpty()) {
      return "is not scheduled";
    }
    return pod.isFailing() ? "fails to start" : pod.isServing() ? "is not in sync" : "is starting";
  }

  private List<String> recentlyRestartedPods() {
    List<PodState> outdated = outdatedPods();
    return PodState.names(context.kafkaPods(pod -> !outdated.contains(pod)
        && pod.restarts() > 0
        && !context.isOlderThan(pod.runningSince(), CRASH_FREE_MINUTES)));
  }

  private List<String> missingPods() {
    List<String> existing = PodState.names(context.kafkaPods());
    return context.committed().nodes().stream()
        .map(KafkaNode::podName)
        .filter(name -> !existing.contains(name))
        .toList();
  }

  private List<PodState> outdatedPods() {
    return managedStatefulSets()
        .flatMap(each -> new PodDeletion(context).outdatedPods(each).stream())
        .toList();
  }

  private Stream<K8sObject> managedStatefulSets() {
    return context.committed().kafkaWorkloads().stream()
        .flatMap(each -> context.live().find(each.object()).stream())
        .filter(Restarter::manages);
  }
}
