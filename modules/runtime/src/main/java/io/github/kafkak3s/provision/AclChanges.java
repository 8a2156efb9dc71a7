package io.github.kafkak3s.provision;

import io.github.kafkak3s.provision.DesiredState.Item;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Compares the ACLs of the declared users with the cluster. ACLs of other principals are kept. Deny
 * rules are added first and removed last, so no user temporarily has more access than declared.
 */
final class AclChanges {
  private static final String USER_PRINCIPAL_PREFIX = "User:";
  private static final String CLUSTER_RESOURCE_NAME = "kafka-cluster";

  private final Admin admin;
  private final ChangeSet changes;

  /** The part of a principal before the user's name. */
  private final String principalPrefix;

  /**
   * Creates a comparison.
   *
   * @param byCertificate whether users authenticate with client certificates, in which case a
   *     user's principal is {@code User:CN=<name>}
   */
  AclChanges(Admin admin, ChangeSet changes, boolean byCertificate) {
    this.admin = admin;
    this.changes = changes;
    this.principalPrefix = byCertificate ? USER_PRINCIPAL_PREFIX + "CN=" : USER_PRINCIPAL_PREFIX;
  }

  /**
   * Compares ACLs.
   *
   * @param allowRules lines such as {@code allow shop write topic orders*}, optionally followed by
   *     a host address
   * @param denyRules lines of the same form that start with {@code deny}
   */
  void compare(List<Item> users, List<Item> allowRules, List<Item> denyRules)
      throws ExecutionException, InterruptedException {
    Set<String> declared = new HashSet<>();
    users.forEach(user -> declared.add(principalPrefix + user.name()));
    Set<AclBinding> desired = new LinkedHashSet<>();
    for (Item rule : allowRules) {
      addAclBinding(rule, AclPermissionType.ALLOW, desired);
    }
    for (Item rule : denyRules) {
      addAclBinding(rule, AclPermissionType.DENY, desired);
    }
    Collection<AclBinding> actual =
        admin.describeAcls(AclBindingFilter.ANY).values().get();
    for (AclBinding permission : desired) {
      if (!actual.contains(permission)) {
        changes.add(
            isDenyRule(permission) ? ChangeSet.Stage.RESTRICT : ChangeSet.Stage.SET,
            describe(permission),
            () -> admin.createAcls(List.of(permission)).all());
      }
    }
    for (AclBinding permission : actual) {
      if (declared.contains(permission.entry().principal()) && !desired.contains(permission)) {
        changes.add(
            isDenyRule(permission) ? ChangeSet.Stage.RELAX : ChangeSet.Stage.SET,
            "no longer " + describe(permission),
            () -> admin
                .deleteAcls(List.of(permission.toFilter()))
                .values()
                .get(permission.toFilter())
                .thenApply(deleted -> null));
      }
    }
  }

  private static boolean isDenyRule(AclBinding rule) {
    return rule.entry().permissionType() == AclPermissionType.DENY;
  }

  private void addAclBinding(Item rule, AclPermissionType permission, Set<AclBinding> desired) {
    AclOperation operation;
    try {
      operation = AclOperation.valueOf(enumName(rule.token(2)));
    } catch (IllegalArgumentException e) {
      changes.recordRefusal("This release of Kafka does not support the operation " + rule.token(2)
          + " of user " + rule.name() + ". Remove it, or upgrade first.");
      return;
    }
    desired.add(toAclBinding(rule, operation, permission));
  }

  private AclBinding toAclBinding(
      Item permission, AclOperation operation, AclPermissionType permissionType) {
    ResourceType type = ResourceType.valueOf(enumName(permission.token(3)));
    String name = permission.token(4);
    boolean isPrefix = name.length() > 1 && name.endsWith("*");
    String pattern = isPrefix ? name.substring(0, name.length() - 1) : name;
    return new AclBinding(
        new ResourcePattern(
            type,
            type == ResourceType.CLUSTER ? CLUSTER_RESOURCE_NAME : pattern,
            isPrefix ? PatternType.PREFIXED : PatternType.LITERAL),
        new AccessControlEntry(
            principalPrefix + permission.name(),
            permission.token(5, "*"),
            operation,
            permissionType));
  }

  private static String enumName(String token) {
    return token.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  private static String describe(AclBinding permission) {
    AccessControlEntry entry = permission.entry();
    ResourcePattern resource = permission.pattern();
    return String.join(
            " ",
            toDesiredStateToken(entry.permissionType()),
            entry.principal(),
            toDesiredStateToken(entry.operation()),
            toDesiredStateToken(resource.resourceType()),
            resource.name() + (resource.patternType() == PatternType.PREFIXED ? "*" : ""))
        + (entry.host().equals("*") ? "" : " from " + entry.host());
  }

  private static String toDesiredStateToken(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
