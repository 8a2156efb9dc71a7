package io.github.kafkak3s.mojo;

import io.github.kafkak3s.compiler.spec.KafkaYamlSchema;
import io.github.kafkak3s.core.kafka.ClusterIds;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Objects;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;

/**
 * Creates a kafka.yaml file. By default, this is a commented starter file with a random cluster ID;
 * set the {@code manifests} parameter to import an existing cluster instead. The goal also writes a
 * JSON Schema for completion and validation in your editor, and prints the plugin configuration to
 * add to your POM. It never overwrites a file and does not require a Maven project.
 */
@Mojo(name = "init", requiresProject = false, aggregator = true, threadSafe = true)
public final class InitMojo extends AbstractGoalMojo {
  /** The path of the file to create, relative to the project directory. */
  @Parameter(property = "kafka-k3s.file", defaultValue = KafkaYaml.DEFAULT_FILE_NAME)
  private File file;

  /**
   * The name of the new cluster, which is also used as its namespace. It may contain lower-case
   * letters, digits and hyphens. Defaults to the project's artifactId or, without a project, to the
   * directory name. If that default is not a valid name, the cluster is named {@code kafka}. When
   * you import manifests that contain several clusters, this parameter selects the cluster to
   * import, for example {@code prod/kafka}.
   */
  @Parameter(property = "kafka-k3s.name")
  private String name;

  /**
   * A manifest file or a directory of manifests to import. You can import hand-written manifests,
   * the output of {@code helm template} or {@code kubectl get -o yaml}, or a Strimzi {@code Kafka}
   * resource with its node pools, topics and users. Settings that had to be corrected or could not
   * be imported are listed in comments in the new kafka.yaml. Passwords and keys are never copied.
   */
  @Parameter(property = "kafka-k3s.manifests")
  private File manifests;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.init.skip", defaultValue = "false")
  private boolean skipInit;

  @Override
  public void execute() throws MojoExecutionException, MojoFailureException {
    if (isSkipped("init", "init", skipInit)) {
      return;
    }
    ProjectPaths paths = module().paths();
    Path target = file.toPath().toAbsolutePath().normalize();
    if (KafkaYaml.exists(target)) {
      throw new MojoFailureException(
          paths.displayPath(target) + " already exists; init overwrites nothing");
    }
    String text = manifests == null
        ? StarterFile.render(
            chooseClusterName(paths.base()),
            ClusterIds.random(new SecureRandom()),
            KafkaYamlSchema.FILE_NAME)
        : new ImportTask(getLog(), paths, target)
            .generateKafkaYaml(module().resolveManifestsPath(manifests), name);
    Path schema = target.resolveSibling(KafkaYamlSchema.FILE_NAME);
    try {
      Files.createDirectories(target.getParent());
      boolean newSchema = !KafkaYaml.exists(schema);
      if (newSchema) {
        createFileAtomically(schema, KafkaYamlSchema.generateJson());
      }
      // Write kafka.yaml last, so that its presence means init completed.
      createFileAtomically(target, text);
      getLog()
          .info("Wrote " + paths.displayPath(target)
              + (newSchema ? " and " + paths.displayPath(schema) : ""));
    } catch (FileAlreadyExistsException e) {
      throw new MojoFailureException(e.getFile() + " already exists; init overwrites nothing", e);
    } catch (IOException e) {
      throw new MojoExecutionException("Cannot write " + paths.displayPath(target) + ": " + e, e);
    }
    nextSteps(paths.relativeToProject(target)).lines().forEach(getLog()::info);
  }

  private String chooseClusterName(Path base) throws MojoFailureException {
    if (name != null) {
      String fault = "is not a valid name: use at most 40 lower-case letters, digits and hyphens,"
          + " starting with a letter; reserved are " + String.join(", ", StarterFile.RESERVED);
      GoalParameters.failUnlessValid(StarterFile.isValidName(name), "name", name, fault);
      return name;
    }
    MavenProject project = module().project();
    String proposal = project.getFile() != null
        ? project.getArtifactId()
        : Objects.toString(base.getFileName(), "");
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

  /** Returns the next command to run and the plugin configuration to add to the POM. */
  private String nextSteps(String writtenFile) {
    MavenProject project = module().project();
    MojoExecution execution = module().execution();
    Map<String, String> options = writtenFile.equals(KafkaYaml.DEFAULT_FILE_NAME)
        ? Map.of()
        : Map.of("kafka-k3s.file", writtenFile);
    String next = "Next: run " + module().mavenCommand("generate", options);
    if (project.getPlugin(execution.getPlugin().getKey()) != null) {
      return next;
    }
    String where = project.getFile() == null
        ? "a pom.xml (packaging pom will do)"
        : project.getFile().getName();
    // Print the XML on only two lines to keep the output short. The user's editor can reformat it.
    return """
        %s
        To check the manifests in every build, add this to <build><plugins> of %s:
        <plugin><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>
        <executions><execution><goals><goal>check</goal><goal>lint</goal></goals></execution></executions></plugin>
        """.formatted(
            next, where, execution.getGroupId(), execution.getArtifactId(), execution.getVersion());
  }
}
