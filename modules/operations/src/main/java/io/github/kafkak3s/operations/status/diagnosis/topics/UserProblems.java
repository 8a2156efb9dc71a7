package io.github.kafkak3s.operations.status.diagnosis.topics;

import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.operations.status.model.Access;
import io.github.kafkak3s.operations.status.model.DeclaredUsers;
import io.github.kafkak3s.operations.status.model.ProvisionerReport;
import io.github.kafkak3s.operations.status.model.Provisioning;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the credentials, ACLs and quotas in Kafka with the declared users. */
public final class UserProblems {
  private final Provisioning provisioning;
  private final DeclaredUsers declared;
  private final Differences revoked = new Differences();
  private final Differences excess = new Differences();
  private final Differences missing = new Differences();
  private final Differences restricted = new Differences();
  private final Differences quotas = new Differences();

  /** The differences of one kind, each as a sentence that starts with the user's name. */
  private final class Differences {
    private final Set<String> users = new TreeSet<>();
    private final Set<String> evidence = new TreeSet<>();

    private void add(String user, String predicate) {
      users.add(user);
      evidence.add(user + " " + predicate);
    }

    private Stream<Problem> describe(Function<List<String>, Problem> message) {
      if (users.isEmpty()) {
        return Stream.empty();
      }
      return Stream.of(message.apply(List.copyOf(users)).withEvidenceSample(List.copyOf(evidence)));
    }
  }

  public UserProblems(Provisioning provisioning) {
    this.provisioning = provisioning;
    declared = provisioning.declared().users();
    provisioning.context().kafka().users().ifPresent(this::compareAll);
  }

  /** Reports access beyond the commit. It is an error whatever the provisioner is doing. */
  public List<Problem> diagnoseExcessAccess() {
    String step = Correction.revocationStep(provisioning);
    return Stream.concat(
            revoked.describe(users -> UserMessages.revokedAccess(users, step)),
            excess.describe(users -> UserMessages.excessPermissions(users, step)))
        .toList();
  }

  /**
   * Reports declared passwords, ACLs and quotas that Kafka lacks, unless the provisioner gives a
   * reason.
   */
  public List<Problem> diagnoseDeclaredUsers() {
    String step = Correction.step(provisioning);
    return Stream.of(
            missing.describe(users -> UserMessages.missingAccess(users, step)),
            restricted.describe(UserMessages::newRestriction),
            quotas.describe(users -> UserMessages.differentQuotas(users, step)))
        .flatMap(Function.identity())
        .toList();
  }

  public Optional<Problem> diagnoseUndeclaredUsers() {
    List<String> names = provisioning.undeclaredPrincipals().stream()
        .filter(principal -> !declared.isRevoked(principal))
        .map(DeclaredUsers::withoutType)
        .toList();
    return names.isEmpty() || !provisioning.context().committed().isGenerated()
        ? Optional.empty()
        : Optional.of(UserMessages.undeclaredUsers(names));
  }

  private void compareAll(Map<String, Access> live) {
    Set<String> principals = new TreeSet<>(live.keySet());
    principals.addAll(declared.byPrincipal().keySet());
    for (String principal : principals) {
      String user = declared.nameOf(principal);
      Access actual = live.getOrDefault(principal, Access.NONE);
      if (declared.isRevoked(principal)) {
        compareRevokedUser(user, actual);
      } else if (declared.byPrincipal().containsKey(principal)) {
        compareUser(user, declared.byPrincipal().get(principal), actual);
      }
    }
  }

  private void compareRevokedUser(String user, Access actual) {
    actual.mechanisms().forEach(mechanism -> revoked.add(user, "has a " + mechanism + " password"));
    actual.acls().stream()
        .filter(acl -> !acl.isDenied())
        .forEach(acl -> revoked.add(user, "has the ACL: " + acl.describe()));
    // A manual quota outlasts the revocation.
    if (!actual.grantsAnything() && !provisioning.keepsRestrictions()) {
      compareQuotas(user, Access.NONE, actual);
    }
  }

  private void compareUser(String user, Access wanted, Access actual) {
    List<String> denials = new ArrayList<>();
    List<String> shortfalls = new ArrayList<>();
    if (!actual.mechanisms().containsAll(wanted.mechanisms())) {
      shortfalls.add("has no password, so its clients cannot authenticate");
    }
    for (Acl acl : actual.aclsNotIn(wanted)) {
      String difference = "has the undeclared ACL: " + acl.describe();
      if (acl.isDenied()) {
        denials.add(difference);
      } else if (!isNarrowedDuringPause(acl, wanted, actual)) {
        excess.add(user, difference);
      }
    }
    for (Acl acl : wanted.aclsNotIn(actual)) {
      String difference = "lacks the ACL: " + acl.describe();
      if (acl.isDenied() && actual.grantsAnything()) {
        excess.add(user, difference);
      } else {
        shortfalls.add(difference);
      }
    }
    if (!provisioning.explains(ProvisionerReport.Kind.USER, user)) {
      Differences denied = provisioning.keepsRestrictions() ? restricted : missing;
      denials.forEach(difference -> denied.add(user, difference));
      shortfalls.forEach(difference -> missing.add(user, difference));
      compareQuotas(user, wanted, actual);
    }
  }

  private boolean isNarrowedDuringPause(Acl acl, Access wanted, Access actual) {
    return provisioning.declared().isPaused()
        && wanted.aclsNotIn(actual).stream().anyMatch(wider -> wider.contains(acl));
  }

  private void compareQuotas(String user, Access wanted, Access actual) {
    if (!wanted.quotas().equals(actual.quotas())) {
      boolean isTighter = actual.quotas().entrySet().stream()
          .anyMatch(quota ->
              quota.getValue() < wanted.quotas().getOrDefault(quota.getKey(), Double.MAX_VALUE));
      boolean isKept = isTighter && provisioning.keepsRestrictions();
      (isKept ? restricted : quotas)
          .add(
              user,
              "has " + describeQuotas(actual) + ", but kafka.yaml declares "
                  + describeQuotas(wanted));
    }
  }

  private static String describeQuotas(Access access) {
    if (access.quotas().isEmpty()) {
      return "no quota";
    }
    return access.quotas().entrySet().stream()
        .map(quota -> quota.getKey() + "=" + formatQuota(quota.getValue()))
        .collect(Collectors.joining(" and "));
  }

  private static String formatQuota(double value) {
    return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
  }
}
