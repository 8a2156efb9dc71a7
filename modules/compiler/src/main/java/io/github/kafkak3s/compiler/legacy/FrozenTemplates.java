package io.github.kafkak3s.compiler.legacy;

import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.OutputVersions;
import java.util.List;
import java.util.Optional;

/**
 * The table of the released texts of scripts and other templates. A frozen file is never edited.
 * Its name ends in the last defaults version that was released with it.
 */
final class FrozenTemplates {
  /** Marks a template that older bundles lack. */
  private static final String ABSENT = "";

  /** A bundle that predates the feature has the frozen file instead of the current template. */
  private record Row(String template, Feature feature, String frozenFile) {}

  /** The rows of one template are ordered from oldest to newest. */
  private static final List<Row> ROWS = List.of(
      new Row("format-early-exit.sh", Feature.SYNCED_FORMAT, "format-early-exit-10.sh"),
      new Row("format-copy.sh", Feature.SYNCED_FORMAT, "format-copy-10.sh"),
      new Row("free-space-check.sh", Feature.FREE_INODES_CHECK, "free-space-check-16.sh"),
      new Row("live-readiness.sh", Feature.BROKER_DISK_READINESS, "live-readiness-16.sh"),
      new Row("metrics/dashboard.json", Feature.NO_PROVISIONING_JOB, "dashboard-3.json"),
      new Row("metrics/usage-alerts.yaml", Feature.USAGE_METRICS, ABSENT),
      new Row("metrics/watchdog-alerts.yaml", Feature.DISK_WATCHDOG, ABSENT),
      new Row("metrics/peer-alerts.yaml", Feature.PEER_CHECKS, ABSENT),
      new Row("metrics/agent-alerts.yaml", Feature.AGENT_HEALTH, ABSENT),
      new Row("metrics/traffic-alerts.yaml", Feature.TRAFFIC_METRICS, ABSENT),
      new Row("metrics/dead-thread-alert.yaml", Feature.DEAD_THREAD_ALERT, ABSENT),
      new Row(
          "metrics/listener-certificate-alert.yaml",
          Feature.AGGREGATED_CERTIFICATE_ALERT,
          "certificate-alert-7.yaml"),
      new Row(
          "metrics/listener-certificate-alert.yaml",
          Feature.LISTENER_CERTIFICATE_ALERT,
          "certificate-alert-15.yaml"),
      new Row("metrics/node-disk-alerts.yaml", Feature.NODE_DISK_ALERTS, ABSENT),
      new Row(
          "metrics/node-disk-alerts.yaml", Feature.VOLUME_DISK_ALERTS, "node-disk-alerts-16.yaml"),
      new Row("metrics/provisioner-alerts.yaml", Feature.CONTINUOUS_PROVISIONER, ABSENT),
      new Row(
          "metrics/provisioner-alerts.yaml",
          Feature.PROVISIONER_LIVENESS,
          "provisioner-alerts-9.yaml"));

  private FrozenTemplates() {}

  /** Returns the text of a template for a bundle, or empty if the bundle has the current text. */
  static Optional<String> find(String template, OutputVersions versions) {
    return ROWS.stream()
        .filter(row -> row.template().equals(template) && versions.predates(row.feature()))
        // Unmodified Kafka never had the older certificate alert.
        .filter(row -> versions.hasAgent() || row.feature() != Feature.LISTENER_CERTIFICATE_ALERT)
        .findFirst()
        .map(
            row -> row.frozenFile().equals(ABSENT) ? "" : Downgrade.readResource(row.frozenFile()));
  }
}
