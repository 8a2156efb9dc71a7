package io.github.kafkak3s.tasks.secrets;

import io.github.kafkak3s.compiler.cluster.Backup;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.secrets.BackupPasswordSecret;
import io.github.kafkak3s.compiler.spec.BackupRepository;
import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.core.certificates.Passwords;
import io.github.kafkak3s.core.yaml.YamlSource;
import io.github.kafkak3s.operations.git.CommittedFiles;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ShellQuoting;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Creates the password of the backup repository, as one step of the {@code secrets} goal. It
 * creates no new password for a repository that may have backups, because that password would not
 * open them, and could be mistaken for the original.
 *
 * @param clusters all clusters in kafka.yaml that have {@code backup}
 * @param isRepositoryNew whether the user declared that no backup has been made yet
 */
record BackupPasswordStep(
    Project project,
    List<Cluster> clusters,
    File secretsDirectory,
    boolean isRepositoryNew,
    SecretsOutput output) {
  void run(Cluster cluster, List<String> failures) {
    Path directory = secretOf(cluster).directory();
    String shown = project.paths().displayPath(directory);
    if (Files.exists(directory.resolve("kustomization.yaml"))) {
      failures.add("The backup password was not written to " + shown
          + ", because the files in that directory are committed to Git. Set"
          + " kafka-k3s.secretsDirectory to another directory");
      return;
    }
    try {
      createPasswordIfMissing(cluster);
    } catch (IOException e) {
      failures.add(
          "Cannot write the backup password to " + shown + ": " + YamlSource.describeError(e));
    }
    backupOf(cluster)
        .spec()
        .optionalValue(BackupSpec.SECRET)
        .ifPresent(name -> output.info("Create the Secret " + name
            + " yourself, with the credentials of the backup storage. For instructions, run"
            + " mvn kafka-k3s:explain -Dpage=backup"));
  }

  private void createPasswordIfMissing(Cluster cluster) throws IOException {
    BackupPasswordSecret secret = secretOf(cluster);
    String file = ShellQuoting.quoteIfNeeded(
        project.paths().displayPath(secret.directory().resolve(secret.fileName())));
    String useCopy = " If the cluster has no Secret " + secret.secretName()
        + ", create it from your saved copy: kubectl create -f " + secret.fileName();
    List<Cluster> others = clusters.stream()
        .filter(other -> !other.directory().equals(cluster.directory()))
        .filter(other -> shareRepository(cluster, other))
        .toList();
    Optional<String> shared = findPassword(others);
    String sharing = cluster.directory() + " shares its backup repository with "
        + String.join(", ", others.stream().map(Cluster::directory).toList());
    if (secret.exists()) {
      output.info("Kept the existing backup password in " + file);
      if (shared.isPresent() && !secret.read().orElse(shared.get()).equals(shared.get())) {
        output.warn(
            sharing + ", but has a different backup password. Only the password of the first backup"
                + " opens the repository. Use that password for all of these clusters, or give"
                + " each cluster its own repository");
      }
    } else if (backupOf(cluster).restore().isPresent()) {
      output.warn("No backup password was created, because the restore needs the original password."
          + useCopy);
    } else if (shared.isPresent()) {
      secret.create(shared.get());
      output.command("kubectl create -f " + file);
      output.warn(
          sharing + ". These clusters therefore use the same password, and can read and delete each"
              + " other's backups. To prevent that, set backup.repository in each environment");
    } else if (!isRepositoryNew
        && (mayBeDeployed(cluster) || others.stream().anyMatch(this::mayBeDeployed))) {
      output.warn("No backup password was created, because the repository of " + cluster.directory()
          + " may already have backups, which only the original password opens." + useCopy);
      output.info("Only if no backup has ever been made, create a new password with: "
          + project.module().rerunCommand("secrets", "newBackupPassword"));
    } else {
      secret.create(Passwords.random());
      output.command("kubectl create -f " + file);
      output.warn(
          "Keep a copy of " + file + " outside the cluster, such as in a password manager."
              + " No backup can be restored without this password, and mvn clean deletes the local file");
      output.info("If kubectl reports AlreadyExists for the backup password, delete the"
          + " new file, and keep your earlier copy");
    }
  }

  private Optional<String> findPassword(List<Cluster> others) throws IOException {
    for (Cluster other : others) {
      Optional<String> password = secretOf(other).read();
      if (password.isPresent()) {
        return password;
      }
    }
    return Optional.empty();
  }

  /** Returns whether the cluster's backup objects may have been applied by a commit. */
  private boolean mayBeDeployed(Cluster cluster) {
    return CommittedFiles.mayContain(project
        .outputDirectory()
        .resolve(cluster.directory())
        .resolve(cluster.name() + "-backup-program-configmap.yaml"));
  }

  private static boolean shareRepository(Cluster one, Cluster other) {
    BackupRepository repository = backupOf(one).repository();
    return repository.equals(backupOf(other).repository())
        && (!(repository instanceof BackupRepository.Pvc)
            || one.namespace().equals(other.namespace()));
  }

  private BackupPasswordSecret secretOf(Cluster cluster) {
    return new BackupPasswordSecret(
        cluster, LocalSecrets.resolveSecretsPath(project.module(), cluster, secretsDirectory));
  }

  private static Backup backupOf(Cluster cluster) {
    return cluster.backup().orElseThrow();
  }
}
