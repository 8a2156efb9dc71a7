package io.github.kafkak3s.mojo;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.apache.maven.model.ConfigurationContainer;
import org.apache.maven.model.Plugin;
import org.apache.maven.project.MavenProject;

/**
 * Predicts how the test plugins that run after {@code start} handle skip flags and {@code argLine}.
 *
 * @param startPhase the phase that {@code start} is bound to, or null on the command line
 */
record TestRunners(MavenProject project, String startPhase) {
  private static final String FAILSAFE = "org.apache.maven.plugins:maven-failsafe-plugin";
  private static final String SUREFIRE = "org.apache.maven.plugins:maven-surefire-plugin";
  private static final Set<String> PHASES_AFTER_SUREFIRE = Set.of(
      "test",
      "prepare-package",
      "package",
      "pre-integration-test",
      "integration-test",
      "post-integration-test",
      "verify",
      "install",
      "deploy");

  private static final Pattern ARG_LINE =
      Pattern.compile("<argLine>(.*?)</argLine>", Pattern.DOTALL);

  /** Returns whether the flags skip every test that could use the brokers. */
  boolean areSkipped(boolean skipTests, boolean skipITs) {
    if (skipTests) {
      return skipITs || !ignoresSkipTests(project);
    }
    return skipITs && !includesSurefire();
  }

  private boolean includesSurefire() {
    return startPhase != null && !PHASES_AFTER_SUREFIRE.contains(startPhase);
  }

  /** Returns the artifact ids of the test plugins that would not get the brokers' addresses. */
  List<String> withOverriddenArgLine() {
    List<String> keys = includesSurefire() ? List.of(SUREFIRE, FAILSAFE) : List.of(FAILSAFE);
    return keys.stream()
        .map(project::getPlugin)
        .filter(Objects::nonNull)
        .filter(TestRunners::overridesArgLine)
        .map(Plugin::getArtifactId)
        .toList();
  }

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
   * Returns whether the POM overrides a plugin's {@code argLine} without including the
   * {@code argLine} property, and does not pass this plugin's system property in another way.
   */
  private static boolean overridesArgLine(Plugin runner) {
    return Stream.concat(Stream.of(runner), runner.getExecutions().stream())
        .map(ConfigurationContainer::getConfiguration)
        .filter(Objects::nonNull)
        .map(Object::toString)
        .filter(text -> !text.contains(TestProperties.BOOTSTRAP_SERVERS))
        .flatMap(text -> ARG_LINE.matcher(text).results())
        .anyMatch(found -> !found.group(1).contains("{" + TestProperties.ARG_LINE + "}"));
  }
}
