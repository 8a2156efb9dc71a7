package io.github.kafkak3s.manifests.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A Kafka node's authorization settings, as interpreted by {@code StandardAuthorizer}. */
public record AuthorizerSettings(KafkaNodeConfig options) {
  public static final String CLASS_NAME_PROPERTY = "authorizer.class.name";

  /** The class name of KRaft's built-in authorizer (KIP-801). */
  public static final String STANDARD_AUTHORIZER =
      "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

  /** The config property that allows all access to resources without ACLs. */
  public static final String ALLOW_EVERYONE_PROPERTY = "allow.everyone.if.no.acl.found";

  /** The config property that lists the super users, separated by semicolons. */
  public static final String SUPER_USERS_PROPERTY = "super.users";

  public static final String USER_PREFIX = "User:";

  /** The principal of clients that do not authenticate. */
  public static final String ANONYMOUS_PRINCIPAL = "User:ANONYMOUS";

  /** Returns whether an authorizer is configured; false if unknown. */
  public boolean isConfigured() {
    return options
        .findExplicitOrImageDefault(CLASS_NAME_PROPERTY)
        .filter(option -> !option.rawValue().isBlank())
        .isPresent();
  }

  /** Returns whether there is definitely no authorizer, so all clients have full access. */
  public boolean isAbsent() {
    return !isConfigured()
        && (options.isComplete()
            || options.findExplicitOrImageDefault(CLASS_NAME_PROPERTY).isPresent());
  }

  /** Returns whether even unauthenticated clients have access without an ACL; false if unknown. */
  public boolean allowsAnonymousAccess() {
    return allowsEveryoneWithoutAcl() || hasAnonymousSuperUser();
  }

  /** Returns whether every client may use the resources that have no ACL; false if unknown. */
  public boolean allowsEveryoneWithoutAcl() {
    return options.booleanValue(ALLOW_EVERYONE_PROPERTY).orElse(false);
  }

  /** Returns whether unauthenticated clients are super users; false if unknown. */
  public boolean hasAnonymousSuperUser() {
    return superUsers().filter(users -> users.contains(ANONYMOUS_PRINCIPAL)).isPresent();
  }

  /** Returns whether a plugin names the principals, including those of unauthenticated clients. */
  public boolean hasCustomPrincipals() {
    return options
        .findExplicit("principal.builder.class")
        .filter(builder -> !builder.rawValue().strip().endsWith(".DefaultKafkaPrincipalBuilder"))
        .isPresent();
  }

  /** Returns the super user principals, such as {@code User:kafka}, or empty if unknown. */
  public Optional<List<String>> superUsers() {
    Optional<NodeProperty> option = options.findExplicitOrImageDefault(SUPER_USERS_PROPERTY);
    if (option.isEmpty()) {
      return Optional.of(List.of());
    }
    if (option.get().value().isEmpty()) {
      return Optional.empty();
    }
    List<String> users = new ArrayList<>();
    for (String user : option.get().value().get().split(";")) {
      if (!user.isBlank()) {
        users.add(user.trim());
      }
    }
    return Optional.of(users);
  }
}
