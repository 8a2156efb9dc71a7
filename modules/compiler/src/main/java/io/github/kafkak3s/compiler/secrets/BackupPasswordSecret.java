package io.github.kafkak3s.compiler.secrets;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.core.certificates.PrivateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The Secret that holds the password of a cluster's restic backup repository. It is stored in the
 * cluster's local Secrets directory.
 */
public record BackupPasswordSecret(Cluster cluster, Path directory) {
  private static final String PASSWORD_KEY = "RESTIC_PASSWORD";

  public String secretName() {
    return BackupSpec.passwordSecretName(cluster.name());
  }

  public String fileName() {
    return secretName() + ".yaml";
  }

  public boolean exists() {
    return Files.exists(directory.resolve(fileName()));
  }

  /** Returns the password in the local file; empty if the file is missing or encrypted. */
  public Optional<String> read() throws IOException {
    return exists()
        ? SecretManifest.readValue(Files.readString(directory.resolve(fileName())), PASSWORD_KEY)
        : Optional.empty();
  }

  /**
   * Writes the Secret. It is immutable, so that applying a newly generated Secret cannot overwrite
   * the only password that opens the repository.
   */
  public void create(String password) throws IOException {
    Map<String, String> data = Map.of(PASSWORD_KEY, password);
    String secret = SecretManifest.render(
        cluster.namespace(), secretName(), cluster.name(), Optional.of("Opaque"), data);
    PrivateDirectory.openOrCreate(directory).create(fileName(), secret + "immutable: true\n");
  }
}
