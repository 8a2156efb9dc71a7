package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import java.nio.file.Files;
import java.util.List;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.MojoExtension;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.junit.jupiter.api.Test;

/** Tests which manifests {@code check} takes for deployed. */
@Requires(Requirement.POSIX)
@MojoTest
@Basedir("src/test/resources/goals")
class DeployedCommitTest extends ScriptedGitCases {
  private static final String FILE = "app/kafka.yaml";
  private static final String OUTPUT = "app/deploy";
  private static final String TWO_ENVIRONMENTS =
      KAFKA_YAML.replace("  clusterId: OpDouT4ciCIUResNV5WGfw\n", "")
          + "environments: {prod: {}, dev: {spec: {nodePools: {kafka: {replicas: 1}}}}}\n";

  /** Commits a cluster, and returns the commit's id. */
  private String push(String text) throws Exception {
    regenerate(FILE, OUTPUT, text);
    return shell(".", "[ -d .git ] || init; commit; git rev-parse HEAD");
  }

  private Outcome checkPushAfter(String before) throws Exception {
    return checkInCi(
        FILE,
        OUTPUT,
        "CI_COMMIT_BRANCH",
        "main",
        "CI_DEFAULT_BRANCH",
        "main",
        "CI_PIPELINE_SOURCE",
        "push",
        "CI_COMMIT_BEFORE_SHA",
        before);
  }

  @Test
  void rejectedChangeHasPlanOnceCommittedAndHintUntilOnDefaultBranch() throws Exception {
    String hint = "deploy/kafka was never applied to a cluster, delete it";
    regenerate(FILE, OUTPUT, KAFKA_YAML);
    write(FILE, ONE_BROKER);

    for (String script : List.of("true", "init; git add " + FILE + "; git commit -qm Start")) {
      shell(".", script);
      runGoal(generate, FILE, OUTPUT)
          .failed()
          .prints(hint)
          .printsMatch("read the plan in \\S*plan.md")
          .prints("KK9505")
          .omits("Deletes records");
    }
    assertTrue(shell(".", "find . -name plan.md -exec cat {} +").contains("Deletes records"));

    shell(".", "commit");
    assertEquals(
        1, runGoal(generate, FILE, OUTPUT).failed().prints("Deletes records").count(hint));

    shell(".", "git update-ref refs/remotes/origin/topic HEAD");
    runGoal(generate, FILE, OUTPUT).failed().prints(hint);
    shell(".", "git update-ref refs/remotes/origin/main HEAD");
    runGoal(generate, FILE, OUTPUT).failed().prints("KK9505").omits(hint);

    shell(".", "rm -r " + OUTPUT + "/kafka");
    runGoal(generate, FILE, OUTPUT).passed().omits("never applied");
  }

  @Test
  void listsBranchesIfBaseIsMistyped() throws Exception {
    push(KAFKA_YAML);

    checkAgainst("master", FILE, OUTPUT).failed().prints("(found: main)").omits("git fetch");
    checkAgainst("main", FILE, OUTPUT).passed();
  }

  @Test
  void plansMoveOfEnvironmentsThatShareTheirName() throws Exception {
    push(TWO_ENVIRONMENTS);
    shell(".", "git checkout -q -b topic; git mv app infra; commit");

    checkAgainst("main", "infra/kafka.yaml", "infra/deploy")
        .passed()
        .prints("directory app/deploy/prod -> infra/deploy/prod")
        .prints("directory app/deploy/dev -> infra/deploy/dev")
        .prints("change its path")
        .omits("Deletes records");

    regenerate("infra/kafka.yaml", "infra/deploy", TWO_ENVIRONMENTS.replace("prod: {}, ", ""));
    checkAgainst("main", "infra/kafka.yaml", "infra/deploy")
        .prints("Plan for app/deploy/prod, compared with main\n\nDeletes records");
  }

  @Test
  void comparesNewOutputDirectoryWithTheOneLeftBehind() throws Exception {
    push(KAFKA_YAML);
    regenerate(FILE, "k8s", ONE_BROKER);

    checkAgainst("main", FILE, "k8s")
        .failed()
        .prints("main:app/deploy/kafka/")
        .prints("KK9505")
        .omits("git restore");
  }

  @Test
  void onlyWarnsAboutSecondClusterOfTheSameName() throws Exception {
    push(KAFKA_YAML);
    regenerate("staging/kafka.yaml", "staging/deploy", ONE_BROKER);

    checkAgainst("main", "staging/kafka.yaml", "staging/deploy")
        .passed()
        .prints("app/deploy/kafka also has the cluster shop/kafka");
  }

