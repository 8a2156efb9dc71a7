package io.github.kafkak3s.core.kafka;

import java.util.Map;
import java.util.Set;

/**
 * An ACL of one user. The operation and the resource type are spelled as in kafka.yaml, such as
 * {@code describe-configs} and {@code transactional-id}. They are not enums, because a running
 * cluster can have ACLs that kafka.yaml cannot declare.
 *
 * @param name the resource name or prefix; only the literal name {@code *} is a wildcard
 * @param host the client's IP address, or {@code *} for any host
 */
public record Acl(
    boolean isDenied,
    String operation,
    String resource,
    String name,
    boolean isPrefix,
    String host) {
  public static final String ANY = "*";
  public static final String CLUSTER = "cluster";

  private static final Map<String, Set<String>> IMPLIED_BY = Map.of(
      "describe", Set.of("read", "write", "delete", "alter"),
      "describe-configs", Set.of("alter-configs"));

  /** Creates an ACL for a resource name, a prefix followed by {@code *}, or {@code *} alone. */
  public static Acl of(
      boolean isDenied, String operation, String resource, String pattern, String host) {
    boolean isPrefix = pattern.length() > 1 && pattern.endsWith(ANY);
    String name = isPrefix ? pattern.substring(0, pattern.length() - 1) : pattern;
    return new Acl(isDenied, operation, resource, name, isPrefix, host);
  }

  /** Creates an ACL that allows an operation from any host. */
  public static Acl allow(String operation, String resource, String pattern) {
    return of(false, operation, resource, pattern, ANY);
  }

  /** Returns the name as kafka.yaml spells it, with {@code *} after a prefix. */
  public String pattern() {
    return isPrefix ? name + ANY : name;
  }

  public boolean isForAllNames() {
    return !isPrefix && name.equals(ANY);
  }

  /**
   * Returns a copy without a resource name if the ACL is for the cluster, of which there is only
   * one.
   */
  public Acl normalized() {
    return resource.equals(CLUSTER) ? of(isDenied, operation, resource, ANY, host) : this;
  }

  /**
   * Returns whether Kafka's {@code StandardAuthorizer} allows, or denies, every request with this
   * ACL that it does with another ACL. For example, allowing {@code read} also allows
   * {@code describe}.
   */
  public boolean authorizes(Acl other) {
    boolean isImplied =
        !isDenied && IMPLIED_BY.getOrDefault(other.operation, Set.of()).contains(operation);
    return isDenied == other.isDenied && (isImplied || hasOperationOf(other)) && hasScopeOf(other);
  }

  /**
   * Returns whether this ACL allows everything that another ACL names. Like the provisioner, this
   * method ignores implied operations.
   */
  public boolean contains(Acl other) {
    return !isDenied && hasOperationOf(other) && hasScopeOf(other);
  }

  private boolean hasOperationOf(Acl other) {
    return operation.equals("all") || operation.equals(other.operation);
  }

  private boolean hasScopeOf(Acl other) {
    boolean hasNames = isPrefix
        ? !other.isForAllNames() && other.name.startsWith(name)
        : isForAllNames() || !other.isPrefix && name.equals(other.name);
    return hasNames
        && resource.equals(other.resource)
        && (host.equals(ANY) || host.equals(other.host));
  }

  /** Describes the ACL, for example {@code allow read on topic orders.*}. */
  public String describe() {
    return (isDenied ? "deny " : "allow ") + operation + " on " + resource + " " + pattern()
        + (host.equals(ANY) ? "" : " from " + host);
  }
}
