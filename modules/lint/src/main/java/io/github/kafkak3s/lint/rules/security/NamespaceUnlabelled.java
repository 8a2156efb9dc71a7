package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;

/** KK8011: reports a Namespace without Pod Security labels, which admits privileged pods. */
public final class NamespaceUnlabelled implements LintRule {
  private static final String POD_SECURITY_LABEL_PREFIX = "pod-security.kubernetes.io/";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (K8sObject namespace : bundle.set().ofKind("Namespace")) {
      boolean holdsKafka = bundle.kafkaWorkloads().stream()
          .anyMatch(workload -> workload.object().namespace().equals(namespace.name()));
      boolean isLabelled = namespace.labels().keySet().stream()
          .anyMatch(label -> label.startsWith(POD_SECURITY_LABEL_PREFIX));
      if (holdsKafka && !isLabelled) {
        reporter
            .at(
                namespace,
                namespace.location(),
                namespace.quotedName() + " has no label " + POD_SECURITY_LABEL_PREFIX + "enforce")
            .consequence("the API server admits privileged pods in the brokers' namespace")
            .help(
                "add the label " + POD_SECURITY_LABEL_PREFIX
                    + "enforce: restricted once the pods in the namespace meet that level. Rule KK8009 reports the pods that do not");
      }
    }
  }
}
