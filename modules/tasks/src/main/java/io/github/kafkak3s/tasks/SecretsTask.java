package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.secrets.SecretDirectory;
import io.github.kafkak3s.compiler.secrets.UserCertificates;
import io.github.kafkak3s.compiler.spec.KafkaFileReader;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlSource;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Creates the missing Secrets of each cluster, and prints how to apply them.
 *
 * @param secretsDirectory the directory to write to, or null for the default
 * @param newSecrets whether to create a new CA although the cluster already has one
 * @param newBackupPassword whether to create a backup password although backups may exist
 */
public record SecretsTask(
    TaskLog log, File secretsDirectory, boolean newSecrets, boolean newBackupPassword) {
  private static final String NO_USERS_MESSAGE =
      " needs no Secret from this goal: it has no users, and cert-manager issues its certificate";

  public void run(CompileStep step) throws TaskFailureException {
    Optional<Compilation> compilation = step.compileAndPrintFindings("make secrets for");
    if (compilation.isEmpty()) {
      return;
    }
    List<String> failures = new ArrayList<>();
    // Include the environments that are not selected, because they may share a repository.
    List<Cluster> withBackups =
        KafkaFileReader.read(step.fileName(), compilation.get().text(), new Findings())
            .orElseThrow()
            .stream()
            .flatMap(file -> LocalSecrets.resolveCluster(file).stream())
            .filter(cluster -> cluster.backup().isPresent())
            .toList();
    BackupPasswordStep passwords =
        new BackupPasswordStep(step, withBackups, secretsDirectory, newBackupPassword);
    for (Bundle bundle : compilation.get().bundles()) {
      Optional<LocalSecrets> files =
          LocalSecrets.of(step, compilation.get(), bundle, secretsDirectory);
      Optional<Cluster> withBackup = withBackups.stream()
          .filter(cluster -> cluster.directory().equals(bundle.directory()))
          .findFirst();
      if (files.isEmpty() && withBackup.isEmpty()) {
        log.info(bundle.directory() + " needs no Secret: kafka.yaml has no tls");
      }
      files.ifPresent(each -> writeClusterSecrets(each, failures));
      withBackup.ifPresent(cluster -> passwords.run(cluster, failures));
    }
    if (!failures.isEmpty()) {
      throw new TaskFailureException(String.join("\n", failures));
    }
  }

  /**
   * Writes one environment's Secrets. Collects failures so that other environments are still
   * processed.
   */
  private void writeClusterSecrets(LocalSecrets files, List<String> failures) {
    String shown = files.displayName();
    if (Files.exists(files.path().resolve("kustomization.yaml"))) {
      failures.add("No Secret was written to " + shown + ", which has manifests for Git: set"
          + " kafka-k3s.secretsDirectory to another directory");
      return;
    }
    SecretDirectory directory = files.directory(newSecrets);
    boolean isEmpty = directory.isEmpty();
    if (newSecrets && !isEmpty) {
      failures.add("No Secret was written to " + shown
          + ": it already has Secrets. Move them away to create new ones");
      return;
    }
    try {
      if (UserCertificates.areIssuedByCertManager(files.cluster().security().orElseThrow())) {
        writeUserCertificates(files);
      } else {
        printResult(files, directory.generateMissingSecrets());
      }
      printNamespaceHints(files.cluster(), directory.userSecretNamespaces());
    } catch (IOException e) {
      failures.add("Cannot write Secrets to " + shown + ": " + YamlSource.describeError(e));
    } catch (GeneralSecurityException e) {
      failures.add("No Secret was written to %s: %s. %s"
          .formatted(shown, e.getMessage(), fetchInstructions(files, isEmpty)));
    }
  }

  private void writeUserCertificates(LocalSecrets files) throws IOException {
    UserCertificates certificates = new UserCertificates(files.cluster());
    List<String> written = certificates.writeManifests(files.path());
    if (written.isEmpty()) {
      log.info(files.cluster().directory() + NO_USERS_MESSAGE);
      return;
    }
    String shown = files.displayName();
    log.info("Wrote to " + shown + ": " + String.join(", ", written));
    log.info("Each file has a user's client settings, and the Certificate for which cert-manager"
        + " adds the key. The files are not confidential. To apply them: kubectl apply -f "
        + BuildModule.quoteIfNeeded(shown));
    for (String namespace : certificates.namespacesWithoutIssuer()) {
      log.warn("The issuer signs only in namespace " + files.cluster().namespace()
          + ", so the users in namespace " + namespace
          + " get no certificate. Use a ClusterIssuer");
    }
  }

  private void printNamespaceHints(Cluster cluster, List<String> clientNamespaces) {
    log.info("If kubectl answers that namespace " + cluster.namespace()
        + " is not found, apply the manifests first, or let Argo CD or Flux do it");
    for (String namespace : clientNamespaces) {
      log.info("The manifests do not create the clients' namespace " + namespace
          + ". If it does not exist: kubectl create namespace " + namespace);
    }
  }

  private void printResult(LocalSecrets files, SecretDirectory.Result result) {
    String shown = files.displayName();
    Cluster cluster = files.cluster();
    for (String name : result.secretsWithOtherCa()) {
      log.warn(
          name + " trusts a different certificate authority than the brokers: its clients cannot"
              + " connect. Delete " + shown + "/" + name + ".yaml, run this goal again, and replace"
              + " the Secret in the cluster");
    }
    for (String name : result.passwordMismatches()) {
      log.warn(name + " has a different password than its client files: clients that use them are"
          + " rejected. Under stringData of " + shown + "/" + name
          + ".yaml (or data) leave only"
          + " password, and run this goal again");
    }
    String certificate = BuildModule.quoteIfNeeded(
        files.module().paths().displayPath(files.committedCa().file()));
    if (result.wroteCaCertificate()) {
      log.info("Commit " + certificate + ", the cluster's public CA certificate:"
          + " it stops this goal from creating a second CA on another computer");
    }
    if (result.createdSecrets().isEmpty() && result.existingSecrets().isEmpty()) {
      log.info(cluster.directory() + NO_USERS_MESSAGE);
      return;
    }
    if (result.createdSecrets().isEmpty()) {
      log.info("Kept every Secret in " + shown + ". To renew one, delete its file first");
    } else {
      printWritten(files, result, certificate);
    }
    if (!result.existingSecrets().isEmpty()) {
      log.info("To create all missing Secrets, for example after the namespace was deleted:"
          + " kubectl create -f " + BuildModule.quoteIfNeeded(shown));
    }
    if (result.lacksCa()) {
      log.warn("The issuer's CA certificate is not in " + shown + ", so new Secrets lack ca.crt."
          + " When cert-manager has issued the broker certificate, fetch the CA, and run this goal"
          + " again to add it:");
      log.warn("  " + files.directory(false).fetchCaCommand(BuildModule.quoteIfNeeded(shown)));
    }
  }

  private void printWritten(LocalSecrets files, SecretDirectory.Result result, String certificate) {
    String shown = files.displayName();
    log.info("Wrote to " + shown + ", readable only by you: "
        + String.join(", ", result.createdSecrets()));
    UnaryOperator<String> file = name -> BuildModule.quoteIfNeeded(shown + "/" + name + ".yaml");
    List<String> written = result.createdSecrets().stream().map(file).toList();
    String all = String.join(" -f ", written);
    // Create the CA's Secret first. If the cluster already has a CA, kubectl then fails before it
    // creates any other Secret.
    String authority = result
        .createdCaSecret()
        .map(name -> "kubectl create -f " + file.apply(name) + " && ")
        .orElse("");
    log.info("To create them in the cluster: " + authority + "kubectl create -f " + all);
    if (result.createdCaSecret().isEmpty()) {
      log.info("To replace existing ones: kubectl replace -f " + all);
    }
    log.info("Or encrypt each for Git, and list it under extraManifests:");
    log.info("  kubeseal -o yaml < " + written.get(0) + " > sealed.yaml");
    log.info("  sops encrypt --encrypted-regex '^(data|stringData)$' " + written.get(0)
        + " > encrypted.yaml");
    if (result.createdCaSecret().isPresent()) {
      log.warn(result.createdCaSecret().get()
          + " is a new certificate authority. Its key gives access to everything in the cluster,"
          + " and signs every later user and renewal: apply or encrypt it too, since mvn clean"
          + " deletes it here");
      log.info(
          "If kubectl answers AlreadyExists, the cluster already has a different CA. Delete the new"
              + " files, fetch the Secrets of the cluster, and run this goal again:");
      log.info("  rm %s/*.yaml %s".formatted(BuildModule.quoteIfNeeded(shown), certificate));
      log.info("  " + files.fetchCommand());
    }
  }

  /** Returns instructions for fetching the running cluster's Secrets. */
  private static String fetchInstructions(LocalSecrets files, boolean isEmpty) {
    return "%s the Secrets of the cluster, and run this goal again:\n  %s\nOnly if the cluster has none, because it is new or its namespace was deleted: %s"
        .formatted(
            isEmpty ? "Fetch" : "Move its files away, fetch",
            files.fetchCommand(),
            files.module().rerunCommand("secrets", "newSecrets"));
  }
}
