package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.compiler.cluster.User.Permission;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A user whose declaration differs between two bundles.
 *
 * @param gained the ACLs that only the new bundle declares
 * @param lost the ACLs that only the old bundle declares
 */
public record UserDifference(
    String name,
    DifferenceKind kind,
    List<Permission> gained,
    List<Permission> lost,
    Map<String, String> quotasBefore,
    Map<String, String> quotasAfter) {
  /** Returns the differences, sorted by name. Either bundle may be empty. */
  public static List<UserDifference> between(IndexedBundle before, IndexedBundle after) {
    Map<String, Set<Permission>> former = permissionsByUser(before.desiredState());
    Map<String, Set<Permission>> next = permissionsByUser(after.desiredState());
    List<UserDifference> differences = new ArrayList<>();
    DifferenceKind.byName(Kind.USER, before.desiredState(), after.desiredState())
        .forEach((name, kind) -> {
          Set<Permission> was = former.getOrDefault(name, Set.of());
          Set<Permission> now = next.getOrDefault(name, Set.of());
          Map<String, String> quotasBefore = quotasOf(before, name);
          Map<String, String> quotasAfter = quotasOf(after, name);
          if (kind != DifferenceKind.CHANGED
              || !was.equals(now)
              || !quotasBefore.equals(quotasAfter)) {
            differences.add(new UserDifference(
                name, kind, without(now, was), without(was, now), quotasBefore, quotasAfter));
          }
        });
    return differences;
  }

  /** Returns the ACLs of each user in file order, sorted by user. */
  public static Map<String, Set<Permission>> permissionsByUser(StateFile state) {
    Map<String, Set<Permission>> permissions = new TreeMap<>();
    for (StateLine line : state.lines()) {
      List<String> tokens = line.arguments();
      if ((line.kind() == Kind.ALLOW || line.kind() == Kind.DENY) && tokens.size() >= 4) {
        String host = tokens.size() > 4 ? tokens.get(4) : "*";
        permissions
            .computeIfAbsent(line.name(), user -> new LinkedHashSet<>())
            .add(new Permission(
                line.kind() == Kind.DENY, tokens.get(1), tokens.get(2), tokens.get(3), host));
      }
    }
    return permissions;
  }

  private static Map<String, String> quotasOf(IndexedBundle bundle, String user) {
    return bundle.desiredState().find(Kind.USER, user).map(StateLine::settings).orElse(Map.of());
  }

  private static List<Permission> without(Set<Permission> all, Set<Permission> excluded) {
    return all.stream().filter(permission -> !excluded.contains(permission)).toList();
  }
}
