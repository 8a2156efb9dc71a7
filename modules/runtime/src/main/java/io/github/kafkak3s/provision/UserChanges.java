package io.github.kafkak3s.provision;

import io.github.kafkak3s.provision.DesiredState.Item;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;

/**
 * Compares the passwords and quotas of the declared users with the cluster. Kafka does not return
 * passwords, so this class authenticates with each declared password, and sets the password only if
 * the broker rejects it.
 */
final class UserChanges {
  private static final ScramCredentialInfo SCRAM =
      new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);

  private final Admin admin;
  private final ChangeSet changes;
  private final Properties client;
  private final boolean byCertificate;

  /**
   * Creates a comparison.
   *
   * @param client the provisioner's own client properties
   * @param byCertificate whether users authenticate with client certificates, in which case the
   *     certificate's subject is the user name
   */
  UserChanges(Admin admin, ChangeSet changes, Properties client, boolean byCertificate) {
    this.admin = admin;
    this.changes = changes;
    this.client = client;
    this.byCertificate = byCertificate;
  }

  /**
   * Compares passwords.
   *
   * @param passwords a directory with one password file per user
   * @param servers the bootstrap servers for users
   */
  void comparePasswords(List<Item> users, Path passwords, String servers)
      throws ExecutionException, InterruptedException, IOException {
    Map<String, UserScramCredentialsDescription> known =
        admin.describeUserScramCredentials().all().get();
    Map<String, String> different = new TreeMap<>();
    boolean isReachable = true;
    for (Item user : users) {
      String name = user.name();
      if (user.isAbsent()) {
        if (known.containsKey(name)) {
          deletePasswords(known.get(name));
        }
        continue;
      }
      String password = readPassword(passwords.resolve(name));
      if (!password.matches("[ -~]+")) {
        changes.recordRefusal(
            "The password of user " + name + " is empty or contains characters other"
                + " than printable ASCII. Change the password in its Secret.");
      } else if (!known.containsKey(name)) {
        different.put(name, password);
      } else if (isReachable) {
        try {
          if (!canAuthenticate(name, password, servers)) {
            different.put(name, password);
          }
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof SslAuthenticationException)) {
            throw e;
          }
          isReachable = false;
          changes.recordFailure(
              ChangeSet.Stage.PASSWORDS, "users cannot connect to " + servers, e.getCause());
        }
      }
    }
    if (!different.isEmpty()) {
      setPasswords(different, servers.split(","));
    }
  }

  /**
   * Sets all passwords in one request. The passwords reach each broker together, so checking one
   * password is enough to confirm propagation.
   */
  private void setPasswords(Map<String, String> changedPasswords, String[] servers) {
    List<UserScramCredentialAlteration> alterations = new ArrayList<>();
    changedPasswords.forEach((name, password) ->
        alterations.add(new UserScramCredentialUpsertion(name, SCRAM, password)));
    String last = new ArrayList<>(changedPasswords.keySet()).get(changedPasswords.size() - 1);
    changes.add(
        ChangeSet.Stage.PASSWORDS,
        (changedPasswords.size() == 1 ? "set the password of user " : "set the passwords of users ")
            + String.join(", ", changedPasswords.keySet()),
        () -> admin.alterUserScramCredentials(alterations).all(),
        () -> {
          for (String server : servers) {
            if (!canAuthenticate(last, changedPasswords.get(last), server)) {
              return false;
            }
          }
          return true;
        });
  }

  /**
   * Deletes a user's SCRAM credentials with one request per mechanism, because Kafka rejects a
   * request with two deletions for the same user.
   */
  private void deletePasswords(UserScramCredentialsDescription user) {
    changes.add(
        ChangeSet.Stage.SET,
        "delete the password of user " + user.name(),
        () -> KafkaFuture.allOf(user.credentialInfos().stream()
            .map(credential -> new UserScramCredentialDeletion(user.name(), credential.mechanism()))
            .map(deletion -> admin.alterUserScramCredentials(List.of(deletion)).all())
            .toArray(KafkaFuture[]::new)));
  }

  private static String readPassword(Path file) throws IOException {
    // Use ISO 8859-1, which can decode any byte. The caller rejects non-ASCII passwords.
    String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    // Strip the trailing newline that editors and echo append.
    return text.replaceFirst("\\r?\\n$", "");
  }

  private boolean canAuthenticate(String name, String password, String servers)
      throws ExecutionException, InterruptedException {
    Properties options = new Properties();
    options.putAll(client);
    options.keySet().removeIf(key -> key.toString().startsWith("ssl.keystore."));
    options.put("bootstrap.servers", servers);
    options.put("security.protocol", "SASL_SSL");
    options.put("sasl.mechanism", SCRAM.mechanism().mechanismName());
    options.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.scram.ScramLoginModule required username="
            + quoteForJaas(name) + " password=" + quoteForJaas(password) + ";");
    try (Admin user = Admin.create(options)) {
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

  /** Compares quotas. The quotas of undeclared users are kept. */
  void compareQuotas(List<Item> users) throws ExecutionException, InterruptedException {
    ClientQuotaFilter userFilter = ClientQuotaFilter.containsOnly(
        List.of(ClientQuotaFilterComponent.ofEntityType(ClientQuotaEntity.USER)));
    Map<ClientQuotaEntity, Map<String, Double>> all =
        admin.describeClientQuotas(userFilter).entities().get();
    for (Item user : users) {
      ClientQuotaEntity entity = new ClientQuotaEntity(
          Map.of(ClientQuotaEntity.USER, (byCertificate ? "CN=" : "") + user.name()));
      compareQuotas(user, entity, all.getOrDefault(entity, Map.of()));
    }
  }

  private void compareQuotas(Item user, ClientQuotaEntity entity, Map<String, Double> actual) {
    Map<String, String> desired = user.options();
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
