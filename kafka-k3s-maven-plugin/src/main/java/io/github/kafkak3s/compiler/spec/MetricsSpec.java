package io.github.kafkak3s.compiler.spec;

import java.util.List;
import java.util.Optional;

/** The {@code metrics} section, which configures the cluster's Prometheus metrics. */
public final class MetricsSpec extends Fields<MetricsSpec> {
  private static final String NONE = "none";
  private static final String IMAGE = "docker.io/otel/opentelemetry-collector-contrib:0.146.0";
  private static final String SEGMENT = "[a-z0-9][-._a-z0-9]*";
  private static final String DIGEST = "@sha256:[0-9a-f]{64}";

  /** Matches an image reference with a tag or a digest. */
  static final String IMAGE_PATTERN =
      "%s(?::[0-9]+)?(?:/%s)*(?::[A-Za-z0-9_][-A-Za-z0-9_.]{0,127}(?:%s)?|%s)"
          .formatted(SEGMENT, SEGMENT, DIGEST, DIGEST);

  static final RecordType<MetricsSpec> SHAPE =
      new RecordType<>("metrics for Prometheus", MetricsSpec::new);

  public static final Field<MetricsSpec, String> EXPORTER = SHAPE.optional(
      "exporter",
      Types.text("an image with a tag or digest, or none", NONE + "|" + IMAGE_PATTERN),
      IMAGE,
      IMAGE,
      "The exporter image: an OpenTelemetry Collector with the `kafkametrics` receiver,"
          + " which reports partitions, replicas and consumer lag. Set to `none` to scrape only a"
          + " JMX exporter agent.");
  public static final Field<MetricsSpec, Integer> JMX_PORT = SHAPE.optional(
      "jmxPort",
      Types.integer(1, 65535),
      "no port",
      "The port of a JMX exporter agent loaded through `jvmOptions`, usually 9404. The port"
          + " is exposed and scraped.");
  public static final Field<MetricsSpec, List<Located<NetworkPolicySpec.Client>>> CLIENTS =
      SHAPE.optional(
          "clients",
          Types.listOf(NetworkPolicySpec.Client.SHAPE),
          "every namespace",
          "The namespaces that may scrape the metrics, such as `[{namespace: monitoring}]`.");
  public static final Field<MetricsSpec, Boolean> POD_MONITOR = SHAPE.optional(
      "podMonitor",
      Types.bool(),
      false,
      "false (the pods get `prometheus.io` annotations instead)",
      "Whether to generate a PodMonitor. It requires the Prometheus Operator, which K3s"
          + " does not include; without the operator the whole sync fails.");
  public static final Field<MetricsSpec, Boolean> ALERTS = SHAPE.optional(
      "alerts",
      Types.bool(),
      false,
      "false",
      "Whether to generate a PrometheusRule with alerts. It requires the Prometheus"
          + " Operator.");
  public static final Field<MetricsSpec, Boolean> DASHBOARD = SHAPE.optional(
      "dashboard",
      Types.bool(),
      false,
      "false",
      "Whether to generate a Grafana dashboard, as a ConfigMap for Grafana's dashboard"
          + " sidecar.");

  private MetricsSpec(Values values) {
    super(values);
  }

  /** Returns the exporter image, or empty if the exporter is disabled. */
  public Optional<String> exporter() {
    return Optional.of(value(EXPORTER)).filter(image -> !image.equals(NONE));
  }
}
