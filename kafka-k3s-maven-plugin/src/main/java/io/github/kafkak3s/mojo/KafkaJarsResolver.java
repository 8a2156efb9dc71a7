package io.github.kafkak3s.mojo;

import io.github.kafkak3s.brokers.local.KafkaJars;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.tasks.KafkaJarsProvider;
import io.github.kafkak3s.tasks.ProjectPaths;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskLog;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.collection.DependencyCollectionException;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.DependencyNode;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactDescriptorException;
import org.eclipse.aether.resolution.ArtifactDescriptorPolicy;
import org.eclipse.aether.resolution.ArtifactResolutionException;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.resolution.DependencyResult;

/**
 * Resolves a Kafka release from the build's repositories like any other dependency, so Maven's
 * mirrors, credentials, cache and {@code -o} apply.
 *
 * @param repositories the project's repositories, or the repositories from settings.xml if there is
 *     no project
 * @param goOfflineCommand the {@code go-offline} command that downloads the release in advance
 */
record KafkaJarsResolver(
    RepositorySystem system,
    RepositorySystemSession session,
    List<RemoteRepository> repositories,
    String goOfflineCommand) {
  private static final String SCOPE = "runtime";

  /**
   * The directory for the JVM's class data sharing archives. The directory is inside the local
   * Maven repository, because an archive is only valid for the jars of that repository.
   */
  private static final String CDS_ARCHIVE_DIRECTORY = ".cache/kafka-k3s";

  /**
   * The Log4j version in the Kafka 4.0 distribution. It is fixed here because the POM of Kafka 4.0,
   * unlike the POMs of later releases, does not declare Log4j.
   */
  private static final String KAFKA_4_0_LOG4J_VERSION = "2.24.3";

  /** The SLF4J version in the Kafka 3.9 distribution. */
  private static final String KAFKA_3_9_SLF4J_VERSION = "1.7.36";

  private static final Pattern CREDENTIALS = Pattern.compile("(?<=://)[^/@\\s]*@");

  KafkaJarsResolver {
    // Make an unreadable POM an error. By default, Maven ignores such a POM and silently drops its
    // dependencies.
    DefaultRepositorySystemSession strict = new DefaultRepositorySystemSession(session);
    strict.setArtifactDescriptorPolicy((of, request) -> ArtifactDescriptorPolicy.STRICT);
    session = strict;
    repositories = List.copyOf(repositories);
  }

  /**
   * Returns a provider that uses the repositories of a module.
   *
   * @param file the configured kafka.yaml, or null for the default
   * @param manifests the configured manifests, or null if there are none
   */
  static KafkaJarsProvider provider(
      RepositorySystem system, MavenModule module, File file, File manifests) {
    return (release, log) -> of(system, module, file, manifests).resolve(release, log);
  }

  private static KafkaJarsResolver of(
      RepositorySystem system, MavenModule module, File file, File manifests) {
    ProjectPaths paths = module.paths();
    Map<String, String> options = new LinkedHashMap<>();
    if (manifests != null) {
      options.put("kafka-k3s.manifests", paths.relativeToProject(manifests.toPath()));
    } else if (file != null) {
      options.put("kafka-k3s.file", paths.relativeToProject(file.toPath()));
    }
    return new KafkaJarsResolver(
        system,
        module.session().getRepositorySession(),
        module.project().getRemoteProjectRepositories(),
        module.goalCommand("go-offline", options));
  }

  /**
   * Resolves a release. If a patch release that is unknown to this plugin is unavailable, falls
   * back to the latest known patch of the same minor version.
   *
   * @throws TaskExecutionException if neither release is available
   */
  KafkaJars resolve(KafkaRelease release, TaskLog log) throws TaskExecutionException {
    try {
      return resolve(release);
    } catch (TaskExecutionException e) {
      if (release.hasExactCatalogue()) {
        throw e;
      }
      KafkaRelease known = KafkaReleases.find(release.catalogueVersion()).orElseThrow();
      try {
        KafkaJars jars = resolve(known);
        log.warn("Kafka " + release.version() + " is not in the Maven repositories, so Kafka "
            + known.version() + " runs instead");
        return jars;
      } catch (TaskExecutionException unavailable) {
        throw e;
      }
    }
  }

  /**
   * Resolves a Kafka release, its dependencies, and the logging backend that ships with that
   * release. The backend is needed for the bundle's logging configuration to take effect.
   *
   * @throws TaskExecutionException if an artifact is unavailable; the message names the artifact
   *     and suggests a fix
   */
  KafkaJars resolve(KafkaRelease release) throws TaskExecutionException {
    Artifact kafka = new DefaultArtifact("org.apache.kafka:kafka_2.13:" + release.version());
    try {
      List<Artifact> roots = new ArrayList<>(List.of(kafka));
      roots.addAll(loggingArtifacts(release, kafka));
      DependencyResult result = system.resolveDependencies(
          session, new DependencyRequest(buildCollectRequest(roots), null));
      List<Path> jars = result.getArtifactResults().stream()
          .map(each -> each.getArtifact().getFile().toPath())
          .toList();
      Path repository = session.getLocalRepository().getBasedir().toPath();
      return new KafkaJars(
          release,
          jars,
          pluginClassesLocation(),
          Optional.of(repository.resolve(CDS_ARCHIVE_DIRECTORY)));
    } catch (DependencyCollectionException | DependencyResolutionException e) {
      TaskExecutionException failure =
          new TaskExecutionException(resolutionFailureMessage(release, kafka, e));
      // Attach the exception as suppressed, not as the cause. Maven would append the message of a
      // cause, including any credentials, to the command that the failure message suggests.
      failure.addSuppressed(e);
      throw failure;
    }
  }

  private List<Artifact> loggingArtifacts(KafkaRelease release, Artifact kafka)
      throws DependencyCollectionException {
    if (!release.isAtLeast(Threshold.LOG4J2)) {
      return List.of(new DefaultArtifact("org.slf4j:slf4j-reload4j:" + KAFKA_3_9_SLF4J_VERSION));
    }
    DependencyNode tree =
        system.collectDependencies(session, buildCollectRequest(List.of(kafka))).getRoot();
    String log4j = "org.apache.logging.log4j:";
    String version = findDependencyVersion(tree, "log4j-core").orElse(KAFKA_4_0_LOG4J_VERSION);
    return List.of(
        new DefaultArtifact(log4j + "log4j-slf4j-impl:" + version),
        new DefaultArtifact(log4j + "log4j-core:" + version));
  }

  private CollectRequest buildCollectRequest(List<Artifact> roots) {
    CollectRequest request = new CollectRequest();
    roots.forEach(root -> request.addDependency(new Dependency(root, SCOPE)));
    request.setRepositories(repositories);
    return request;
  }

  private static Optional<String> findDependencyVersion(DependencyNode node, String artifactId) {
    Artifact artifact = node.getArtifact();
    if (artifact != null && artifact.getArtifactId().equals(artifactId)) {
      return Optional.of(artifact.getVersion());
    }
    return node.getChildren().stream()
        .flatMap(child -> findDependencyVersion(child, artifactId).stream())
        .findFirst();
  }

  private static Path pluginClassesLocation() {
    try {
      return Path.of(
          KafkaJars.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  private String resolutionFailureMessage(KafkaRelease release, Artifact kafka, Exception failure) {
    String missing = findMissingArtifact(failure)
        .map(artifact -> artifact.equals(kafka) ? "" : " with its dependency " + artifact)
        .orElse("");
    String looked = repositories.stream()
        .map(repository -> repository.getId() + " (" + repository.getUrl() + ")")
        .collect(Collectors.joining(", "));
    String offline = session.isOffline()
        ? "\nMaven is in offline mode. While you are online, download Kafka with "
            + goOfflineCommand
        : "\nIf another repository or a mirror has the artifact, add that repository to settings.xml";
    String text = "Kafka " + release.version() + " cannot be started without " + kafka + missing
        + ": " + rootCauseMessage(failure) + "\nSearched the local repository"
        + (looked.isEmpty() ? "" : " and " + looked) + offline;
    return CREDENTIALS.matcher(text).replaceAll("");
  }

  /** Returns the first artifact that was not found. */
  private static Optional<Artifact> findMissingArtifact(Throwable failure) {
    for (Throwable each = failure; each != null; each = each.getCause()) {
      if (each instanceof ArtifactResolutionException resolution) {
        return resolution.getResults().stream()
            .filter(result -> !result.isResolved())
            .map(result -> result.getRequest().getArtifact())
            .findFirst();
      }
      if (each instanceof ArtifactDescriptorException unread) {
        return Optional.of(unread.getResult().getRequest().getArtifact());
      }
    }
    return Optional.empty();
  }

  /** Returns the first line of the deepest cause that has a message. */
  private static String rootCauseMessage(Throwable failure) {
    String reason = failure.toString();
    for (Throwable each = failure; each != null; each = each.getCause()) {
      if (each.getMessage() != null && !each.getMessage().isBlank()) {
        reason = each.getMessage();
      }
    }
    return reason.lines().findFirst().orElse("");
  }
}
