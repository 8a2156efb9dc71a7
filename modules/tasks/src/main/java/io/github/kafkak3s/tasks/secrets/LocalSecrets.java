package io.github.kafkak3s.tasks.secrets;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterResolver;
import io.github.kafkak3s.compiler.secrets.CommittedCaState;
import io.github.kafkak3s.compiler.secrets.SecretDirectory;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ProjectPaths;
import io.github.kafkak3s.tasks.ShellQuoting;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;

/**
 * The local copy of one cluster's Secrets.
 *
 * @param path the directory that contains the Secrets
 * @param committedCa the information about the cluster's CA that is committed to Git
 */
public record LocalSecrets(
    BuildModule module, Cluster cluster, Path path, CommittedCaState committedCa) {
  /**
   * Locates the local Secrets of a bundle. Returns empty if the cluster does not use TLS and
   * therefore needs no Secrets.
   *
   * @param configuredDirectory the module's {@code secretsDirectory} parameter, or null for the
   *     default
   */
  public static Optional<LocalSecrets> of(
      Project project, Compilation compilation, Bundle bundle, File configuredDirectory) {
    return resolveCluster(compilation.files().get(bundle.directory()))
        .filter(cluster -> cluster.security().isPresent())
        .map(cluster -> new LocalSecrets(
            project.module(),
            cluster,
            resolveSecretsPath(project.module(), cluster, configuredDirectory),
            CommittedCaState.of(cluster, bundle, project.outputDirectory())));
  }

  /**
   * Resolves a kafka.yaml to a cluster, using the plugin's current defaults and ignoring the
   * committed manifests.
   */
  public static Optional<Cluster> resolveCluster(KafkaFile source) {
    return ClusterResolver.resolve(
        source, new OptionCatalogues(), new Findings(), new ArrayList<>());
  }

  static Path resolveSecretsPath(BuildModule module, Cluster cluster, File configuredDirectory) {
    if (configuredDirectory == null) {
      return module.buildDirectory().resolve("secrets").resolve(cluster.directory());
    }
    ProjectPaths paths = module.paths();
    // When invoked at the build root, plugin version 0.1.0 resolved a module's Secrets directory
    // against that root. Keep using the old directory if it exists and the new one does not.
    Path former = paths.root().resolve(paths.relativeToProject(configuredDirectory.toPath()));
    Path own = module.moduleSubdirectoryIfShared(configuredDirectory).resolve(cluster.directory());
    Path other = module.moduleSubdirectoryIfShared(former.toFile()).resolve(cluster.directory());
    return Files.exists(own) || !Files.exists(other) ? own : other;
  }

  /**
   * Returns the Secrets directory.
   *
   * @param isNew whether to create new Secrets even if a CA certificate is already committed
   */
  public SecretDirectory directory(boolean isNew) {
    return new SecretDirectory(
        path, cluster, isNew ? committedCa.assumingNoSecretsExist() : committedCa);
  }

  String displayName() {
    return module.paths().displayPath(path);
  }

  /**
   * Creates the Secrets directory and returns the command that fetches the running cluster's
   * Secrets into it.
   */
  public String createDirectoryAndGetFetchCommand() {
    try {
      directory(false).create();
    } catch (IOException e) {
      // Log the error only at debug level, because the user sees the same error when running the
      // fetch command.
      module.log().debug(e.toString());
    }
    return fetchCommand();
  }

  /** Returns the command that fetches the Secrets of the running cluster. */
  String fetchCommand() {
    return directory(false).fetchCommand(ShellQuoting.quoteIfNeeded(displayName()));
  }
}
