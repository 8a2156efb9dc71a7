package io.github.kafkak3s.provision.access;

import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.memory.CredentialMark;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.SslAuthenticationException;

/**
 * Sets a user's password when its Secret changes, and when a broker lacks it. A password that was
 * set manually is kept, because the password in the Secret may have leaked.
 */
public final class Passwords {
  private static final ScramCredentialInfo SCRAM =
      new ScramCredentialInfo(Credentials.MECHANISM, CredentialMark.DECLARED);

  private final PasswordFiles files;
  private final PasswordVerifier verifier;
  private final CredentialReader reader;

  /**
   * Creates an instance that has verified no password yet.
   *
   * @param directory contains one password file per user whose Secret exists
   * @param userServers the bootstrap servers for users
   * @param client the provisioner's own client properties
   */
  public Passwords(Path directory, String userServers, Properties client, CredentialReader reader) {
    this.files = new PasswordFiles(directory);
    this.verifier = new PasswordVerifier(userServers, client);
    this.reader = reader;
  }

  void compare(
      Admin admin, ChangeSet changes, List<Item> users, Credentials credentials, UserMemory memory)
      throws InterruptedException {
    verifier.expireOldestResult();
    Pass pass = new Pass(admin, changes, credentials, memory);
    for (Item user : users) {
      Optional<String> password = files.declaredPassword(user.name(), changes);
      if (password.isPresent()) {
        pass.compare(user.name(), password.get());
      }
    }
    pass.set(Stage.PASSWORDS, "set", pass.changed);
    pass.set(Stage.RESTORE_PASSWORDS, "restore", pass.damaged);
  }

  private final class Pass {
    private final Admin admin;
    private final ChangeSet changes;
    private final Credentials credentials;
    private final UserMemory memory;
    private final Map<String, String> changed = new TreeMap<>();
    private final Map<String, String> damaged = new TreeMap<>();
    private boolean isReachable = true;

    Pass(Admin admin, ChangeSet changes, Credentials credentials, UserMemory memory) {
      this.admin = admin;
      this.changes = changes;
      this.credentials = credentials;
      this.memory = memory;
    }

    void compare(String name, String password) throws InterruptedException {
      if (memory.hasSecretChanged(name, files.fingerprint(name, password))) {
        changed.put(name, password);
        return;
      }
      int recorded = memory.recordedIterations(name);
      remember(name, password, recorded);
      Set<Integer> counts = Set.copyOf(credentials.iterations(name));
      boolean looksManual = memory.looksManual(name, counts);
      if (counts.size() > 1) {
        changes.report(
            Subject.user(name),
            Code.RETRYING,
            "the password of user " + name + " has not reached all brokers");
      } else if (credentials.isOnAllBrokers(name) && !counts.contains(CredentialMark.REVOKED)) {
        verify(name, password, counts.iterator().next(), looksManual);
      } else if (looksManual) {
        keepManualPassword(name, password);
      } else if (changes.isPaused() && counts.isEmpty()) {
        changes.report(Subject.user(name), Code.PAUSED, "restore the password of user " + name);
      } else {
        restore(name, password);
      }
    }

    private void verify(String name, String password, int count, boolean looksManual)
        throws InterruptedException {
      if (!isReachable) {
        return;
      }
      try {
        if (verifier.verify(name, count, password)) {
          remember(name, password, count);
        } else if (looksManual) {
          keepManualPassword(name, password);
        } else if (count != memory.recordedIterations(name)) {
          // Another provisioner has set the password from an outdated Secret.
          restore(name, password);
        } else {
          // This is not remembered, because a broker that has just restarted can also reject it.
          reportManualPassword(name);
        }
      } catch (ExecutionException e) {
        isReachable = false;
        changes.report(
            Subject.USERS,
            e.getCause() instanceof SslAuthenticationException ? Code.REJECTED : Code.NOT_COMPARED,
            "users cannot connect to " + verifier.servers() + ": "
                + Log.messageWithCauses(Log.causeOf(e)));
      }
    }

    private void restore(String name, String password) {
      if (memory.recordedIterations(name) == UserMemory.UNVERIFIED) {
        changed.put(name, password);
      } else {
        damaged.put(name, password);
      }
    }

    private void keepManualPassword(String name, String password) {
      remember(name, password, UserMemory.MANUAL);
      reportManualPassword(name);
    }

    private void reportManualPassword(String name) {
      changes.report(
          Subject.user(name),
          Code.MANUAL_PASSWORD,
          "The password of user " + name + " was set by hand. The password in its Secret is not"
              + " restored, because it may have leaked. Change the password in the Secret.");
    }

    private void remember(String name, String password, int iterations) {
      memory.recordPassword(name, files.fingerprint(name, password), iterations);
    }

    void set(Stage stage, String verb, Map<String, String> passwords) {
      if (passwords.isEmpty()) {
        return;
      }
      List<UserScramCredentialAlteration> alterations = new ArrayList<>();
      passwords.forEach((name, password) ->
          alterations.add(new UserScramCredentialUpsertion(name, SCRAM, password)));
      changes.add(
          passwords.keySet().stream().map(Subject::user).collect(Collectors.toList()),
          stage,
          verb
              + (passwords.size() == 1 ? " the password of user " : " the passwords of users ")
              + String.join(", ", passwords.keySet()),
          () -> admin.alterUserScramCredentials(alterations).all(),
          () -> confirm(passwords));
    }

    /** Records passwords that the controller has accepted, and returns whether they work yet. */
    private boolean confirm(Map<String, String> passwords)
        throws ExecutionException, InterruptedException {
      passwords.forEach((name, password) -> remember(name, password, CredentialMark.DECLARED));
      Credentials current = reader.read(admin);
      return passwords.keySet().stream().allMatch(current::isOnAllBrokers)
          && verifier.verifyRequest(passwords);
    }
  }
}
