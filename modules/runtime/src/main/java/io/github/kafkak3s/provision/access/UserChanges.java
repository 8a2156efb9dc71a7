package io.github.kafkak3s.provision.access;

import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.Subject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;

/**
 * Compares the users' credentials, ACLs and quotas with the cluster. An instance serves one pass.
 */
public final class UserChanges {
  private final Admin admin;
  private final ChangeSet changes;
  private final DeclaredUsers users;
  private final AclChanges acls;
  private final Map<String, UserScramCredentialsDescription> credentials;
  private final Map<String, Map<String, Double>> quotas = new TreeMap<>();

  /** Reads the cluster's users. */
  public UserChanges(Admin admin, ChangeSet changes, DesiredState state, DeclaredUsers users)
      throws ExecutionException, InterruptedException {
    this.admin = admin;
    this.changes = changes;
    this.users = users;
    this.acls = new AclChanges(admin, changes, state, users);
    this.credentials = new TreeMap<>(admin.describeUserScramCredentials().all().get());
    ClientQuotaFilter userFilter = ClientQuotaFilter.containsOnly(
        List.of(ClientQuotaFilterComponent.ofEntityType(ClientQuotaEntity.USER)));
    admin.describeClientQuotas(userFilter).entities().get().forEach((entity, values) -> {
      String name = entity.entries().get(ClientQuotaEntity.USER);
      // The default quota for all users has no name.
      if (name != null) {
        quotas.put(name, values);
      }
    });
  }

  public Map<String, UserScramCredentialsDescription> credentials() {
    return credentials;
  }

  /** Returns the undeclared users that keep a password, an allow ACL or a quota. */
  public Set<String> undeclaredUsers() {
    Set<String> names = existingUsers();
    names.removeIf(name -> !users.isUndeclared(name) || users.isRevoked(name));
    return names;
  }

  /** Returns whether any declared user exists, which is not the case in a rebuilt cluster. */
  public boolean hasDeclaredUser() {
    return existingUsers().stream().anyMatch(users::isPresent);
  }

  private Set<String> existingUsers() {
    Set<String> names = new TreeSet<>(acls.allowedUsers());
    names.addAll(credentials.keySet());
    names.addAll(quotas.keySet());
    return names;
  }

  /** Adds the changes that take access away. */
  public void addRevocations() {
    credentials.values().stream()
        .filter(user -> users.isRevoked(user.name()))
        .forEach(this::deletePasswords);
    acls.addRevocations();
    quotas.keySet().stream()
        .filter(users::isRevoked)
        .forEach(name -> compareQuotas(name, Map.of()));
  }

  /** Adds the remaining changes of ACLs and quotas. */
  public void addGrants() {
    users.present().forEach(user -> compareQuotas(users.kafkaNameOf(user), user.options()));
    acls.addGrants();
  }

  /**
   * Deletes a user's SCRAM credentials with one request per mechanism, because Kafka rejects a
   * request with two deletions for the same user.
   */
  private void deletePasswords(UserScramCredentialsDescription user) {
    changes.add(
        users.subjectOf(user.name()),
        ChangeSet.Stage.REVOKE,
        "delete the password of user " + user.name(),
        () -> KafkaFuture.allOf(user.credentialInfos().stream()
            .map(credential -> new UserScramCredentialDeletion(user.name(), credential.mechanism()))
            .map(deletion -> admin.alterUserScramCredentials(List.of(deletion)).all())
            .toArray(KafkaFuture[]::new)));
  }

  private void compareQuotas(String name, Map<String, String> desired) {
    Subject user = users.subjectOf(name);
    ClientQuotaEntity entity = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, name));
    Map<String, Double> actual = quotas.getOrDefault(name, Map.of());
    List<ClientQuotaAlteration.Op> operations = new ArrayList<>();
    List<String> differences = new ArrayList<>();
    desired.forEach((quota, text) -> {
      Double value = Double.valueOf(text);
      if (!value.equals(actual.get(quota))) {
        operations.add(new ClientQuotaAlteration.Op(quota, value));
        differences.add(quota + "=" + text + formatPreviousValue(actual.get(quota)));
      }
    });
    new TreeMap<>(actual).forEach((quota, value) -> {
      if (!desired.containsKey(quota)) {
        operations.add(new ClientQuotaAlteration.Op(quota, null));
        differences.add(quota + " removed" + formatPreviousValue(value));
      }
    });
    if (!operations.isEmpty()) {
      changes.add(
          user,
          ChangeSet.Stage.SET,
          "user " + user.name() + ": " + String.join(", ", differences),
          () -> admin
              .alterClientQuotas(List.of(new ClientQuotaAlteration(entity, operations)))
              .all());
    }
  }

  private static String formatPreviousValue(Double value) {
    // Format the number without an exponent and without a trailing ".0".
    return value == null
        ? ""
        : " (was " + new BigDecimal(value.toString()).stripTrailingZeros().toPlainString() + ")";
  }
}
