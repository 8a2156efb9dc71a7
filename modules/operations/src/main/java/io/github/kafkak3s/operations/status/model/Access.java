package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.compiler.cluster.User;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The credentials, ACLs and quotas of one principal.
 *
 * @param mechanisms the SCRAM mechanisms for which it has a password, such as {@code scram-sha-512}
 */
public record Access(Set<String> mechanisms, Set<Acl> acls, Map<String, Double> quotas) {
  public static final Access NONE = new Access(Set.of(), Set.of(), Map.of());

  /**
   * An ACL. The operation and the resource type are spelled as in kafka.yaml.
   *
   * @param name the resource name or its prefix; {@code *} for all resources and for the cluster
   */
  public record Acl(
      boolean isDenied,
      String operation,
      String resource,
      String name,
      boolean isPrefix,
      String host) {
    /** Returns the name as kafka.yaml has it, with {@code *} after a prefix. */
    public String pattern() {
      return isPrefix ? name + "*" : name;
    }

    /** Returns whether this ACL allows everything that another ACL applies to. */
    public boolean covers(Acl other) {
      return toPermission().covers(other.toPermission());
    }

    private User.Permission toPermission() {
      return new User.Permission(isDenied, operation, resource, pattern(), host);
    }

    /** Describes the ACL, for example {@code allow read on topic orders.*}. */
    public String describe() {
      return (isDenied ? "deny " : "allow ") + operation + " on " + resource + " " + pattern()
          + (host.equals("*") ? "" : " from " + host);
    }
  }

  /** Returns whether the principal has a password, or an ACL that allows an operation. */
  public boolean grantsAnything() {
    return !mechanisms.isEmpty() || acls.stream().anyMatch(acl -> !acl.isDenied());
  }

  /** Parses the value of a quota; NaN if the text is not a number. */
  public static double parseQuota(String text) {
    try {
      return Double.parseDouble(text);
    } catch (NumberFormatException e) {
      return Double.NaN;
    }
  }

  public List<Acl> aclsNotIn(Access other) {
    return acls.stream().filter(acl -> !other.acls.contains(acl)).toList();
  }
}
