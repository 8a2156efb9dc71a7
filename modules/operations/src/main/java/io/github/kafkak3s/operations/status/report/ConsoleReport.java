package io.github.kafkak3s.operations.status.report;

import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.status.diagnosis.WriteAvailability;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.ManifestDrift;
import io.github.kafkak3s.operations.status.model.NodeUsage;
import io.github.kafkak3s.operations.status.model.PendingMoves;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.Provisioning;
import io.github.kafkak3s.operations.status.model.ServiceTimes;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.model.Unchecked;
import io.github.kafkak3s.operations.status.text.Lines;
import io.github.kafkak3s.operations.status.text.NameLists;
import io.github.kafkak3s.operations.status.text.Sizes;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats the overview that precedes the problems on the console. */
public record ConsoleReport(StatusContext context) {
  /**
   * Returns the first line.
   *
   * @param source the queried cluster, such as {@code context k3s}; empty for saved output
   * @param writes whether clients can write; empty if Kafka has not responded yet
   */
  public String headline(String source, Optional<WriteAvailability> writes) {
    int ready = context.kafkaPods(PodState::isReady).size();
    // More pods can be ready than the manifests declare if the API server rejected a scale-down.
    int total = Math.max(ready, context.expectedPodCount());
    return "Cluster " + context.committed().name() + (source.isEmpty() ? "" : " in " + source)
        + ": " + writes.map(each -> each.text() + ". ").orElse("") + ready + " of " + total
        + " pods are ready";
  }

  /** Returns the line about the subjects that could not be read. Call it after the diagnosis. */
  public Optional<String> uncheckedLine(Provisioning provisioning) {
    return describeUnchecked(provisioning).map(subjects -> "  not checked: " + subjects);
  }

  /** Returns the line about the subjects that only the agent measures, if some pods lack it. */
  public Optional<String> agentLine() {
    List<String> pods = PodState.names(context.podsWithoutAgent());
    if (pods.isEmpty()) {
      return Optional.empty();
    }
    String where =
        pods.size() == context.kafkaPods().size() ? "" : " in " + NameLists.joinNames(pods);
    return Optional.of(
        "  agent: off" + where
            + ", so these are not checked: heap, connections, clocks, slow or hung disks, log files, and the loss of large packets");
  }

  /** Returns the last line for a cluster without problems. */
  public String summary(ManifestDrift drift, Provisioning provisioning) {
    String name = context.committed().name();
    if (context.isStopped()) {
      return name + " is stopped on purpose, as the committed manifests specify";
    }
    String match = describeUnchecked(provisioning)
        .map(subjects ->
            "and the Kubernetes objects match the committed manifests. Not checked: " + subjects)
        .orElse("and the cluster matches the committed manifests");
    if (!drift.unknownKinds().isEmpty()) {
      match += ". These kinds could not be compared: "
          + NameLists.joinNames(List.copyOf(drift.unknownKinds()));
    }
    boolean isComplete = context.kafka().leader().isPresent()
        && provisioning.unchecked().isEmpty()
        && drift.unknownKinds().isEmpty();
    return (isComplete ? name + " is healthy" : "No problem was found") + ". All pods are ready, "
        + (context.kafka().partitions().isEmpty() ? "" : "all partitions are in sync, ") + match;
  }

  public List<String> podTable() {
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
    return Lines.formatTable(rows);
  }

  /** Returns the table of the resources that each pod uses, without the unknown resources. */
  public List<String> usageTable() {
    if (context.kafkaPods().stream().allMatch(pod -> context.usage(pod.name()).isUnknown())) {
      return List.of();
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("pod", "heap after GC", "connections", "producer ids", "disk used"));
    for (PodState pod : context.kafkaPods()) {
      NodeUsage usage = context.usage(pod.name());
      rows.add(List.of(
          pod.name(),
          usage.heap().map(NodeUsage.Space::describe).orElse("–"),
          usage.connections().map(String::valueOf).orElse("–"),
          usage.producerIds().map(String::valueOf).orElse("–"),
          usage.disk().map(NodeUsage.Space::describe).orElse("–")));
    }
    return Lines.formatTable(withoutEmptyColumns(rows));
  }

  private static List<List<String>> withoutEmptyColumns(List<List<String>> rows) {
    List<Integer> columns = IntStream.range(0, rows.get(0).size())
        .filter(column -> rows.stream().skip(1).anyMatch(row -> !row.get(column).equals("–")))
        .boxed()
        .toList();
    return rows.stream().map(row -> columns.stream().map(row::get).toList()).toList();
  }

