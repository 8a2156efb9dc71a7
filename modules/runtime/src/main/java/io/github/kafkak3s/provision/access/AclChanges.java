package io.github.kafkak3s.provision.access;

import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.changes.Writes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
 * Compares the ACLs of declared and revoked users with the cluster. Other ACLs are kept. Deny rules
 * are added first and removed last, so no user temporarily has more access than declared.
 */
final class AclChanges {
  private static final String USER_PRINCIPAL_PREFIX = "User:";
  private static final String CLUSTER_RESOURCE_NAME = "kafka-cluster";

  private final Admin admin;
  private final ChangeSet changes;

  private final DeclaredUsers users;
  private final UserMemory memory;
  private final Set<AclBinding> desired = new LinkedHashSet<>();
  private final Set<AclBinding> actual = new LinkedHashSet<>();
  private final Set<AclBinding> missing = new LinkedHashSet<>();
  private final Set<AclBinding> surplus = new LinkedHashSet<>();

  /**
   * Reads the cluster's ACLs and compares them with lines such as {@code allow shop write topic
   * orders*}, which may end with a host address.
   */
  AclChanges(
      Admin admin, ChangeSet changes, DesiredState state, DeclaredUsers users, UserMemory memory)
      throws ExecutionException, InterruptedException {
    this.admin = admin;
    this.changes = changes;
    this.users = users;
    this.memory = memory;
    state.itemsOfKind("allow").forEach(rule -> addAclBinding(rule, AclPermissionType.ALLOW));
    state.itemsOfKind("deny").forEach(rule -> addAclBinding(rule, AclPermissionType.DENY));
    actual.addAll(admin.describeAcls(AclBindingFilter.ANY).values().get());
    actual.removeIf(acl -> !acl.entry().principal().startsWith(USER_PRINCIPAL_PREFIX));
    desired.stream().filter(acl -> !actual.contains(acl)).forEach(missing::add);
    actual.stream().filter(acl -> !desired.contains(acl) && isManaged(acl)).forEach(surplus::add);
  }

  private boolean isManaged(AclBinding acl) {
    String user = userOf(acl);
    if (isDenyRule(acl) && user.equals(DeclaredUsers.EVERYONE)) {
      return false;
    }
    return users.isPresent(user) || users.isRevoked(user);
  }

  /** Returns the users that have an allow ACL in the cluster. */
  Set<String> allowedUsers() {
    return allowedUsersOf(actual);
  }

  private static Set<String> allowedUsersOf(Set<AclBinding> acls) {
    return acls.stream()
        .filter(acl -> !isDenyRule(acl))
        .map(AclChanges::userOf)
        .collect(Collectors.toSet());
  }

  Stream<String> declaredRestrictions() {
    return desired.stream().filter(AclChanges::isDenyRule).map(AclChanges::describe);
  }

  Stream<String> liveRestrictions() {
    return actual.stream().filter(AclChanges::isDenyRule).map(AclChanges::describe);
  }

  /**
   * Adds the changes that take access away, with the allow ACLs that replace removed ACLs. During a
   * pause, the narrower of a live and a declared ACL applies.
   */
  void addRevocations() {
    Set<String> losingAccess = allowedUsersOf(surplus);
    for (AclBinding acl : List.copyOf(missing)) {
      boolean isReplacement =
          changes.isPaused() ? isCovered(acl, surplus) : losingAccess.contains(userOf(acl));
      if (isDenyRule(acl) || isReplacement) {
        create(isDenyRule(acl) ? Stage.DENY : Stage.REPLACE, acl);
        missing.remove(acl);
      }
    }
    surplus.stream()
        .filter(acl -> !isDenyRule(acl) && !(changes.isPaused() && isCovered(acl, missing)))
        .forEach(acl -> delete(Stage.REVOKE, acl));
  }

  /** Returns whether one of the other ACLs allows everything that an ACL allows. */
  private static boolean isCovered(AclBinding acl, Set<AclBinding> others) {
    return others.stream()
        .filter(other -> !isDenyRule(other) && userOf(other).equals(userOf(acl)))
        .filter(other -> List.of(AclOperation.ALL, acl.entry().operation())
            .contains(other.entry().operation()))
        .filter(other -> List.of("*", acl.entry().host()).contains(other.entry().host()))
        .anyMatch(other -> covers(other.pattern(), acl.pattern()));
  }

  private static boolean covers(ResourcePattern wide, ResourcePattern narrow) {
    if (wide.resourceType() != narrow.resourceType()) {
      return false;
    }
    if (wide.patternType() == PatternType.PREFIXED) {
      // The prefix "*" is not a wildcard.
      return narrow.name().startsWith(wide.name()) && !narrow.name().equals("*");
    }
    return wide.name().equals("*") || wide.equals(narrow);
  }

  /** Adds the allow ACLs that the given users still lack after {@link #addRevocations}. */
  void addGrants(Set<String> names) {
    missing.stream()
        .filter(acl -> names.contains(userOf(acl)))
        .forEach(acl -> create(Stage.SET, acl));
  }

  /** Returns whether an allow ACL applies to every user, and so to revoked users too. */
  boolean allowsEveryone() {
    return allowedUsers().contains(DeclaredUsers.EVERYONE);
  }

  /** Removes the deny rules of the selected users that only an earlier commit declares. */
  void liftDenyRules(Predicate<String> isSelected) {
    surplus.stream()
        .filter(acl -> isDenyRule(acl) && isSelected.test(userOf(acl)))
        .filter(acl -> memory.wasDeclared(describe(acl)))
        .forEach(acl -> delete(Stage.RELAX, acl));
  }

  void reportManualDenyRules(String name) {
    List<AclBinding> rules = surplus.stream()
        .filter(acl -> isDenyRule(acl) && userOf(acl).equals(name))
        .filter(acl -> !memory.wasDeclared(describe(acl)))
        .collect(Collectors.toList());
    if (!rules.isEmpty()) {
      Subject user = users.subjectOf(name);
      changes.report(
          user,
          Code.MANUAL_DENY,
          "User " + user.name() + " has deny rules that are not declared: "
              + rules.stream().map(AclChanges::describe).sorted().collect(Collectors.joining(", "))
              + ". They stay until you remove them.",
          ToolCommands.removeDenyRules(rules));
    }
  }

  private void create(Stage stage, AclBinding acl) {
    changes.add(users.subjectOf(userOf(acl)), stage, describe(acl), Writes.createAcl(admin, acl));
  }

  private void delete(Stage stage, AclBinding acl) {
    changes.add(
        users.subjectOf(userOf(acl)),
        stage,
        "no longer " + describe(acl),
        Writes.deleteAcl(admin, acl));
  }

  private static String userOf(AclBinding acl) {
    return acl.entry().principal().substring(USER_PRINCIPAL_PREFIX.length());
  }

  private static boolean isDenyRule(AclBinding rule) {
    return rule.entry().permissionType() == AclPermissionType.DENY;
  }

  private void addAclBinding(Item rule, AclPermissionType permission) {
    AclOperation operation;
    try {
      operation = AclOperation.valueOf(enumName(rule.token(2)));
    } catch (IllegalArgumentException e) {
      changes.report(
          Subject.user(rule.name()),
          Code.UNSUPPORTED_OPERATION,
          "This release of Kafka does not support the operation " + rule.token(2) + " of user "
              + rule.name() + ". Remove it, or upgrade first.");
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
            USER_PRINCIPAL_PREFIX + users.kafkaNameOf(permission),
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

  static String toDesiredStateToken(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