  @Test
  void reportsRemovalOnlyIfNoModuleHasTheClusterAnyMore() throws Exception {
    push(KAFKA_YAML);
    regenerate("new/kafka.yaml", "new/deploy", KAFKA_YAML.replace("shop", "billing"));

    shell(".", "git mv app infra");
    checkAgainst("main", "new/kafka.yaml", "new/deploy")
        .passed()
        .printsMatch("\\+ cluster +new")
        .omits("Deletes records");
    shell(".", "rm -r infra");
    checkAgainst("main", "new/kafka.yaml", "new/deploy").prints("Deletes records");
  }

  @Test
  void doesNotGuessBetweenTwoMovedClustersOfTheSameName() throws Exception {
    regenerate("lab/kafka.yaml", "lab/deploy", ONE_BROKER);
    push(KAFKA_YAML);
    shell(".", "git mv app one; git mv lab two");

    checkAgainst("main", "two/kafka.yaml", "two/deploy")
        .failed()
        .prints("Move one directory per change");
  }

  @Test
  void comparesWithBaseWhoseCommentsWereRemoved() throws Exception {
    push(KAFKA_YAML);
    editManifests(OUTPUT, text -> text.substring(text.indexOf('\n') + 1));
    shell(".", "commit");
    checkAgainst("main", FILE, OUTPUT).passed().omits("Plan for");

    regenerate(FILE, OUTPUT, ONE_BROKER);
    checkAgainst("main", FILE, OUTPUT).failed().prints("KK9505");
  }

  @Test
  void passesRevertOfRejectedPushButNotItsRepetition() throws Exception {
    String good = push(KAFKA_YAML);
    String bad = push(ONE_BROKER);
    checkPushAfter(good).failed();

    String reverted = push(KAFKA_YAML);
    checkPushAfter(bad).passed().prints("This change reverts commit " + bad.substring(0, 12));
    assertTrue(Files.readString(directory.resolve("app/target/kafka-k3s/plan.md"))
        .contains("This change reverts commit"));
    checkAgainst(bad, FILE, OUTPUT).failed().prints("KK9504");

    push(ONE_BROKER);
    checkPushAfter(reverted).failed().prints("KK9505").prints("git restore");
  }

  @Test
  void rejectsRevertThatAlsoBreaksAnotherRule() throws Exception {
    push(KAFKA_YAML);
    String bad = push(ONE_BROKER);
    push(KAFKA_YAML.replace("4.3.1", "4.1.1"));

    checkPushAfter(bad).failed().prints("fails this check too").omits("git restore");
  }

  @Test
  void comparesWithLastSuccessfulBuildOnJenkins() throws Exception {
    String good = push(KAFKA_YAML);
    String bad = push(ONE_BROKER);
    String[] jenkins = {
      "BRANCH_IS_PRIMARY",
      "true",
      "GIT_PREVIOUS_SUCCESSFUL_COMMIT",
      good,
      "GIT_PREVIOUS_COMMIT",
      bad
    };
    checkInCi(FILE, OUTPUT, jenkins).failed().prints("--source=" + good);

    shell(".", "git revert --no-edit HEAD");
    checkInCi(FILE, OUTPUT, jenkins).passed().omits("Plan for");
  }

  @Test
  void rejectsForcePushThatDropsUpgrade() throws Exception {
    push(KAFKA_YAML.replace("4.3.1", "4.2.1"));
    String upgraded = push(KAFKA_YAML);
    shell(".", "git reset -q --hard HEAD~1");

    checkPushAfter(upgraded).failed().prints("KK9511");
  }

  @Test
  void namesCommandThatFetchesCommitReplacedByForcePush() throws Exception {
    String replaced = push(KAFKA_YAML);
    regenerate(FILE, OUTPUT, ONE_BROKER);
    shell(".", "git add -A; git commit -q --amend -m Other; git clone -q file://$PWD job");
    String[] gitLab = {
      "GITLAB_CI",
      "true",
      "CI_COMMIT_BRANCH",
      "main",
      "CI_DEFAULT_BRANCH",
      "main",
      "CI_COMMIT_BEFORE_SHA",
      replaced
    };
    String[] jenkins = {"BRANCH_IS_PRIMARY", "true", "GIT_PREVIOUS_SUCCESSFUL_COMMIT", replaced};
    String[] mergeRequest = {"CI_MERGE_REQUEST_DIFF_BASE_SHA", replaced};
    String fetch = "git fetch origin " + replaced;

    for (String[] variables : List.of(gitLab, jenkins, mergeRequest)) {
      checkInCi("job/" + FILE, "job/" + OUTPUT, variables).prints(fetch).omits("GIT_DEPTH");
    }
    shell("job", fetch);

    checkInCi("job/" + FILE, "job/" + OUTPUT, gitLab).failed().prints("KK9505");
  }

