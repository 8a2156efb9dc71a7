package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.kubectl.Background;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.Kubectl;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The health of a cluster.
 *
 * @param problems the problems, causes first; empty for a healthy cluster
 * @param summary the message for a cluster without problems
 */
public record Status(List<Problem> problems, String summary) {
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
    StatusContext context = StatusContext.queryCluster(committed, queries, answers -> {
      if (!Background.completesWithin(FIRST_LINE_DELAY, answers)) {
        lines.accept("Waiting up to " + Kubectl.TIMEOUT.toSeconds()
            + " s for the API server to report on " + committed.name());
      }
    });
    // Compute the drift while the Kafka query is still running.
    ManifestDrift differences = ManifestDrift.of(context);
    boolean isEarly =
        Background.completesWithin(Duration.between(Instant.now(), firstLine), context.tools());
    String source = queries.describeSource();
    long ready = context.kafkaPods(PodState::isReady).size();
    // Use the larger count as the total, because more pods can be ready than the committed
    // manifests declare if the API server rejected a scale-down.
    String replicas =
        ready + " of " + Math.max(ready, expectedPodCount(context)) + " pods are ready";
    lines.accept("Cluster " + committed.name() + (source.isEmpty() ? "" : " in " + source) + ": "
        + (isEarly ? WriteAvailability.of(context).text() + ". " : "") + replicas);
    formatPodTable(context).forEach(lines);
    KafkaState kafka = context.kafka();
    if (!isEarly) {
      lines.accept("  " + WriteAvailability.of(context).text());
    }
    PendingMoves moves = new PendingMoves(committed, kafka);
    formatClusterSummary(context, moves, differences).forEach(lines);
    BackupStatus backups = new BackupStatus(context);
    backups.summaryLines().forEach(lines);
    List<Problem> problems = new Diagnosis(context, differences, moves, backups).findProblems();
    if (!context.logs().timedOutPods().isEmpty()) {
      lines.accept("  the diagnosis may be incomplete, because reading the logs timed out for "
          + NameLists.joinNames(context.logs().timedOutPods()));
    }
    return new Status(
        problems,
        context.isStopped()
            ? committed.name() + " is stopped on purpose, as the committed manifests specify"
            : kafka.leader().isEmpty()
                ? "No problem was found. All pods are ready, and the cluster matches the committed manifests"
                : committed.name() + " is healthy. All pods are ready, "
                    + (kafka.partitions().isEmpty() ? "" : "all partitions are in sync, ")
                    + "and the cluster matches the committed manifests");
  }

  private static List<String> formatPodTable(StatusContext context) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("pod", "node", "role", "ready since", "restarts"));
    for (PodState pod : context.kafkaPods()) {
      rows.add(List.of(
          pod.name(),
          pod.nodeName().isEmpty() ? "–" : pod.nodeName(),
          formatRoles(context.committed().node(pod.name())),
          pod.isReady() ? Timestamps.format(pod.readySince()) : "not ready",
          Integer.toString(pod.restarts())));
    }
    return formatTable(rows);
  }

  private static List<String> formatClusterSummary(
      StatusContext context, PendingMoves moves, ManifestDrift differences) {
    KafkaState kafka = context.kafka();
    List<String> lines = new ArrayList<>();
    if (kafka.leader().isPresent()) {
      lines.add(
          "  quorum: leader " + context.committed().podNameOf(kafka.leader().getAsInt()) + ", "
              + kafka.voters() + (kafka.voters() == 1 ? " voter" : " voters"));
    }
    if (!kafka.notQueried().isEmpty()) {
      lines.add("  quorum: unknown, because the query failed: " + kafka.notQueried());
    }
    int all = kafka.partitions().size();
    int outOfSync = kafka.underReplicatedPartitions().size();
    if (all > 0) {
      lines.add("  partitions: " + all
          + (outOfSync == 0
              ? ", all in sync"
              : ", " + (outOfSync == all ? "all" : outOfSync) + " under-replicated"));
    }
    if (moves.isPending()) {
      lines.add("  move: " + moves.describeProgress());
    }
    lines.addAll(formatTable(new BrokerTable(context.committed(), kafka, moves).rows()));
    if (context.kafkaPods().size() > 1) {
      context.dns().singleReplicaNotice().ifPresent(notice -> lines.add("  CoreDNS: " + notice));
    }
    int changes = differences.all().size();
    lines.add("  manifests: "
        + (changes == 0
            ? "the cluster matches "
            : changes
                + (changes == 1
                    ? " difference between the cluster and "
                    : " differences between the cluster and "))
        + context.committed().directory()
        + (differences.unknownKinds().isEmpty()
            ? ""
            : ". These kinds could not be compared: "
                + NameLists.joinNames(List.copyOf(differences.unknownKinds()))));
    context.errors().forEach(words -> lines.add("  a kubectl query failed: " + words));
    return lines;
  }

  private static int expectedPodCount(StatusContext context) {
    return context.committed().kafkaWorkloads().stream()
        .mapToInt(workload -> context
            .live()
            .find(workload.object())
            .map(live -> context.committed().replicas(workload, live))
            .orElse(workload.replicas()))
        .sum();
  }

  private static String formatRoles(Optional<KafkaNode> node) {
    return node.filter(each -> !each.roles().isEmpty())
        .map(each -> Stream.of(Role.values())
            .filter(each.roles()::contains)
            .map(Role::configValue)
            .collect(Collectors.joining(", ")))
        .orElse("–");
  }

  /**
   * Formats rows as a table with aligned columns. Returns an empty list if there is only a header
   * row.
   */
  static List<String> formatTable(List<List<String>> rows) {
    if (rows.size() < 2) {
      return List.of();
    }
    String format = IntStream.range(0, rows.get(0).size())
        .map(i -> rows.stream()
            .mapToInt(row -> Texts.escapeInvisible(row.get(i)).length())
            .max()
            .orElse(0))
        .mapToObj(width -> "%-" + (width + 2) + "s")
        .collect(Collectors.joining());
    return rows.stream()
        .map(row -> "  "
            + format
                .formatted(row.stream().map(Texts::escapeInvisible).toArray())
                .stripTrailing())
        .toList();
  }
}
