package io.github.kafkak3s.provision.access;

import io.github.kafkak3s.program.admin.Connection;
import io.github.kafkak3s.program.memory.CredentialMark;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;

/**
 * Verifies passwords. Kafka does not return them, so the only comparison is to authenticate, which
 * is expensive. A result therefore holds until the password or the credential's iteration count
 * changes, or until it is the oldest result at the start of a pass.
 */
final class PasswordVerifier {

  /**
   * Spreads the work of a new pod over its passes, so that it delays no change and no readiness.
   */
  private static final int VERIFICATIONS_PER_PASS = 10;

  private final String servers;
  private final Properties client;

  /** The verified iteration count and password of each user, oldest verification first. */
  private final Map<String, Map.Entry<Integer, String>> verified = new LinkedHashMap<>();

  private int verifiedInPass;

  /**
   * Creates an instance that has verified no password yet.
   *
   * @param servers the bootstrap servers for users
   * @param client the provisioner's own client properties
   */
  PasswordVerifier(String servers, Properties client) {
    this.servers = servers;
    this.client = client;
  }

  String servers() {
    return servers;
  }

  void startPass() {
    verifiedInPass = 0;
    verified.keySet().stream().findFirst().ifPresent(verified::remove);
  }

  /**
   * Returns whether routine verifications should wait for the next pass. Rejected passwords do not
   * count, because every pass tries them again, and would never reach the other users.
   */
  boolean hasReachedLimit() {
    return verifiedInPass >= VERIFICATIONS_PER_PASS;
  }

  boolean verify(String name, int iterations, String password)
      throws ExecutionException, InterruptedException {
    if (Map.entry(iterations, password).equals(verified.get(name))) {
      return true;
    }
    verified.remove(name);
    if (!canAuthenticate(name, password)) {
      return false;
    }
    verified.put(name, Map.entry(iterations, password));
    verifiedInPass++;
    return true;
  }

  /** Passwords reach each broker in the order of writing, so checking the last user is enough. */
  boolean verifyBatch(Map<String, String> passwords, String last)
      throws ExecutionException, InterruptedException {
    if (!canAuthenticate(last, passwords.get(last))) {
      return false;
    }
    passwords.forEach(
        (name, password) -> verified.put(name, Map.entry(CredentialMark.DECLARED, password)));
    return true;
  }

  private boolean canAuthenticate(String name, String password)
      throws ExecutionException, InterruptedException {
    Properties options = new Properties();
    options.putAll(client);
    options.keySet().removeIf(key -> key.toString().startsWith("ssl.keystore."));
    options.put("bootstrap.servers", servers);
    options.put("security.protocol", "SASL_SSL");
    options.put("sasl.mechanism", Credentials.MECHANISM.mechanismName());
    options.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.scram.ScramLoginModule required username="
            + quoteForJaas(name) + " password=" + quoteForJaas(password) + ";");
    try (Admin user = Connection.createClient(options)) {
      user.describeCluster().clusterId().get();
      return true;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof SaslAuthenticationException) {
        return false;
      }
      throw e;
    }
  }

  private static String quoteForJaas(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