  @Test
  void skipsComparisonOfClusterThatMayHaveLeftAnUnreadableRepository() throws Exception {
    regenerate("origin/kafka.yaml", "origin/deploy", KAFKA_YAML);
    String base = shell("origin", "init; commit; git rev-parse HEAD");
    shell("fleet", "init; commit; git update-ref refs/remotes/origin/main HEAD");
    shell("origin", "git checkout -q -b move; git rm -rq deploy");
    regenerate("origin/kafka.yaml", "fleet/kafka", ONE_BROKER);
    shell(
        "origin",
        "commit; git checkout -q main; git clone -q --depth 1 -b move file://$PWD ../app");
    MojoExtension.setVariableValueToObject(check, "requireComparison", true);
    String doubt = "may have moved there";

    checkInCi(FILE, "fleet/kafka", "GITHUB_BASE_REF", "main")
        .failed()
        .prints(doubt)
        .prints("fetch-depth: 0");
    checkInCi(FILE, "fleet/kafka", "CI_MERGE_REQUEST_DIFF_BASE_SHA", base)
        .failed()
        .prints(doubt);
    checkAgainst("origin/main", FILE, "fleet/kafka").failed().prints(doubt);
    shell("app", "git fetch -q --unshallow");
    checkAgainst("origin/main", FILE, "fleet/kafka").failed().prints("Fetch it as origin/main");

    shell("app", "git fetch -q origin +refs/heads/main:refs/remotes/origin/main");
    checkInCi(FILE, "fleet/kafka", "GITHUB_BASE_REF", "main").failed().prints("KK9505");

    shell("app", "rm -rf .git");
    checkInCi(FILE, "fleet/kafka", "GITHUB_BASE_REF", "main").failed().prints(doubt);
  }

  @Test
  void plansNewClusterIfBaseIsOnlyInRepositoryOfManifests() throws Exception {
    String base = shell("fleet", "init; commit; git branch deployed; git rev-parse HEAD");
    regenerate(FILE, "fleet/kafka", KAFKA_YAML);
    checkAgainst("deployed", FILE, "fleet/kafka").passed().printsMatch("\\+ cluster +new");

    shell("app", "init; commit; git update-ref refs/remotes/origin/main HEAD");
    checkAgainst("deployed", FILE, "fleet/kafka").passed().printsMatch("\\+ cluster +new");
    checkInCi(FILE, "fleet/kafka", "CI_MERGE_REQUEST_DIFF_BASE_SHA", base)
        .passed()
        .printsMatch("\\+ cluster +new");
  }

  @Test
  void plansNewClusterOnFirstPush() throws Exception {
    push(KAFKA_YAML);

    checkPushAfter("0".repeat(40))
        .passed()
        .prints("compared with an empty branch")
        .printsMatch("\\+ cluster +new");
  }

  @Test
  void comparesInRepositoryOfManifests() throws Exception {
    regenerate(FILE, "config/kafka", KAFKA_YAML);
    String app = shell("app", "init; commit; git rev-parse HEAD");
    shell("config", "init; commit");
    regenerate(FILE, "config/kafka", ONE_BROKER);
    String[] gitLab = {"GITLAB_CI", "true", "CI_MERGE_REQUEST_DIFF_BASE_SHA", app};
    checkInCi(FILE, "config/kafka", gitLab).passed().prints("kafka-k3s.base").omits("GIT_DEPTH");

    shell("config", "git update-ref refs/remotes/origin/main HEAD");
    String restore = "git -C ../config/kafka restore --source=origin/main .";
    checkInCi(FILE, "config/kafka", gitLab).failed().prints("KK9505").prints(restore);
    shell("app", restore);
    runGoal(generate, FILE, "config/kafka").failed().prints("KK9505");
  }

  @Test
  void documentedJobsFailWithoutComparison() throws Exception {
    List<String> commands =
        Files.readAllLines(CaseFiles.repositoryRoot().resolve("docs/ci.md")).stream()
            .filter(line -> line.contains("mvn -B kafka-k3s:check"))
            .toList();
    assertEquals(
        2,
        commands.stream()
            .filter(line -> line.contains(" -Dkafka-k3s.requireComparison"))
            .count());
    push(KAFKA_YAML);
    checkInCi(FILE, OUTPUT, "GITHUB_BASE_REF", "main")
        .passed()
        .prints("is not compared with origin/main");
    assertTrue(Files.readString(directory.resolve("app/target/kafka-k3s/plan.md"))
        .contains("is not compared with"));

    MojoExtension.setVariableValueToObject(check, "requireComparison", true);
    checkInCi(FILE, OUTPUT, "GITHUB_BASE_REF", "main").failed().prints("fetch-depth: 0");
    checkInCi(FILE, OUTPUT).failed().prints("does not identify that commit");
  }
}
