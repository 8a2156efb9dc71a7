package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.maven.model.Dependency;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuarkusBeanCheckTest {
  @Test
  void warnsOnlyAboutABeanThatReplacesTheSettings(@TempDir Path sources) throws IOException {
    Dependency quarkus = new Dependency();
    quarkus.setGroupId("io.quarkus");
    MavenProject project = new MavenProject();
    project.setDependencies(List.of(quarkus));
    project.addCompileSourceRoot(sources.resolve("missing").toString());
    project.addCompileSourceRoot(sources.toString());
    Files.writeString(
        sources.resolve("Admin.java"), "@Inject @Identifier(\"default-kafka-broker\") Map config;");
    assertEquals(Optional.empty(), QuarkusBeanCheck.findWarning(project));

    Files.writeString(
        sources.resolve("Client.java"),
        "@Produces @Identifier(\"default-kafka-broker\") Map kafka() { return urlToMap(url); }");
    assertTrue(QuarkusBeanCheck.findWarning(project).orElseThrow().contains("Client.java"));
  }
}
