package io.github.kafkak3s.tasks.init;

import io.github.kafkak3s.compiler.cluster.DefaultRetention;
import io.github.kafkak3s.compiler.spec.KafkaYamlSchema;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlWriter;
import io.github.kafkak3s.manifests.KubernetesNode;
import io.github.kafkak3s.operations.survey.ClusterSurvey;
import io.github.kafkak3s.operations.survey.Placement;
import io.github.kafkak3s.operations.survey.Placement.BrokerSize;
import io.github.kafkak3s.operations.survey.PrometheusSelection;
import io.github.kafkak3s.operations.survey.Taint;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The kafka.yaml of docs/production.md. An unknown value is a placeholder in angle brackets, which
 * {@code generate} rejects.
 *
 * @param name a valid name for the cluster, its namespace and its node pool
 * @param survey the Kubernetes cluster that the file must fit, or empty if it was not read
 */
record ProductionFile(
    String name,
    String clusterId,
    boolean hasAgent,
    Optional<String> backupRepository,
    Optional<ClusterSurvey> survey) {
  static final String STORAGE_SECRET = "backup-storage";
  static final String NODES_PLACEHOLDER = "<node-1>, <node-2>, <node-3>";
  static final String REPOSITORY_PLACEHOLDER = "<repository>";

  /** The minor version of Kubernetes in which ValidatingAdmissionPolicies became stable. */
  private static final int ADMISSION_POLICY_SINCE = 30;

  private static final String METRICS = """
        metrics: # needs the Prometheus Operator
          podMonitor: true
          alerts: true
          clients: [{namespace: %s}]
      """;

  private static final String NO_METRICS =
      "  # metrics: {podMonitor: true, alerts: true} # needs the Prometheus Operator\n";

  private static final String LINT = "  lint: {failOn: warning}\n";

  /** One node pool cannot set a {@code broker.rack} for each zone. */
  private static final String LINT_WITH_ZONES = """
        lint:
          failOn: warning
          rules:
            KK3509: # before you add brokers, give each zone its own node pool
              severity: off
              reason: each of the three brokers has every partition, so racks would change nothing
      """;

  String render() {
    BrokerSize size = placement().map(Placement::size).orElse(BrokerSize.STANDARD);
    DefaultRetention.Limits limits = DefaultRetention.limitsFor(
        size.volume(), new OptionCatalogues().of(KafkaReleases.forNewClusters()));
    Map<String, String> values = new HashMap<>();
    values.put("name", name);
    values.put("labels", labels());
    values.put("version", KafkaReleases.forNewClusters().version());
    values.put("clusterId", clusterId);
    values.put("agent", Boolean.toString(hasAgent));
    values.put("policy", Boolean.toString(hasAdmissionPolicy()));
    values.put("size", size.volume());
    values.put("nodes", placement().map(ProductionFile::hostnames).orElse(NODES_PLACEHOLDER));
    values.put("cpu", size.cpu());
    values.put("memory", size.memory());
    values.put("scheduling", placement().map(ProductionFile::scheduling).orElse(""));
    values.put("retention", quantity(limits.retentionBytes() >> 20));
    values.put("segment", quantity(limits.segmentBytes() >> 20));
    values.put("exampleRetention", quantity(exampleRetentionMib(size)));
    values.put(
        "repository", backupRepository.map(ProductionFile::scalar).orElse(REPOSITORY_PLACEHOLDER));
    values.put("storageSecret", needsStorageSecret() ? "    secret: " + STORAGE_SECRET + "\n" : "");
    values.put(
        "metrics",
        prometheus().map(found -> METRICS.formatted(scalar(found.namespace()))).orElse(NO_METRICS));
    values.put(
        "target",
        survey.map(ProductionFile::target).orElse("    nodes: {servers: 1, agents: 2}\n"));
    values.put("lint", hasSeveralZones() ? LINT_WITH_ZONES : LINT);
    return "# yaml-language-server: $schema=" + KafkaYamlSchema.FILE_NAME + "\n"
        + Template.fill("production-kafka.yaml", values);
  }

  /** Returns false for a repository in a mounted directory, which has no credentials. */
  boolean needsStorageSecret() {
    return backupRepository.map(url -> !url.matches("(nfs|pvc):.*")).orElse(true);
  }

  boolean hasAdmissionPolicy() {
    return survey
        .flatMap(ClusterSurvey::minorVersion)
        .map(minor -> minor >= ADMISSION_POLICY_SINCE)
        .orElse(true);
  }

  Optional<Placement> placement() {
    return survey.map(ClusterSurvey::placement);
  }

  Optional<PrometheusSelection> prometheus() {
    return survey.flatMap(ClusterSurvey::prometheus);
  }

  private boolean hasSeveralZones() {
    List<KubernetesNode> nodes = survey.map(ClusterSurvey::nodes).orElse(List.of());
    return nodes.stream().flatMap(node -> node.zone().stream()).distinct().count() > 1;
  }

  /**
   * Returns a limit with which the six partitions of the example topic fill at most half a volume.
   */
  private static long exampleRetentionMib(BrokerSize size) {
    long mib = Quantity.of(size.volume()).mebibytes() / 12;
    return Long.highestOneBit(mib);
  }

  private String labels() {
    return prometheus()
        .map(PrometheusSelection::labels)
        .filter(labels -> !labels.isEmpty())
        .map(labels -> "  labels: " + flowMap(labels) + " # Prometheus selects these labels\n")
        .orElse("");
  }

  private static String hostnames(Placement placement) {
    return placement.hostnames().stream()
        .map(ProductionFile::scalar)
        .collect(Collectors.joining(", "));
  }

  private static String scheduling(Placement placement) {
    StringBuilder lines = new StringBuilder();
    if (!placement.nodeSelector().isEmpty()) {
      lines.append("      nodeSelector: " + flowMap(placement.nodeSelector()) + "\n");
    }
    if (!placement.tolerations().isEmpty()) {
      lines.append("      tolerations: # Kafka needs a tainted server as its third node\n");
      lines.append(listItems(
              placement.tolerations().stream().map(ProductionFile::toleration).toList())
          .indent(8));
    }
    return lines.toString();
  }

  private static Map<String, Object> toleration(Taint taint) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("key", taint.key());
    fields.put("operator", "Exists");
    fields.put("effect", taint.effect());
    return fields;
  }

  private static String target(ClusterSurvey survey) {
    String version =
        survey.minorVersion().map("kubernetes: \"1.%s\"\n"::formatted).orElse("");
    String nodes =
        listItems(survey.nodes().stream().map(ProductionFile::targetNode).toList());
    return (version + "nodes:\n" + nodes.indent(2)).indent(4);
  }

  private static Map<String, Object> targetNode(KubernetesNode node) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", node.name());
    fields.put("role", node.isServer() ? "server" : "agent");
    node.zone().ifPresent(zone -> fields.put("zone", zone));
    node.architecture()
        .filter(architecture -> !architecture.equals("amd64"))
        .ifPresent(architecture -> fields.put("arch", architecture));
    node.cpu().ifPresent(cpu -> fields.put("cpu", cores(cpu)));
    node.memory().ifPresent(memory -> fields.put("memory", quantity(memory.mebibytes())));
    node.disk().ifPresent(disk -> fields.put("disk", disk.mebibytes() / 1024 + "Gi"));
    if (!node.isSchedulable()) {
      fields.put("schedulable", false);
    }
    return fields;
  }

  /** Returns whole cores as a number, which needs no quotes. */
  private static Object cores(Quantity cpu) {
    String text = cpu.toCanonicalForm();
    return text.matches("[0-9]{1,9}") ? Integer.valueOf(text) : text;
  }

  private static String quantity(long mebibytes) {
    return Quantity.of(mebibytes + "Mi").toCanonicalForm();
  }

  private static String listItems(List<Map<String, Object>> items) {
    return items.stream().map(item -> "- " + flowMap(item) + "\n").collect(Collectors.joining());
  }

  /** Formats names, labels and quantities. None of them can contain a comma or a bracket. */
  private static String flowMap(Map<String, ?> fields) {
    return fields.entrySet().stream()
        .map(field -> scalar(field.getKey()) + ": " + scalar(field.getValue()))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private static String scalar(Object value) {
    return YamlWriter.write(value).strip();
  }
}
