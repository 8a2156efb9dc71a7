package io.github.kafkak3s.provision.access;

import io.github.kafkak3s.program.admin.Log;
import io.github.kafkak3s.program.memory.CredentialMark;
import io.github.kafkak3s.program.state.DesiredState.Item;
import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.ChangeSet.PropagationCheck;
import io.github.kafkak3s.provision.changes.ChangeSet.Stage;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import io.github.kafkak3s.provision.changes.Writes;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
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

  /** Sets the new and the lost passwords, and only then verifies the others, which is slow. */
  void apply(
      Admin admin,
      ChangeSet changes,
      List<Item> users,
      Credentials credentials,
      UserMemory memory,
      Log log)
      throws InterruptedException {
    verifier.startPass();
    Pass pass = new Pass(admin, changes, credentials, memory);
    for (Item user : users) {
      Optional<String> password = files.declaredPassword(user.name(), changes);
      if (password.isPresent()) {
        pass.compare(user.name(), password.get());
      }
    }
    changes.apply(log);
    pass.verifyUnchanged();
    changes.apply(log);
  }

  private final class Pass {
    private final Admin admin;
    private final ChangeSet changes;
    private final Credentials credentials;
    private final UserMemory memory;
    private final Map<String, String> unchanged = new LinkedHashMap<>();
    private final Map<String, String> written = new LinkedHashMap<>();
    private final PropagationCheck check = this::confirm;
    private boolean isReachable = true;

    Pass(Admin admin, ChangeSet changes, Credentials credentials, UserMemory memory) {
      this.admin = admin;
      this.changes = changes;
      this.credentials = credentials;
      this.memory = memory;
    }

    void compare(String name, String password) {
      if (memory.hasSecretChanged(name, files.fingerprint(name, password))) {
        set(Stage.PASSWORDS, "set", name, password);
        return;
      }
      int recorded = memory.recordedIterations(name);
      remember(name, password, recorded);
      Set<Integer> counts = Set.copyOf(credentials.iterations(name));
      if (counts.size() > 1) {
        changes.report(
            Subject.user(name),
            Code.RETRYING,
            "the password of user " + name + " has not reached all brokers");
      } else if (credentials.isOnAllBrokers(name) && !counts.contains(CredentialMark.REVOKED)) {
        unchanged.put(name, password);
      } else if (memory.looksManual(name, counts)) {
        keepManualPassword(name, password);
      } else if (changes.isPaused() && counts.isEmpty()) {
        changes.report(Subject.user(name), Code.PAUSED, "restore the password of user " + name);
      } else {
        restore(name, password);
      }
    }

    void verifyUnchanged() throws InterruptedException {
      for (Map.Entry<String, String> user : unchanged.entrySet()) {
        verify(user.getKey(), user.getValue());
      }
    }

    private void verify(String name, String password) throws InterruptedException {
      int count = credentials.iterations(name).get(0);
      // Verifying a credential that has worked before can lead to a report, but never to a change.
      boolean canWait = count == memory.recordedIterations(name);
      if (!isReachable || (canWait && verifier.hasReachedLimit())) {
        return;
      }
      try {
        if (verifier.verify(name, count, password)) {
          remember(name, password, count);
        } else if (memory.looksManual(name, Set.of(count))) {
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
        set(Stage.PASSWORDS, "set", name, password);
      } else {
        set(Stage.RESTORE_PASSWORDS, "restore", name, password);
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

    private void set(Stage stage, String verb, String name, String password) {
      written.put(name, password);
      changes.addChecked(
          Subject.user(name),
          stage,
          verb + " the password of user " + name,
          Writes.setPassword(admin, new UserScramCredentialUpsertion(name, SCRAM, password)),
          check);
    }

    /** Records passwords that the controller has accepted, and returns whether they work yet. */
    private boolean confirm(List<Subject> users) throws ExecutionException, InterruptedException {
      Map<String, String> passwords = new LinkedHashMap<>();
      users.forEach(user -> passwords.put(user.name(), written.get(user.name())));
      passwords.forEach((name, password) -> remember(name, password, CredentialMark.DECLARED));
      Credentials current = reader.read(admin);
      return passwords.keySet().stream().allMatch(current::isOnAllBrokers)
          && verifier.verifyBatch(passwords, users.get(users.size() - 1).name());
    }
  }
}
