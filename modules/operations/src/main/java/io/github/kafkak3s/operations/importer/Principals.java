package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Maps the principals of the old cluster to user names. Kafka compares principals exactly, so
 * {@code User:shop} and {@code User:CN=shop} are different clients and never share a user.
 */
final class Principals {
  private static final Pattern PRINCIPAL =
      Pattern.compile("User:(CN=)?([A-Za-z0-9_][A-Za-z0-9._@-]*)");

  private final boolean acceptsNames;
  private final boolean acceptsSubjects;
  private final Notes notes;
  private final Map<String, String> principalsByUser = new HashMap<>();

  /**
   * Creates a mapping.
   *
   * @param acceptsNames whether a listener authenticates clients by a plain name, as SASL does
   * @param acceptsSubjects whether a listener authenticates clients by their certificate subject
   */
  Principals(boolean acceptsNames, boolean acceptsSubjects, Notes notes) {
    this.acceptsNames = acceptsNames;
    this.acceptsSubjects = acceptsSubjects;
    this.notes = notes;
  }

  /** Registers a user that the manifests declare. */
  void declare(String user, boolean hasCertificate) {
    principalsByUser.put(
        user, AuthorizerSettings.USER_PREFIX + (hasCertificate ? "CN=" : "") + user);
  }

  boolean canAuthenticate(boolean hasCertificate) {
    return hasCertificate ? acceptsSubjects : acceptsNames;
  }

  /**
   * Returns the user of a principal. Reports the principal and returns empty if no user can have
   * it.
   */
  Optional<String> userOf(String principal) {
    Matcher parts = PRINCIPAL.matcher(principal);
    if (parts.matches() && !principal.equals(AuthorizerSettings.ANONYMOUS_PRINCIPAL)) {
      String user = parts.group(2);
      if (canAuthenticate(parts.group(1) != null)) {
        principalsByUser.putIfAbsent(user, principal);
      }
      if (principal.equals(principalsByUser.get(user))) {
        return Optional.of(user);
      }
    }
    notes.reportItem(
        Harm.MISSING,
        "Super users and ACLs were left out for these principals, because they match no user",
        Texts.quote(principal));
    return Optional.empty();
  }
}
