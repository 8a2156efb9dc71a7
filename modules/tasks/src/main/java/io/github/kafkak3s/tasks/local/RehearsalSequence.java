package io.github.kafkak3s.tasks.local;

import io.github.kafkak3s.brokers.local.KafkaJars;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.RunDirectory;
import io.github.kafkak3s.brokers.rehearse.Rehearsal;
import io.github.kafkak3s.brokers.rehearse.Rehearsal.Verdict;
import io.github.kafkak3s.brokers.rehearse.RehearsalRun;
import io.github.kafkak3s.brokers.rehearse.RehearsalSettings;
import io.github.kafkak3s.brokers.report.RehearsalConsoleReport;
import io.github.kafkak3s.brokers.report.RehearsalHtmlReport;
import io.github.kafkak3s.brokers.report.RehearsalJson;
import io.github.kafkak3s.brokers.report.RehearsalMessages;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.Console;
import io.github.kafkak3s.tasks.KafkaJarsProvider;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.TextFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rehearses the clusters of one project sequentially. */
record RehearsalSequence(
    BuildModule module, KafkaJarsProvider jars, Optional<String> heap, RehearsalSettings settings) {
  /**
   * Rehearses each cluster, and fails if any rehearsal fails.
   *
   * @param directory the directory for reports and logs; with several clusters, each gets a
   *     subdirectory
   */
  void rehearseAll(List<RunnableCluster> clusters, Path directory)
      throws TaskExecutionException, TaskFailureException {
    List<String> failures = new ArrayList<>();
    // Resolve all Kafka releases first, so that a missing release fails the build before any
    // rehearsal starts.
    List<KafkaJars> kafkas = new ArrayList<>();
    for (RunnableCluster each : clusters) {
      kafkas.add(jars.resolve(each.release(module.log()), module.log()));
    }
    if (clusters.size() == 1) {
      rehearse(clusters.get(0), kafkas.get(0), directory).ifPresent(failures::add);
    } else if (clusters.size() > 1) {
      List<String> names = uniqueDirectoryNames(clusters);
      try (RunDirectory all = RunDirectory.acquire(directory)) {
        for (int i = 0; i < names.size(); i++) {
          Path own = all.path().resolve(names.get(i));
          rehearse(clusters.get(i), kafkas.get(i), own).ifPresent(failures::add);
        }
      } catch (LocalException e) {
        throw new TaskFailureException("The rehearsal cannot start: " + e.getMessage(), e);
      }
      int passed = clusters.size() - failures.size();
      module.log().info("Rehearsed " + clusters.size() + " clusters, " + passed + " passed");
    }
    if (!failures.isEmpty()) {
      throw new TaskFailureException(String.join("\n", failures));
    }
  }

  /**
   * Returns a unique directory name for each cluster, such as {@code kafka-orders}. Clusters that
   * share a name, as environments do, are prefixed with their manifest directory.
   */
  static List<String> uniqueDirectoryNames(List<RunnableCluster> clusters) {
    List<String> names = new ArrayList<>();
    for (RunnableCluster each : clusters) {
      boolean isAlone = clusters.stream()
              .filter(other -> sanitizedName(other).equals(sanitizedName(each)))
              .count()
          == 1;
      String name = isAlone
          ? sanitizedName(each)
          : each.directory().replace('/', '-') + "-" + sanitizedName(each);
      String free = name;
      for (int i = 2; names.contains(free); i++) {
        free = name + "-" + i;
      }
      names.add(free);
    }
    return names;
  }

  private static String displayName(RunnableCluster target) {
    return target.name() + " of " + target.directory();
  }

  private static String sanitizedName(RunnableCluster cluster) {
    return cluster.name().replaceAll("[^A-Za-z0-9.-]", "-");
  }

  private Optional<String> rehearse(RunnableCluster target, KafkaJars kafka, Path directory)
      throws TaskExecutionException {
    LocalSettings brokers = new LocalSettings(directory, Addressing.OWN_ADDRESSES, heap, false);
    String version = kafka.release().version();
    module.log().info("Rehearsing " + displayName(target) + " on Kafka " + version);
    Rehearsal rehearsal;
    try (LocalCluster local =
        LocalCluster.prepare(target.bundle(), target.cluster(), kafka, brokers)) {
      rehearsal = RehearsalRun.run(
          target.bundle(), target.cluster(), local, settings, (line, isMilestone) -> {
            // In batch mode, print only milestones, to keep CI logs short.
            if (isMilestone || module.isInteractive()) {
              module.log().info(line);
            }
          });
    } catch (LocalException e) {
      return Optional.of(displayName(target) + " cannot be rehearsed: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TaskExecutionException("The rehearsal of " + target.name() + " was interrupted", e);
    }
    Path report = writeReports(rehearsal, directory);
    return rehearsal.verdict() == Verdict.HOLDS
        ? Optional.empty()
        : Optional.of(failureMessage(target, rehearsal, report));
  }

  /** Writes the reports, prints the result table, and returns the path of the report page. */
  private Path writeReports(Rehearsal rehearsal, Path directory) throws TaskExecutionException {
    Path page = directory.resolve(RehearsalHtmlReport.FILE_NAME);
    TextFiles.write(page, RehearsalHtmlReport.write(rehearsal), "");
    TextFiles.write(directory.resolve(RehearsalJson.FILE_NAME), RehearsalJson.write(rehearsal), "");
    for (RehearsalConsoleReport.Line line :
        RehearsalConsoleReport.renderLines(rehearsal, module.paths().displayPath(page))) {
      Console.logAtSeverity(
          module.log(), line.isError() ? Severity.ERROR : Severity.INFO, line.text());
    }
    return page;
  }

  private String failureMessage(RunnableCluster target, Rehearsal rehearsal, Path report) {
    StringBuilder text = new StringBuilder(displayName(target))
        .append(": ")
        .append(RehearsalMessages.buildFailureHeading(rehearsal.verdict()));
    RehearsalMessages.failureMessages(rehearsal)
        .forEach(reason -> text.append("\n  ").append(reason));
    return text.append("\nReport: ").append(module.paths().displayPath(report)).toString();
  }
}
