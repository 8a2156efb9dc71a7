package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.Authentication;
import java.util.List;
import java.util.Optional;

/**
 * TLS, authentication and authorization of a cluster.
 *
 * @param secretName the Secret with the brokers' certificate, private key and CA
 * @param issuer the cert-manager issuer, if the bundle contains a Certificate
 * @param authentication how clients authenticate
 * @param oauth the provider whose tokens are accepted
 * @param users the declared users, sorted by name
 */
public record Security(
    String secretName,
    Optional<Issuer> issuer,
    Authentication authentication,
    Optional<OAuth> oauth,
    List<User> users) {
  /**
   * A cert-manager issuer.
   *
   * @param group the API group, {@code cert-manager.io} unless the issuer is external
   * @param kind {@code Issuer}, {@code ClusterIssuer} or an external issuer's kind
   * @param name the issuer's name
   * @param duration the lifetime to request for the brokers' certificate, as the API server stores
   *     it
   */
  public record Issuer(String group, String kind, String name, Optional<String> duration) {
    /** Returns whether the issuer can only issue certificates in its own namespace. */
    public boolean isNamespaced() {
      return !kind.contains("Cluster");
    }
  }

  /** Returns whether clients authenticate, which also enables the authorizer. */
  public boolean usesAuthorizer() {
    return authentication != Authentication.NONE;
  }

  /** Returns whether the listener accepts OAuth tokens. */
  public boolean acceptsTokens(Listener listener) {
    return oauth.isPresent()
        && (listener.authentication() == Authentication.OAUTH || listener.requiresPassword());
  }

  public boolean hasPasswordUsers() {
    return authentication == Authentication.SCRAM_SHA_512 && !users.isEmpty();
  }

  /** Returns the users that are not marked {@code state: absent}. */
  public List<User> presentUsers() {
    return users.stream().filter(user -> !user.isAbsent()).toList();
  }
}
