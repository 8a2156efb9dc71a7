package io.github.kafkak3s.operations.status.report;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.Json;
import io.github.kafkak3s.core.yaml.JsonWriter;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.operations.status.diagnosis.WriteAvailability;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.model.Hold;
import io.github.kafkak3s.operations.status.model.KafkaState;
import io.github.kafkak3s.operations.status.model.ManifestDrift;
import io.github.kafkak3s.operations.status.model.NodeUsage;
import io.github.kafkak3s.operations.status.model.Partition;
import io.github.kafkak3s.operations.status.model.PodState;
import io.github.kafkak3s.operations.status.model.ProvisionerReport;
import io.github.kafkak3s.operations.status.model.Provisioning;
import io.github.kafkak3s.operations.status.model.Quorum;
import io.github.kafkak3s.operations.status.model.ServiceTimes;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The report for scripts and CI. Its schema is docs/status-report.schema.json. An unknown value is
 * null.
 */
public record JsonReport(StatusContext context, ManifestDrift drift, Provisioning provisioning) {
  private static final String VERSION = "kafka-k3s/status/v1";

  /** Returns the report for a cluster that could not be queried. */
  public static String ofUnreachableCluster(CommittedManifests committed, Problem problem) {
    return JsonWriter.write(header(committed, "unreachable", List.of(problem)));
  }

  public String write(List<Problem> problems) {
    Map<String, Object> report = header(context.committed(), resultOf(problems), problems);
    WriteAvailability writes = WriteAvailability.of(context);
    report.put("time", context.time().toString());
    report.put("writes", Json.object("outage", writes.isOutage(), "description", writes.text()));
    report.put("pods", context.kafkaPods().stream().map(this::podToJson).toList());
    report.put("quorum", quorumToJson(context.kafka().quorum()));
    report.put("partitions", partitionsToJson(context.kafka()));
    report.put(
        "differences",
        drift.all().stream()
            .map(each ->
                Json.object("kind", each.kind(), "name", each.name(), "field", each.field()))
            .toList());
    report.put(
        "provisioner",
        provisioning.currentReport().map(JsonReport::provisionerToJson).orElse(null));
    report.put(
        "undeclaredTopics",
        context.kafka().topics().isComplete() ? provisioning.undeclaredTopics() : null);
    report.put(
        "undeclaredUsers",
        context.kafka().users().isPresent() ? provisioning.undeclaredPrincipals() : null);
    report.put("notChecked", notChecked());
    return JsonWriter.write(report);
  }

  private static Map<String, Object> header(
      CommittedManifests committed, String result, List<Problem> problems) {
    return Json.object(
        "apiVersion",
        VERSION,
        "cluster",
        committed.name(),
        "manifests",
        committed.directory(),
        "result",
        result,
        "problems",
        problems.stream().map(JsonReport::problemToJson).toList());
  }

  private String resultOf(List<Problem> problems) {
    Optional<Severity> worst = problems.stream()
        .filter(each -> !each.hasTrait(Trait.NOTICE))
        .map(Problem::severity)
        .min(Comparator.naturalOrder());
    if (worst.isPresent()) {
      return worst.get() == Severity.INFO ? "progressing" : worst.get().label();
    }
    if (context.isStopped()) {
      return "stopped";
    }
    return notChecked().isEmpty() ? "healthy" : "incomplete";
  }

  private List<String> notChecked() {
    List<String> subjects = new ArrayList<>(drift.unknownKinds());
    provisioning.unchecked().forEach(subject -> subjects.add(token(subject)));
    return subjects;
  }

  private static Map<String, Object> problemToJson(Problem problem) {
    return Json.object(
        "severity",
        problem.severity().label(),
        "cause",
        problem.cause(),
        "pods",
        problem.pods(),
        "effect",
        problem.effect(),
        "evidence",
        problem.evidence(),
        "help",
        problem.help(),
        "rule",
        problem.rule());
  }

  private Map<String, Object> podToJson(PodState pod) {
    NodeUsage usage = context.usage(pod.name());
    return Json.object(
        "name",
        pod.name(),
        "node",
        pod.nodeName(),
        "ready",
        pod.isReady(),
        "restarts",
        pod.restarts(),
        "agent",
        pod.agent().runs(AgentPart.READINESS),
        "heap",
        usage.heap().map(JsonReport::spaceToJson).orElse(null),
        "connections",
        usage.connections().orElse(null),
        "producerIds",
        usage.producerIds().orElse(null),
        "disk",
        usage.disk().map(JsonReport::spaceToJson).orElse(null),
        "service",
        ServiceTimes.of(usage.findings()).map(JsonReport::serviceToJson).orElse(null),
        "lastVerified",
        usage.findings().lastVerification().map(Instant::toString).orElse(null),
        "holds",
        usage.findings().values().isEmpty()
            ? null
            : usage.findings().holds().stream().map(this::holdToJson).toList());
  }

  private Map<String, Object> holdToJson(Hold hold) {
    return Json.object(
        "reason",
        token(hold.reason()),
        "since",
        context.startOf(hold).map(Instant::toString).orElse(null));
  }

  private static Map<String, Object> serviceToJson(ServiceTimes times) {
    return Json.object(
        "bytesInPerSecond",
        times.bytesIn(),
        "bytesOutPerSecond",
        times.bytesOut(),
        "produceMillis",
        times.produceTime().map(Duration::toMillis).orElse(null),
        "syncMillis",
        times.syncTime().map(Duration::toMillis).orElse(null));
  }

  private static Map<String, Object> spaceToJson(NodeUsage.Space space) {
    return Json.object("usedBytes", space.used(), "totalBytes", space.total());
  }

  private static Map<String, Object> quorumToJson(Quorum quorum) {
    if (!quorum.isKnown()) {
      return null;
    }
    return Json.object(
        "leader",
        quorum.leader().isPresent() ? quorum.leader().getAsInt() : null,
        "voters",
        quorum.voters() > 0 ? quorum.voters() : null);
  }

  private static Map<String, Object> partitionsToJson(KafkaState kafka) {
    if (!kafka.topics().isKnown()) {
      return null;
    }
    return Json.object(
        "total",
        kafka.partitions().size(),
        "underReplicated",
        kafka.underReplicatedPartitions().size(),
        "offline",
        kafka.partitions(each -> !each.hasLeader()).size(),
        "moving",
        kafka.partitions(Partition::isMoving).size());
  }

  private static Map<String, Object> provisionerToJson(ProvisionerReport report) {
    return Json.object(
        "lastPass",
        report.time().toString(),
        "corrections",
        report.corrections().stream().map(JsonReport::correctionToJson).toList(),
        "unapplied",
        report.items().stream()
            .map(item -> Json.object(
                "kind",
                token(item.kind()),
                "name",
                item.name(),
                "state",
                token(item.state()),
                "code",
                item.reason(),
                "message",
                item.message()))
            .toList());
  }

  private static Map<String, Object> correctionToJson(ProvisionerReport.CorrectedItem item) {
    return Json.object(
        "time",
        item.time().toString(),
        "kind",
        token(item.kind()),
        "name",
        item.name(),
        "message",
        item.message());
  }

  private static String token(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
