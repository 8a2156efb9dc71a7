package io.github.kafkak3s.mojo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.inject.Inject;
import org.apache.maven.Maven;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.execution.DefaultMavenExecutionRequest;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenExecutionRequestPopulationException;
import org.apache.maven.execution.MavenExecutionRequestPopulator;
import org.apache.maven.execution.MavenExecutionResult;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.repository.WorkspaceReader;
import org.eclipse.aether.repository.WorkspaceRepository;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs builds with the Maven core of the testing harness, inside the test JVM. Maven reads the POMs
 * and configures the goals as usual, but is offline and has no other plugins.
 */
@MojoTest
abstract class EmbeddedBuildCases {
  @Inject
  private Maven maven;

  @Inject
  private MavenExecutionRequestPopulator populator;

  @TempDir
  private Path emptyRepository;

  /** The root directory of the project. */
  @TempDir
  Path directory;

  /** Copies a project from {@code src/test/resources/projects} to {@link #directory}. */
  void copyProject(String name) throws IOException {
    CaseFiles.replaceContents(
        directory, CaseFiles.readFiles(CaseFiles.groupDirectory("projects/" + name)));
  }

  String read(String path) throws IOException {
    return Files.readString(directory.resolve(path));
  }

  boolean exists(String path) {
    return Files.exists(directory.resolve(path));
  }

  /** Runs goals and phases with {@code -D} options, which are separated by spaces. */
  Outcome mvn(String arguments) throws MavenExecutionRequestPopulationException {
    return mvnIn(directory, arguments);
  }

  Outcome mvnIn(Path workingDirectory, String arguments)
      throws MavenExecutionRequestPopulationException {
    MavenExecutionRequest request = createRequest(workingDirectory, arguments);
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream originalOut = System.out;
    PrintStream originalErr = System.err;
    // The commands that the goals suggest are relative to the working directory.
    String originalDirectory = System.setProperty("user.dir", workingDirectory.toString());
    System.setOut(new PrintStream(log, true, UTF_8));
    System.setErr(System.out);
    try {
      MavenExecutionResult result = maven.execute(request);
      for (Throwable failure : result.getExceptions()) {
        failure.getMessage().lines().forEach(line -> System.out.println("[ERROR] " + line));
      }
      return new Outcome(!result.hasExceptions(), log.toString(UTF_8).replace("\r\n", "\n"));
    } finally {
      System.setOut(originalOut);
      System.setErr(originalErr);
      System.setProperty("user.dir", originalDirectory);
    }
  }

  private MavenExecutionRequest createRequest(Path workingDirectory, String arguments)
      throws MavenExecutionRequestPopulationException {
    MavenExecutionRequest request = new DefaultMavenExecutionRequest()
        .setBaseDirectory(workingDirectory.toFile())
        .setPom(workingDirectory.resolve("pom.xml").toFile())
        .setSystemProperties(System.getProperties())
        .setInteractiveMode(false)
        .setOffline(true)
        .setLocalRepositoryPath(emptyRepository.toFile())
        .setWorkspaceReader(new PluginClasses());
    for (String argument : arguments.split(" ", -1)) {
      if (argument.startsWith("-D")) {
        String[] option = argument.substring(2).split("=", 2);
        request.getUserProperties().setProperty(option[0], option.length == 2 ? option[1] : "true");
      } else {
        request.getGoals().add(argument);
      }
    }
    return populator.populateDefaults(request);
  }

  /** Resolves the plugin to its compiled classes. Its dependencies come from the test JVM. */
  private static final class PluginClasses implements WorkspaceReader {
    private final WorkspaceRepository repository = new WorkspaceRepository();

    @Override
    public WorkspaceRepository getRepository() {
      return repository;
    }

    @Override
    public File findArtifact(Artifact artifact) {
      boolean isPlugin = artifact.getArtifactId().equals("kafka-k3s-maven-plugin")
          && artifact.getExtension().equals("jar");
      return isPlugin ? Classpath.locationOf(GenerateMojo.class).toFile() : null;
    }

    @Override
    public List<String> findVersions(Artifact artifact) {
      return List.of();
    }
  }
}
