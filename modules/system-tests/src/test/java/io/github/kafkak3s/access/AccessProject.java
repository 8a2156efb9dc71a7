package io.github.kafkak3s.access;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterResolver;
import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.compiler.plan.Change;
import io.github.kafkak3s.compiler.plan.Planner;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.secrets.CommittedCaState;
import io.github.kafkak3s.compiler.secrets.SecretDirectory;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A project with its generated manifests and Secrets. The Secrets of removed users are kept. */
final class AccessProject {
  /** The rules about reserved names, team limits and the brokers' identity. */
  private static final Set<String> EXPECTED_ERRORS = Set.of("KK0006", "KK0019", "KK0020");

  private final Path directory;
  private final Map<String, Map<String, String>> secretsByUser = new TreeMap<>();
  private Bundle bundle;

  AccessProject(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
  }

  /** Generates the manifests and Secrets, and returns the plan. */
  List<Change> commit(RandomAccessFiles files) throws IOException, GeneralSecurityException {
    files.write(directory);
    return generate();
  }

  /** Generates from a kafka.yaml that has the node pool "pool" and the TLS Secret "nodes-tls". */
  List<Change> commit(String kafkaYaml) throws IOException, GeneralSecurityException {
    Files.writeString(directory.resolve("kafka.yaml"), kafkaYaml);
    return generate();
  }

  private List<Change> generate() throws IOException, GeneralSecurityException {
    Path output = directory.resolve("deploy");
    CommittedBundles committed = CommittedBundles.of(output, "deploy");
    Compilation compilation = compileWithoutRejectedLines(committed);
    bundle = compilation.bundles().get(0);
    Planner planner = new Planner();
    Transitions.compareBundles(committed, List.of(bundle), Set.of(), new Findings(), planner);
    CaseFiles.replaceContents(output.resolve(bundle.directory()), bundle.files());
    Cluster cluster = ClusterResolver.resolve(
            compilation.allClusters().get(0),
            new OptionCatalogues(),
            new Findings(),
            new ArrayList<>())
        .orElseThrow();
    new SecretDirectory(
            directory.resolve("secrets"), cluster, CommittedCaState.of(cluster, bundle, output))
        .generateMissingSecrets();
    for (User user : cluster.security().orElseThrow().presentUsers()) {
      secretsByUser.put(user.name(), readSecret(User.secretName(cluster.name(), user.name())));
    }
    return planner.changesByDirectory().getOrDefault(bundle.directory(), List.of());
  }

  private Compilation compileWithoutRejectedLines(CommittedBundles committed) throws IOException {
    while (true) {
      Findings findings = new Findings();
      Optional<Compilation> compilation = KafkaCompiler.compile(
          new SourceFiles(directory, directory.resolve("kafka.yaml")),
          committed,
          CompileOptions.GENERATE,
          findings);
      if (compilation.isPresent()) {
        return compilation.get();
      }
      SourceLocation location = findings.sorted().stream()
          .filter(each -> each.severity() == Severity.ERROR
              && EXPECTED_ERRORS.contains(each.rule().id()))
          .findFirst()
          .orElseThrow(() -> new AssertionError(findings.sorted()))
          .location();
      Path file = directory.resolve(location.file());
      List<String> lines = new ArrayList<>(Files.readAllLines(file));
      lines.remove(location.line() - 1);
      Files.write(file, lines);
    }
  }

  /** Makes the next commit generate a new password. */
  void deleteSecretOf(String user) throws IOException {
    Files.delete(directory.resolve("secrets/" + User.secretName(clusterName(), user) + ".yaml"));
  }

  Map<String, Map<String, String>> secretsByUser() {
    return secretsByUser;
  }

  Map<String, String> readSecret(String name) throws IOException {
    return readMap(Files.readString(directory.resolve("secrets/" + name + ".yaml")), "stringData");
  }

  /** Returns the files of the ConfigMap of a component, such as a pool. */
  Map<String, String> configMap(String component) {
    return readMap(bundle.files().get(clusterName() + "-" + component + "-configmap.yaml"), "data");
  }

  String clusterName() {
    return bundle.directory();
  }

  private static Map<String, String> readMap(String manifest, String field) {
    YamlNode object = YamlReader.readSingleDocument(
            "object", manifest, YamlLimits.MANIFESTS, new Findings())
        .orElseThrow();
    return object.entriesAt(field).stream()
        .collect(
            Collectors.toMap(YamlMap.Entry::name, entry -> object.textAt(field, entry.name())));
  }
}
