package io.github.kafkak3s.tasks.explain;

import io.github.kafkak3s.compiler.spec.KafkaYamlSchema;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.TextFiles;
import java.nio.file.Path;

/**
 * Writes a JSON Schema to the project directory. Redirecting the build log would not do, because
 * some Maven distributions add terminal escape codes to it.
 *
 * @param name {@code cluster} for kafka.yaml, or {@code team} for team files
 */
public record SchemaTask(BuildModule module, String name) {
  public void run() throws TaskExecutionException, TaskFailureException {
    switch (name) {
      case "cluster" -> write(KafkaYamlSchema.FILE_NAME, KafkaYamlSchema.generateJson());
      case "team" -> write(KafkaYamlSchema.TEAM_FILE_NAME, KafkaYamlSchema.generateTeamJson());
      default ->
        throw new TaskFailureException(
            "There is no schema \"" + name + "\". Use -Dschema=cluster or -Dschema=team");
    }
  }

  private void write(String fileName, String schema) throws TaskExecutionException {
    Path file = module.paths().base().resolve(fileName);
    TextFiles.write(file, schema, "");
    module.log().info("Wrote " + module.paths().displayPath(file));
  }
}
