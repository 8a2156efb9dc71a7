package io.github.kafkak3s.mojo;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.kafkak3s.CaseFiles;
import java.nio.file.Files;
import java.util.Map;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.InjectMojo;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs {@code init} for a production cluster, and passes its two commits through the CI gate. */
@MojoTest
@Basedir("src/test/resources/goals")
class InitProductionTest extends GitProjectCases {
  private InitMojo init;

  @BeforeEach
  void configureInit(@InjectMojo(goal = "init", pom = "pom.xml") InitMojo goal) throws Exception {
    init = goal;
    set("project", new MavenProject());
    set("name", "orders");
    set("file", directory.resolve("kafka.yaml").toFile());
    set("production", true);
    MojoExtension.setVariableValueToObject(generate, "skipLint", false);
  }

  @Test
  void twoCommitsPassTheGateOnceThePlaceholdersAreReplaced(
      @InjectMojo(goal = "secrets", pom = "pom.xml") SecretsMojo secrets) throws Exception {
    assertContainsAll(
        run(init),
        "Replace the <node-...> entries",
        "git init -b main\n     mvn ",
        "git add kafka.yaml kafka-k3s.schema.json .gitattributes deploy",
        "kubectl apply -k deploy/orders",
        "kubectl -n orders create secret generic backup-storage");
    assertThrows(MojoFailureException.class, () -> run(generate));
    assertContainsAll(loggedText(), "<node-1>", "<repository>");
    assertFalse(Files.exists(directory.resolve("deploy")));

    edit("<node-1>, <node-2>, <node-3>", "anna, bert, carl");
    edit("<repository>", "s3:https://s3.example.com/orders");
    git("init", "-q", "-b", "main");
    assertContainsAll(run(generate), "mkdir -p /mnt/kafka/orders/data-orders-2");
    MojoExtension.setVariableValueToObject(secrets, "project", new MavenProject());
    assertContainsAll(run(secrets), "/orders-tls.yaml", "/orders-backup-password.yaml");
    commitToMain();
    edit("bootstrap: true", "bootstrap: false");
    run(generate);
    assertContainsAll(run(check), "bootstrap true -> false", "0 to add, 1 to change, 0 to delete");
  }

  @Test
  void invalidRepositoryWritesNothing() throws Exception {
    set("backupRepository", "https://s3.example.com/orders");

    assertWritesNothing("add the prefix \"s3:\"");
  }

  @Test
  void singleNodeWritesNothing() throws Exception {
    set("singleNode", true);

    assertWritesNothing("cannot be combined with kafka-k3s.singleNode");
  }

  @Test
  void repositoryWithoutProductionWritesNothing() throws Exception {
    set("production", false);
    set("backupRepository", "s3:https://s3.example.com/orders");

    assertWritesNothing("needs kafka-k3s.production");
  }

  /** The query fails before any connection, whether or not kubectl is installed. */
  @Test
  void unknownContextWritesNothing() throws Exception {
    set("context", "no-such-context-of-kafka-k3s");

    assertWritesNothing("No file was written for the context no-such-context-of-kafka-k3s");
  }

  private void assertWritesNothing(String message) throws Exception {
    assertContainsAll(
        assertThrows(MojoFailureException.class, () -> run(init)).getMessage(), message);
    assertEquals(Map.of(), CaseFiles.readFiles(directory));
  }

  private void set(String parameter, Object value) throws Exception {
    MojoExtension.setVariableValueToObject(init, parameter, value);
  }
}
