package io.github.kafkak3s.tasks.secrets;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.secrets.ArgumentList;
import io.github.kafkak3s.compiler.secrets.SecretDirectory;
import io.github.kafkak3s.compiler.secrets.UserCertificates;
import io.github.kafkak3s.core.certificates.PrivateDirectory;
import io.github.kafkak3s.core.yaml.YamlSource;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.IgnoredFiles;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ShellQuoting;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.TaskLog;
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
  private static final int MAX_NAMES = 10;
  private static final String NO_USERS_MESSAGE =
      " needs no Secret from the secrets goal, because it has no users and"
          + " cert-manager issues its certificate";

  public void run(Project project) throws TaskFailureException {
    Optional<Compilation> compilation =
        new CompileStep(project).compileAndPrintFindings("create Secrets for");
    if (compilation.isEmpty()) {
      return;
    }
    List<String> failures = new ArrayList<>();
    // Include the environments that are not selected, because they may share a repository.
    List<Cluster> withBackups = compilation.get().allClusters().stream()
        .flatMap(file -> LocalSecrets.resolveCluster(file).stream())
        .filter(cluster -> cluster.backup().isPresent())
        .toList();
    for (Bundle bundle : compilation.get().bundles()) {
      Optional<LocalSecrets> files =
          LocalSecrets.of(project, compilation.get(), bundle, secretsDirectory);
      Optional<Cluster> withBackup = withBackups.stream()
          .filter(cluster -> cluster.directory().equals(bundle.directory()))
          .findFirst();
      if (files.isEmpty() && withBackup.isEmpty()) {
        log.info(bundle.directory() + " needs no Secret, because kafka.yaml does not enable tls");
      }
      SecretsOutput output = new SecretsOutput();
      BackupPasswordStep passwords =
          new BackupPasswordStep(project, withBackups, secretsDirectory, newBackupPassword, output);
      files.ifPresent(each -> writeClusterSecrets(each, output, failures));
      withBackup.ifPresent(cluster -> passwords.run(cluster, failures));
      output.print(bundle.directory(), log);
    }
    new IgnoredFiles(project).warn(compilation.get());
    if (!failures.isEmpty()) {
      throw new TaskFailureException(String.join("\n", failures));
    }
  }

  /**
   * Writes one environment's Secrets. Collects failures so that other environments are still
   * processed.
   */
  private void writeClusterSecrets(
      LocalSecrets files, SecretsOutput output, List<String> failures) {
    String shown = files.displayName();
    if (Files.exists(files.path().resolve("kustomization.yaml"))) {
      failures.add("No TLS or user Secret was written to " + shown
          + ", because the files in that directory are committed to Git. Set"
          + " kafka-k3s.secretsDirectory to another directory");
      return;
    }
    SecretDirectory directory = files.directory(newSecrets);
    boolean isEmpty = directory.isEmpty();
    if (newSecrets && !isEmpty) {
      failures.add("No TLS or user Secret was written to " + shown
          + ", because that directory already has Secrets. To create new Secrets, move the"
          + " existing files elsewhere first");
      return;
    }
    try {
      if (UserCertificates.areIssuedByCertManager(files.cluster().security().orElseThrow())) {
        writeUserCertificates(files, output);
      } else {
        printResult(files, directory.generateMissingSecrets(), output);
      }
      if (output.hasCommands()) {
        printNamespaceHints(files.cluster(), directory.userSecretNamespaces(), output);
      }
    } catch (IOException e) {
      failures.add("Cannot write Secrets to " + shown + ": " + YamlSource.describeError(e));
    } catch (GeneralSecurityException e) {
      failures.add("No TLS or user Secret was written to %s: %s. %s"
          .formatted(shown, e.getMessage(), fetchInstructions(files, isEmpty)));
    }
  }

  private static void writeUserCertificates(LocalSecrets files, SecretsOutput output)
      throws IOException {
    UserCertificates certificates = new UserCertificates(files.cluster());
    List<String> written = certificates.writeManifests(files.path());
    if (written.isEmpty()) {
      output.info(files.cluster().directory() + NO_USERS_MESSAGE);
      return;
    }
    String shown = files.displayName();
    output.info("Wrote the files of these users to " + shown + ": " + summarize(written));
    output.info("Each file has a user's client settings and a Certificate, for which"
        + " cert-manager creates the private key. The files are not confidential");
    output.command("kubectl apply -f " + ShellQuoting.quoteIfNeeded(shown));
    for (String namespace : certificates.namespacesWithoutIssuer()) {
      output.warn("The issuer signs only in namespace " + files.cluster().namespace()
          + ", so the users in namespace " + namespace
          + " get no certificate. Use a ClusterIssuer, which signs in all namespaces");
    }
  }

  private static void printNamespaceHints(
      Cluster cluster, List<String> clientNamespaces, SecretsOutput output) {
    output.info("If kubectl reports that namespace " + cluster.namespace()
        + " is not found, apply the manifests first, or let Argo CD or Flux do it");
    if (clientNamespaces.size() > MAX_NAMES) {
      output.info(
          "The manifests do not create the clients' namespaces " + summarize(clientNamespaces)
              + ". If kubectl reports that one is not found, create it with kubectl create namespace");
      return;
    }
    for (String namespace : clientNamespaces) {
      output.info("The manifests do not create the clients' namespace " + namespace
          + ". If it does not exist, create it: kubectl create namespace " + namespace);
    }
  }

  private static void printResult(
      LocalSecrets files, SecretDirectory.Result result, SecretsOutput output) throws IOException {
    String shown = files.displayName();
    Cluster cluster = files.cluster();
    for (String name : result.secretsWithOtherCa()) {
      output.warn("Secret " + name
          + " trusts a different CA than the brokers, so its clients cannot connect. Delete "
          + shown + "/" + name
          + ".yaml and run the secrets goal again. Then replace the Secret in the cluster");
    }
    for (String name : result.passwordMismatches()) {
      output.warn("The password in Secret " + name
          + " differs from the password in its client files, so Kafka rejects clients that"
          + " use those files. In " + shown + "/" + name
          + ".yaml, remove every key except password from stringData or data. Then run the"
          + " secrets goal again");
    }
    String certificate = ShellQuoting.quoteIfNeeded(
        files.module().paths().displayPath(files.committedCa().file()));
    if (result.createdSecrets().isEmpty() && result.existingSecrets().isEmpty()) {
      output.info(cluster.directory() + NO_USERS_MESSAGE);
      return;
    }
    String recreate = "To create all missing Secrets, for example after the namespace was deleted,"
        + " run: kubectl create -f " + ShellQuoting.quoteIfNeeded(shown);
    if (result.createdSecrets().isEmpty()) {
      output.info("Kept the existing Secrets in " + shown + ". " + recreate);
    } else {
      printWritten(files, result, certificate, output);
      if (!result.existingSecrets().isEmpty()) {
        output.info(recreate);
      }
    }
    if (result.wroteCaCertificate()) {
      output.info("Commit the public CA certificate " + certificate
          + ", so that no other computer creates a second CA");
    }
    if (result.lacksCa()) {
      output.warn("The issuer's CA certificate is not in " + shown + ", so new Secrets lack ca.crt."
          + " When cert-manager has issued the broker certificate, fetch the CA with the"
          + " following command. Then run the secrets goal again to add ca.crt:");
      output.warn("  " + files.directory(false).fetchCaCommand(ShellQuoting.quoteIfNeeded(shown)));
    }
  }

  private static void printWritten(
      LocalSecrets files, SecretDirectory.Result result, String certificate, SecretsOutput output)
      throws IOException {
    String shown = files.displayName();
    output.info("Wrote these Secrets to " + shown + ", readable only by you: "
        + summarize(result.createdSecrets())
        + ". To encrypt them for Git, see docs/security.md#store-secrets-in-git");
    UnaryOperator<String> file = name -> ShellQuoting.quoteIfNeeded(shown + "/" + name + ".yaml");
    ArgumentList written = new ArgumentList(
        "new-secrets.txt",
        Optional.of("-f"),
        result.createdSecrets().stream().map(file).toList());
    PrivateDirectory secrets = PrivateDirectory.openOrCreate(files.path());
    written.writeIfLong(secrets);
    String directory = ShellQuoting.quoteIfNeeded(shown);
    // Create the CA's Secret first. If the cluster already has a CA, kubectl then fails before it
    // creates any other Secret.
    String authority = result
        .createdCaSecret()
        .map(name -> "kubectl create -f " + file.apply(name) + " && ")
        .orElse("");
    output.command(authority + written.appendTo("kubectl create", directory));
    if (result.createdCaSecret().isEmpty()) {
      output.info("To replace Secrets that already exist in the cluster, run: "
          + written.appendTo("kubectl replace", directory));
    }
    if (result.createdCaSecret().isPresent()) {
      output.warn(result.createdCaSecret().get()
          + " is a new certificate authority (CA). Its private key gives full access to the"
          + " Kafka cluster, and is needed to add users and renew certificates. Apply or"
          + " encrypt this Secret too, because mvn clean deletes the local file");
      // The directory can also hold the only copy of the backup password.
      List<String> unusable = new ArrayList<>(written.entries());
      unusable.add(file.apply(result.createdCaSecret().get()));
      unusable.add(certificate);
      ArgumentList toDelete = new ArgumentList("new-ca-files.txt", Optional.empty(), unusable);
      toDelete.writeIfLong(secrets);
      output.info("If kubectl reports AlreadyExists, the cluster already has a different CA. Fetch"
          + " its Secrets, and then run the secrets goal again: "
          + toDelete.appendTo("rm", directory) + " && " + files.fetchCommand());
    }
  }

  private static String summarize(List<String> names) {
    if (names.size() <= MAX_NAMES) {
      return String.join(", ", names);
    }
    return String.join(", ", names.subList(0, MAX_NAMES)) + " and " + (names.size() - MAX_NAMES)
        + " more";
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
