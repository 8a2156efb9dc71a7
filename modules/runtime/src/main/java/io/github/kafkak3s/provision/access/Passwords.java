package io.github.kafkak3s.provision.access;

import io.github.kafkak3s.program.admin.Connection;
import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;

/**
 * Keeps the users' passwords equal to their mounted Secrets.
 *
 * <p>Kafka does not return passwords, so the only comparison is to authenticate, which is
 * expensive. A password is therefore verified when its file or its credential's iteration count has
 * changed. Each pass also verifies the few passwords whose last verification is the oldest.
 *
 * <p>One rejection is enough to set a password again. A single broker can lose all credentials at
 * startup: Kafka's {@code ScramDelta} drops them if it applies a deletion to an empty user list.
 */
public final class Passwords {
  /**
   * The iteration count differs from the default of Kafka's tools, 4096, so that the next pass
   * notices a password that was changed manually.
   */
  private static final ScramCredentialInfo SCRAM =
      new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4097);

  private static final int REVERIFIED_PER_PASS = 2;

  private final Path directory;
  private final String userServers;
  private final Properties client;

  /** The verified credential and password of each user, oldest verification first. */
  private final Map<String, Map.Entry<ScramCredentialInfo, String>> verified =
      new LinkedHashMap<>();

  /**
   * Creates an instance that has verified no password yet.
   *
   * @param directory contains one password file per user whose Secret exists
   * @param userServers the bootstrap servers for users
   * @param client the provisioner's own client properties
   */
  public Passwords(Path directory, String userServers, Properties client) {
    this.directory = directory;
    this.userServers = userServers;
    this.client = client;
  }

  public void compare(
      Admin admin,
      ChangeSet changes,
      List<Item> users,
      Map<String, UserScramCredentialsDescription> credentials)
      throws InterruptedException {
    List.copyOf(verified.keySet()).stream().limit(REVERIFIED_PER_PASS).forEach(verified::remove);
    Map<String, String> different = new TreeMap<>();
    boolean isReachable = true;
    for (Item user : users) {
      String name = user.name();
      Optional<String> password = declaredPassword(name, changes);
      if (password.isEmpty()) {
        continue;
      }
      Optional<ScramCredentialInfo> credential = Stream.ofNullable(credentials.get(name))
          .flatMap(description -> description.credentialInfos().stream())
          .filter(info -> info.mechanism() == SCRAM.mechanism())
          .findFirst();
      try {
        if (credential.isEmpty()
            || (isReachable && !verify(name, credential.get(), password.get()))) {
          different.put(name, password.get());
        }
      } catch (ExecutionException e) {
        isReachable = false;
        changes.report(
            Subject.USERS,
            e.getCause() instanceof SslAuthenticationException ? Code.REJECTED : Code.NOT_COMPARED,
            "users cannot connect to " + userServers + ": "
                + Log.messageWithCauses(Log.causeOf(e)));
      }
    }
    if (!different.isEmpty()) {
      set(admin, changes, different);
    }
  }

  /** Returns the password from the user's Secret, or reports why there is none. */
  private Optional<String> declaredPassword(String name, ChangeSet changes) {
    try {
      String password = readPassword(directory.resolve(name));
      if (password.matches("[ -~]+")) {
        return Optional.of(password);
      }
      changes.report(
          Subject.user(name),
          Code.INVALID_PASSWORD,
          "The password of user " + name + " is empty or contains characters other"
              + " than printable ASCII. Change the password in its Secret.");
    } catch (NoSuchFileException e) {
      changes.report(
          Subject.user(name),
          Code.SECRET_MISSING,
          "Waiting for the Secret of user " + name + ", which must have the key password.");
    } catch (IOException e) {
      changes.report(
          Subject.user(name),
          Code.INVALID_PASSWORD,
          "The password of user " + name + " cannot be read: " + e);
    }
    return Optional.empty();
  }

  private boolean verify(String name, ScramCredentialInfo credential, String password)
      throws ExecutionException, InterruptedException {
    if (Map.entry(credential, password).equals(verified.get(name))) {
      return true;
    }
    verified.remove(name);
    if (!canAuthenticate(name, password, userServers)) {
      return false;
    }
    verified.put(name, Map.entry(credential, password));
    return true;
  }

  private void set(Admin admin, ChangeSet changes, Map<String, String> passwords) {
    List<UserScramCredentialAlteration> alterations = new ArrayList<>();
    passwords.forEach((name, password) ->
        alterations.add(new UserScramCredentialUpsertion(name, SCRAM, password)));
    changes.add(
        passwords.keySet().stream().map(Subject::user).collect(Collectors.toList()),
        ChangeSet.Stage.PASSWORDS,
        (passwords.size() == 1 ? "set the password of user " : "set the passwords of users ")
            + String.join(", ", passwords.keySet()),
        () -> admin.alterUserScramCredentials(alterations).all(),
        () -> confirmPropagation(passwords));
  }

  /**
   * The passwords of one request reach each broker together, so checking one password is enough.
   */
  private boolean confirmPropagation(Map<String, String> passwords)
      throws ExecutionException, InterruptedException {
    String last = Collections.max(passwords.keySet());
    for (String server : userServers.split(",", -1)) {
      if (!canAuthenticate(last, passwords.get(last), server)) {
        return false;
      }
    }
    passwords.forEach((name, password) -> verified.put(name, Map.entry(SCRAM, password)));
    return true;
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
