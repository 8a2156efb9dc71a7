package io.github.kafkak3s.mojo;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.apache.maven.model.ConfigurationContainer;
import org.apache.maven.model.Plugin;
import org.apache.maven.project.MavenProject;

/** Predicts how a module's Failsafe plugin handles {@code -DskipTests} and {@code argLine}. */
final class FailsafeFlags {
  private static final String FAILSAFE = "org.apache.maven.plugins:maven-failsafe-plugin";

  private static final Pattern ARG_LINE =
      Pattern.compile("<argLine>(.*?)</argLine>", Pattern.DOTALL);

  private FailsafeFlags() {}

  /**
   * Returns whether integration tests run despite {@code -DskipTests}, which is the case with
   * Failsafe 3.6.0 and later (SUREFIRE-823). If the POM does not specify a version, a recent
   * version is assumed.
   */
  static boolean ignoresSkipTests(MavenProject project) {
    Plugin failsafe = project.getPlugin(FAILSAFE);
    if (failsafe == null) {
      return false;
    }
    return failsafe.getVersion() == null
        || new ComparableVersion(failsafe.getVersion()).compareTo(new ComparableVersion("3.6.0"))
            >= 0;
  }

  /**
   * Returns whether the POM overrides Failsafe's {@code argLine} without including the
   * {@code argLine} property, and does not pass this plugin's system property in another way.
   */
  static boolean overridesArgLine(MavenProject project) {
    Plugin failsafe = project.getPlugin(FAILSAFE);
    return failsafe != null
        && Stream.concat(Stream.of(failsafe), failsafe.getExecutions().stream())
            .map(ConfigurationContainer::getConfiguration)
            .filter(Objects::nonNull)
            .map(Object::toString)
            .filter(text -> !text.contains(TestProperties.BOOTSTRAP_SERVERS))
            .flatMap(text -> ARG_LINE.matcher(text).results())
            .anyMatch(found -> !found.group(1).contains("{" + TestProperties.ARG_LINE + "}"));
  }
}
