package io.github.kafkak3s.brokers.local.secure;

import static io.github.kafkak3s.manifests.nodes.AuthorizerSettings.USER_PREFIX;

import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.x500.X500Principal;

/**
 * The authorizer and super user settings of a Kafka node ({@code StandardAuthorizer}).
 *
 * @param authorizer the Kafka node's authorizer settings
 */
record Authorization(AuthorizerSettings authorizer) {
  /** The brokers' principal name if the bundle does not specify one. */
  static final String DEFAULT_BROKER_PRINCIPAL = "kafka-k3s-broker";

  private static final String ANONYMOUS =
      AuthorizerSettings.ANONYMOUS_PRINCIPAL.substring(USER_PREFIX.length());

  Authorization(KafkaNodeConfig options) {
    this(new AuthorizerSettings(options));
  }

  /** Returns whether users without an ACL are denied. */
  boolean deniesByDefault() {
    return authorizer.isConfigured()
        && !authorizer
            .options()
            .booleanValue(AuthorizerSettings.ALLOW_EVERYONE_PROPERTY)
            .orElse(false);
  }

  private List<String> configuredSuperUsers() {
    return authorizer.superUsers().orElse(List.of());
  }

  /** Returns the configured super users in order, without the {@code User:} prefix. */
  List<String> superUsers() {
    return configuredSuperUsers().stream()
        .filter(user -> user.startsWith(USER_PREFIX))
        .map(user -> user.substring(USER_PREFIX.length()))
        .toList();
  }

  /**
   * Returns the principal names that the other Kafka nodes would authorize. A Kafka node's test
   * certificate must map to one of them.
   */
  List<String> authorizedPeerNames() {
    return authorizer.superUsers().isPresent() ? superUsers() : List.of(DEFAULT_BROKER_PRINCIPAL);
  }

  /**
   * Returns the user name with which Kafka nodes authenticate to each other on a listener. This is
   * the name in the JAAS config or, if that is unknown, a guess based on {@code super.users}.
   */
  String peerUserName(ListenerSecurity listener, String mechanism) {
    return listener
        .parseJaasUsers(mechanism)
        .username()
        .or(() -> superUsers().stream()
            .filter(name -> name.indexOf('=') < 0 && !name.equals(ANONYMOUS))
            .findFirst())
        .orElse(DEFAULT_BROKER_PRINCIPAL);
  }

  /**
   * Makes the test client a super user.
   *
   * @param listeners the Kafka node's listeners
   * @param certificate the subject of the Kafka node's certificate, if it has one
   * @param clientListeners the listeners that the test client may connect to, on any broker
   */
  void addTestClientAsSuperUser(
      List<ListenerSecurity> listeners,
      Optional<X500Principal> certificate,
      List<ListenerSecurity> clientListeners,
      SecurityOverrides overrides) {
    if (!deniesByDefault()) {
      return;
    }
    Set<String> users = new LinkedHashSet<>(configuredSuperUsers());
    if (authorizer.superUsers().isEmpty()) {
      listeners.forEach(listener ->
          peerUserName(listener, certificate).ifPresent(name -> users.add(USER_PREFIX + name)));
    }
    for (ListenerSecurity listener : clientListeners) {
      if (listener.authenticatesClients()
          || mayMakeAnonymousSuperUser(listeners, clientListeners)) {
        principal(listener, TestCredentials.SUPER_USER_CLIENT)
            .ifPresent(name -> users.add(USER_PREFIX + name));
      }
    }
    String text = String.join(";", users);
    if (!users.equals(new LinkedHashSet<>(configuredSuperUsers()))) {
      overrides.put(
          AuthorizerSettings.SUPER_USERS_PROPERTY,
          text,
          text,
          "the client of this run is a super user");
    }
  }

  /**
   * Returns whether the anonymous test client may be made a super user. This is allowed only if no
   * client listener requires authentication and the Kafka nodes authenticate to each other. If the
   * nodes were anonymous too, the change could hide a misconfiguration that locks them out.
   */
  private static boolean mayMakeAnonymousSuperUser(
      List<ListenerSecurity> listeners, List<ListenerSecurity> clientListeners) {
    boolean canSay = clientListeners.stream()
        .anyMatch(listener ->
            listener.use() == ListenerSecurity.PeerType.CLIENTS && listener.authenticatesClients());
    boolean areNodesKnown = listeners.stream()
        .allMatch(listener ->
            listener.use() == ListenerSecurity.PeerType.CLIENTS || listener.authenticatesClients());
    return !canSay && areNodesKnown;
  }

  private Optional<String> peerUserName(
      ListenerSecurity listener, Optional<X500Principal> certificate) {
    Optional<String> mechanism = listener.peerMechanism();
    if (mechanism.isPresent()) {
      return Optional.of(peerUserName(listener, mechanism.get()));
    }
    return listener.use() != ListenerSecurity.PeerType.CLIENTS
            && listener.acceptsClientCertificate()
        ? certificate.flatMap(listener.principalMappingRules()::principalNameOf)
        : Optional.empty();
  }

  /**
   * Returns whether a test client can authenticate on a listener but is denied for lack of an ACL.
   */
  boolean deniesClient(ListenerSecurity listener, String client) {
    Optional<String> principal = principal(listener, client);
    return deniesByDefault()
        && listener.authenticatesClients()
        && principal.isPresent()
        && !principal.equals(principal(listener, TestCredentials.SUPER_USER_CLIENT))
        && !superUsers().contains(principal.get());
  }

  /**
   * Returns a test client's principal name on a listener. Returns empty if no test certificate can
   * satisfy the listener's principal mapping rules.
   */
  private static Optional<String> principal(ListenerSecurity listener, String client) {
    if (listener.isSasl()) {
      return Optional.of(client);
    }
    return listener.acceptsClientCertificate()
        ? listener
            .principalMappingRules()
            .findSubjectContaining(client)
            .flatMap(listener.principalMappingRules()::principalNameOf)
        : Optional.of(ANONYMOUS);
  }
}
