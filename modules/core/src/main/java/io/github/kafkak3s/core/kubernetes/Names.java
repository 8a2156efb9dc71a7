package io.github.kafkak3s.core.kubernetes;

import io.github.kafkak3s.core.diagnostics.Digits;
import java.util.Optional;

/**
 * Validates Kubernetes names, labels and port names (see "Object Names and IDs", "Labels and
 * Selectors" and k8s.io/apimachinery {@code util/validation}). Each check returns an error message,
 * or empty if the text is valid.
 */
public final class Names {
  private static final int MAX_LABEL_LENGTH = 63;
  private static final int MAX_SUBDOMAIN_LENGTH = 253;
  private static final int MAX_PORT_LENGTH = 15;

  private Names() {}

  /** Checks a DNS label: lower-case letters, digits and hyphens, at most 63 characters. */
  public static Optional<String> checkDnsLabel(String text) {
    if (text.length() > MAX_LABEL_LENGTH) {
      return Optional.of("longer than 63 characters");
    }
    return isDnsLabel(text)
        ? Optional.empty()
        : Optional.of("not made of lower-case letters, digits and inner hyphens");
  }

  /** Checks a DNS subdomain, the format of most object names: at most 253 characters. */
  public static Optional<String> checkDnsSubdomain(String text) {
    if (text.length() > MAX_SUBDOMAIN_LENGTH) {
      return Optional.of("longer than 253 characters");
    }
    for (String label : text.split("\\.", -1)) {
      if (!isDnsLabel(label)) {
        return Optional.of("not made of lower-case letters, digits, inner hyphens and dots");
      }
    }
    return Optional.empty();
  }

  /** Checks a label value: at most 63 letters, digits and inner {@code - _ .} characters. */
  public static Optional<String> checkLabelValue(String text) {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    if (text.length() > MAX_LABEL_LENGTH) {
      return Optional.of("longer than 63 characters");
    }
    return isQualified(text)
        ? Optional.empty()
        : Optional.of("not made of letters, digits and inner - _ .");
  }

  /** Checks a label or annotation key: a name with an optional DNS prefix and slash. */
  public static Optional<String> checkLabelKey(String text) {
    int slash = text.indexOf('/');
    String name = text.substring(slash + 1);
    if (slash == 0 || slash > 0 && !checkDnsSubdomain(text.substring(0, slash)).isEmpty()) {
      return Optional.of("not a DNS name before the slash");
    }
    return name.isEmpty() ? Optional.of("empty") : checkLabelValue(name);
  }

  /** Checks a container port name: at most 15 characters, with at least one letter (RFC 6335). */
  public static Optional<String> checkPortName(String text) {
    if (text.length() > MAX_PORT_LENGTH) {
      return Optional.of("longer than 15 characters");
    }
    if (!isDnsLabel(text) || text.contains("--")) {
      return Optional.of("not made of lower-case letters, digits and single inner hyphens");
    }
    return Digits.containsOnlyDigits(text.replace("-", ""))
        ? Optional.of("a name without any letter")
        : Optional.empty();
  }

  private static boolean isDnsLabel(String text) {
    if (text.isEmpty() || text.startsWith("-") || text.endsWith("-")) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (!(c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '-')) {
        return false;
      }
    }
    return true;
  }

  private static boolean isQualified(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean isInner = i > 0 && i < text.length() - 1 && (c == '-' || c == '_' || c == '.');
      if (!isInner && !(c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9')) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the name of the Secret with a user's credentials. Names that Kubernetes does not accept
   * are hex-escaped ({@code _} becomes {@code -5f}) and get a distinct prefix to avoid collisions.
   */
  public static String userSecretName(String cluster, String user) {
    if (checkDnsSubdomain(user).isEmpty()) {
      return cluster + "-user-" + user;
    }
    StringBuilder escaped = new StringBuilder();
    for (int i = 0; i < user.length(); i++) {
      char c = user.charAt(i);
      boolean isPlain = c >= 'a' && c <= 'z' || c >= '0' && c <= '9';
      escaped.append(isPlain ? Character.toString(c) : "-" + Integer.toHexString(c));
    }
    return cluster + "-user.x-" + escaped;
  }
}
