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
class TestRunnersTest {
  @Test
  void failsafeSince36IgnoresSkipTests() {
    assertTrue(TestRunners.ignoresSkipTests(projectWithFailsafe("3.6.0")));
    assertTrue(TestRunners.ignoresSkipTests(projectWithFailsafe("3.10.2")));
    assertFalse(TestRunners.ignoresSkipTests(projectWithFailsafe("3.5.4")));
    assertFalse(TestRunners.ignoresSkipTests(projectWithFailsafe("2.22.2")));
  }

  @Test
  void assumesUnknownFailsafeVersionIgnoresSkipTests() {
    assertTrue(TestRunners.ignoresSkipTests(projectWithFailsafe(null)));
  }

  @Test
  void honorsSkipTestsWithoutFailsafe() {
    assertFalse(TestRunners.ignoresSkipTests(new MavenProject(new Model())));
  }

  @Test
  void detectsArgLineThatOmitsArgLineProperty() throws Exception {
    assertTrue(omitsArgLineProperty("<argLine>-Xmx512m</argLine>"));
    assertFalse(omitsArgLineProperty("<argLine>@{argLine} -Xmx512m</argLine>"));
    assertFalse(omitsArgLineProperty("<argLine>${argLine} -Xmx512m</argLine>"));
    assertFalse(omitsArgLineProperty("<forkCount>2</forkCount>"));
    assertFalse(omitsArgLineProperty("<argLine>-Xmx512m</argLine><systemPropertyVariables>"
        + "<kafka-k3s.bootstrapServers>x</kafka-k3s.bootstrapServers></systemPropertyVariables>"));
    assertFalse(overridesArgLine(projectWithFailsafe(null)));
    assertFalse(overridesArgLine(new MavenProject(new Model())));
  }

  @Test
  void skipITsKeepsTheBrokersOfSurefireTests() {
    TestRunners early = new TestRunners(projectWithFailsafe("3.6.0"), "process-test-classes");
    assertFalse(early.areSkipped(false, true));
    assertFalse(early.areSkipped(true, false));
    assertTrue(early.areSkipped(true, true));
    assertTrue(new TestRunners(early.project(), "pre-integration-test").areSkipped(false, true));
    assertTrue(new TestRunners(new MavenProject(), "test-compile").areSkipped(true, false));
  }

  private static boolean overridesArgLine(MavenProject project) {
    return !new TestRunners(project, "pre-integration-test")
        .withOverriddenArgLine()
        .isEmpty();
  }

  private static boolean omitsArgLineProperty(String configuration) throws Exception {
    MavenProject project = projectWithFailsafe("3.6.0");
    PluginExecution execution = new PluginExecution();
    execution.setConfiguration(Xpp3DomBuilder.build(
        new StringReader("<configuration>" + configuration + "</configuration>")));
    project.getBuildPlugins().get(0).addExecution(execution);
    return overridesArgLine(project);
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
