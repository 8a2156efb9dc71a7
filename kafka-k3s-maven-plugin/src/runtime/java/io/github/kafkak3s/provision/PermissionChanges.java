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
 * Compares the declared ACLs of users with those in the cluster. ACLs of other principals stay. New
 * rules that deny come first, and old ones go last, so that no right is wider in between.
 */
final class PermissionChanges {
  private static final String USER = "User:";
  private static final String CLUSTER = "kafka-cluster";

  private final Admin admin;
  private final Changes changes;

  /** The part of a principal before the user's name. */
  private final String principal;

  /**
   * Makes a comparison.
   *
   * @param byCertificate whether users authenticate with certificates, whose subject is their name
   */
  PermissionChanges(Admin admin, Changes changes, boolean byCertificate) {
    this.admin = admin;
    this.changes = changes;
    this.principal = byCertificate ? USER + "CN=" : USER;
  }

  /**
   * Compares ACLs.
   *
   * @param allowed lines {@code allow shop write topic orders*}; the address of a host may follow
   * @param denied the same with {@code deny}
   */
  void compare(List<Item> users, List<Item> allowed, List<Item> denied)
      throws ExecutionException, InterruptedException {
    Set<String> declared = new HashSet<>();
    users.forEach(user -> declared.add(principal + user.name()));
    Set<AclBinding> want = new LinkedHashSet<>();
    for (Item rule : allowed) {
      add(rule, AclPermissionType.ALLOW, want);
    }
    for (Item rule : denied) {
      add(rule, AclPermissionType.DENY, want);
    }
    Collection<AclBinding> have =
        admin.describeAcls(AclBindingFilter.ANY).values().get();
    for (AclBinding permission : want) {
      if (!have.contains(permission)) {
        changes.add(
            isDenied(permission) ? Changes.Stage.RESTRICT : Changes.Stage.SET,
            text(permission),
            () -> admin.createAcls(List.of(permission)).all());
      }
    }
    for (AclBinding permission : have) {
      if (declared.contains(permission.entry().principal()) && !want.contains(permission)) {
        changes.add(
            isDenied(permission) ? Changes.Stage.RELAX : Changes.Stage.SET,
            "no longer " + text(permission),
            () -> admin
                .deleteAcls(List.of(permission.toFilter()))
                .values()
                .get(permission.toFilter())
                .thenApply(deleted -> null));
      }
    }
  }

  private static boolean isDenied(AclBinding rule) {
    return rule.entry().permissionType() == AclPermissionType.DENY;
  }

  private void add(Item rule, AclPermissionType permission, Set<AclBinding> want) {
    AclOperation operation;
    try {
      operation = AclOperation.valueOf(constant(rule.word(2)));
    } catch (IllegalArgumentException e) {
      changes.refuse("This release of Kafka does not support the operation " + rule.word(2)
          + " of user " + rule.name() + ". Remove it, or upgrade first.");
      return;
    }
    want.add(binding(rule, operation, permission));
  }

  private AclBinding binding(Item permission, AclOperation operation, AclPermissionType isAllowed) {
    ResourceType type = ResourceType.valueOf(constant(permission.word(3)));
    String name = permission.word(4);
    boolean isPrefix = name.length() > 1 && name.endsWith("*");
    String pattern = isPrefix ? name.substring(0, name.length() - 1) : name;
    return new AclBinding(
        new ResourcePattern(
            type,
            type == ResourceType.CLUSTER ? CLUSTER : pattern,
            isPrefix ? PatternType.PREFIXED : PatternType.LITERAL),
        new AccessControlEntry(
            principal + permission.name(), permission.word(5, "*"), operation, isAllowed));
  }

  private static String constant(String word) {
    return word.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  private static String text(AclBinding permission) {
    AccessControlEntry entry = permission.entry();
    ResourcePattern resource = permission.pattern();
    return String.join(
            " ",
            word(entry.permissionType()),
            entry.principal(),
            word(entry.operation()),
            word(resource.resourceType()),
            resource.name() + (resource.patternType() == PatternType.PREFIXED ? "*" : ""))
        + (entry.host().equals("*") ? "" : " from " + entry.host());
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
