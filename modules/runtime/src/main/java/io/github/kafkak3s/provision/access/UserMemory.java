package io.github.kafkak3s.provision.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.kafkak3s.program.memory.CredentialMark;
import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Records the Secrets and the restrictions that came from Git, to distinguish them from manual
 * changes. If the memory is lost, every undeclared restriction counts as manual, and stays.
 */
final class UserMemory {
  /** The recorded iteration count of a password that was set manually. */
  static final int MANUAL = -1;

  /** The recorded iteration count of a password that has not been verified. */
  static final int UNVERIFIED = 0;

  private static final String SEPARATOR = "_";
  private static final String USERS = "users";
  private static final String RESTRICTIONS = "restrictions";

  private final Memory memory;
  private final boolean hasUsers;

  UserMemory(Memory memory) {
    this.memory = memory;
    this.hasUsers =
        memory.get(Fact.KNOWN, USERS).isPresent() || !memory.subjects(Fact.USER).isEmpty();
  }

  /**
   * Returns a fingerprint of a password. It is salted, slow to compute and only 32 bits long,
   * because users that may describe the cluster's configs can read it.
   */
  static String fingerprint(String user, String password) {
    PBEKeySpec key = new PBEKeySpec(
        password.toCharArray(), ("kafka-k3s " + user).getBytes(UTF_8), 4096, Integer.SIZE);
    try {
      byte[] hash = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
          .generateSecret(key)
          .getEncoded();
      return Integer.toHexString(ByteBuffer.wrap(hash).getInt());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("This JVM does not support PBKDF2.", e);
    }
  }

  /** Returns whether an earlier pass has applied users to this cluster. */
  boolean hasUsers() {
    return hasUsers;
  }

  void recordHasUsers(boolean value) {
    if (value) {
      memory.put(Fact.KNOWN, USERS, "");
    } else {
      memory.remove(Fact.KNOWN, USERS);
    }
    // After a rollback, outdated entries would make the earlier release lift manual restrictions.
    memory.retain(Fact.USER, Set.of());
  }

  boolean wasDeclared(String restriction) {
    return memory.get(Fact.DECLARED_RESTRICTION, restriction).isPresent();
  }

  /**
   * Returns whether a restriction that is declared now was not declared in the previous pass. It is
   * false if the memory is too new to know.
   */
  boolean isNewlyDeclared(String restriction) {
    return memory.get(Fact.KNOWN, RESTRICTIONS).isPresent() && !wasDeclared(restriction);
  }

  /**
   * Records the declared restrictions, except those that were set by hand before Git declared them.
   * Earlier restrictions are forgotten once Kafka lacks them.
   */
  void recordRestrictions(Stream<String> declared, Stream<String> live) {
    Set<String> existing = live.collect(Collectors.toSet());
    List<String> fromGit = declared
        .filter(restriction -> !existing.contains(restriction) || !isNewlyDeclared(restriction))
        .collect(Collectors.toList());
    memory.retain(Fact.DECLARED_RESTRICTION, existing);
    fromGit.forEach(restriction -> memory.put(Fact.DECLARED_RESTRICTION, restriction, ""));
    memory.put(Fact.KNOWN, RESTRICTIONS, "");
  }

  /** Returns the manual quotas of a user that declared quotas have replaced, by key. */
  Map<String, Double> replacedQuotas(String user) {
    Map<String, Double> quotas = new TreeMap<>();
    for (String key : QuotaChanges.KEYS) {
      memory
          .get(Fact.REPLACED_QUOTA, user + " " + key)
          .filter(value -> value.matches("[0-9]+(\\.[0-9]+)?"))
          .ifPresent(value -> quotas.put(key, Double.valueOf(value)));
    }
    return quotas;
  }

  void recordReplacedQuota(String user, String key, String value) {
    memory.put(Fact.REPLACED_QUOTA, user + " " + key, value);
  }

  void forgetReplacedQuota(String user, String key) {
    memory.remove(Fact.REPLACED_QUOTA, user + " " + key);
  }

  boolean hasSecretChanged(String user, String fingerprint) {
    return secretOf(user).map(recorded -> !recorded.equals(fingerprint)).orElse(hasUsers);
  }

  private Optional<String> secretOf(String user) {
    return memory.get(Fact.PASSWORD, user).map(value -> value.split(SEPARATOR, 2)[0]);
  }

  /** Returns the iteration count with which the Secret's password last worked, or a constant. */
  int recordedIterations(String user) {
    return memory
        .get(Fact.PASSWORD, user)
        .map(value -> value.substring(value.indexOf(SEPARATOR) + 1))
        .filter(count -> count.matches("-?[0-9]{1,9}"))
        .map(Integer::valueOf)
        .orElse(UNVERIFIED);
  }

  void recordPassword(String user, String fingerprint, int iterations) {
    memory.put(Fact.PASSWORD, user, fingerprint + SEPARATOR + iterations);
  }

  /**
   * Returns whether the Secret's password was replaced by hand, given the live iteration counts.
   */
  boolean looksManual(String user, Collection<Integer> counts) {
    int recorded = recordedIterations(user);
    return recorded == MANUAL
        || counts.stream()
            .anyMatch(count -> count != recorded
                && count != CredentialMark.REVOKED
                && !CredentialMark.isFromSecret(count));
  }

  /**
   * Forgets a user's Secret, unless it was overridden by hand and so must never be applied again.
   */
  void recordRevocation(String user, Collection<Integer> counts) {
    if (looksManual(user, counts)) {
      secretOf(user).ifPresent(fingerprint -> recordPassword(user, fingerprint, MANUAL));
    } else {
      memory.remove(Fact.PASSWORD, user);
    }
  }
}
