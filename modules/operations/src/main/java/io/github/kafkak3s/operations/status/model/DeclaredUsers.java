package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The users of the committed manifests, and their rule for all other principals. */
public final class DeclaredUsers {
  private static final String USER_TYPE = "User:";

  private final StateFile state;
  private final String authentication;
  private final Map<String, Access> byPrincipal = new TreeMap<>();

  DeclaredUsers(StateFile state) {
    this.state = state;
    authentication = state.lines(StateLine.Kind.LOGIN).stream()
        .map(StateLine::name)
        .findFirst()
        .orElse("");
    Map<String, Set<Acl>> acls = state.acls();
    for (StateLine user : state.lines(StateLine.Kind.USER)) {
      Map<String, Double> quotas = new TreeMap<>();
      user.settings().forEach((name, value) -> quotas.put(name, Access.parseQuota(value)));
      Set<String> mechanisms =
          usesPasswords() && !user.isAbsent() ? Set.of(authentication) : Set.of();
      Set<Acl> own = acls.getOrDefault(user.name(), Set.of()).stream()
          .map(Acl::normalized)
          .collect(Collectors.toSet());
      byPrincipal.put(principalOf(user.name()), new Access(mechanisms, own, quotas));
    }
  }

  /** Returns the declared access of each principal. A user with {@code state: absent} has none. */
  public Map<String, Access> byPrincipal() {
    return byPrincipal;
  }

  /** Returns whether the manifests say anything about users. */
  public boolean areManaged() {
    return !byPrincipal.isEmpty() || state.revokesUndeclaredUsers();
  }

  public boolean usesPasswords() {
    return authentication.startsWith("scram-");
  }

  public String principalOf(String user) {
    return USER_TYPE + (authentication.equals("mutual-tls") ? "CN=" : "") + user;
  }

  /** Returns the name that a principal has in kafka.yaml and in messages. */
  public String nameOf(String principal) {
    String prefix = principalOf("");
    return principal.startsWith(prefix)
        ? principal.substring(prefix.length())
        : withoutType(principal);
  }

  /** Returns a principal as {@code provisioner.exemptUsers} spells it. */
  public static String withoutType(String principal) {
    return principal.startsWith(USER_TYPE) ? principal.substring(USER_TYPE.length()) : principal;
  }

  /** Returns whether a principal is neither declared nor exempt. */
  public boolean isUndeclared(String principal) {
    return !byPrincipal.containsKey(principal) && !state.isExempt(withoutType(principal));
  }

  /** Returns whether a principal exists only for the quotas that exempt the bundle's programs. */
  public boolean isOnlyUnthrottled(String principal, Access live) {
    return state.isUnthrottled(withoutType(principal)) && !live.grantsAnything();
  }

  /** Returns whether a principal must have no access at all. */
  public boolean isRevoked(String principal) {
    if (byPrincipal.containsKey(principal)) {
      return state.find(StateLine.Kind.USER, nameOf(principal)).orElseThrow().isAbsent();
    }
    return state.revokesUndeclaredUsers() && isUndeclared(principal);
  }
}
