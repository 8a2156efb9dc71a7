package io.github.kafkak3s.tasks.init;

import io.github.kafkak3s.compiler.spec.KafkaYamlSchema;
import io.github.kafkak3s.core.kafka.ClusterIds;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.GoalParameters;
import io.github.kafkak3s.tasks.KafkaYaml;
import io.github.kafkak3s.tasks.ProjectPaths;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Writes a starter or production kafka.yaml, or imports existing manifests. Never overwrites a
 * file.
 *
 * @param name the name of the cluster, or null for the default
 * @param manifests the manifests to import, or null to write a new file
 * @param agent the value of {@code spec.agent}, or empty for the default
 * @param isSingleNode whether the starter file has one Kafka node instead of three
 * @param production the options of a production file, or empty for another kind of file
 * @param projectName the default name of the cluster; if empty, the directory name is used
 */
public record InitTask(
    BuildModule module,
    File file,
    String name,
    File manifests,
    Optional<Boolean> agent,
    boolean isSingleNode,
    Optional<ProductionOptions> production,
    Optional<String> projectName) {
  public void run() throws TaskExecutionException, TaskFailureException {
    ProjectPaths paths = module.paths();
    Path target = file.toPath().toAbsolutePath().normalize();
    if (KafkaYaml.exists(target)) {
      throw new TaskFailureException(
          paths.displayPath(target) + " already exists, and init never overwrites a file");
    }
    rejectConflictingParameters();
    String written = paths.relativeToProject(target);
    Map<String, String> options =
        written.equals(KafkaYaml.DEFAULT_FILE_NAME) ? Map.of() : Map.of("kafka-k3s.file", written);
    ImportTask importer = new ImportTask(module.log(), paths, target, agent);
    String clusterId = ClusterIds.random(new SecureRandom());
    if (production.isPresent()) {
      ProductionFile content = production
          .get()
          .prepareFile(
              chooseClusterName(paths.base()),
              clusterId,
              agent.orElse(false),
              importer.linter(),
              module.log());
      List<Path> files = write(target, content.render());
      new ProductionSteps(module, content, files, options, production.get().context()).print();
      return;
    }
    String text = manifests == null
        ? StarterFile.render(
            chooseClusterName(paths.base()),
            clusterId,
            KafkaYamlSchema.FILE_NAME,
            agent.orElse(false),
            isSingleNode)
        : importer.generateKafkaYaml(module.resolveManifestsPath(manifests), name);
    write(target, text);
    module.log().info("Next: run " + module.goalCommand("generate", options));
  }

  private void rejectConflictingParameters() throws TaskFailureException {
    if (isSingleNode && manifests != null) {
      throw new TaskFailureException(
          "kafka-k3s.singleNode cannot be combined with kafka-k3s.manifests, because an import keeps the Kafka nodes of the old cluster. Remove one of these parameters");
    }
    if (production.isPresent() && isSingleNode) {
      throw new TaskFailureException(
          "kafka-k3s.production cannot be combined with kafka-k3s.singleNode, because a production cluster has three Kafka nodes. Remove one of these parameters");
    }
    if (production.isPresent() && manifests != null) {
      throw new TaskFailureException(
          "kafka-k3s.production cannot be combined with kafka-k3s.manifests, because an import keeps the settings of the old cluster. Remove one of these parameters");
    }
  }

  /** Writes kafka.yaml and any missing schema. Returns the files to commit, kafka.yaml first. */
  private List<Path> write(Path target, String text)
      throws TaskExecutionException, TaskFailureException {
    ProjectPaths paths = module.paths();
    Path schema = target.resolveSibling(KafkaYamlSchema.FILE_NAME);
    try {
      Files.createDirectories(target.getParent());
      boolean newSchema = !KafkaYaml.exists(schema);
      if (newSchema) {
        createFileAtomically(schema, KafkaYamlSchema.generateJson());
        SchemaAttributes.writeBeside(schema, module);
      }
      // Write kafka.yaml last, so that its presence means init completed.
      createFileAtomically(target, text);
      module
          .log()
          .info("Wrote " + paths.displayPath(target)
              + (newSchema ? " and " + paths.displayPath(schema) : ""));
      return newSchema
          ? List.of(target, schema, SchemaAttributes.fileBeside(schema))
          : List.of(target);
    } catch (FileAlreadyExistsException e) {
      throw new TaskFailureException(
          e.getFile() + " already exists, and init never overwrites a file", e);
    } catch (IOException e) {
      throw new TaskExecutionException("Cannot write " + paths.displayPath(target) + ": " + e, e);
    }
  }

  private String chooseClusterName(Path base) throws TaskFailureException {
    if (name != null) {
      String fault = "is not a valid name. Use at most 40 lower-case letters, digits and hyphens,"
          + " and start with a letter. These names are reserved: "
          + String.join(", ", StarterFile.RESERVED);
      GoalParameters.failUnlessValid(StarterFile.isValidName(name), "name", name, fault);
      return name;
    }
    String proposal = projectName.orElse(Objects.toString(base.getFileName(), ""));
    return StarterFile.isValidName(proposal) ? proposal : StarterFile.DEFAULT_NAME;
  }

  /** Creates the file atomically, and fails if it already exists. */
  private static void createFileAtomically(Path target, String text) throws IOException {
    Path beside = target.resolveSibling("." + target.getFileName() + ".kafka-k3s-tmp");
    try {
      Files.writeString(beside, text, StandardCharsets.UTF_8);
      Files.move(beside, target);
    } finally {
      Files.deleteIfExists(beside);
    }
  }
}
