package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.DEFAULT_GROUP_REVOKED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.USER_DROPPED;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks for users that unexpectedly keep or lose access. */
record UserTransitions(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  void checkChanges() {
    List<UserDifference> users = UserDifference.between(before, after);
    checkUndeclared(users);
    Map<String, Set<Acl>> permissions = after.desiredState().acls();
    users.forEach(user -> checkDefaultGroup(user, permissions.getOrDefault(user.name(), Set.of())));
  }

  private void checkUndeclared(List<UserDifference> users) {
    List<String> dropped = users.stream()
        .filter(user -> user.kind() == DifferenceKind.UNDECLARED)
        .map(UserDifference::name)
        .filter(name -> !after.desiredState().isRevokedIfUndeclared(name))
        .toList();
    if (!dropped.isEmpty()) {
      breaking.reportChange(
          USER_DROPPED,
          committedLocationOf(dropped.get(0)),
          "kafka.yaml no longer declares the %s %s. Removing a user from kafka.yaml does not delete it, so its credentials and ACLs still work"
              .formatted(
                  dropped.size() == 1 ? "user" : "users",
                  BrokerTransitions.joinAbbreviated(
                      dropped.stream().map(Texts::quote).toList())),
          "to delete a user, list it in spec.users with \"state: absent\"");
    }
  }

  /** Warns if a user gains a group and loses the default group, which has the user's name. */
  private void checkDefaultGroup(UserDifference user, Set<Acl> remaining) {
    String name = user.name();
    boolean isReplaced = user.lost().contains(Acl.allow("read", "group", name))
        && user.gained().stream().anyMatch(UserTransitions::allowsReadingGroup);
    boolean isStillAllowed = remaining.stream()
        .filter(UserTransitions::allowsReadingGroup)
        .map(Acl::pattern)
        .anyMatch(pattern -> pattern.endsWith("*")
            ? name.startsWith(pattern.substring(0, pattern.length() - 1))
            : name.equals(pattern));
    if (isReplaced && !isStillAllowed) {
      breaking.reportChange(
          DEFAULT_GROUP_REVOKED,
          committedLocationOf(name),
          ("user \"%1$s\" loses the consumer group \"%1$s\", which is its default only without groups, streams and connect."
                  + " Consumers in that group will fail with GroupAuthorizationException")
              .formatted(name),
          "to keep the group, add \"%1$s\" to users.%1$s.groups".formatted(name));
    }
  }

  private static boolean allowsReadingGroup(Acl permission) {
    return !permission.isDenied()
        && permission.resource().equals("group")
        && List.of("read", "all").contains(permission.operation());
  }

  private SourceLocation committedLocationOf(String user) {
    return before
        .desiredState()
        .find(Kind.USER, user)
        .or(() -> before.desiredState().find(Kind.ALLOW, user))
        .orElseThrow()
        .location();
  }
}
