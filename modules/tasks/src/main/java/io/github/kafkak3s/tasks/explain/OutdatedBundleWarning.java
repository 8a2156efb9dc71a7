package io.github.kafkak3s.tasks.explain;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.upgrade.KnownBugs;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.KafkaYaml;
import io.github.kafkak3s.tasks.Project;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Warns the reader of a runbook if the project's own bundle lacks safeguards that the runbook
 * relies on. The manual itself describes only the current defaults.
 */
final class OutdatedBundleWarning {
  private static final Map<String, Set<Feature>> SAFEGUARDS_BY_PAGE = Map.of(
      "clocks",
      Set.of(
          Feature.CLOCK_AHEAD_GUARD,
          Feature.CLOCK_STEP_RESTART,
          Feature.CLOCK_SAFE_BACKUPS,
          Feature.LIVE_READINESS_SCRIPT),
      "damaged-disks",
      Set.of(Feature.SCRUBBING, Feature.LOG_COMPARISON, Feature.DISK_LINEAGE, Feature.AGENT_HEALTH),
      "full-disks",
      Set.of(
          Feature.FREE_SPACE_CHECK,
          Feature.FREE_INODES_CHECK,
          Feature.SPACE_GUARD,
          Feature.SPACE_GUARD_COUNTS_REPLICAS,
          Feature.BOUNDED_COMPACTION,
          Feature.BACKUP_YIELDS_TO_WRITES),
      "k3s-server-down",
      Set.of(
          Feature.PEER_ADDRESSES,
          Feature.STALE_DNS_ANSWERS,
          Feature.LASTING_DNS_ANSWERS,
          Feature.LIVE_READINESS_SCRIPT),
      "power-cut",
      Set.of(
          Feature.NEW_DISK_GUARD,
          Feature.GUARDED_EMPTY_DISKS,
          Feature.ELECTION_EVIDENCE,
          Feature.POSTPONED_DURABILITY,
          Feature.LOG_COMPARISON,
          Feature.LOSS_WITHOUT_SYNCING,
          Feature.LIMITED_HOLDS,
          Feature.TRANSACTION_MARKERS,
          Feature.AGENT_HEALTH,
          Feature.START_PROGRESS),
      "rebuild-k3s",
      Set.of(Feature.NEW_DISK_GUARD, Feature.GUARDED_EMPTY_DISKS, Feature.DISK_LINEAGE),
      "replace-a-disk",
      Set.of(
          Feature.NEW_DISK_GUARD,
          Feature.GUARDED_EMPTY_DISKS,
          Feature.ELECTION_EVIDENCE,
          Feature.SCRUBBING));

  private OutdatedBundleWarning() {}

  /**
   * Returns the paragraphs to print above a page, or "" if no bundle is affected.
   *
   * @param environment the selected environment, or null for all environments
   * @param projects every kafka.yaml of the build; called only for a page that has safeguards
   */
  static String forPage(String page, String environment, Supplier<List<Project>> projects) {
    Set<Feature> safeguards = SAFEGUARDS_BY_PAGE.get(page);
    if (safeguards == null) {
      return "";
    }
    StringBuilder warnings = new StringBuilder();
    for (Project project : projects.get()) {
      if (KafkaYaml.exists(project.file()) && Files.isDirectory(project.outputDirectory())) {
        warnings.append(forProject(project, environment, safeguards));
      }
    }
    return warnings.toString();
  }

  private static String forProject(Project project, String environment, Set<Feature> safeguards) {
    Findings findings = new Findings();
    Optional<Compilation> compilation =
        new CompileStep(project).compileAll(CompileOptions.NONE, findings);
    if (compilation.isEmpty()) {
      return "%s has errors, so %s was not checked for known bugs that affect this page.\n\n"
          .formatted(project.kafkaYamlDisplayPath(), project.outputDisplayPath());
    }
    StringBuilder warnings = new StringBuilder();
    for (Cluster cluster : compilation.get().clusters().values()) {
      List<String> bugs = new KnownBugs(cluster, compilation.get().versionsOf(cluster))
          .fixedBy(safeguards::contains);
      if (!bugs.isEmpty() && (environment == null || environment.equals(cluster.directory()))) {
        warnings.append(describe(project, cluster, bugs));
      }
    }
    return warnings.toString();
  }

  private static String describe(Project project, Cluster cluster, List<String> bugs) {
    StringBuilder text = new StringBuilder(
        "**Warning: %s/%s is outdated, and lacks safeguards that this page relies on.**\n\n"
            .formatted(project.outputDisplayPath(), cluster.directory()));
    for (String bug : bugs) {
      text.append("- ").append(bug.replace("\n", "\n  ")).append('\n');
    }
    text.append(
        "\nFor all known bugs of this bundle, run: mvn kafka-k3s:upgrade -Dkafka-k3s.upgrade.dryRun\n\n");
    return project.module().qualifyCommands(text.toString());
  }
}
