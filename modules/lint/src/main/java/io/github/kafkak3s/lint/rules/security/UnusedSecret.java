package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.ConfigKey;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.Set;

/** KK8002: reports a Secret that nothing reads, even if it is mounted or copied. */
public final class UnusedSecret implements LintRule {
  /** The Secret types to check. Kubernetes itself consumes the other types. */
  private static final Set<String> CHECKED_SECRET_TYPES =
      Set.of("", "Opaque", "kubernetes.io/tls", "kubernetes.io/basic-auth");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (K8sObject secret : bundle.set().ofKind("Secret")) {
      boolean isForTools = secret.labels().keySet().stream()
          .anyMatch(label -> label.startsWith("argocd.argoproj.io/"));
      if (bundle.nodes().isEmpty()
          || isForTools
          || !CHECKED_SECRET_TYPES.contains(secret.node().textAt("type"))
          || new SecretUsageDetector(bundle, secret).isUsed()) {
        continue;
      }
      SourceLocation location = ConfigKey.of(secret).values().stream()
          .findFirst()
          .map(ConfigKey::keyLocation)
          .orElse(secret.location());
      reporter
          .at(
              secret,
              location,
              "no Kafka setting or program in the manifests reads " + secret.quotedName())
          .consequence("the Secret is not used to secure anything, but its content can still leak")
          .help("use the Secret's files in Kafka's ssl.* or sasl.* settings, or delete the Secret");
    }
  }
}
