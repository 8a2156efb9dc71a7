package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.apache.maven.api.plugin.testing.InjectMojo;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the goals do not take the working tree for the content of Git. */
@MojoTest
class CommittedFilesGateTest extends ScriptedGitCases {
  private static final String TEAM =
      "{apiVersion: kafka-k3s/v1, kind: KafkaTeam, spec: {topics: [%s]}}";
  private static final String CONFIG_MAP =
      "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: shop}}";

  private Outcome runGoal(AbstractGoalMojo goal) throws Exception {
    return runGoal(goal, "kafka.yaml", "deploy");
  }

  private void commitTeams(String lines) throws Exception {
    for (String team : List.of("billing", "stock")) {
      write("teams/" + team + "/team.yaml", TEAM.formatted(team));
      write("teams/" + team + "/app.yml", CONFIG_MAP.formatted(team));
    }
    write("teams/other/README", "");
    regenerate("kafka.yaml", "deploy", KAFKA_YAML + lines + "\n");
    shell(".", "init; commit");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "include: [teams/*/team.yaml]",
        "include: [{path: '**/TEAM.y?ml'}]",
        "include: [teams/billing/team.yaml]",
        "  extraManifests: [teams/*/*.yml]"
      })
  void stopsUntilSparseCheckoutHasAllInputs(String lines) throws Exception {
    commitTeams(lines);
    shell(".", "git sparse-checkout set deploy teams/stock");
    runGoal(generate).failed().prints("Run: git sparse-checkout add teams/billing");
    runGoal(check).failed().prints("Git tracks teams/billing/").omits(":generate");
    shell(".", "git sparse-checkout add teams/billing");
    runGoal(generate).passed().prints("0 written");
  }

  @Test
  void stopsWithoutCommittedManifestsButAllowsDeletion() throws Exception {
    commitTeams("include: [teams/*/team.yaml]");
    shell(".", "git sparse-checkout set teams");
    runGoal(generate).failed().prints("Run: git sparse-checkout add deploy/kafka");
    shell(".", "git sparse-checkout add deploy/kafka; rm -r teams/billing");
    runGoal(generate).passed().prints("topic billing");
  }

  @Test
  void stopsForAbsentSubmoduleOnlyIfDeclarationsWouldBeLost() throws Exception {
    commitTeams("include: [teams/*/team.yaml]");
    String replaceWithSubmodule =
        "git rm -rq %1$s; mkdir %1$s; git update-index --add --cacheinfo 160000,$(git rev-parse HEAD),%1$s";
    shell(".", replaceWithSubmodule.formatted("teams/other"));
    runGoal(generate).passed().prints("The files in this submodule were not read");
    shell(".", replaceWithSubmodule.formatted("teams/billing"));
    runGoal(generate).failed().prints("Run: git submodule update --init teams/billing");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      LIFECYCLE | CI              | true                    | deploy     | do not bind
      LIFECYCLE | JENKINS_URL     | rm -rf .git             | deploy     | do not bind
      CLI       | GITHUB_BASE_REF | true                    | deploy     | builds of pull requests
      CLI       | CI              | true                    | deploy     |
      LIFECYCLE | LAPTOP          | true                    | deploy     |
      LIFECYCLE | CI              | echo out >> .gitignore  | out        |
      LIFECYCLE | CI              | rm -rf .git             | target/out |
      LIFECYCLE | CI              | git init -q gitops      | gitops/out |
      """)
  void failsInCiOnlyIfTheBuildRewritesManifestsByAccident(
      MojoExecution.Source source, String variable, String setup, String output, String help)
      throws Exception {
    regenerate("kafka.yaml", "deploy", KAFKA_YAML);
    shell(".", "init; echo '  topics: [orders]' >> kafka.yaml; commit; " + setup);
    MojoExecution execution = MojoExtension.getVariableValueFromObject(generate, "execution");
    MojoExtension.setVariableValueToObject(
        generate,
        "execution",
        new MojoExecution(execution.getMojoDescriptor(), "generate", source));
    MojoExtension.setVariableValueToObject(generate, "isDelegate", true);
    runGoal(generate, "kafka.yaml", output).passed();
    MojoExtension.setVariableValueToObject(check, "base", null);
    MojoExtension.setVariableValueToObject(check, "variables", Map.of(variable, "main"));
    MojoExtension.setVariableValueToObject(
        check, "outputDirectory", directory.resolve(output).toFile());
    if (help == null) {
      new Outcome(true, run(check)).prints("is up to date");
    } else {
      new Outcome(
              false, assertThrows(MojoFailureException.class, () -> run(check)).getMessage())
          .prints(help);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "provision", "provision-2-\\w+"})
  void reportsThatUnknownJarMayComeFromAnotherBuild(String jar) throws Exception {
    commitTeams("  topics: [orders]");
    editManifests(
        "deploy", text -> text.replaceFirst("(?m)^(  " + jar + "\\.jar: )UEsD", "$1AAAA"));
    runGoal(check).failed().prints("may come from another build").omits(" edited");
  }

  @Test
  void omitsDiffForChangedSourcesAndVouchesForNewJars() throws Exception {
    commitTeams("");
    write("kafka.yaml", KAFKA_YAML + "  topics: [orders]\n");
    runGoal(check).failed().prints("+ topic orders").omits("apiVersion").omits("another build");
    assertFalse(report("plan.md").contains("has verified"));
    runGoal(generate).passed();
    runGoal(check).passed();
    assertTrue(
        report("plan.md").contains("`check` has verified all generated files against version"));
  }

  @Test
  void lintOfKafkaYamlNamesFluxPatchThatItHasNotChecked(
      @InjectMojo(goal = "lint", pom = "pom.xml") LintMojo lint) throws Exception {
    MojoExtension.setVariableValueToObject(lint, "project", new MavenProject());
    commitTeams("");
    String flux =
        "{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: a}, spec: {sourceRef: {}, path: %s, patches: [{patch: x}]}}";
    shell(".", "git config submodule.recurse true; git config color.ui always");
    write("apps/other.yaml", flux.formatted("./other/deploy/kafka"));
    write("apps/kafka.yaml", flux.formatted("./deploy/kafka"));
    runGoal(lint)
        .passed()
        .prints("apps/kafka.yaml:1:")
        .prints("deploy/kafka is checked without")
        .omits("other.yaml");
  }
}
