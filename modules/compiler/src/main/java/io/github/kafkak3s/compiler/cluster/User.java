package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kubernetes.Names;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A declared user.
 *
 * @param name the user name in Kafka
 * @param isAbsent whether the user is to be deleted; it then has no permissions or quotas
 * @param permissions the user's ACLs, in order and without duplicates
 * @param quotas the user's quotas, sorted by their names in Kafka
 * @param namespace the namespace of the user's application, if it needs its own copy of the user's
 *     Secret
 */
public record User(
    String name,
    boolean isAbsent,
    List<Permission> permissions,
    Map<String, Integer> quotas,
    Optional<String> namespace) {
  /**
   * An ACL entry, using Kafka's names for operations and resources.
   *
   * @param isDenied whether the entry denies the operation rather than allowing it
   * @param operation the operation, such as {@code read}
   * @param resource the resource type, such as {@code topic} or {@code transactional-id}
   * @param pattern a resource name, a prefix ending in {@code *}, or {@code *} for all resources
   * @param host the client's IP address, or {@code *} for any host
   */
  public record Permission(
      boolean isDenied, String operation, String resource, String pattern, String host) {
    /** Creates an entry that allows an operation from any host. */
    Permission(String operation, String resource, String pattern) {
      this(false, operation, resource, pattern, "*");
    }

    /** Returns whether this entry allows everything that another entry applies to. */
    public boolean covers(Permission other) {
      boolean coversNames = pattern.endsWith("*")
          ? other.pattern.startsWith(pattern.substring(0, pattern.length() - 1))
          : pattern.equals(other.pattern);
      return !isDenied
          && coversNames
          && resource.equals(other.resource)
          && List.of("all", other.operation).contains(operation)
          && List.of("*", other.host).contains(host);
    }
  }

  /** Returns the name of the Secret with a user's credentials. */
  public static String secretName(String cluster, String user) {
    return Names.userSecretName(cluster, user);
  }
}
