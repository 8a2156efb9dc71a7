package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.yaml.CommentedYamlWriter;
import io.github.kafkak3s.operations.importer.ImportedCluster.ImportedListener;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.List;
import java.util.Map;

/** Builds the TLS and authentication fields. Keys and passwords are never copied. */
final class SecurityFields {
  private static final List<String> LISTENERS = List.of("spec", "listeners");
  private static final List<String> AUTHENTICATION = List.of("spec", "authentication");
  private static final String SCRAM_MECHANISM = "SCRAM-SHA-512";
  private static final String OAUTH_MECHANISM = "OAUTHBEARER";

  private SecurityFields() {}

  /**
   * Adds the TLS and authentication fields that the listeners need, and returns the listeners that
   * can be imported without giving any client more access than before.
   *
   * @param isOpen whether clients had full access without authentication
   * @param oauth the {@code oauth} field; empty if unknown
   */
  static List<ImportedListener> addSecurityFields(
      List<ImportedListener> listeners,
      boolean isOpen,
      Map<String, Object> oauth,
      String cluster,
      Map<String, Object> fields,
      Notes notes) {
    if (!isOpen || listeners.stream().anyMatch(ImportedListener::isEncrypted)) {
      fields.put("tls", Map.of("secret", cluster + "-tls"));
      notes.report(
          Harm.CLIENTS,
          "The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.",
          List.of("spec", "tls"));
    }
    boolean isAuthenticated = listeners.stream().anyMatch(ImportedListener::isAuthenticated);
    if (isAuthenticated) {
      List<String> mechanisms = chooseSaslMechanisms(listeners, oauth);
      fields.put(
          "authentication",
          mechanisms.isEmpty()
              ? "mutual-tls"
              : mechanisms.contains(SCRAM_MECHANISM) ? "scram-sha-512" : "oauth");
      if (mechanisms.contains(OAUTH_MECHANISM)) {
        fields.put("oauth", oauth);
      }
      notes.report(
          Harm.CLIENTS,
          "Passwords were not imported. Each client gets the permissions that are listed under users.",
          AUTHENTICATION);
      listeners.forEach(listener -> addCommentIfClientsMustChange(listener, mechanisms, notes));
    } else if (!isOpen) {
      fields.put("authentication", "scram-sha-512");
      notes.explain(
          "Without authentication, every client would gain full access. Clients therefore connect as one of the users, by SASL_SSL with %s."
              .formatted(SCRAM_MECHANISM),
          AUTHENTICATION);
    }
    return listeners.stream()
        .filter(listener -> {
          boolean isUnsupported = !listener.unsupportedAccess().isEmpty();
          if (!isOpen && !listener.isAuthenticated()) {
            notes.explain(
                "Left out: " + listener.name() + ", port " + listener.port()
                    + ". This listener had no authentication, and only ACLs restricted its clients."
                    + " With authentication: none, they would have full access.",
                LISTENERS);
            return false;
          }
          if ((isUnsupported || !listener.expose().isEmpty()) && !listener.isEncrypted()) {
            notes.explain(
                "Left out: "
                    + (isUnsupported
                        ? "the external listener " + listener.unsupportedAccess()
                        : listener.name() + " with expose: "
                            + CommentedYamlWriter.toFlowStyle(listener.expose()))
                    + " (KK8001: external clients without authentication)",
                LISTENERS);
            return false;
          }
          if (isUnsupported) {
            notes.explain(
                ExposeFields.unexposedListenerComment(listener.unsupportedAccess(), true),
                LISTENERS);
          }
          return true;
        })
        .toList();
  }

  /**
   * Returns the SASL mechanisms for kafka.yaml, or an empty list if clients use only certificates.
   */
  private static List<String> chooseSaslMechanisms(
      List<ImportedListener> listeners, Map<String, Object> oauth) {
    boolean hasTokens = !oauth.isEmpty()
        && listeners.stream().anyMatch(listener -> listener.mechanisms().contains(OAUTH_MECHANISM));
    boolean hasOthers = listeners.stream()
        .filter(ImportedListener::isAuthenticated)
        .anyMatch(listener -> !listener.mechanisms().equals(List.of(OAUTH_MECHANISM)));
    if (listeners.stream().noneMatch(ImportedListener::isSasl)) {
      return List.of();
    }
    return !hasTokens
        ? List.of(SCRAM_MECHANISM)
        : hasOthers ? List.of(SCRAM_MECHANISM, OAUTH_MECHANISM) : List.of(OAUTH_MECHANISM);
  }

  /** Adds a comment if a listener's clients must change their security settings. */
  private static void addCommentIfClientsMustChange(
      ImportedListener listener, List<String> mechanisms, Notes notes) {
    boolean isSame = listener.isSasl()
        ? listener.protocol().isEncrypted()
            && !listener.mechanisms().isEmpty()
            && mechanisms.containsAll(listener.mechanisms())
        : mechanisms.isEmpty();
    if (listener.isAuthenticated() && !isSame) {
      notes.explain(
          "The clients of %s used %s. In the new cluster, they need SASL_SSL with %s."
              .formatted(
                  listener.name(),
                  listener.describeClientSecurity(),
                  String.join(" or ", mechanisms)),
          LISTENERS);
    }
  }
}
