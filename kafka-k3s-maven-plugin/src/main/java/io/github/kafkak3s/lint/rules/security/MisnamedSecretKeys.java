package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Locale;

/** KK8003: reports a Secret key that is named like a PEM file but has other content. */
public final class MisnamedSecretKeys implements LintRule {
  private static final List<String> CERTIFICATES = List.of(".crt", ".pem", ".cert", ".cer");
  private static final String KEY = ".key";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (K8sObject secret : bundle.set().ofKind("Secret")) {
      List<SecretText> entries = SecretText.of(secret);
      List<String> keys = entries.stream().map(SecretText::key).toList();
      for (SecretText entry : entries) {
        if (isNamedLikePem(entry.key(), keys) && !isCertificate(entry)) {
          reporter
              .at(
                  entry.place(),
                  "%s of %s has the name of a PEM file, but no -----BEGIN line"
                      .formatted(Texts.shortenForDisplay(entry.key()), secret.displayName()))
              .consequence("Kafka exits if it reads a certificate or key from it")
              .help("rename the key after its content, for example to keystore-password");
        }
      }
    }
  }

  /**
   * Returns whether the name of a Secret key suggests a PEM file. A name that ends with
   * {@code .key} counts only if the Secret has a certificate with the same base name, or if the
   * name starts with "tls" or "ssl".
   */
  private static boolean isNamedLikePem(String key, List<String> keys) {
    String name = key.toLowerCase(Locale.ROOT);
    if (CERTIFICATES.stream().anyMatch(name::endsWith)) {
      return true;
    }
    if (!name.endsWith(KEY)) {
      return false;
    }
    String base = key.substring(0, key.length() - KEY.length());
    return name.startsWith("tls")
        || name.startsWith("ssl")
        || CERTIFICATES.stream().anyMatch(ending -> keys.contains(base + ending));
  }

  /** Returns whether a value looks like PEM, or like base64-encoded DER (an ASN.1 sequence). */
  private static boolean isCertificate(SecretText entry) {
    return entry.text().contains("-----BEGIN") || entry.rawValue().startsWith("MI");
  }
}
