package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A user whose declaration differs between two bundles.
 *
 * @param gained the ACLs that only the new bundle declares
 * @param lost the ACLs that only the old bundle declares
 */
public record UserDifference(
    String name,
    DifferenceKind kind,
    List<Acl> gained,
    List<Acl> lost,
    Map<String, String> quotasBefore,
    Map<String, String> quotasAfter) {
  /** Returns the differences, sorted by name. Either bundle may be empty. */
  public static List<UserDifference> between(IndexedBundle before, IndexedBundle after) {
    Map<String, Set<Acl>> former = before.desiredState().acls();
    Map<String, Set<Acl>> next = after.desiredState().acls();
    List<UserDifference> differences = new ArrayList<>();
    DifferenceKind.byName(Kind.USER, before.desiredState(), after.desiredState())
        .forEach((name, kind) -> {
          Set<Acl> was = former.getOrDefault(name, Set.of());
          Set<Acl> now = next.getOrDefault(name, Set.of());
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

  private static Map<String, String> quotasOf(IndexedBundle bundle, String user) {
    return bundle.desiredState().find(Kind.USER, user).map(StateLine::settings).orElse(Map.of());
  }

  private static List<Acl> without(Set<Acl> all, Set<Acl> excluded) {
    return all.stream().filter(permission -> !excluded.contains(permission)).toList();
  }
}
