package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.RandomYamlFormatter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.apache.maven.api.plugin.testing.Basedir;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code check} on random mixes of changes to the repository. {@code -Dkafka-k3s.seed} and
 * {@code -Dkafka-k3s.layouts} select other and more cases.
 */
@Requires(Requirement.POSIX)
@MojoTest
@Basedir("src/test/resources/goals")
class RepositoryLayoutsTest extends ScriptedGitCases {
  private static final String DEPLOYED = KAFKA_YAML + "  topics: {loans: {partitions: 3}}\n";
  private static final String HARMLESS =
      DEPLOYED.replace("{partitions: 3}", "{partitions: 3, config: {retention.ms: 1d}}, fees: {}");
  private static final Map<String, String> BREAKING_BY_RULE = new TreeMap<>(Map.of(
      "KK9502", DEPLOYED.replace("OpDouT4c", "XpDouT4c"),
      "KK9505", DEPLOYED.replace("replicas: 3", "replicas: 1"),
      "KK9507", DEPLOYED.replace("partitions: 3", "partitions: 2"),
      "KK9511", DEPLOYED.replace("4.3.1", "4.1.1")));

  private enum Twist {
    MOVED_MODULE,
    MOVED_OUTPUT,
    RENAMED_FILE,
    REFORMATTED_BASE,
    REFORMATTED_CHANGE,
    HEADER_IN_BASE,
    HEADER_IN_CHANGE,
    HOOK_IN_WORKTREE,
    SUBMODULE,
    SHALLOW_CLONE
  }

  @Test
  void layoutChangesNeitherVerdictNorPlan() throws Exception {
    long seed = Long.getLong("kafka-k3s.seed", 1);
    Random random = new Random(seed);
    Set<Twist> none = EnumSet.noneOf(Twist.class);
    List<String> plainPlan = changesIn(
        checkPullRequest("plain", none, HARMLESS, random).passed().prints("Deletes records"));
    for (int i = 0; i < Integer.getInteger("kafka-k3s.layouts", 12); i++) {
      Set<Twist> twists = EnumSet.allOf(Twist.class);
      twists.removeIf(twist -> random.nextInt(twist == Twist.SHALLOW_CLONE ? 6 : 2) > 0);
      boolean isBreaking = i % 2 == 0;
      String rule =
          List.copyOf(BREAKING_BY_RULE.keySet()).get(random.nextInt(BREAKING_BY_RULE.size()));

      Outcome outcome = checkPullRequest(
          "case" + i, twists, isBreaking ? BREAKING_BY_RULE.get(rule) : HARMLESS, random);

      String context = "seed %s, case %s, %s:\n%s".formatted(seed, i, twists, outcome.output());
      if (twists.contains(Twist.SHALLOW_CLONE)
          && outcome.output().contains(" is not compared with ")) {
        assertEquals(List.of(), changesIn(outcome), context);
      } else if (isBreaking) {
        assertTrue(!outcome.hasPassed() && outcome.output().contains("error " + rule), context);
      } else {
        assertTrue(outcome.hasPassed(), context);
        assertEquals(plainPlan, changesIn(outcome), context);
      }
    }
  }

  /** Deploys a cluster on main, changes it on a branch, and checks a clone of that branch. */
  private Outcome checkPullRequest(String name, Set<Twist> twists, String changed, Random random)
      throws Exception {
    String origin = name + "/origin/";
    regenerate(origin + "app/kafka.yaml", origin + "app/k8s/deploy", DEPLOYED);
    restyle(
        origin + "app/k8s",
        twists.contains(Twist.REFORMATTED_BASE),
        twists.contains(Twist.HEADER_IN_BASE),
        random);
    shell(origin, "init");
    if (twists.contains(Twist.SUBMODULE)) {
      shell(origin + "app/k8s", "init; git init -q --bare -b main ../../../config.git");
    }
    commitAll(name, "app", twists);

    String module = twists.contains(Twist.MOVED_MODULE) ? "platform/kafka" : "app";
    String file = module + (twists.contains(Twist.RENAMED_FILE) ? "/cluster.yaml" : "/kafka.yaml");
    String output =
        module + (twists.contains(Twist.MOVED_OUTPUT) ? "/k8s/manifests" : "/k8s/deploy");
    shell(origin, """
        move() { [ $1 = $2 ] || mv $1 $2; }
        git checkout -q -b topic; mkdir platform
        move app %1$s; move %1$s/kafka.yaml %2$s; move %1$s/k8s/deploy %3$s
        """.formatted(module, file, output));
    if (changed.equals(HARMLESS)) {
      write(origin + file, changed);
      runGoal(generate, origin + file, origin + output).passed();
    } else {
      regenerate(origin + file, origin + output, changed);
    }
    restyle(
        origin + output,
        twists.contains(Twist.REFORMATTED_CHANGE),
        twists.contains(Twist.HEADER_IN_CHANGE),
        random);
    commitAll(name, module, twists);

    String depth = twists.contains(Twist.SHALLOW_CLONE) ? "--depth=1" : "";
    shell(name, "git clone -q --no-single-branch %s file://$PWD/origin clone".formatted(depth));
    String work = name + "/clone/";
    List<String> variables = new ArrayList<>(List.of("GITHUB_BASE_REF", "main"));
    if (twists.contains(Twist.HOOK_IN_WORKTREE)) {
      shell(work, "git worktree add -q --detach ../worktree");
      work = name + "/worktree/";
      String gitDirectory = shell(work, "git rev-parse --absolute-git-dir");
      variables.addAll(List.of("GIT_DIR", gitDirectory, "GIT_INDEX_FILE", gitDirectory + "/index"));
    }
    shell(work, "git submodule -q update --init " + depth);
    return checkInCi(work + file, work + output, variables.toArray(String[]::new));
  }

  private void restyle(String path, boolean reformats, boolean addsHeader, Random random)
      throws IOException {
    if (reformats) {
      editManifests(path, new RandomYamlFormatter(random)::format);
    }
    if (addsHeader) {
      editManifests(path, text -> LICENCE + text.replace("\uFEFF", ""));
    }
  }

  /** Commits the submodule first, and pushes it to its own main branch, as a clone needs it. */
  private void commitAll(String name, String module, Set<Twist> twists) throws Exception {
    if (twists.contains(Twist.SUBMODULE)) {
      String url = "file://" + directory.resolve(name).resolve("config.git");
      shell(name + "/origin/" + module + "/k8s", "commit; git push -q " + url + " main");
      write(
          name + "/origin/.gitmodules",
          "[submodule \"config\"]\npath = %s/k8s\nurl = %s\n".formatted(module, url));
    }
    shell(name + "/origin", "commit");
  }

  /** Returns the lines of the plan, except for the move itself. */
  private static List<String> changesIn(Outcome outcome) {
    return outcome
        .output()
        .lines()
        .filter(line -> line.matches("  [-+~] .*") && !line.matches("  ~ cluster +directory .*"))
        .toList();
  }
}
