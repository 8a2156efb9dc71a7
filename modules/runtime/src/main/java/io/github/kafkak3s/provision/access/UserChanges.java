package io.github.kafkak3s.provision.access;

import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.memory.CredentialMark;
import io.github.kafkak3s.program.memory.Memory;
import io.github.kafkak3s.program.state.DesiredState;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.changes.Write;
import io.github.kafkak3s.provision.changes.Writes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;

/**
 * Compares the users' credentials, ACLs and quotas with the cluster. An instance serves one pass.
 *
 * <p>Every pass removes surplus access and recreates missing items. Deny rules and tighter quotas
 * are lifted only if an earlier commit declared them.
 */
public final class UserChanges {
  private final Admin admin;
  private final ChangeSet changes;
  private final DeclaredUsers users;
  private final AclChanges acls;
  private final QuotaChanges quotas;
  private final Credentials credentials;
  private final UserMemory memory;

  /** Reads the cluster's users. */
  public UserChanges(
      Admin admin, CredentialReader reader, Memory memory, ChangeSet changes, DesiredState state)
      throws ExecutionException, InterruptedException {
    this.admin = admin;
    this.changes = changes;
    this.users = new DeclaredUsers(state);
    this.memory = new UserMemory(memory);
    this.acls = new AclChanges(admin, changes, state, users, this.memory);
    this.quotas = new QuotaChanges(admin, changes, state, users, this.memory);
    this.credentials = reader.read(admin);
    credentials.errors().forEach(error -> changes.report(Subject.USERS, Code.NOT_COMPARED, error));
  }

  /** Returns the undeclared users that keep a password, an allow ACL or a quota. */
  public Set<String> undeclaredUsers() {
    Set<String> names = new TreeSet<>(acls.allowedUsers());
    names.addAll(credentials.activeUsers());
    names.addAll(quotas.usersWithQuotas());
    names.removeIf(name -> !users.isUndeclared(name) || users.isRevoked(name));
    return names;
  }

  /** Adds the changes that take access away. The memory should be saved before they are applied. */
  public void addRevocations() {
    quotas.trackReplacedQuotas();
    memory.recordRestrictions(
        Stream.concat(acls.declaredRestrictions(), quotas.declaredRestrictions()),
        Stream.concat(acls.liveRestrictions(), quotas.liveRestrictions()));
    credentials.activeUsers().stream().filter(users::isRevoked).forEach(this::overwritePasswords);
    acls.addRevocations();
    if (!acls.allowsEveryone()) {
      // A revoked user has no access left that its deny rules or quotas could restrict.
      acls.liftDenyRules(users::isRevoked);
      for (String name : quotas.usersWithQuotas()) {
        // The programs keep their exemption until the default quotas are gone.
        if (users.isRevoked(name) && !quotas.isExemption(name)) {
          quotas.tighten(name);
          quotas.relax(name);
        }
      }
    }
  }

  /**
   * Replaces a user's passwords with random passwords. A deletion could make Kafka nodes lose all
   * {@link Credentials}.
   */
  private void overwritePasswords(String user) {
    memory.recordRevocation(user, credentials.iterations(user));
    changes.add(
        users.subjectOf(user),
        Stage.REVOKE,
        "revoke the password of user " + user,
        credentials.activeMechanisms(user).stream()
            .map(mechanism -> new ScramCredentialInfo(mechanism, CredentialMark.REVOKED))
            .map(info ->
                new UserScramCredentialUpsertion(user, info, UUID.randomUUID().toString()))
            .map(upsertion -> Writes.setPassword(admin, upsertion))
            .toArray(Write<?>[]::new));
  }

  /**
   * Applies the changes that remain after {@link #addRevocations}.
   *
   * @param obstacle the reason why a rebuilt cluster must not get its users yet
   */
  public void grant(Optional<Passwords> passwords, Optional<Unapplied> obstacle, Log log)
      throws ExecutionException, InterruptedException {
    List<Item> admitted = admittedUsers(obstacle);
    Set<String> names = admitted.stream()
        .map(users::kafkaNameOf)
        .collect(Collectors.toCollection(LinkedHashSet::new));
    names.forEach(quotas::tighten);
    quotas.compareDefaults();
    acls.addGrants(names);
    changes.apply(log);
    if (passwords.isPresent()) {
      passwords.get().apply(admin, changes, admitted, credentials, memory, log);
    }
    // Restrictions are lifted last, when the previous password no longer works.
    acls.liftDenyRules(names::contains);
    names.forEach(quotas::relax);
    names.forEach(acls::reportManualDenyRules);
    names.forEach(quotas::reportManualQuotas);
    changes.apply(log);
    reportLostPasswords();
    // Remembered users would open a rebuilt cluster to the users that still wait.
    if (admitted.size() == users.present().size()) {
      memory.recordHasUsers(!admitted.isEmpty());
    }
  }

  /** Clients must not connect to a rebuilt cluster before its topics and offsets are restored. */
  private List<Item> admittedUsers(Optional<Unapplied> obstacle) {
    if (obstacle.isEmpty() || memory.hasUsers()) {
      return users.present();
    }
    Set<String> allowed = acls.allowedUsers();
    List<Item> existing = new ArrayList<>();
    for (Item user : users.present()) {
      String name = users.kafkaNameOf(user);
      if (allowed.contains(name)
          || credentials.iterations(name).stream().anyMatch(CredentialMark::isFromSecret)) {
        existing.add(user);
      } else {
        changes.report(
            Subject.user(user.name()), obstacle.get().code(), obstacle.get().message());
      }
    }
    return existing;
  }

  private void reportLostPasswords() {
    credentials.activeUsers().stream()
        .filter(name -> !users.isPresent(name) && !users.isRevoked(name))
        .filter(credentials::isPartlyLost)
        .forEach(name -> changes.report(
            Subject.user(name),
            Code.PASSWORD_LOST,
            "Some brokers have lost the password of user " + name
                + ", which is not declared. Set the password again with kafka-configs."));
  }
}
