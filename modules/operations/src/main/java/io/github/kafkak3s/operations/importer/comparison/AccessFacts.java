package io.github.kafkak3s.operations.importer.comparison;

import io.github.kafkak3s.core.kafka.Acl;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The clients that can use a cluster.
 *
 * @param isOpen whether clients have full access without authentication
 * @param users the users by name
 */
public record AccessFacts(boolean isOpen, Map<String, UserFacts> users) {
  /** The ACLs that are equivalent to being a super user. */
  public static final List<Acl> FULL_ACCESS = Stream.of(
          "topic", "group", "transactional-id", Acl.CLUSTER)
      .map(resource -> Acl.allow("all", resource, Acl.ANY))
      .toList();

  /** The ACLs of a user, and its quotas by their names in Kafka. */
  public record UserFacts(List<Acl> acls, Map<String, String> quotas) {
    public boolean isSuperUser() {
      return acls.equals(FULL_ACCESS);
    }
  }
}
