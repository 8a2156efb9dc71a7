package io.github.kafkak3s.compiler.spec;

import java.util.List;
import java.util.Optional;

/** The {@code metrics} section, which configures the cluster's Prometheus metrics. */
public final class MetricsSpec extends SpecSection<MetricsSpec> {
  private static final String NONE = "none";
  private static final String DEFAULT_EXPORTER_IMAGE =
      "docker.io/otel/opentelemetry-collector-contrib:0.146.0";
  private static final String IMAGE_SEGMENT_REGEX = "[a-z0-9][-._a-z0-9]*";
  private static final String IMAGE_DIGEST_REGEX = "@sha256:[0-9a-f]{64}";

  /** Matches an image reference with a tag or a digest. */
  static final String IMAGE_PATTERN =
      "%s(?::[0-9]+)?(?:/%s)*(?::[A-Za-z0-9_][-A-Za-z0-9_.]{0,127}(?:%s)?|%s)"
          .formatted(
              IMAGE_SEGMENT_REGEX, IMAGE_SEGMENT_REGEX, IMAGE_DIGEST_REGEX, IMAGE_DIGEST_REGEX);

  static final SectionType<MetricsSpec> SECTION_TYPE =
      new SectionType<>("metrics for Prometheus", MetricsSpec::new);

  public static final Field<MetricsSpec, String> EXPORTER = SECTION_TYPE.optional(
      "exporter",
      ValueTypes.text("an image with a tag or digest, or \"none\"", NONE + "|" + IMAGE_PATTERN),
      DEFAULT_EXPORTER_IMAGE,
      DEFAULT_EXPORTER_IMAGE,
      "The exporter image: an OpenTelemetry Collector with the `kafkametrics` receiver,"
          + " which reports partitions, replicas and consumer lag. Set to `none` to scrape only a"
          + " JMX exporter agent.");
  public static final Field<MetricsSpec, Integer> JMX_PORT = SECTION_TYPE.optional(
      "jmxPort",
      ValueTypes.integer(1, 65535),
      "no port",
      "The port of a JMX exporter agent loaded through `jvmOptions`, usually 9404. The port"
          + " is exposed and scraped.");
  public static final Field<MetricsSpec, List<Located<NetworkPolicySpec.Client>>> CLIENTS =
      SECTION_TYPE.optional(
          "clients",
          ValueTypes.listOf(NetworkPolicySpec.Client.SECTION_TYPE),
          "every namespace",
          "The namespaces that may scrape the metrics, such as `[{namespace: monitoring}]`.");
  public static final Field<MetricsSpec, Boolean> POD_MONITOR = SECTION_TYPE.optional(
      "podMonitor",
      ValueTypes.bool(),
      false,
      "false (the pods get `prometheus.io` annotations instead)",
      "Whether to generate a PodMonitor. It requires the Prometheus Operator, which K3s"
          + " does not include; without the operator the whole sync fails.");
  public static final Field<MetricsSpec, Boolean> ALERTS = SECTION_TYPE.optional(
      "alerts",
      ValueTypes.bool(),
      false,
      "false",
      "Whether to generate a PrometheusRule with alerts. It requires the Prometheus"
          + " Operator.");
  public static final Field<MetricsSpec, Boolean> DASHBOARD = SECTION_TYPE.optional(
      "dashboard",
      ValueTypes.bool(),
      false,
      "false",
      "Whether to generate a Grafana dashboard, as a ConfigMap for Grafana's dashboard"
          + " sidecar.");

  private MetricsSpec(ParsedEntries values) {
    super(values);
  }

  /** Returns the exporter image, or empty if the exporter is disabled. */
  public Optional<String> exporterImage() {
    return Optional.of(value(EXPORTER)).filter(image -> !image.equals(NONE));
  }
}
