package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.KafkaYaml;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.init.InitTask;
import io.github.kafkak3s.tasks.init.ProductionOptions;
import java.io.File;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;

/**
 * Creates a kafka.yaml file. By default, this is a commented starter file with a random cluster ID.
 * Set {@code production} for a cluster that you will keep, or {@code manifests} to import an
 * existing cluster. The goal also writes a JSON Schema for completion and validation in your
 * editor, and prints the plugin configuration to add to your POM. It never overwrites a file and
 * does not require a Maven project.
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
   * import, by its name, such as {@code prod/kafka}, or by the path of its overlay.
   */
  @Parameter(property = "kafka-k3s.name")
  private String name;

  /**
   * A manifest file or a directory of manifests to import. You can import hand-written manifests,
   * the output of {@code helm template} or {@code kubectl get -o yaml}, or a Strimzi {@code Kafka}
   * resource with its node pools, topics and users. The goal prints every difference between the
   * old cluster and the new kafka.yaml. Passwords and keys are never copied.
   */
  @Parameter(property = "kafka-k3s.manifests")
  private File manifests;

  /**
   * The value of {@code spec.agent} in the new file. Defaults to false, so that the pods run
   * unmodified Kafka. An import defaults to true if the cluster needs the agent, as for OAuth.
   */
  @Parameter(property = "kafka-k3s.agent")
  private String agent;

  /**
   * Writes a starter file for a K3s cluster with one node. The file then has one Kafka node instead
   * of three, and does not guarantee that writes and records survive the loss of a node.
   */
  @Parameter(property = "kafka-k3s.singleNode", defaultValue = "false")
  private boolean singleNode;

  /**
   * Writes the file of the production checklist, with TLS, declared volumes and backups, and prints
   * the steps that deploy it. See docs/production.md.
   */
  @Parameter(property = "kafka-k3s.production", defaultValue = "false")
  private boolean production;

  /**
   * The kubectl context whose nodes and Prometheus the production file must fit. The goal only
   * reads from that cluster. Without this parameter, it contacts no cluster, and you enter the node
   * names.
   */
  @Parameter(property = "kafka-k3s.context")
  private String context;

  /**
   * The backup repository of the production file, such as {@code s3:https://s3.example.com/kafka}.
   * Without this parameter, you enter it in the file.
   */
  @Parameter(property = "kafka-k3s.backupRepository")
  private String backupRepository;

  /** Skips this goal. */
  @Parameter(property = "kafka-k3s.init.skip", defaultValue = "false")
  private boolean skipInit;

  @Override
  void run() throws TaskExecutionException, TaskFailureException {
    if (isSkipped("init", "init", skipInit)) {
      return;
    }
    MavenProject project = module().project();
    Optional<String> projectName =
        Optional.ofNullable(project.getFile()).map(pom -> project.getArtifactId());
    new InitTask(
            module(),
            file,
            name,
            manifests,
            Optional.ofNullable(agent).map(Boolean::valueOf),
            singleNode,
            productionOptions(),
            projectName)
        .run();
    if (project.getPlugin(module().execution().getPlugin().getKey()) == null) {
      pluginConfigurationHint(project, module().execution()).lines().forEach(getLog()::info);
    }
  }

  private Optional<ProductionOptions> productionOptions() throws TaskFailureException {
    // To kubectl, an empty name means the current context, which the user has not named.
    Optional<String> namedContext = Optional.ofNullable(context).filter(text -> !text.isBlank());
    if (production) {
      return Optional.of(
          new ProductionOptions(namedContext, Optional.ofNullable(backupRepository)));
    }
    if (backupRepository != null) {
      throw new TaskFailureException(
          "kafka-k3s.backupRepository needs kafka-k3s.production, because only that file has backups");
    }
    // A POM can set the context for other goals, so it is not an error.
    if (namedContext.isPresent()) {
      getLog().info("No cluster is read, because kafka-k3s.context needs kafka-k3s.production");
    }
    return Optional.empty();
  }

  private static String pluginConfigurationHint(MavenProject project, MojoExecution execution) {
    String where = project.getFile() == null
        ? "a pom.xml (it can have the packaging pom)"
        : project.getFile().getName();
    // Print the XML on only two lines to keep the output short. The user's editor can reformat it.
    return """
        To check the manifests in every build, add this to <build><plugins> of %s:
        <plugin><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>
        <executions><execution><goals><goal>check</goal><goal>lint</goal></goals></execution></executions></plugin>
        """.formatted(
            where, execution.getGroupId(), execution.getArtifactId(), execution.getVersion());
  }
}
