package io.github.kafkak3s.access;

import io.github.kafkak3s.compiler.plan.Change;
import io.github.kafkak3s.compiler.plan.Detail;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The access that a reviewer expects after reading a series of plans, and nothing else. */
final class StatedAccess {
  private record Acl(
      String type, String operation, String resource, String pattern, boolean isForAnyHost) {
    static Acl parse(String value) {
      String[] tokens = value.split(" ", -1);
      return new Acl(tokens[0], tokens[1], tokens[2], tokens[3], tokens.length == 4);
    }

    boolean matches(Attempt attempt) {
      boolean matchesName = pattern.endsWith("*")
          ? attempt.name().startsWith(pattern.replace("*", ""))
          : attempt.name().equals(pattern);
      return isForAnyHost
          && matchesName
          && resource.equals(attempt.resource())
          && List.of("all", attempt.operation()).contains(operation);
    }
  }

  private final Map<String, Map<Acl, String>> descriptionsByUser = new HashMap<>();
  private final Set<String> unrestrictedUsers = new HashSet<>();
  private final Set<String> deletedUsers = new HashSet<>();
  private final Set<String> openListeners = new HashSet<>();

  void read(Change change) {
    String name = change.name().orElse("");
    if (change.subject() == Change.Subject.USER) {
      unrestrictedUsers.remove(name);
      if (change.action() == Change.Action.DELETE) {
        deletedUsers.add(name);
      }
    }
    for (Detail detail : change.details()) {
      switch (detail.property()) {
        case "acl" -> {
          detail.before().ifPresent(acl -> aclsOf(name).remove(Acl.parse(acl)));
          detail.after().ifPresent(acl -> aclsOf(name).put(Acl.parse(acl), detail.description()));
        }
        case "superUser" -> unrestrictedUsers.add(name);
        case "openListener" -> {
          detail.before().ifPresent(openListeners::remove);
          detail.after().ifPresent(openListeners::add);
        }
        default -> {}
      }
    }
  }

  boolean isDeleted(String user) {
    return deletedUsers.contains(user);
  }

  boolean isOpen(String listener) {
    return openListeners.contains(listener);
  }

  boolean allows(String user, Attempt attempt) {
    String onAnyResource = attempt.operation() + " any " + attempt.resource();
    if (unrestrictedUsers.contains(user)
        || aclsOf(user).values().stream().anyMatch(text -> text.contains(onAnyResource))) {
      return true;
    }
    Set<String> types = aclsOf(user).keySet().stream()
        .filter(acl -> acl.matches(attempt))
        .map(Acl::type)
        .collect(Collectors.toSet());
    return types.equals(Set.of("allow"));
  }

  private Map<Acl, String> aclsOf(String user) {
    return descriptionsByUser.computeIfAbsent(user, any -> new HashMap<>());
  }
}
