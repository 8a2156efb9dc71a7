package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.secrets.SecretDirectory;
import io.github.kafkak3s.compiler.secrets.UserCertificates;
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
      " needs no Secret from the secrets goal, because it has no users and"
          + " cert-manager issues its certificate";

  public void run(CompileStep step) throws TaskFailureException {
    Optional<Compilation> compilation = step.compileAndPrintFindings("create Secrets for");
    if (compilation.isEmpty()) {
      return;
    }
    List<String> failures = new ArrayList<>();
    // Include the environments that are not selected, because they may share a repository.
    List<Cluster> withBackups = compilation.get().allClusters().stream()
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
        log.info(bundle.directory() + " needs no Secret, because kafka.yaml does not enable tls");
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
      failures.add("No Secret was written to " + shown
          + ", because the files in that directory are committed to Git. Set"
          + " kafka-k3s.secretsDirectory to another directory");
      return;
    }
    SecretDirectory directory = files.directory(newSecrets);
    boolean isEmpty = directory.isEmpty();
    if (newSecrets && !isEmpty) {
      failures.add("No Secret was written to " + shown
          + ", because that directory already has Secrets. To create new Secrets, move the"
          + " existing files elsewhere first");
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
    log.info("Wrote the files of these users to " + shown + ": " + String.join(", ", written));
    log.info("Each file has a user's client settings and a Certificate, for which"
        + " cert-manager creates the private key. The files are not confidential. To"
        + " apply them, run: kubectl apply -f "
        + BuildModule.quoteIfNeeded(shown));
    for (String namespace : certificates.namespacesWithoutIssuer()) {
      log.warn("The issuer signs only in namespace " + files.cluster().namespace()
          + ", so the users in namespace " + namespace
          + " get no certificate. Use a ClusterIssuer, which signs in all namespaces");
    }
  }

  private void printNamespaceHints(Cluster cluster, List<String> clientNamespaces) {
    log.info("If kubectl reports that namespace " + cluster.namespace()
        + " is not found, apply the manifests first, or let Argo CD or Flux do it");
    for (String namespace : clientNamespaces) {
      log.info("The manifests do not create the clients' namespace " + namespace
          + ". If it does not exist, create it: kubectl create namespace " + namespace);
    }
  }

  private void printResult(LocalSecrets files, SecretDirectory.Result result) {
    String shown = files.displayName();
    Cluster cluster = files.cluster();
    for (String name : result.secretsWithOtherCa()) {
      log.warn("Secret " + name
          + " trusts a different CA than the brokers, so its clients cannot connect. Delete "
          + shown + "/" + name
          + ".yaml and run the secrets goal again. Then replace the Secret in the cluster");
    }
    for (String name : result.passwordMismatches()) {
      log.warn("The password in Secret " + name
          + " differs from the password in its client files, so Kafka rejects clients that"
          + " use those files. In " + shown + "/" + name
          + ".yaml, remove every key except password from stringData or data. Then run the"
          + " secrets goal again");
    }
    String certificate = BuildModule.quoteIfNeeded(
        files.module().paths().displayPath(files.committedCa().file()));
    if (result.wroteCaCertificate()) {
      log.info("Commit " + certificate
          + ", which is the cluster's public CA certificate. With that file in Git, the"
          + " secrets goal does not create a second CA on another computer");
    }
    if (result.createdSecrets().isEmpty() && result.existingSecrets().isEmpty()) {
      log.info(cluster.directory() + NO_USERS_MESSAGE);
      return;
    }
    if (result.createdSecrets().isEmpty()) {
      log.info("All Secrets already exist in " + shown
          + ", and were kept. To renew a Secret, delete its file and run the secrets goal again");
    } else {
      printWritten(files, result, certificate);
    }
    if (!result.existingSecrets().isEmpty()) {
      log.info("To create all missing Secrets, for example after the namespace was deleted,"
          + " run: kubectl create -f " + BuildModule.quoteIfNeeded(shown));
    }
    if (result.lacksCa()) {
      log.warn("The issuer's CA certificate is not in " + shown + ", so new Secrets lack ca.crt."
          + " When cert-manager has issued the broker certificate, fetch the CA with the"
          + " following command. Then run the secrets goal again to add ca.crt:");
      log.warn("  " + files.directory(false).fetchCaCommand(BuildModule.quoteIfNeeded(shown)));
    }
  }

  private void printWritten(LocalSecrets files, SecretDirectory.Result result, String certificate) {
    String shown = files.displayName();
    log.info("Wrote these Secrets to " + shown + ", readable only by you: "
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
    log.info(
        "To create the Secrets in the cluster, run: " + authority + "kubectl create -f " + all);
    if (result.createdCaSecret().isEmpty()) {
      log.info(
          "To replace Secrets that already exist in the cluster, run: kubectl replace -f " + all);
    }
    log.info("To keep the Secrets in Git instead, encrypt each file with one of these"
        + " commands, and list the result under extraManifests in kafka.yaml:");
    log.info("  kubeseal -o yaml < " + written.get(0) + " > sealed.yaml");
    log.info("  sops encrypt --encrypted-regex '^(data|stringData)$' " + written.get(0)
        + " > encrypted.yaml");
    if (result.createdCaSecret().isPresent()) {
      log.warn(result.createdCaSecret().get()
          + " is a new certificate authority (CA). Its private key gives full access to the"
          + " Kafka cluster, and is needed to add users and renew certificates. Apply or"
          + " encrypt this Secret too, because mvn clean deletes the local file");
      log.info("If kubectl reports AlreadyExists, the cluster already has a different CA. In"
          + " that case, delete the new files and fetch the cluster's Secrets with the"
          + " following commands. Then run the secrets goal again:");
      log.info("  rm %s/*.yaml %s".formatted(BuildModule.quoteIfNeeded(shown), certificate));
      log.info("  " + files.fetchCommand());
    }
  }

  /** Returns instructions for fetching the running cluster's Secrets. */
  private static String fetchInstructions(LocalSecrets files, boolean isEmpty) {
    return "%s the Secrets of the cluster with the following command. Then run the secrets goal again:\n  %s\nOnly if the cluster has no Secrets, because it is new or its namespace was deleted, create new Secrets with: %s"
        .formatted(
            isEmpty ? "Fetch" : "Move the files out of that directory, and fetch",
            files.fetchCommand(),
            files.module().rerunCommand("secrets", "newSecrets"));
  }
}
