package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.compiler.render.AcceptedChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports drift from the committed manifests. */
record DriftProblems(StatusContext context, ManifestDrift differences) {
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
  Optional<Problem> diagnoseDriftThatBreaksPods(List<Problem> failing) {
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
      String apply = GitOpsOwner.detect(context.live())
          .map(each ->
              each.syncCommand() + ". If that fails, " + each.showErrorsCommand() + " shows why")
          .orElse(context.committed().applyCommand());
      Problem problem = withDifferences(
          Causes.of(context, "other ConfigMap", configuration.get(0).kindAndName(), apply),
          configuration);
      return Optional.of(
          victims.isEmpty()
              ? problem.withPods(PodState.names(context.kafkaPods()))
              : victims.stream()
                  .reduce(problem, (all, each) -> all.merge(each).withEvidence(each.cause()))
                  .withEffect("cannot start with it, nor can any other pod that restarts"));
    }
    boolean isMentioned = failing.stream()
        .anyMatch(
            problem -> differences.all().stream().anyMatch(each -> each.isMentionedIn(problem)));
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
      return "if the change is intended, accept it";
    }
    // Include the sync command, because Argo CD stops retrying a commit after a few attempts.
    return "if the cluster is to run without the policy, delete it, then run "
        + GitOpsOwner.detect(context.live())
            .map(GitOpsOwner::syncCommand)
            .orElse(context.committed().applyCommand());
  }

  /** Returns the drift that the reported problems do not already mention. */
  Optional<Problem> diagnoseRemainingDrift(List<Problem> reported) {
    Optional<String> rejection = findAdmissionRejection();
    if (rejection.isPresent()) {
      return Optional.of(withDifferences(
          Causes.of(context, "rejected manifests", rejection.get(), adviceForRejectedManifests()),
          differences.all()));
    }
    List<FieldDifference> immutable =
        differences.all().stream().filter(FieldDifference::isImmutable).toList();
    if (!immutable.isEmpty()) {
      String workloads =
          immutable.stream().map(FieldDifference::name).distinct().collect(Collectors.joining(" "));
      return Optional.of(withDifferences(
          Causes.of(context, "immutable field", describeMainDifference(immutable), workloads),
          immutable));
    }
    List<FieldDifference> remaining = differences.all().stream()
        .filter(each -> reported.stream().noneMatch(problem -> problem.explains(each)))
        .toList();
    if (remaining.isEmpty()) {
      return Optional.empty();
    }
    String keep = context.committed().isGenerated()
        ? "kafka.yaml, run generate and commit"
        : context.committed().directory();
    Problem problem = differences.isManualChange()
        ? Causes.of(context, "changed by hand", describeMainDifference(remaining), keep)
        : GitOpsOwner.detect(context.live())
            .map(each -> Causes.of(
                context,
                "drift with GitOps",
                describeMainDifference(remaining),
                each.troubleshootingHint()))
            .orElseGet(() -> Causes.of(context, "drift", describeMainDifference(remaining)));
    return Optional.of(withDifferences(problem, remaining));
  }

  /** Describes the most important difference, preferring the replica count. */
  private static String describeMainDifference(List<FieldDifference> differences) {
    FieldDifference first = differences.stream()
        .filter(each -> each.field().equals("replicas"))
        .findFirst()
        .orElse(differences.get(0));
    int more = differences.size() - 1;
    return first.kindAndName() + ": " + first.describe()
        + (more == 0 ? "" : "; and " + more + " more");
  }

  private static Problem withDifferences(Problem problem, List<FieldDifference> differences) {
    List<String> lines = new ArrayList<>();
    for (String object :
        differences.stream().map(FieldDifference::kindAndName).distinct().toList()) {
      List<FieldDifference> own =
          differences.stream().filter(each -> each.kindAndName().equals(object)).toList();
      own.stream().limit(MAX_LINES).forEach(each -> lines.add(object + ": " + each.describe()));
      if (own.size() > MAX_LINES) {
        lines.add(object + ": and " + (own.size() - MAX_LINES) + " more");
      }
    }
    return problem.withEvidence(lines.stream());
  }
}
