package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.secrets.SecretsTask;
import java.io.File;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Creates the Secrets for a cluster that uses TLS: the broker certificate and, for each user, a
 * password or certificate and a ready-to-use {@code client.properties}. The Secrets are written to
 * manifest files that only you can read and that you must not commit unencrypted. The goal prints
 * the commands to apply or encrypt them, and never replaces an existing password or key. If the
 * cluster uses cert-manager, the goal copies the issuer's CA certificate into the users' Secrets,
 * or writes a Certificate resource for each user who authenticates with mutual TLS. If backups are
 * configured, it also creates the password for the backup repository. It does not require a Maven
 * project.
 */
@Mojo(name = "secrets", requiresProject = false, threadSafe = true)
public final class SecretsMojo extends AbstractClusterMojo {
  /**
   * The directory to write the Secrets to. Each cluster or environment has its own subdirectory.
   * Defaults to {@code kafka-k3s/secrets} in the build directory, usually
   * {@code target/kafka-k3s/secrets}.
   */
  @Parameter(property = "kafka-k3s.secretsDirectory")
  private File secretsDirectory;

  /**
   * The directory that contains the committed manifests. When the goal creates a CA, it writes the
   * CA's public certificate to this directory. Defaults to {@code deploy}.
   */
  @Parameter(property = "kafka-k3s.outputDirectory")
  private File outputDirectory;

  /**
   * Creates new Secrets and a new CA, even if the committed files show that the cluster already has
   * Secrets. Clients and brokers cannot connect to each other if their certificates come from
   * different CAs.
   */
  @Parameter(property = "kafka-k3s.newSecrets", defaultValue = "false")
  private boolean newSecrets;

  /**
   * Creates a backup password, even if the backup objects are already committed. Use it only if no
   * backup has ever been made, because a new password does not open an existing repository.
   */
  @Parameter(property = "kafka-k3s.newBackupPassword", defaultValue = "false")
  private boolean newBackupPassword;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.secrets.skip", defaultValue = "false")
  private boolean skipSecrets;

  @Override
  void run() throws TaskExecutionException, TaskFailureException {
    forEachKafkaYaml(
        "secrets",
        skipSecrets,
        outputDirectory,
        new SecretsTask(module().log(), secretsDirectory, newSecrets, newBackupPassword)::run);
  }
}
