package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.List;

/** The reasons for which the API server rejects pods. */
public final class ApiServerErrors {
  private static final String POLICY_HELP =
      "change the pods to comply with the policy, or add an exception for them to" + " the policy";

  public static final ErrorTable<Advice> TABLE = new ErrorTable<>(List.of(
      KnownError.of(
          "(?s)violates PodSecurity \"([^\":]+)[^\"]*\":\\ (.*?\\)(?=, )|.*)",
          (advice, match) -> Problem.error("The Pod Security level \"" + match.group(1)
                  + "\" of the namespace rejects the pods: " + match.group(2))
              .withHelp(
                  "set a less strict Pod Security level for the namespace",
                  "to keep the level instead, "
                      + advice.correct("the offending spec.patches entry", "the securityContext"))
              .withRule("KK8009")
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          "exceeded quota: ([^,]+)",
          (advice, match) -> Problem.error(
                  "The pods exceed the ResourceQuota \"" + match.group(1) + "\" of the namespace")
              .withHelp(
                  "raise the quota, or stop other pods in the namespace. To see the usage, run "
                      + advice.kubectl("describe resourcequota " + match.group(1)))),
      KnownError.of(
          "failed quota: ([^:]+):",
          (advice, match) -> Problem.error("The ResourceQuota \"" + match.group(1)
                  + "\" of the namespace requires every container to set requests and limits")
              .withHelp(advice.correct(
                  "the node pool's resource requests and limits", "the requests and limits"))
              .withRule("KK7009")
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          "being terminated",
          (advice, match) -> Problem.error("Namespace \"" + advice.namespace()
                  + "\" is being deleted, so the API server rejects new objects in it")
              .withHelp(
                  "to keep the records, set the reclaim policy of the PersistentVolumes to"
                      + " Retain now (docs/taking-over-disks.md, step 2)",
                  advice.restoreLostCluster(),
                  "to see what blocks the deletion, run kubectl get namespace " + advice.namespace()
                      + " -o yaml",
                  "when the namespace is gone, run the status goal again")),
      KnownError.of(
          "pvc (\\S+) is being deleted",
          (advice, match) -> Problem.error(
                  "The pod cannot be created until its old PVC " + match.group(1) + " is gone")
              .withHelp("if the PVC stays, check its finalizers and whether a pod still uses it: "
                  + advice.kubectl("describe pvc " + match.group(1)))),
      KnownError.of(
          "failed calling webhook \"([^\"]+)\"",
          (advice, match) -> Problem.error("Admission webhook " + match.group(1)
                  + " does not respond, so the API server creates no pods")
              .withHelp("check the pods of the webhook. To find its Service, run kubectl get"
                  + " validatingwebhookconfigurations,mutatingwebhookconfigurations -o yaml")),
      KnownError.of(
          "(?s)admission webhook \"([^\"]+)\" denied the request: *(.*)",
          (advice, match) -> Problem.error(
                  "Admission webhook " + match.group(1) + " rejects the pods: " + match.group(2))
              .withHelp(POLICY_HELP)),
      KnownError.of(
          "(?s)ValidatingAdmissionPolicy '([^']+)'.* denied request: *(.*)",
          (advice, match) -> Problem.error("ValidatingAdmissionPolicy " + match.group(1)
                  + " rejects the pods: " + match.group(2))
              .withHelp(POLICY_HELP)),
      KnownError.of(
          "usage per (Container|Pod)|limit to request ratio",
          (advice, match) -> Problem.error("The LimitRange of the namespace rejects the pods")
              .withSteps(
                  "look up the allowed values: " + advice.kubectl("describe limitrange"),
                  advice.correct(
                      "the node pool's resource requests and limits", "the requests and limits"))
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      KnownError.of("", (advice, match) -> Problem.error("The API server rejects the pods"))));

  private ApiServerErrors() {}
}
