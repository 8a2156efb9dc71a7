package io.github.kafkak3s.operations.status.diagnosis.rollout;

import io.github.kafkak3s.compiler.render.AcceptedChanges;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.status.advice.AddOnAdvice;
import io.github.kafkak3s.operations.status.advice.RetentionRisk;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.FieldDifference;
import io.github.kafkak3s.operations.status.model.GitOpsOwner;
import io.github.kafkak3s.operations.status.model.ManifestDrift;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Help;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import io.github.kafkak3s.operations.status.text.NameLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports drift from the committed manifests. */
public record DriftProblems(StatusContext context, ManifestDrift differences) {
  private static final int MAX_LINES = 8;

  /**
   * The ConfigMap key of the format policy. It is the only key that can change without restarting
   * pods.
   */
  private static final String FORMAT_POLICY_KEY = "format.policy";

  /**
   * Reports drift that makes pods fail, either now or after their next restart. For example, if a
   * bundle was only partly applied, the pods get their configuration from a different commit.
   */
  public Optional<Problem> diagnoseDriftThatBreaksPods(List<Problem> failing) {
    List<FieldDifference> configuration = differences.all().stream()
        .filter(each -> each.kind().equals("ConfigMap")
            && !each.field().isEmpty()
            && !each.field().equals(FORMAT_POLICY_KEY))
        .filter(each -> isConfigMapMounted(each.name()))
        .toList();
    // Attribute problems with wrong settings to the drift. Their usual advice is to correct the
    // committed manifests, which does not help while the cluster runs different manifests.

    List<Problem> victims =
        failing.stream().filter(each -> each.hasTrait(Trait.WRONG_SETTING)).toList();
    boolean isInPart = context.committed().isGenerated()
        && !differences.isManualChange()
        && differences.all().stream().noneMatch(each -> each.kind().equals("StatefulSet"));
    if (!configuration.isEmpty() && (!victims.isEmpty() || isInPart)) {
      String hint = context.gitOpsOwner().map(GitOpsOwner::troubleshootingHint).orElse("");
      Problem problem = withDifferences(
          DriftMessages.otherConfigMap(
              context, configuration.get(0).kindAndName(), retentionWarning(configuration), hint),
          configuration);
      return Optional.of(
          victims.isEmpty()
              ? problem.withPods(PodState.names(context.kafkaPods()))
              : victims.stream()
                  .reduce(problem, (all, each) -> all.merge(each).withEvidence(each.cause()))
                  .withEffect(
                      "cannot start with this ConfigMap. Any other pod that restarts will fail too"));
    }
    boolean isMentioned = failing.stream()
        .anyMatch(problem -> differences.all().stream().anyMatch(problem::mentions));
    return isMentioned ? diagnoseRemainingDrift(List.of()) : Optional.empty();
  }

  private boolean isConfigMapMounted(String map) {
    return context.kafkaPods().stream()
        .anyMatch(pod -> pod.requiredObjects("ConfigMap").contains(map));
  }

  /**
   * Returns why the API server would reject the committed manifests, or empty if it would accept
   * them.
   */
  private Optional<String> findAdmissionRejection() {
    return context.committed().bundle().set().ofKind("StatefulSet").stream()
        .flatMap(committed -> context.live().find(committed).stream()
            .flatMap(live ->
                AcceptedChanges.rejectionReason(live.annotations(), committed.annotations())
                    .stream()))
        .findFirst();
  }

  /** Returns advice on applying manifests that the admission policy rejects. */
  private String adviceForRejectedManifests() {
    if (context.committed().hasKind("ValidatingAdmissionPolicy")) {
      return Help.lines(
          "if the commit removes brokers, revert it. List those brokers under \"drain\""
              + " in kafka.yaml and deploy that change first. Remove the brokers once they are empty",
          "override the rejection (docs/protection.md) only if you need neither the records of"
              + " the removed pods nor their votes in the controller quorum");
    }
    // Include the sync command, because Argo CD stops retrying a commit after a few attempts.
    return "if the cluster should run without the admission policy, delete the policy (docs/protection.md). Then run "
        + context.applyCommand();
  }

