package io.github.kafkak3s.lint;

import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The security settings of a cluster with an inter-broker, a controller and a client listener. It
 * computes the rights of anonymous clients independently of the code under test.
 *
 * @param superUsers the principals in {@code super.users}
 */
record AccessSetup(
    Map<Listener, Security> listeners,
    Exposure exposure,
    boolean hasAuthorizer,
    Set<String> superUsers,
    boolean allowsEveryone) {
  static final String ANONYMOUS = "User:ANONYMOUS";
  static final String NODE_USER = "User:CN=bus";

  enum Listener {
    PEERS(9092),
    QUORUM(9093),
    APPS(9095);

    private final int port;

    Listener(int port) {
      this.port = port;
    }
  }

  enum Security {
    PLAINTEXT("PLAINTEXT", "none"),
    TLS("SSL", "none"),
    OPTIONAL_CERTIFICATE("SSL", "requested"),
    MUTUAL_TLS("SSL", "required"),
    SASL("SASL_SSL", "none");

    private final String protocol;
    private final String clientAuth;

    Security(String protocol, String clientAuth) {
      this.protocol = protocol;
      this.clientAuth = clientAuth;
    }

    boolean admitsAnonymous() {
      return this != MUTUAL_TLS && this != SASL;
    }
  }

  /** The listener that has external access. */
  enum Exposure {
    NONE(null),
    HOST_PORT(Listener.APPS),
    NODE_PORT(Listener.APPS),
    CONTROLLER_PORT(Listener.QUORUM);

    private final Listener listener;

    Exposure(Listener listener) {
      this.listener = listener;
    }
  }

  /** The rights of an anonymous client, in ascending order. */
  enum Rights {
    NONE,
    RESOURCES_WITHOUT_ACL,
    EVERYTHING
  }

  Rights anonymousRights(Listener listener) {
    if (!listeners.get(listener).admitsAnonymous()) {
      return Rights.NONE;
    }
    if (!hasAuthorizer || superUsers.contains(ANONYMOUS)) {
      return Rights.EVERYTHING;
    }
    return allowsEveryone ? Rights.RESOURCES_WITHOUT_ACL : Rights.NONE;
  }

  Rights rightsOfOutsiders() {
    return exposure == Exposure.NONE ? Rights.NONE : anonymousRights(exposure.listener);
  }

  AccessSetup authenticating(Listener... secured) {
    Map<Listener, Security> changed = new TreeMap<>(listeners);
    for (Listener each : secured) {
      if (changed.get(each).admitsAnonymous()) {
        changed.put(each, Security.MUTUAL_TLS);
      }
    }
    return new AccessSetup(changed, exposure, hasAuthorizer, superUsers, allowsEveryone);
  }

  /** Returns a copy in which the principals that the Kafka nodes have now are super users. */
  AccessSetup withNodesAsSuperUsers() {
    Set<String> users = new TreeSet<>(superUsers);
    for (Listener each : List.of(Listener.PEERS, Listener.QUORUM)) {
      users.add(listeners.get(each).admitsAnonymous() ? ANONYMOUS : NODE_USER);
    }
    return new AccessSetup(listeners, exposure, hasAuthorizer, users, allowsEveryone);
  }

  AccessSetup withoutAnonymousSuperUser() {
    Set<String> users = new TreeSet<>(superUsers);
    users.remove(ANONYMOUS);
    return new AccessSetup(listeners, exposure, hasAuthorizer, users, allowsEveryone);
  }

  AccessSetup withAuthorizer() {
    return new AccessSetup(listeners, exposure, true, superUsers, allowsEveryone);
  }

  AccessSetup denyingByDefault() {
    return new AccessSetup(listeners, exposure, hasAuthorizer, superUsers, false);
  }

  AccessSetup withoutExposure() {
    return new AccessSetup(listeners, Exposure.NONE, hasAuthorizer, superUsers, allowsEveryone);
  }

  String toManifests() {
    String service = """
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: outside}
        spec: {type: NodePort, selector: {app: bus}, ports: [{port: %s}]}
        """;
    String statefulSet = """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: bus}
        spec:
          replicas: 3
          template:
            metadata: {labels: {app: bus}}
            spec:
              containers:
              - name: kafka
                image: apache/kafka:4.1.1
                ports: [{containerPort: 9095, hostPort: %s}]
                env:
        %s""".formatted(exposure == Exposure.HOST_PORT ? 9095 : 0, environment());
    return switch (exposure) {
      case NONE, HOST_PORT -> statefulSet;
      case NODE_PORT, CONTROLLER_PORT -> statefulSet + service.formatted(exposure.listener.port);
    };
  }

  private String environment() {
    Map<String, String> variables = new TreeMap<>(Map.of(
        "PROCESS_ROLES", "broker,controller",
        "INTER_BROKER_LISTENER_NAME", "PEERS",
        "CONTROLLER_LISTENER_NAMES", "QUORUM",
        "SUPER_USERS", String.join(";", superUsers),
        "ALLOW_EVERYONE_IF_NO_ACL_FOUND", Boolean.toString(allowsEveryone)));
    new TreeMap<>(listeners).forEach((name, security) -> {
      variables.merge("LISTENERS", name + "://:" + name.port, AccessSetup::join);
      variables.merge(
          "LISTENER_SECURITY_PROTOCOL_MAP", name + ":" + security.protocol, AccessSetup::join);
      variables.put("LISTENER_NAME_" + name + "_SSL_CLIENT_AUTH", security.clientAuth);
    });
    if (hasAuthorizer) {
      variables.put("AUTHORIZER_CLASS_NAME", AuthorizerSettings.STANDARD_AUTHORIZER);
    }
    return variables.entrySet().stream()
        .map(each ->
            "        - {name: KAFKA_%s, value: '%s'}\n".formatted(each.getKey(), each.getValue()))
        .collect(Collectors.joining());
  }

  private static String join(String list, String item) {
    return list + "," + item;
  }
}
