package io.github.kafkak3s.mojo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.maven.model.Plugin;
import org.apache.maven.project.MavenProject;

/** Predicts whether a module runs anything that could use local brokers. */
final class ModuleTests {

  private static final Set<String> TEST_RUNNERS =
      Set.of("maven-failsafe-plugin", "maven-surefire-plugin");

  private ModuleTests() {}

  static boolean mayExist(MavenProject project) {
    // A module with the packaging pom compiles no tests, even if it has test sources.
    boolean hasSources = !project.getPackaging().equals("pom")
        && project.getTestCompileSourceRoots().stream().anyMatch(ModuleTests::containsFiles);
    return hasSources
        || containsFiles(project.getBuild().getTestOutputDirectory())
        || project.getBuildPlugins().stream().anyMatch(ModuleTests::runsOtherTests);
  }

  /** Returns whether a plugin runs tests that are not among the module's test classes. */
  private static boolean runsOtherTests(Plugin plugin) {
    if (TEST_RUNNERS.contains(plugin.getArtifactId())) {
      return Stream.concat(Stream.of(plugin), plugin.getExecutions().stream())
          .map(each -> String.valueOf(each.getConfiguration()))
          .anyMatch(
              xml -> xml.contains("<dependenciesToScan") || xml.contains("<testClassesDirectory"));
    }
    return plugin.getExecutions().stream()
        .anyMatch(execution -> "integration-test".equals(execution.getPhase())
            || plugin.getArtifactId().equals("maven-invoker-plugin"));
  }

  private static boolean containsFiles(String directory) {
    if (!Files.isDirectory(Path.of(directory))) {
      return false;
    }
    try (Stream<Path> paths = Files.walk(Path.of(directory), FileVisitOption.FOLLOW_LINKS)) {
      return paths.anyMatch(Files::isRegularFile);
    } catch (IOException | UncheckedIOException e) {
      // Let the test runner report the unreadable directory.
      return true;
    }
  }
}
