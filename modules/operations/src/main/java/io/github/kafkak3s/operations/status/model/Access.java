package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.kafka.Acl;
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
