package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModuleTestsTest {

  @TempDir
  Path directory;

  private final MavenProject project = new MavenProject();

  @BeforeEach
  void setDirectories() {
    project.addTestCompileSourceRoot(directory.toString());
    project.getBuild().setTestOutputDirectory(directory.resolve("missing").toString());
  }

  @Test
  void findsTestSourcesExceptInParent() throws IOException {
    Path sources = Files.createDirectory(directory.resolve("shop"));
    assertFalse(ModuleTests.mayExist(project));
    Files.createFile(sources.resolve("ShopIT.kt"));
    assertTrue(ModuleTests.mayExist(project));
    project.setPackaging("pom");
    assertFalse(ModuleTests.mayExist(project));
  }

  @Test
  void countsOtherPluginInIntegrationTestPhase() {
    PluginExecution execution = new PluginExecution();
    execution.setPhase("integration-test");
    Plugin plugin = new Plugin();
    plugin.addExecution(execution);
    plugin.setArtifactId("maven-failsafe-plugin");
    project.getBuild().addPlugin(plugin);
    assertFalse(ModuleTests.mayExist(project));
    plugin.setArtifactId("exec-maven-plugin");
    assertTrue(ModuleTests.mayExist(project));
  }
}
