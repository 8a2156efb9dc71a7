package io.github.kafkak3s.provision.access;

import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Unapplied.Code;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The mounted Secrets: a directory with one password file per user whose Secret exists. */
final class PasswordFiles {
  private final Path directory;

  /** The latest password of each user, and its fingerprint, which is expensive to compute. */
  private final Map<String, Map.Entry<String, String>> fingerprints = new HashMap<>();

  PasswordFiles(Path directory) {
    this.directory = directory;
  }

  String fingerprint(String user, String password) {
    if (!fingerprints.containsKey(user) || !fingerprints.get(user).getKey().equals(password)) {
      fingerprints.put(user, Map.entry(password, UserMemory.fingerprint(user, password)));
    }
    return fingerprints.get(user).getValue();
  }

  /** Returns the password from the user's Secret, or reports why there is none. */
  Optional<String> declaredPassword(String name, ChangeSet changes) {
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

  private static String readPassword(Path file) throws IOException {
    // Use ISO 8859-1, which can decode any byte. The caller rejects non-ASCII passwords.
    String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    // Strip the trailing newline that editors and echo append.
    return text.replaceFirst("\\r?\\n$", "");
  }
}
