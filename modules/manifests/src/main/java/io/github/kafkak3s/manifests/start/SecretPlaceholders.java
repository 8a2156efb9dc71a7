package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.manifests.shell.ShellText;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Converts manifest text to {@link ShellText}. Values encrypted by SOPS, or injected by another
 * tool before the pod starts, become unknown parts.
 */
public final class SecretPlaceholders {
  /**
   * Matches secret placeholders: {@code ENC[AES256_GCM,…]} (SOPS), {@code <path:…>} (Argo CD Vault
   * Plugin), {@code ref+…://} (vals), {@code op://} (1Password), and a whole value starting with
   * {@code vault:} (Bank-Vaults).
   */
  private static final Pattern PLACEHOLDER_PATTERN =
      Pattern.compile("ENC\\[[A-Z0-9_]{1,20},[^\\]\n]*+\\]"
          + "|<path:[^>\n]*+>"
          + "|\\b(?:ref\\+[a-z0-9]{1,40}|op)://[^\\s\"',;]*+"
          + "|\\A(?:>>)?vault:[^\\s\"',;]*+\\z");

  private SecretPlaceholders() {}

  /** Returns the text with each encrypted or injected part marked as unknown. */
  public static ShellText markAsUnknown(String text) {
    ShellText written = ShellText.of(text);
    return hasNoPlaceholders(text)
        ? written
        : ShellText.ofRaw(PLACEHOLDER_PATTERN
            .matcher(written.raw())
            .replaceAll(ShellText.unknown().raw()));
  }

  static ShellText markAsUnknown(Optional<String> text) {
    return text.map(SecretPlaceholders::markAsUnknown).orElse(ShellText.unknown());
  }

  /** Returns whether the entire text is encrypted or injected. */
  static boolean isEntirelyPlaceholder(String text) {
    return markAsUnknown(text.strip()).equals(ShellText.unknown());
  }

  /** Returns whether a text has no encrypted or injected parts. */
  public static boolean hasNoPlaceholders(String text) {
    boolean mayHold = text.contains("ENC[")
        || text.contains("<path:")
        || text.contains("://")
        || text.contains("vault:");
    return !mayHold || !PLACEHOLDER_PATTERN.matcher(text).find();
  }
}
