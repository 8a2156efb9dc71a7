package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.kubernetes.Base64Text;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** KK1001: reports a value in a Secret's {@code data} that is not valid base64. */
public final class SecretNotBase64 implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (K8sObject secret : bundle.set().ofKind("Secret")) {
      for (YamlMap.Entry entry : entriesToCheck(secret)) {
        findBase64Error(entry)
            .ifPresent(fault -> DeployToken.adjustFinding(
                entry.value(),
                reporter
                    .at(
                        secret,
                        entry.keyLocation(),
                        "data[\"%s\"] of %s is not valid base64, because %s"
                            .formatted(entry.name(), secret.quotedName(), fault))
                    .consequence(
                        "the API server rejects the Secret with \"illegal base64 data\". The GitOps sync fails, and pods that mount the Secret never start")
                    .help("encode the value in base64, or move it from data to stringData")
                    .failsSync()));
      }
    }
  }

  /** Returns the first entry that makes the API server reject a Secret. */
  static Optional<YamlMap.Entry> firstInvalidEntry(K8sObject secret) {
    return entriesToCheck(secret).stream()
        .filter(entry -> findBase64Error(entry).isPresent())
        .filter(entry -> DeployToken.findIn(entry.value()).isEmpty())
        .findFirst();
  }

  /**
   * Returns the data entries of a Secret that must be valid base64. Returns no entries if SOPS or
   * the Argo CD Vault plugin rewrites the Secret before it is applied.
   */
  private static Collection<YamlMap.Entry> entriesToCheck(K8sObject secret) {
    boolean isApplied = secret.group().isEmpty()
        && secret.node().at("sops") == null
        && secret.annotations().keySet().stream()
            .noneMatch(key -> key.startsWith("avp.kubernetes.io/"));
    return isApplied ? secret.node().entriesAt("data") : List.of();
  }

  private static Optional<String> findBase64Error(YamlMap.Entry entry) {
    return Base64Text.validationError(entry.value().textAt());
  }
}
