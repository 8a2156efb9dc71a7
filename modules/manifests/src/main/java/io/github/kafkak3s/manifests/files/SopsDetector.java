package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.core.yaml.YamlNode;

/**
 * Detects SOPS documents whose kind or name is encrypted, so that the object cannot be identified.
 * Without {@code encrypted_regex}, SOPS encrypts every value.
 */
public final class SopsDetector {
  private static final String ENCRYPTED_VALUE_PREFIX = "ENC[";

  private SopsDetector() {}

  /** Returns whether a document is SOPS-encrypted and its kind or name is unreadable. */
  public static boolean isFullyEncrypted(YamlNode document) {
    return document.at("sops") != null
        && (document.textAt("kind").isEmpty()
            || document.textAt("kind").startsWith(ENCRYPTED_VALUE_PREFIX)
            || document.textAt("metadata", "name").startsWith(ENCRYPTED_VALUE_PREFIX));
  }
}