  /** Returns the table of each broker's last minute; empty if no broker measures its service. */
  public List<String> serviceTable() {
    List<List<String>> rows = new ArrayList<>();
    for (PodState pod : context.kafkaPods(PodState::isServing)) {
      ServiceTimes.of(context.findings(pod))
          .ifPresent(times -> rows.add(List.of(
              pod.name(),
              Sizes.format(times.bytesIn()) + "/s",
              Sizes.format(times.bytesOut()) + "/s",
              formatMillis(times.produceTime()),
              formatMillis(times.syncTime()))));
    }
    if (rows.isEmpty()) {
      return List.of();
    }
    rows.add(0, List.of("broker", "bytes in", "bytes out", "produce time", "sync time"));
    return Lines.formatTable(rows);
  }

  private static String formatMillis(Optional<Duration> time) {
    return time.map(each -> each.toMillis() == 0 ? "under 1 ms" : each.toMillis() + " ms")
        .orElse("–");
  }

  /** Returns when each pod's disks were last verified; empty if no pod verifies them. */
  public Optional<String> verificationLine() {
    List<String> pods = context.kafkaPods(pod -> context.findings(pod).verifiesDisks()).stream()
        .map(pod -> pod.name() + " "
            + context
                .findings(pod)
                .lastVerification()
                .map(time -> "at " + Timestamps.format(time))
                .orElse("not yet"))
        .toList();
    return pods.isEmpty()
        ? Optional.empty()
        : Optional.of("  disks last verified: " + String.join(", ", pods));
  }

  public List<String> clusterLines(
      PendingMoves moves, ManifestDrift differences, Provisioning provisioning) {
    KafkaState kafka = context.kafka();
    List<String> lines = new ArrayList<>();
    if (kafka.leader().isPresent()) {
      lines.add(
          "  quorum: leader " + context.committed().podNameOf(kafka.leader().getAsInt()) + ", "
              + kafka.quorum().voters() + (kafka.quorum().voters() == 1 ? " voter" : " voters"));
    }
    if (!kafka.query().notQueried().isEmpty()) {
      lines.add("  quorum: unknown, because the query failed: " + kafka.query().notQueried());
    }
    int all = kafka.partitions().size();
    int outOfSync = kafka.underReplicatedPartitions().size();
    if (all > 0) {
      lines.add("  partitions: " + all + ", " + describeSync(all, outOfSync));
    }
    if (moves.isPending()) {
      lines.add("  move: " + moves.describeProgress());
    }
    lines.addAll(Lines.formatTable(new BrokerTable(context.committed(), kafka, moves).rows()));
    if (context.kafkaPods().size() > 1) {
      context
          .dns()
          .riskNotice(context.nodes(), context.committed().replicationNeedsDns())
          .ifPresent(notice -> lines.add("  CoreDNS: " + notice));
    }
    int changes = differences.all().size();
    lines.add("  manifests: "
        + describeDifferences(changes)
        + context.committed().directory()
        + (differences.unknownKinds().isEmpty()
            ? ""
            : ". These kinds could not be compared: "
                + NameLists.joinNames(List.copyOf(differences.unknownKinds()))));
    provisioning
        .currentReport()
        .ifPresent(report ->
            lines.add("  topic provisioner: last pass at " + Timestamps.format(report.time())));

    context.errors().forEach(words -> lines.add("  a kubectl query failed: " + words));
    return lines;
  }

  private static String formatRoles(Optional<KafkaNode> node) {
    return node.filter(each -> !each.roles().isEmpty())
        .map(each -> Stream.of(Role.values())
            .filter(each.roles()::contains)
            .map(Role::configValue)
            .collect(Collectors.joining(", ")))
        .orElse("–");
  }

  private static String describeSync(int partitions, int outOfSync) {
    if (outOfSync == 0) {
      return "all in sync";
    }
    return (outOfSync == partitions ? "all" : outOfSync) + " under-replicated";
  }

  private static String describeDifferences(int count) {
    if (count == 0) {
      return "the cluster matches ";
    }
    return count + (count == 1 ? " difference" : " differences") + " between the cluster and ";
  }

  private static Optional<String> describeUnchecked(Provisioning provisioning) {
    List<String> subjects =
        provisioning.unchecked().stream().map(Unchecked::description).toList();
    return subjects.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", subjects));
  }
}
