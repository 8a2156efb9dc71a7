package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.objects.ConfigKey;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.start.SecretPlaceholders;
import java.util.List;

/**
 * An entry of a Secret manifest whose value is readable. The value must never appear in a message.
 *
 * @param location the source location of the key
 * @param rawValue the value as written in the manifest
 * @param text the decoded value, or the value as written if it is not base64
 */
record ReadableSecretEntry(String key, SourceLocation location, String rawValue, String text) {
  /**
   * Returns the readable entries of a Secret. Skips values that are empty, encrypted by SOPS, or
   * replaced by another tool before the manifest is applied.
   */
  static List<ReadableSecretEntry> entriesOf(K8sObject secret) {
    if (secret.node().at("sops") != null) {
      return List.of();
    }
    return ConfigKey.of(secret).values().stream()
        .map(entry -> new ReadableSecretEntry(
            entry.key(),
            entry.keyLocation(),
            entry.scalar().text(),
            entry.text().orElse(secret.expandVaultPlaceholders(entry.scalar().text()))))
        .filter(entry -> !entry.text().isBlank() && !isTemplatedOrUnreadable(entry.text()))
        .toList();
  }

  /**
   * Returns whether a value is a template, has an {@code envsubst} variable or is otherwise
   * unreadable.
   */
  private static boolean isTemplatedOrUnreadable(String text) {
    return text.contains("{{")
        || text.contains("${")
        || !SecretPlaceholders.hasNoPlaceholders(text);
  }

  /** Returns whether the value is a private key or a key store. */
  boolean isPrivateKeyOrKeyStore() {
    // Detect key stores by their base64-encoded first bytes: FE ED FE ED for JKS, or an ASN.1
    // sequence for PKCS #12.
    boolean isStore = rawValue.startsWith("/u3+7Q")
        || rawValue.startsWith("MII") && (key.endsWith(".p12") || key.endsWith(".pfx"));
    return isPrivateKey(text) || isStore;
  }

  static boolean isPrivateKey(String text) {
    return text.contains("-----BEGIN") && text.contains("PRIVATE KEY-----");
  }
}
