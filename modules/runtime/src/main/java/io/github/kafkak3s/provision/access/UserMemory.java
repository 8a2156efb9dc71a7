package io.github.kafkak3s.provision.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * Records the declaration and the Secret that were last applied to each user. This distinguishes a
 * commit from a manual change. If the memory has no users, because it was lost or the provisioner
 * was upgraded, nothing counts as changed, and manual restrictions stay.
 */
final class UserMemory {
  /** The recorded iteration count of a password that was set manually. */
  static final int MANUAL = -1;

  /** The recorded iteration count of a password that has not been verified. */
  static final int UNVERIFIED = 0;

  private static final String SEPARATOR = "_";

  private final Memory memory;
  private final boolean hasUsers;

  UserMemory(Memory memory) {
    this.memory = memory;
    this.hasUsers = !memory.subjects(Fact.USER).isEmpty();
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

  boolean wasDeclared(String user) {
    return memory.get(Fact.USER, user).isPresent();
  }

  /** Returns whether the declaration or the applied Secret differs from {@link #recordUser}'s. */
  boolean hasUserChanged(String user, String declaration) {
    return memory
        .get(Fact.USER, user)
        .map(recorded -> !recorded.equals(version(user, declaration)))
        .orElse(hasUsers);
  }

  void recordUser(String user, String declaration) {
    memory.put(Fact.USER, user, version(user, declaration));
  }

  private String version(String user, String declaration) {
    return UUID.nameUUIDFromBytes(declaration.getBytes(UTF_8))
        + SEPARATOR
        + secretOf(user).orElse("");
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

  /** Saves the entries of the given users, and removes all other users. */
  void save(Set<String> users) throws ExecutionException, InterruptedException {
    memory.retain(Fact.USER, users);
    memory.retain(Fact.PASSWORD, users);
    memory.save();
  }
}
