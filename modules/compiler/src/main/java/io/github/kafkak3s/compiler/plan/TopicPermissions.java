package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the users whose permissions name a topic, either exactly or by a prefix. */
final class TopicPermissions {
  private record Grant(String user, String operation) {}

  private final Map<String, List<Grant>> grantsByPattern = new HashMap<>();

  TopicPermissions(StateFile state) {
    state.acls().forEach((user, permissions) -> {
      for (Acl permission : permissions) {
        if (!permission.isDenied() && permission.resource().equals("topic")) {
          grantsByPattern
              .computeIfAbsent(permission.pattern(), any -> new ArrayList<>())
              .add(new Grant(user, permission.operation()));
        }
      }
    });
  }

  /** Returns one detail for each user who may still depend on a deleted topic. */
  List<Detail> describe(String topic) {
    List<Grant> grants = new ArrayList<>(grantsByPattern.getOrDefault(topic, List.of()));
    // Look up each prefix, so that the cost does not grow with the number of users.
    for (int length = 1; length <= topic.length(); length++) {
      grants.addAll(grantsByPattern.getOrDefault(topic.substring(0, length) + "*", List.of()));
    }
    Map<String, Set<String>> operationsByUser = new TreeMap<>();
    for (Grant grant : grants) {
      operationsByUser.computeIfAbsent(grant.user(), any -> new TreeSet<>()).add(grant.operation());
    }
    List<Detail> details = new ArrayList<>();
    operationsByUser.forEach((user, operations) -> details.add(Detail.of(
        "acl",
        "%s still has %s permission".formatted(user, Texts.joinWithAnd(List.copyOf(operations))))));
    return details;
  }
}
