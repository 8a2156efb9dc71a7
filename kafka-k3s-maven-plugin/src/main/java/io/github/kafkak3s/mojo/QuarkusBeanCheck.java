package io.github.kafkak3s.mojo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.maven.project.MavenProject;

/**
 * Finds copies of a Quarkus bean from an earlier manual, which discards the application's settings.
 */
final class QuarkusBeanCheck {
  private QuarkusBeanCheck() {}

  static Optional<String> findWarning(MavenProject project) {
    if (project.getDependencies().stream()
        .noneMatch(dependency -> dependency.getGroupId().equals("io.quarkus"))) {
      return Optional.empty();
    }
    return project.getCompileSourceRoots().stream()
        .flatMap(root -> findBean(Path.of(root)).stream())
        .findFirst()
        .map(file -> "The default-kafka-broker bean in " + file.getFileName()
            + " discards the application's kafka.* settings, such as isolation.level, also in production."
            + " To replace it with a property, see: mvn kafka-k3s:explain -Dpage=spring-boot");
  }

  private static Optional<Path> findBean(Path sourceRoot) {
    try (Stream<Path> files = Files.walk(sourceRoot)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        String source = Files.readString(file, StandardCharsets.ISO_8859_1);
        if (source.contains("default-kafka-broker") && source.contains("urlToMap(")) {
          return Optional.of(file);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      // A source root need not exist, and the compiler reports unreadable sources.
    }
    return Optional.empty();
  }
}
