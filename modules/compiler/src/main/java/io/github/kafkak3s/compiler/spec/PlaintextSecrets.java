package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.PLAIN_SECRET;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds plaintext secrets in kafka.yaml. Messages never include the secret value. */
public final class PlaintextSecrets {
  private static final Pattern SECRET_NAME = Pattern.compile(
      "(?:.*[^A-Za-z0-9]|.*[a-z0-9](?=[A-Z])|)(?i:password|passwd|passphrase|token|credentials?"
          + "|api[-_.]?key|access[-_.]?key|account[-_.]?key|private[-_.]?key|secret[-_.]?key|jaas[-_.]?config"
          + "|connection[-_.]?string)");
  private static final Pattern SECRET_ARGUMENT =
      Pattern.compile("(?i).*(?:password|passwd|passphrase|token|secret)=[^\\s$].*");
  private static final String PROVIDER_REFERENCE_REGEX = "(?s).*\\$\\{[A-Za-z0-9_.-]+:[^}]*}.*";

  /**
   * Matches the JSON pointer of a field of a user, in kafka.yaml, an environment or a team file.
   */
  private static final Pattern FIELD_OF_USER =
      Pattern.compile("(?:/environments/[^/]+)?(?:/spec)?/users/[^/]+/[^/]+");

  private PlaintextSecrets() {}

  /** Reports each plaintext secret in a YAML tree. */
  static void reportAll(YamlNode root, Findings findings) {
    scanNode(
        root, "", root.location(), findings, Collections.newSetFromMap(new IdentityHashMap<>()));
  }

  static boolean isSecretName(String name) {
    return SECRET_NAME.matcher(name).matches();
  }

  private static void scanNode(
      YamlNode node,
      String name,
      SourceLocation keyLocation,
      Findings findings,
      Set<YamlNode> seen) {
    if (node instanceof YamlMap map && seen.add(node)) {
      for (YamlMap.Entry entry : map.entries()) {
        scanNode(entry.value(), entry.name(), entry.keyLocation(), findings, seen);
      }
    } else if (node instanceof YamlList list && seen.add(node)) {
      for (YamlNode item : list.items()) {
        scanNode(item, "", item.location(), findings, seen);
      }
    } else if (node instanceof YamlScalar scalar && !scalar.isNull()) {
      boolean isKey = scalar.text().contains("PRIVATE KEY-----");
      boolean hasSecretName = isSecretName(name);
      if (isKey || hasSecretName && !isProviderReferenceOrEmpty(scalar.text())) {
        reportSecret(name, keyLocation, findings);
      } else if (name.isEmpty() && SECRET_ARGUMENT.matcher(scalar.text()).matches()) {
        reportSecret(scalar.text().substring(0, scalar.text().indexOf('=')), keyLocation, findings);
      }
    }
  }

  /**
   * Returns whether a value refers to a secret through one of Kafka's config providers, or is
   * empty.
   */
  public static boolean isProviderReferenceOrEmpty(String text) {
    return text.isBlank() || text.matches(PROVIDER_REFERENCE_REGEX);
  }

  public static void reportSecret(String name, SourceLocation location, Findings findings) {
    String help = FIELD_OF_USER.matcher(location.pointer()).matches()
        ? "remove this field, and do not use the exposed value again. To create each user's credentials, run mvn kafka-k3s:secrets"
        : "replace the exposed secret with a new one. Store the new secret in a file that is "
            + "mounted into the pods, and refer to it as ${file:/path/file.properties:key}";
    findings.add(
        PLAIN_SECRET,
        location,
        "\"%s\" contains a secret in plain text. Anyone who can read this repository, its history or"
                .formatted(Texts.shortenForDisplay(name))
            + " the generated ConfigMap can see it",
        help);
  }
}
