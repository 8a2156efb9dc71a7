package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.core.kubernetes.Names;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A declared user.
 *
 * @param name the user name in Kafka
 * @param isAbsent whether the user is to be deleted; it then has no permissions or quotas
 * @param permissions the user's ACLs, in order and without duplicates
 * @param quotas the user's quotas, sorted by their names in Kafka
 * @param namespace the namespace of the user's application, if it needs its own copy of the user's
 *     Secret
 */
public record User(
    String name,
    boolean isAbsent,
    List<Acl> permissions,
    Map<String, Integer> quotas,
    Optional<String> namespace) {
  /** Returns the name of the Secret with a user's credentials. */
  public static String secretName(String cluster, String user) {
    return Names.userSecretName(cluster, user);
  }
}
