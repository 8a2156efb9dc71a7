package io.github.kafkak3s.inspect;

import io.github.kafkak3s.program.memory.CredentialMark;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/**
 * Queries the SCRAM mechanisms, ACLs and quotas of all principals. Kafka never returns passwords.
 */
final class UserDescriptions {
  private static final String USER_PREFIX = "User:";

  private final Admin admin;

  UserDescriptions(Admin admin) {
    this.admin = admin;
  }

  List<Object> describeUsers() throws ExecutionException, InterruptedException {
    Map<String, List<String>> mechanisms = mechanisms();
    Map<String, List<Object>> acls = acls();
    Map<String, Map<String, Double>> quotas = quotas();
    return Stream.of(mechanisms.keySet(), acls.keySet(), quotas.keySet())
        .flatMap(Set::stream)
        .distinct()
        .sorted()
        .map(principal -> Map.of(
            "principal",
            principal,
            "mechanisms",
            mechanisms.getOrDefault(principal, List.of()),
            "acls",
            acls.getOrDefault(principal, List.of()),
            "quotas",
            quotas.getOrDefault(principal, Map.of())))
        .collect(Collectors.toList());
  }

  private Map<String, List<String>> mechanisms() throws ExecutionException, InterruptedException {
    Map<String, List<String>> mechanisms = new HashMap<>();
    admin
        .describeUserScramCredentials()
        .all()
        .get()
        .forEach((user, description) -> mechanisms.put(
            USER_PREFIX + user,
            description.credentialInfos().stream()
                .filter(credential -> credential.iterations() != CredentialMark.REVOKED)
                .map(credential -> token(credential.mechanism()))
                .collect(Collectors.toList())));
    mechanisms.values().removeIf(List::isEmpty);
    return mechanisms;
  }

  private Map<String, List<Object>> acls() throws ExecutionException, InterruptedException {
    try {
      return admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
          .collect(Collectors.groupingBy(
              acl -> acl.entry().principal(),
              Collectors.mapping(UserDescriptions::describeAcl, Collectors.toList())));
    } catch (ExecutionException e) {
      if (e.getCause() instanceof SecurityDisabledException) {
        return Map.of();
      }
      throw e;
    }
  }

  private static Object describeAcl(AclBinding acl) {
    return Map.of(
        "type",
        token(acl.entry().permissionType()),
        "operation",
        token(acl.entry().operation()),
        "host",
        acl.entry().host(),
        "resource",
        token(acl.pattern().resourceType()),
        "name",
        acl.pattern().name(),
        "patternType",
        token(acl.pattern().patternType()));
  }

  /** Omits the quotas of client ids and of the default user. */
  private Map<String, Map<String, Double>> quotas()
      throws ExecutionException, InterruptedException {
    Map<String, Map<String, Double>> quotas = new HashMap<>();
    admin
        .describeClientQuotas(ClientQuotaFilter.all())
        .entities()
        .get()
        .forEach((entity, values) -> {
          String user = entity.entries().get(ClientQuotaEntity.USER);
          if (user != null && entity.entries().size() == 1) {
            quotas.put(USER_PREFIX + user, values);
          }
        });
    return quotas;
  }

  /** Spells a constant as kafka.yaml does, for example {@code describe-configs}. */
  private static String token(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
