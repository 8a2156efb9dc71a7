package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.File;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A kafka.yaml of a module, with its output directory and the selected environment.
 *
 * @param file the absolute path of kafka.yaml
 * @param isFileConfigured whether the user set the file explicitly
 * @param environment the selected environment, or null for all
 */
public record Project(
    BuildModule module,
    Path file,
    boolean isFileConfigured,
    Path outputDirectory,
    String environment) {
  /** The default output directory, relative to the project. */
  public static final String DEFAULT_OUTPUT_DIRECTORY = "deploy";

  /** Resolves a goal's parameters. A null argument selects that parameter's default. */
  public Project(BuildModule module, File file, File outputDirectory, String environment) {
    this(
        module,
        module.paths().resolve(file, KafkaYaml.DEFAULT_FILE_NAME),
        file != null,
        module.paths().resolve(outputDirectory, DEFAULT_OUTPUT_DIRECTORY),
        environment);
  }

  public TaskLog log() {
    return module.log();
  }

  public ProjectPaths paths() {
    return module.paths();
  }

  public boolean compilesAllEnvironments() {
    return environment == null;
  }

  /** Returns the path of kafka.yaml, relative to the project. */
  public String fileName() {
    return projectRelativeName(paths(), file);
  }

  /** Returns the path of kafka.yaml as printed on the console. */
  public String kafkaYamlDisplayPath() {
    return paths().displayPath(file);
  }

  /** Returns the path of the output directory, relative to the project. */
  public String relativeOutputPath() {
    return projectRelativeName(paths(), outputDirectory);
  }

  private static String projectRelativeName(ProjectPaths paths, Path path) {
    String name = paths.relativeToProject(path);
    return name.isEmpty() ? "." : name;
  }

  /** Returns the path of the output directory as printed on the console. */
  public String outputDisplayPath() {
    return paths().displayPath(outputDirectory);
  }

  /**
   * Returns whether the kafka.yaml belongs to another module, and logs a message if so. A parent
   * POM may configure the same kafka.yaml for the tests of all modules, but the manifests are
   * generated only in the module that contains the file.
   */
  public boolean belongsToOtherModule() {
    Optional<String> owner = findOwningModule();
    if (owner.isPresent()) {
      log()
          .info("Skipping %s: %s belongs to %s"
              .formatted(module.goalName(), kafkaYamlDisplayPath(), owner.get()));
    }
    return owner.isPresent();
  }

  /**
   * Returns the name of the module that owns this kafka.yaml, if that is another module. The owner
   * is the module that contains the file and configures it in its POM. Returns empty if this module
   * contains the file or already has manifests for it.
   */
  public Optional<String> findOwningModule() {
    if (!isFileConfigured || file.startsWith(paths().base())) {
      return Optional.empty();
    }
    return module
        .findModuleThatCompiles(file)
        .filter(each -> !outputDirectory.startsWith(paths().base())
            || !new OutputDirectory(this).hasBundles(new Findings()));
  }

  /** Returns the {@code generate} command that writes the output of this project. */
  public String generateCommandLine() {
    return commandLine("generate");
  }

  /** Returns the command that runs a goal on the files and the environment of this project. */
  public String commandLine(String goal) {
    Map<String, String> options = new LinkedHashMap<>();
    if (isFileConfigured) {
      options.put("kafka-k3s.file", fileName());
    }
    if (!relativeOutputPath().equals(DEFAULT_OUTPUT_DIRECTORY)) {
      options.put("kafka-k3s.outputDirectory", relativeOutputPath());
    }
    if (environment != null) {
      options.put("kafka-k3s.environment", environment);
    }
    return module.goalCommand(goal, options);
  }

  /** Fails if more than one environment is selected. */
  public void requireSingleEnvironment(Compilation compilation) throws TaskFailureException {
    if (compilation.bundles().size() > 1) {
      throw new TaskFailureException(kafkaYamlDisplayPath() + " has the environments "
          + String.join(", ", compilation.environments())
          + ". Choose one with -Dkafka-k3s.environment");
    }
  }
}
