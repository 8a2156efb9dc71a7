package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.operations.kubectl.Background;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.Kubectl;
import io.github.kafkak3s.operations.status.collect.ClusterCollector;
import io.github.kafkak3s.operations.status.collect.ClusterUnreachableException;
import io.github.kafkak3s.operations.status.collect.DriftCollector;
import io.github.kafkak3s.operations.status.diagnosis.Diagnosis;
import io.github.kafkak3s.operations.status.diagnosis.WriteAvailability;
import io.github.kafkak3s.operations.status.diagnosis.backups.BackupStatus;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.ManifestDrift;
import io.github.kafkak3s.operations.status.model.PendingMoves;
import io.github.kafkak3s.operations.status.model.Provisioning;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import io.github.kafkak3s.operations.status.report.AdoptionEntries;
import io.github.kafkak3s.operations.status.report.ConsoleReport;
import io.github.kafkak3s.operations.status.report.JsonReport;
import io.github.kafkak3s.operations.status.report.VolumeEntries;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The health of a cluster.
 *
 * @param problems the problems, causes first
 * @param summary the message for a healthy cluster
 */
public record Status(
    List<Problem> problems,
    String summary,
    JsonReport json,
    AdoptionEntries adoption,
    VolumeEntries volumes) {
  /**
   * The maximum time to wait for Kafka's response before printing the first line, which reports
   * whether clients can write.
   */
  private static final Duration FIRST_LINE_DELAY = Duration.ofSeconds(4);

  /**
   * Queries and diagnoses the cluster.
   *
   * @param lines receives the state of writes, pods, quorum, partitions and drift as soon as each
   *     is known
   * @throws ClusterUnreachableException if the cluster does not respond
   */
  public static Status queryAndDiagnose(
      CommittedManifests committed, ClusterQueries queries, Consumer<String> lines)
      throws ClusterUnreachableException {
    Instant firstLine = Instant.now().plus(FIRST_LINE_DELAY);
    StatusContext context = ClusterCollector.queryCluster(committed, queries, answers -> {
      if (!Background.completesWithin(FIRST_LINE_DELAY, answers)) {
        lines.accept("Waiting up to " + Kubectl.TIMEOUT.toSeconds()
            + " s for the API server to report on " + committed.name());
      }
    });
    // Compute the drift while the Kafka query is still running.
    ManifestDrift differences = DriftCollector.compare(context, queries);
    boolean isEarly = Background.completesWithin(
        Duration.between(Instant.now(), firstLine),
        CompletableFuture.allOf(context.details().kafka(), context.details().brokenLinks()));
    ConsoleReport console = new ConsoleReport(context);
    lines.accept(console.headline(
        queries.describeSource(),
        isEarly ? Optional.of(WriteAvailability.of(context)) : Optional.empty()));
    console.podTable().forEach(lines);
    if (!isEarly) {
      lines.accept("  " + WriteAvailability.of(context).text());
    }
    PendingMoves moves = new PendingMoves(committed, context.kafka());
    Provisioning provisioning = Provisioning.of(context, moves.declaredState(), differences);
    console.clusterLines(moves, differences, provisioning).forEach(lines);
    BackupStatus backups = new BackupStatus(context);
    backups.summaryLines().forEach(lines);
    console.usageTable().forEach(lines);
    console.serviceTable().forEach(lines);
    console.verificationLine().ifPresent(lines);
    console.agentLine().ifPresent(lines);
    List<Problem> problems =
        new Diagnosis(context, differences, moves, provisioning, backups).findProblems();
    console.uncheckedLine(provisioning).ifPresent(lines);
    return new Status(
        problems,
        console.summary(differences, provisioning),
        new JsonReport(context, differences, provisioning),
        new AdoptionEntries(provisioning),
        new VolumeEntries(context));
  }

  /**
   * Returns whether there are no problems other than notices, such as the names of undeclared
   * topics.
   */
  public boolean isHealthy() {
    return problems.stream().allMatch(each -> each.hasTrait(Trait.NOTICE));
  }

  /** Returns a copy with further problems, which come last. */
  public Status withProblems(List<Problem> more) {
    return new Status(
        Stream.concat(problems.stream(), more.stream()).toList(), summary, json, adoption, volumes);
  }
}
