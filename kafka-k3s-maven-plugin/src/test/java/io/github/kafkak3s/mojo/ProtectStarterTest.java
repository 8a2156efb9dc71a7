package io.github.kafkak3s.mojo;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.StarterCommits;
import java.nio.file.Files;
import java.util.Set;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.InjectMojo;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.Test;

/** Passes the commits of "Protect a running starter" in docs/production.md through the CI gate. */
@MojoTest
@Basedir("src/test/resources/goals")
class ProtectStarterTest extends GitProjectCases {
  private static final String VOLUMES = """
      nodes: [node-2, node-3, node-1]
      directories:
        data-kafka-0: /var/lib/rancher/k3s/storage/pvc-0a5d1c52-6f0b-4b7e-9a51-0c9d3e1f7a10_kafka_data-kafka-0
        data-kafka-1: /var/lib/rancher/k3s/storage/pvc-1b6e2d63-7a1c-4c8f-8b62-1dae4f208b21_kafka_data-kafka-1
        data-kafka-2: /var/lib/rancher/k3s/storage/pvc-2c7f3e74-8b2d-4d90-9c73-2ebf50319c32_kafka_data-kafka-2
      """;

  @Test
  void fourCommitsPassTheGateAndDeleteNoRecords(
      @InjectMojo(goal = "init", pom = "pom.xml") InitMojo init,
      @InjectMojo(goal = "lint", pom = "pom.xml") LintMojo lint)
      throws Exception {
    MojoExtension.setVariableValueToObject(init, "project", new MavenProject());
    MojoExtension.setVariableValueToObject(init, "name", "kafka");
    MojoExtension.setVariableValueToObject(
        init, "file", directory.resolve("kafka.yaml").toFile());
    MojoExtension.setVariableValueToObject(generate, "skipLint", false);
    run(init);
    Files.writeString(directory.resolve("kafka.yaml"), kafkaYaml() + "  topics: {greetings: {}}\n");
    commitToMain();

    MojoExtension.setVariableValueToObject(generate, "accept", Set.of("KK9501"));
    String podTemplate = podTemplate();
    generateAndCommit(StarterCommits.declareVolumes(kafkaYaml(), VOLUMES));
    assertEquals(podTemplate, podTemplate());
    MojoExtension.setVariableValueToObject(generate, "accept", Set.of());
    generateAndCommit(StarterCommits.addTlsAndBackups(kafkaYaml()));
    generateAndCommit(StarterCommits.switchKafkaToTls(kafkaYaml()));
    generateAndCommit(StarterCommits.closePlaintext(kafkaYaml()));

    MojoExtension.setVariableValueToObject(lint, "project", new MavenProject());
    assertTrue(kafkaYaml().contains("failOn: warning"));
    assertContainsAll(run(lint), "survives the loss of any one node");
  }

  private void generateAndCommit(String file) throws Exception {
    Files.writeString(directory.resolve("kafka.yaml"), file);
    String output = run(generate) + run(check);
    assertFalse(output.contains("Deletes records"), output);
    commit();
  }

  private String podTemplate() throws Exception {
    String set = Files.readString(directory.resolve("deploy/kafka/kafka-statefulset.yaml"));
    return set.substring(set.indexOf("\n  template:"), set.indexOf("\n  volumeClaimTemplates:"));
  }

  private String kafkaYaml() throws Exception {
    return Files.readString(directory.resolve("kafka.yaml"));
  }
}
