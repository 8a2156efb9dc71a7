package io.github.kafkak3s.tasks.generate;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.UpgradeScope;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.previous.UnusableBundleException;
import io.github.kafkak3s.compiler.previous.VersionReader;
import io.github.kafkak3s.compiler.upgrade.KnownBugs;
import io.github.kafkak3s.compiler.upgrade.LeftoverNotes;
import io.github.kafkak3s.compiler.upgrade.OutdatedParts;
import io.github.kafkak3s.compiler.upgrade.UpgradeNotes;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.Upgrades;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.Console;
import io.github.kafkak3s.tasks.OutputDirectory;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Brings committed bundles up to date with this version of the plugin, and changes nothing else.
 *
 * @param restartKafka whether to also adopt the pod defaults, which restarts Kafka
 * @param dryRun whether to print the plan and the notes without writing manifests
 */
public record UpgradeTask(boolean restartKafka, boolean dryRun, boolean skipLint) {
  public void run(Project project) throws TaskFailureException {
    CompileStep step = new CompileStep(project);
    PlanStep plan = new PlanStep(project);
    try {
      Optional<Compilation> compilation = plan.compile(step, "upgrade");
      if (compilation.isPresent()) {
        upgrade(step, compilation.get(), plan);
        plan.writeFiles();
      }
    } catch (TaskFailureException e) {
      plan.writeFailure(e);
      throw e;
    }
  }

  private void upgrade(CompileStep step, Compilation committed, PlanStep plan)
      throws TaskFailureException {
    Project project = step.project();
    requireNoPendingChange(project, committed);
    UpgradeScope scope = restartKafka ? UpgradeScope.PROGRAMS_AND_PODS : UpgradeScope.PROGRAMS;
    CompileStep upgrading = new ParentCommits(project).compileStep(CompileOptions.upgrading(scope));
    Findings findings = new Findings();
    Optional<Compilation> result = upgrading.compile(upgrading.options(), findings);
    if (findings.hasErrors()) {
      new Console(project.module()).failOnErrors(project.fileName(), findings);
    }
    Compilation upgraded = result.orElseThrow();
    requireCompleteUpgrade(project, committed, upgraded);
    if (restartKafka) {
      try {
        requireOneRollingUpdate(upgrading, upgraded);
      } catch (UnusableBundleException e) {
        findings.add(e.finding());
        new OutputDirectory(project).failOnErrors(findings);
      }
    }
    if (dryRun) {
      Findings transitions = new Findings();
      plan.compareAndPrint(
          DeployedBundles.inOutputDirectory(step), upgraded, Set.of(), transitions);
      new OutputDirectory(project).failOnErrors(transitions);
    } else {
      new GenerateTask(null, null, skipLint, false)
          .updateManifests(upgrading, upgraded, Set.of(), plan);
    }
    printNotes(project, committed, upgraded);
    project.log().info(conclusion(project, plan));
  }

  /** A pending edit could restart Kafka, and reverting the upgrade would revert that edit too. */
  private static void requireNoPendingChange(Project project, Compilation committed)
      throws TaskFailureException {
    if (new OutputDirectory(project)
        .compareWith(committed).driftedFiles().stream()
            .anyMatch(file -> DriftReport.STATES_REPAIRED_BY_GENERATE.contains(file.state()))) {
      throw new TaskFailureException(
          "%s is out of date with %s, so the upgrade would include other changes. Undo your edits, or first commit the result of: %s"
              .formatted(
                  project.outputDisplayPath(),
                  project.kafkaYamlDisplayPath(),
                  project.generateCommandLine()));
    }
  }

  /** Fails if the compiler has kept an older version, which it explains in its notes. */
  private void requireCompleteUpgrade(Project project, Compilation committed, Compilation upgraded)
      throws TaskFailureException {
    for (Cluster cluster : upgraded.clusters().values()) {
      Level level = committed.versionsOf(cluster).level();
      Level target = restartKafka ? Upgrades.newestLevelReachableFrom(level) : level;
      if (!new OutdatedParts(cluster, upgraded.versionsOf(cluster))
              .withoutRestart()
              .isEmpty()
          || upgraded.versionsOf(cluster).level().compareTo(target) < 0) {
        List<String> reasons = new ArrayList<>(upgraded.notes());
        reasons.removeAll(committed.notes());
        throw new TaskFailureException(
            "%s/%s cannot be upgraded, and nothing was written.\n%s\nChange or remove that line, commit the result of %s, and upgrade again"
                .formatted(
                    project.outputDisplayPath(),
                    cluster.directory(),
                    String.join("\n", reasons),
                    project.generateCommandLine()));
      }
    }
  }

  /**
   * Fails if two uncommitted runs would skip a defaults version that the pods must pass through.
   */
  private static void requireOneRollingUpdate(CompileStep step, Compilation upgraded)
      throws TaskFailureException {
    for (Cluster cluster : upgraded.clusters().values()) {
      boolean skipsLevel = step.committed().parents().stream()
          .flatMap(parent -> parent.read(cluster.directory(), VersionReader::levelsIn).stream())
          .map(Upgrades::newestLevelReachableFrom)
          .anyMatch(
              reachable -> reachable.compareTo(upgraded.versionsOf(cluster).level()) < 0);
      if (skipsLevel) {
        throw new TaskFailureException(
            "%s/%s needs two rolling updates. Commit the first, wait until it has rolled out, and then upgrade again"
                .formatted(step.project().outputDisplayPath(), cluster.directory()));
      }
    }
  }

  private void printNotes(Project project, Compilation committed, Compilation upgraded) {
    upgraded.clusters().forEach((directory, cluster) -> {
      Cluster before = committed.clusters().get(directory);
      OutputVersions versions = committed.versionsOf(before);
      if (dryRun) {
        printList(
            project,
            "Known bugs of the programs in %s, until you upgrade".formatted(directory),
            new KnownBugs(before, versions).ofPrograms());
      }
      printList(
          project,
          "Recommended for %s, in a later commit".formatted(directory),
          UpgradeNotes.recommendations(before, versions));
      printList(
          project,
          "To review in %s, because an upgrade does not change it".formatted(directory),
          LeftoverNotes.of(before, versions));
      printList(
          project,
          "Limitations of %s, until you upgrade with -Dkafka-k3s.restartKafka".formatted(directory),
          UpgradeNotes.limitations(cluster, upgraded.versionsOf(cluster)));
    });
  }

  private static void printList(Project project, String heading, List<String> notes) {
    if (notes.isEmpty()) {
      return;
    }
    project.log().info(heading);
    for (String note : notes) {
      String item = "  * " + project.module().qualifyCommands(note).replace("\n", "\n    ");
      item.lines().forEach(project.log()::info);
    }
  }

  private String conclusion(Project project, PlanStep plan) {
    if (!plan.hasChanges()) {
      return "The programs in %s are up to date".formatted(project.outputDisplayPath());
    }
    return dryRun
        ? "This was a dry run, so no manifests were written"
        : "Commit the changes in %s, and let them roll out before you make others"
            .formatted(project.outputDisplayPath());
  }
}
