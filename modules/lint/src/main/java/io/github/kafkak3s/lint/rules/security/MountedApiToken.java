package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Optional;

/** KK8010: reports pods that mount a service account token that they do not need. */
public final class MountedApiToken implements LintRule {
  private static final String AUTOMOUNT_FIELD = "automountServiceAccountToken";
  private static final String DEFAULT_SERVICE_ACCOUNT = "default";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    ManifestSet set = bundle.set();
    for (Workload workload : bundle.kafkaWorkloads()) {
      String written = workload.podSpec().textAt("serviceAccountName");
      String account = written.isEmpty() ? DEFAULT_SERVICE_ACCOUNT : written;
      if (isTokenMounted(set, workload, account) && !hasRoleBinding(set, workload, account)) {
        reporter
            .at(
                workload.object(),
                workload.podSpecLocation(),
                "%s mounts the token of the service account \"%s\", but Kafka does not need that token"
                    .formatted(workload.quotedName(), Texts.shortenForDisplay(account)))
            .consequence(
                "an attacker who gets into a broker's container also gets credentials for the Kubernetes API server")
            .help("set automountServiceAccountToken: false, and use a separate service account");
      }
    }
  }

  /**
   * Returns whether the pods mount the service account token. The pod's
   * {@code automountServiceAccountToken} overrides the service account's. Service accounts outside
   * the bundle, except {@code default}, are assumed not to mount the token.
   */
  private static boolean isTokenMounted(ManifestSet set, Workload workload, String account) {
    String ofPod = workload.podSpec().textAt(AUTOMOUNT_FIELD);
    if (!ofPod.isEmpty()) {
      return ofPod.equals("true");
    }
    Optional<K8sObject> object = set.find("ServiceAccount", workload.object().namespace(), account);
    return object
        .map(each -> !each.node().textAt(AUTOMOUNT_FIELD).equals("false"))
        .orElse(account.equals(DEFAULT_SERVICE_ACCOUNT));
  }

  private static boolean hasRoleBinding(ManifestSet set, Workload workload, String account) {
    return set.objects().stream()
        .filter(object -> object.hasKind("RoleBinding") || object.hasKind("ClusterRoleBinding"))
        .flatMap(binding -> binding.node().itemsAt("subjects").stream())
        .anyMatch(subject -> subject.textAt("kind").equals("ServiceAccount")
            && subject.textAt("name").equals(account)
            && K8sObject.mayBeSameNamespace(
                subject.textAt("namespace"), workload.object().namespace()));
  }
}
