package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringReader;
import org.apache.maven.model.Build;
import org.apache.maven.model.Model;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3DomBuilder;
import org.junit.jupiter.api.Test;

/**
 * Tests how Failsafe's version and configuration affect {@code -DskipTests} and {@code argLine}.
 */
class FailsafeFlagsTest {
  @Test
  void failsafeSince36IgnoresSkipTests() {
    assertTrue(FailsafeFlags.ignoresSkipTests(projectWithFailsafe("3.6.0")));
    assertTrue(FailsafeFlags.ignoresSkipTests(projectWithFailsafe("3.10.2")));
    assertFalse(FailsafeFlags.ignoresSkipTests(projectWithFailsafe("3.5.4")));
    assertFalse(FailsafeFlags.ignoresSkipTests(projectWithFailsafe("2.22.2")));
  }

  @Test
  void assumesUnknownFailsafeVersionIgnoresSkipTests() {
    assertTrue(FailsafeFlags.ignoresSkipTests(projectWithFailsafe(null)));
  }

  @Test
  void honorsSkipTestsWithoutFailsafe() {
    assertFalse(FailsafeFlags.ignoresSkipTests(new MavenProject(new Model())));
  }

  @Test
  void detectsArgLineThatOmitsArgLineProperty() throws Exception {
    assertTrue(omitsArgLineProperty("<argLine>-Xmx512m</argLine>"));
    assertFalse(omitsArgLineProperty("<argLine>@{argLine} -Xmx512m</argLine>"));
    assertFalse(omitsArgLineProperty("<argLine>${argLine} -Xmx512m</argLine>"));
    assertFalse(omitsArgLineProperty("<forkCount>2</forkCount>"));
    assertFalse(omitsArgLineProperty("<argLine>-Xmx512m</argLine><systemPropertyVariables>"
        + "<kafka-k3s.bootstrapServers>x</kafka-k3s.bootstrapServers></systemPropertyVariables>"));
    assertFalse(FailsafeFlags.overridesArgLine(projectWithFailsafe(null)));
    assertFalse(FailsafeFlags.overridesArgLine(new MavenProject(new Model())));
  }

  private static boolean omitsArgLineProperty(String configuration) throws Exception {
    MavenProject project = projectWithFailsafe("3.6.0");
    PluginExecution execution = new PluginExecution();
    execution.setConfiguration(Xpp3DomBuilder.build(
        new StringReader("<configuration>" + configuration + "</configuration>")));
    project.getBuildPlugins().get(0).addExecution(execution);
    return FailsafeFlags.overridesArgLine(project);
  }

  private static MavenProject projectWithFailsafe(String version) {
    Plugin failsafe = new Plugin();
    failsafe.setArtifactId("maven-failsafe-plugin");
    failsafe.setVersion(version);
    Model model = new Model();
    model.setBuild(new Build());
    model.getBuild().addPlugin(failsafe);
    return new MavenProject(model);
  }
}