  /** Returns the drift that the reported problems do not already mention. */
  public Optional<Problem> diagnoseRemainingDrift(List<Problem> reported) {
    Optional<String> rejection = findAdmissionRejection();
    if (rejection.isPresent()) {
      return Optional.of(withDifferences(
          DriftMessages.rejectedManifests(rejection.get(), adviceForRejectedManifests()),
          differences.all()));
    }
    List<FieldDifference> immutable =
        differences.all().stream().filter(FieldDifference::isImmutable).toList();
    List<FieldDifference> volumes =
        immutable.stream().filter(FieldDifference::removesVolume).toList();
    if (!volumes.isEmpty()) {
      return Optional.of(
          withDifferences(DriftMessages.otherVolumes(describeMainDifference(volumes)), immutable));
    }
    List<String> extra = neededPodsBeyondManifests();
    if (!extra.isEmpty()) {
      return Optional.of(withDifferences(
          DriftMessages.moreKafkaNodes(
              describeMainDifference(differences.all()), NameLists.joinNames(extra)),
          differences.all()));
    }
    if (!immutable.isEmpty()) {
      String workloads =
          immutable.stream().map(FieldDifference::name).distinct().collect(Collectors.joining(" "));
      return Optional.of(withDifferences(
          DriftMessages.immutableField(context, describeMainDifference(immutable), workloads),
          immutable));
    }
    List<FieldDifference> remaining = differences.all().stream()
        .filter(each -> reported.stream().noneMatch(problem -> problem.explains(each)))
        .toList();
    if (remaining.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(withDifferences(describeDrift(remaining), remaining)
        .withMoreHelp(AddOnAdvice.forMissing(context.committed().bundle().set().objects().stream()
            .filter(object -> remaining.contains(FieldDifference.ofMissingObject(object)))))
        .withMoreHelp(removalAdvice(remaining)));
  }

  private String removalAdvice(List<FieldDifference> remaining) {
    String objects = remaining.stream()
        .filter(FieldDifference::isOnlyInCluster)
        .map(each -> each.kind().toLowerCase(Locale.ROOT) + "/" + each.name())
        .distinct()
        .collect(Collectors.joining(" "));
    return objects.isEmpty()
        ? ""
        : "applying manifests can keep a field that was added by hand. To remove that field, run "
            + context.kubectlCommand("edit " + objects);
  }

  private Problem describeDrift(List<FieldDifference> remaining) {
    String difference = describeMainDifference(remaining);
    String warning = retentionWarning(remaining);
    if (differences.isManualChange()) {
      return DriftMessages.changedByHand(context, difference, warning);
    }
    return context
        .gitOpsOwner()
        .map(owner ->
            DriftMessages.driftWithGitOps(difference, warning, owner.troubleshootingHint()))
        .orElseGet(() -> DriftMessages.drift(context, difference, warning));
  }

  private static String retentionWarning(List<FieldDifference> differences) {
    return RetentionRisk.warning(differences.stream().map(FieldDifference::field));
  }

  /**
   * Returns the pods that applying the manifests would stop, unless they are known to be brokers
   * without replicas. The manifests of a stopped cluster stop all pods on purpose.
   */
  private List<String> neededPodsBeyondManifests() {
    CommittedManifests committed = context.committed();
    boolean areDrained = context.kafka().topics().isKnown()
        && context.kafka().partitions().stream()
            .flatMap(each -> each.replicas().stream())
            .allMatch(committed.brokerIds()::contains);
    return context.podNames(pod -> !pod.isTerminating()
        && !committed.isKafkaPod(pod.name())
        && committed
            .owner(pod)
            .filter(owner -> !Workload.isStopped(owner.object()) && hasOtherReplicaCount(owner))
            .filter(owner -> !areDrained
                || committed.controllers().stream()
                    .anyMatch(node -> node.workload().equals(owner)))
            .isPresent());
  }

  private boolean hasOtherReplicaCount(Workload workload) {
    return differences.all().stream()
        .anyMatch(
            new FieldDifference("StatefulSet", workload.object().name(), "replicas", "", "")
                ::isSameField);
  }

  /** Describes the most important difference, preferring the replica count. */
  private static String describeMainDifference(List<FieldDifference> differences) {
    FieldDifference first = differences.stream()
        .filter(each -> each.field().equals("replicas"))
        .findFirst()
        .orElse(differences.get(0));
    int more = differences.size() - 1;
    return first.describe()
        + (more == 0
            ? ""
            : more == 1
                ? ". There is 1 more difference"
                : ". There are " + more + " more differences");
  }

  private static Problem withDifferences(Problem problem, List<FieldDifference> differences) {
    List<String> lines = new ArrayList<>();
    for (String object :
        differences.stream().map(FieldDifference::kindAndName).distinct().toList()) {
      List<FieldDifference> own =
          differences.stream().filter(each -> each.kindAndName().equals(object)).toList();
      own.stream().limit(MAX_LINES).forEach(each -> lines.add(each.describe()));
      if (own.size() > MAX_LINES) {
        lines.add(object + " has " + (own.size() - MAX_LINES) + " more differences");
      }
    }
    return problem.withEvidence(lines.stream());
  }
}
