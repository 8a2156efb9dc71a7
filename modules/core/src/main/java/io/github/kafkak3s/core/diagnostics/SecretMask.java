package io.github.kafkak3s.core.diagnostics;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Masks possible secrets in source lines that are shown to the user. */
public final class SecretMask {
  private static final String MASK = "***";
  private static final List<String> SECRET_KEYWORDS = List.of("""
      password passwd passphrase token credential secret apikey api_key api-key api.key accesskey \
      access_key access-key access.key privatekey private_key private-key private.key jaas user_ \
      """.split(" "));

  /** Base64 strings of at least this length are treated as key material. */
  private static final int MIN_KEY_MATERIAL_LENGTH = 64;

  /** Matches the path of a JSON patch operation that may change the data of a Secret. */
  private static final Pattern PATCHED_DATA =
      Pattern.compile("path\"?: ?[\"']?/(?:data|stringData)\\b");

  /** Matches a pod's reference to a Secret by name, unless an unknown field follows the name. */
  private static final Pattern SECRET_REFERENCE = Pattern.compile(
      "\\bsecret(?:Ref)?: \\{ ?(?:secretName|name): [a-z0-9.-]+(?= ?}|, (?:items|optional|defaultMode):)"
          + "|\\bsecretKeyRef: \\{ ?name: [a-z0-9.-]+, key: [\\w.-]+ ?}"
          + "|^ *secretName: [a-z0-9.-]+$");

  private SecretMask() {}

  /**
   * Returns the line with possible secrets masked.
   *
   * @param line the source line
   * @param lineBefore the previous line, which may hold the variable name: {@code - name: …}
   * @param isSecret whether the line is in a Secret, where every value is masked
   */
  public static String mask(String line, String lineBefore, boolean isSecret) {
    if (line.contains("-----BEGIN") || looksLikeKeyMaterial(line.strip())) {
      return leadingWhitespace(line) + MASK;
    }
    if (line.startsWith("apiVersion:") || line.startsWith("kind:")) {
      return line;
    }
    if (isSecret) {
      boolean isKey = line.indexOf(':') >= 0
          && (line.indexOf('=') < 0 || line.indexOf(':') < line.indexOf('='));
      return isKey ? maskValue(line, 0) : leadingWhitespace(line) + MASK;
    }
    int named = endOfSecretName(line);
    int patchValue = PATCHED_DATA.matcher(line).find() ? line.indexOf("value") : -1;
    if (patchValue >= 0) {
      return maskValue(line, named < 0 ? patchValue : Math.min(named, patchValue));
    }
    if (named >= 0) {
      return maskValue(line, named);
    }
    boolean isNamedAbove = line.strip().startsWith("value:") && endOfSecretName(lineBefore) >= 0;
    return isNamedAbove ? maskValue(line, 0) : line;
  }

  private static int endOfSecretName(String line) {
    String lower = SECRET_REFERENCE
        .matcher(line)
        .replaceAll(reference -> " ".repeat(reference.group().length()))
        .toLowerCase(Locale.ROOT);
    int first = -1;
    for (String name : SECRET_KEYWORDS) {
      int at = lower.indexOf(name);
      if (at >= 0 && (first < 0 || at + name.length() < first)) {
        first = at + name.length();
      }
    }
    return first;
  }

  /** Masks everything after the first {@code :} or {@code =} separator. */
  private static String maskValue(String line, int from) {
    for (int i = from; i < line.length() - 1; i++) {
      char c = line.charAt(i);
      if ((c == ':' && (line.charAt(i + 1) == ' ' || line.charAt(i + 1) == '"')) || c == '=') {
        return line.substring(0, i + 1) + (c == ':' ? " " : "") + MASK;
      }
    }
    return from > 0 || line.strip().endsWith(":") ? line : leadingWhitespace(line) + MASK;
  }

  private static boolean looksLikeKeyMaterial(String text) {
    return text.length() >= MIN_KEY_MATERIAL_LENGTH
        && text.chars()
            .allMatch(
                c -> c < 128 && Character.isLetterOrDigit(c) || c == '+' || c == '/' || c == '=');
  }

  private static String leadingWhitespace(String line) {
    return line.substring(0, line.length() - line.stripLeading().length());
  }
}
