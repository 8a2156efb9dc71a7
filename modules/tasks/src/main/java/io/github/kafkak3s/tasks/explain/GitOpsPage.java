package io.github.kafkak3s.tasks.explain;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.Metadata;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.operations.git.GitCheckout;
import io.github.kafkak3s.operations.git.GitRepository;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.KafkaYaml;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ProjectPaths;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adapts the manual page about Argo CD and Flux to the user's Git repository and clusters. */
record GitOpsPage(GitCheckout checkout, List<Cluster> clusters) {
  static final String NAME = "gitops.md";

  private static final Pattern YAML_BLOCK = Pattern.compile("(?s)```yaml\n(.*?)```\n");

  /** The placeholder URL for a repository that has no remote yet. */
  private static final String PLACEHOLDER_URL = "https://git.example/shop/platform.git";

  private static final String EXAMPLE_DIRECTORY = "deploy/kafka";

  /**
   * A bundle directory that the GitOps tool applies.
   *
   * @param name a name that is unique among the repository's clusters
   * @param path the directory, relative to the repository root
   * @param decryption the YAML line that configures Flux decryption, or empty if no Secret is
   *     encrypted
   */
  record Cluster(String name, String namespace, String path, String decryption) {}

  /** Returns the page filled in for the clusters of the current build. */
  static String fillForCurrentBuild(
      String page, BuildModule invokingModule, List<Project> projects) {
    Map<String, GitOpsPage> byRepository = new LinkedHashMap<>();
    for (Project project : projects) {
      if (KafkaYaml.exists(project.file())) {
        GitCheckout checkout = checkoutOf(project.outputDirectory(), invokingModule);
        GitOpsPage repository = byRepository.computeIfAbsent(
            checkout.url(), url -> new GitOpsPage(checkout, new ArrayList<>()));
        KafkaCompiler.compile(project.paths().base(), project.file(), new Findings())
            .ifPresent(compiled -> addClusters(compiled, checkout.prefix(), repository.clusters()));
      }
    }
    if (byRepository.isEmpty()) {
      GitCheckout checkout = GitCheckout.of(invokingModule.paths().base(), PLACEHOLDER_URL);
      return new GitOpsPage(checkout, List.of()).fillInClusters(page);
    }
    return fillIn(page, byRepository.values());
  }

  /** Returns the repository of an output directory. Without Git, the module stands for the root. */
  private static GitCheckout checkoutOf(Path output, BuildModule invokingModule) {
    Optional<Path> root = GitCheckout.findRoot(GitRepository.realPath(output));
    GitCheckout checkout =
        GitCheckout.of(root.orElse(invokingModule.paths().base()), PLACEHOLDER_URL);
    String path = root.map(each -> ProjectPaths.relativePath(each, GitRepository.realPath(output)))
        .orElseGet(() -> invokingModule.paths().relativeToProject(output));
    return new GitCheckout(path.isEmpty() ? "" : path + "/", checkout.url(), checkout.branch());
  }

  private static void addClusters(Compilation compilation, String output, List<Cluster> clusters) {
    for (Bundle bundle : compilation.bundles()) {
      KafkaFile file = compilation.files().get(bundle.directory());
      clusters.add(new Cluster(
          clusterNameWithEnvironment(file),
          file.metadata().effectiveNamespace(),
          Path.of(output, bundle.directory()).normalize().toString().replace('\\', '/'),
          fluxDecryptionLine(bundle.files().values())));
    }
  }

  /**
   * Returns the {@code decryption} line that a Flux Kustomization needs for SOPS-encrypted
   * manifests, or an empty string if none are encrypted.
   */
  static String fluxDecryptionLine(Collection<String> manifests) {
    List<String> encrypted = manifests.stream()
        .filter(text -> text.contains("\nsops:\n"))
        .map(text -> text.substring(text.indexOf("\nsops:\n")))
        .toList();
    if (encrypted.isEmpty()) {
      return "";
    }
    // SOPS writes an unused key type as "age: []", so a line break right after the colon means that
    // the key type is in use.
    String key = Stream.of("age", "pgp")
        .filter(kind -> encrypted.stream().anyMatch(text -> text.contains(" " + kind + ":\n")))
        .findFirst()
        .map(kind ->
            ", secretRef: {name: %s}".formatted(kind.equals("age") ? "sops-age" : "sops-gpg"))
        .orElse("");
    return "  decryption: {provider: sops%s}\n".formatted(key);
  }

  private static String clusterNameWithEnvironment(KafkaFile file) {
    String name = file.metadata().value(Metadata.NAME);
    return file.environment().isEmpty() ? name : name + "-" + file.environment();
  }

  /** Returns the page with its example objects repeated for each cluster. */
  String fillInClusters(String page) {
    return fillIn(page, List.of(this));
  }

  private static String fillIn(String page, Collection<GitOpsPage> repositories) {
    return YAML_BLOCK
        .matcher(page)
        .replaceAll(block -> Matcher.quoteReplacement(repositories.stream()
            .map(repository -> repository.repeatPerCluster(block.group(1)))
            .collect(Collectors.joining("---\n", "```yaml\n", "```\n"))));
  }

  private String repeatPerCluster(String block) {
    String text = block
        .replace(PLACEHOLDER_URL, quoteYamlIfNeeded(checkout.url()))
        .replace("targetRevision: main", "targetRevision: " + quoteYamlIfNeeded(checkout.branch()))
        .replace("branch: main", "branch: " + quoteYamlIfNeeded(checkout.branch()))
        .replace("name: platform", "name: " + toKubernetesName(checkout.name()));
    return clusters.isEmpty() || !text.contains(EXAMPLE_DIRECTORY)
        ? text
        : clusters.stream()
            .map(cluster -> text.replace(EXAMPLE_DIRECTORY, cluster.path())
                .replace("  prune: true\n", "  prune: true\n" + cluster.decryption())
                .replace("name: kafka,", "name: " + cluster.name() + ",")
                .replace("namespace: kafka}", "namespace: " + cluster.namespace() + "}"))
            .collect(Collectors.joining("---\n"));
  }

  /** Converts text to a valid Kubernetes name: lower-case letters, digits, hyphens and dots. */
  private static String toKubernetesName(String text) {
    String name = text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.-]+", "-");
    String trimmed = name.replaceAll("^[^a-z0-9]+|[^a-z0-9]+$", "");
    return trimmed.isEmpty() ? "kafka" : trimmed;
  }

  private static String quoteYamlIfNeeded(String text) {
    return text.matches("[A-Za-z][\\w./:@~+-]*") ? text : "'" + text.replace("'", "''") + "'";
  }
}
