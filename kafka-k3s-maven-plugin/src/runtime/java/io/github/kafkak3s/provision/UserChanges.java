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
 * Compares passwords and quotas of the declared users with those of the cluster. A password cannot
 * be read back: it is tried, and set only if the broker rejects it.
 */
final class UserChanges {
  private static final ScramCredentialInfo SCRAM =
      new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);

  private final Admin admin;
  private final Changes changes;
  private final Properties client;
  private final boolean byCertificate;

  /**
   * Makes a comparison.
   *
   * @param client the properties of the program's own client
   * @param byCertificate whether users authenticate with certificates, whose subject is their name
   */
  UserChanges(Admin admin, Changes changes, Properties client, boolean byCertificate) {
    this.admin = admin;
    this.changes = changes;
    this.client = client;
    this.byCertificate = byCertificate;
  }

  /**
   * Compares passwords.
   *
   * @param passwords a directory with a file for each user
   * @param servers the bootstrap servers of users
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
          forget(known.get(name));
        }
        continue;
      }
      String password = read(passwords.resolve(name));
      if (!password.matches("[ -~]+")) {
        changes.refuse("The password of user " + name + " is empty, or contains other characters"
            + " than those of ASCII that can be seen. Put another one into its Secret.");
      } else if (!known.containsKey(name)) {
        different.put(name, password);
      } else if (isReachable) {
        try {
          if (!works(name, password, servers)) {
            different.put(name, password);
          }
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof SslAuthenticationException)) {
            throw e;
          }
          isReachable = false;
          changes.fail("users cannot connect to " + servers, e.getCause());
        }
      }
    }
    if (!different.isEmpty()) {
      set(different, servers.split(","));
    }
  }

  /** Adds one change for all: they reach each broker together, so it is enough to try one. */
  private void set(Map<String, String> different, String[] servers) {
    List<UserScramCredentialAlteration> alterations = new ArrayList<>();
    different.forEach((name, password) ->
        alterations.add(new UserScramCredentialUpsertion(name, SCRAM, password)));
    String last = new ArrayList<>(different.keySet()).get(different.size() - 1);
    changes.add(
        Changes.Stage.ADMIT,
        (different.size() == 1 ? "set the password of user " : "set the passwords of users ")
            + String.join(", ", different.keySet()),
        () -> admin.alterUserScramCredentials(alterations).all(),
        () -> {
          for (String server : servers) {
            if (!works(last, different.get(last), server)) {
              return false;
            }
          }
          return true;
        });
  }

  /** Adds the deletion of a user's passwords: Kafka takes one mechanism in a request. */
  private void forget(UserScramCredentialsDescription user) {
    changes.add(
        Changes.Stage.SET,
        "delete the password of user " + user.name(),
        () -> KafkaFuture.allOf(user.credentialInfos().stream()
            .map(credential -> new UserScramCredentialDeletion(user.name(), credential.mechanism()))
            .map(deletion -> admin.alterUserScramCredentials(List.of(deletion)).all())
            .toArray(KafkaFuture[]::new)));
  }

  private static String read(Path file) throws IOException {
    // Bytes that are not ASCII are refused later.
    String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    // An editor, or echo, ends a file with a line feed.
    return text.replaceFirst("\\r?\\n$", "");
  }

  private boolean works(String name, String password, String servers)
      throws ExecutionException, InterruptedException {
    Properties options = new Properties();
    options.putAll(client);
    options.keySet().removeIf(key -> key.toString().startsWith("ssl.keystore."));
    options.put("bootstrap.servers", servers);
    options.put("security.protocol", "SASL_SSL");
    options.put("sasl.mechanism", SCRAM.mechanism().mechanismName());
    options.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.scram.ScramLoginModule required username=" + quoted(name)
            + " password=" + quoted(password) + ";");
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

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Compares quotas; those of users that are not declared stay. */
  void compareQuotas(List<Item> users) throws ExecutionException, InterruptedException {
    ClientQuotaFilter ofUsers = ClientQuotaFilter.containsOnly(
        List.of(ClientQuotaFilterComponent.ofEntityType(ClientQuotaEntity.USER)));
    Map<ClientQuotaEntity, Map<String, Double>> all =
        admin.describeClientQuotas(ofUsers).entities().get();
    for (Item user : users) {
      ClientQuotaEntity entity = new ClientQuotaEntity(
          Map.of(ClientQuotaEntity.USER, (byCertificate ? "CN=" : "") + user.name()));
      compareQuotas(user, entity, all.getOrDefault(entity, Map.of()));
    }
  }

  private void compareQuotas(Item user, ClientQuotaEntity entity, Map<String, Double> have) {
    Map<String, String> want = user.options();
    List<ClientQuotaAlteration.Op> operations = new ArrayList<>();
    List<String> words = new ArrayList<>();
    want.forEach((quota, text) -> {
      Double value = Double.valueOf(text);
      if (!value.equals(have.get(quota))) {
        operations.add(new ClientQuotaAlteration.Op(quota, value));
        words.add(quota + "=" + text + was(have.get(quota)));
      }
    });
    new TreeMap<>(have).forEach((quota, value) -> {
      if (!want.containsKey(quota)) {
        operations.add(new ClientQuotaAlteration.Op(quota, null));
        words.add(quota + " removed" + was(value));
      }
    });
    if (!operations.isEmpty()) {
      changes.add(
          Changes.Stage.SET,
          "user " + user.name() + ": " + String.join(", ", words),
          () -> admin
              .alterClientQuotas(List.of(new ClientQuotaAlteration(entity, operations)))
              .all());
    }
  }

  private static String was(Double value) {
    // Without an exponent, and without ".0".
    return value == null
        ? ""
        : " (was " + new BigDecimal(value.toString()).stripTrailingZeros().toPlainString() + ")";
  }
}
