package io.github.kafkak3s.compiler.secrets;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.core.certificates.Passwords;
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
  public String secretName() {
    return BackupSpec.passwordSecretName(cluster.name());
  }

  public String fileName() {
    return secretName() + ".yaml";
  }

  public boolean exists() {
    return Files.exists(directory.resolve(fileName()));
  }

  /**
   * Writes a Secret with a random password. The Secret is immutable, so that applying a newly
   * generated Secret cannot overwrite the only password that opens the repository.
   */
  public void create() throws IOException {
    Map<String, String> data = Map.of("RESTIC_PASSWORD", Passwords.random());
    String secret = SecretManifest.render(
        cluster.namespace(), secretName(), cluster.name(), Optional.of("Opaque"), data);
    PrivateDirectory.openOrCreate(directory).create(fileName(), secret + "immutable: true\n");
  }
}
