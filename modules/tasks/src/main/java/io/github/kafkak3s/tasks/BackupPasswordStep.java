package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.cluster.Backup;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.secrets.BackupPasswordSecret;
import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.core.yaml.YamlSource;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Creates the password of the backup repository, as one step of the {@code secrets} goal. */
record BackupPasswordStep(BuildModule module, Cluster cluster, File secretsDirectory) {
  void run(List<String> failures) {
    Path directory = LocalSecrets.resolveSecretsPath(module, cluster, secretsDirectory);
    String shown = module.paths().displayPath(directory);
    if (Files.exists(directory.resolve("kustomization.yaml"))) {
      failures.add("The backup password was not written to " + shown + ", which has manifests for"
          + " Git: set kafka-k3s.secretsDirectory to another directory");
      return;
    }
    try {
      createPasswordIfMissing(directory, cluster.backup().orElseThrow());
    } catch (IOException e) {
      failures.add(
          "Cannot write the backup password to " + shown + ": " + YamlSource.describeError(e));
    }
  }

  private void createPasswordIfMissing(Path directory, Backup backup) throws IOException {
    TaskLog log = module.log();
    BackupPasswordSecret password = new BackupPasswordSecret(cluster, directory);
    String file = BuildModule.quoteIfNeeded(
        module.paths().displayPath(directory.resolve(password.fileName())));
    if (password.exists()) {
      log.info("Kept the backup password in " + file);
    } else if (backup.restore().isPresent()) {
      log.warn("No backup password was created, because the restore needs the original one. If the"
          + " cluster has no Secret " + password.secretName()
          + ", create it from your copy: kubectl create -f " + password.fileName());
    } else {
      password.create();
      log.info("Wrote a new backup password. To create its Secret: kubectl create -f " + file);
      log.warn("Keep a copy of " + file + " outside the cluster, such as in a password manager."
          + " Without it no backup can be restored, and mvn clean deletes it here");
      log.info("If kubectl answers AlreadyExists, the cluster already has its password: delete the"
          + " new file, and keep your earlier copy");
    }
    backup
        .spec()
        .optionalValue(BackupSpec.SECRET)
        .ifPresent(name -> log.info("Create the Secret " + name + " yourself, with the storage"
            + " credentials: see mvn kafka-k3s:explain -Dpage=backup"));
  }
}
