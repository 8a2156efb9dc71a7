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
  private static final List<String> CERTIFICATE_EXTENSIONS =
      List.of(".crt", ".pem", ".cert", ".cer");
  private static final String KEY_EXTENSION = ".key";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (K8sObject secret : bundle.set().ofKind("Secret")) {
      List<ReadableSecretEntry> entries = ReadableSecretEntry.entriesOf(secret);
      List<String> keys = entries.stream().map(ReadableSecretEntry::key).toList();
      for (ReadableSecretEntry entry : entries) {
        if (isNamedLikePem(entry.key(), keys) && !looksLikePemOrDer(entry)) {
          reporter
              .at(
                  secret,
                  entry.location(),
                  "the key \"%s\" of %s is named like a PEM file, but its content has no -----BEGIN line"
                      .formatted(Texts.shortenForDisplay(entry.key()), secret.quotedName()))
              .consequence(
                  "Kafka exits if it tries to read a certificate or private key from this file")
              .help("rename the key to describe its content, for example to keystore-password");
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
    if (CERTIFICATE_EXTENSIONS.stream().anyMatch(name::endsWith)) {
      return true;
    }
    if (!name.endsWith(KEY_EXTENSION)) {
      return false;
    }
    String base = key.substring(0, key.length() - KEY_EXTENSION.length());
    return name.startsWith("tls")
        || name.startsWith("ssl")
        || CERTIFICATE_EXTENSIONS.stream().anyMatch(ending -> keys.contains(base + ending));
  }

  /** Returns whether a value looks like PEM, or like base64-encoded DER (an ASN.1 sequence). */
  private static boolean looksLikePemOrDer(ReadableSecretEntry entry) {
    return entry.text().contains("-----BEGIN") || entry.rawValue().startsWith("MI");
  }
}
