package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.spec.KafkaYamlSchema;

/**
 * Prints a JSON Schema to standard output, without the prefixes of the build log.
 *
 * @param name {@code cluster} for kafka.yaml, or {@code team} for team files
 */
public record SchemaTask(String name) {
  public void run() throws TaskFailureException {
    String schema = switch (name) {
      case "cluster" -> KafkaYamlSchema.generateJson();
      case "team" -> KafkaYamlSchema.generateTeamJson();
      default ->
        throw new TaskFailureException(
            "There is no schema \"" + name + "\". Use -Dschema=cluster or -Dschema=team");
    };
    Console.stdout().print(schema);
  }
}
