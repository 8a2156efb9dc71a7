package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kubernetes.Durations;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.RenewalRestarts;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.OptionalLong;

/**
 * KK5020: reports short-lived certificates. Kafka reads its certificate only at startup, so the
 * pods must restart before the old certificate expires. Also reports a root CA that expires soon or
 * gets a new key at each renewal.
 */
public final class ShortCertificate implements LintRule {
  private static final long SECONDS_PER_DAY = 24 * 3600;

  /**
   * The minimum time, in seconds, that the old certificate should stay valid after a renewal. It
   * matches Kafka's release interval of four months, because each upgrade restarts the pods and so
   * loads the renewed certificate.
   */
  private static final long MIN_OVERLAP_SECONDS = 120 * SECONDS_PER_DAY;

  /**
   * The default certificate lifetime in cert-manager, which renews a certificate when a third of
   * its lifetime remains.
   */
  private static final long DEFAULT_DURATION_SECONDS = 90 * SECONDS_PER_DAY;

  private static final String GENERATED_HELP =
      "set restarter: true in kafka.yaml, or run mvn kafka-k3s:upgrade if it is set. The restarter needs a PodDisruptionBudget. Otherwise, give restart a new value after each renewal";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      NodeCertificates.findServerCertificates(bundle, node)
          .forEach(each -> RootCaRenewalCheck.check(each, bundle, reporter));
      boolean isRead = node.listeners().stream()
          .anyMatch(each -> each.isEncrypted() && node.usesBuiltInSslEngineFactory(each));
      boolean restarts = node.workload().restartsOnConfigChange()
          || RenewalRestarts.cover(node.workload(), bundle.workloads());
      if (isRead && !restarts) {
        for (K8sObject certificate : NodeCertificates.findServerCertificates(bundle, node)) {
          OptionalLong left = secondsValidAfterRenewal(certificate.node().at("spec"));
          if (left.isPresent() && left.getAsLong() < MIN_OVERLAP_SECONDS) {
            report(certificate, node, left.getAsLong(), reporter);
          }
        }
      }
    }
  }

  /** Returns how many seconds the old certificate is still valid after a renewal. */
  private static OptionalLong secondsValidAfterRenewal(YamlNode spec) {
    String before = spec.textAt("renewBefore");
    if (!before.isEmpty()) {
      return Durations.parseSeconds(before);
    }
    String written = spec.textAt("duration");
    OptionalLong lifetime = written.isEmpty()
        ? OptionalLong.of(DEFAULT_DURATION_SECONDS)
        : Durations.parseSeconds(written);
    int percentage = Digits.parseOrMinusOne(spec.textAt("renewBeforePercentage"), 2);
    return lifetime.isEmpty()
        ? lifetime
        : OptionalLong.of(
            percentage > 0 ? lifetime.getAsLong() * percentage / 100 : lifetime.getAsLong() / 3);
  }

  private static void report(
      K8sObject certificate, KafkaNode node, long remainingSeconds, Reporter reporter) {
    reporter
        .at(
            certificate,
            certificate.keyLocationOf("spec", "duration"),
            ("nothing restarts the pods of %2$s when cert-manager renews %1$s, and the old certificate expires %3$s after the renewal")
                .formatted(
                    certificate.quotedName(),
                    node.workload().quotedName(),
                    remainingSeconds < 2 * SECONDS_PER_DAY
                        ? remainingSeconds / 3600 + " hours"
                        : remainingSeconds / SECONDS_PER_DAY + " days"))
        .consequence(
            "Kafka keeps using the certificate that it read at startup. When that certificate expires, "
                + (NodeCertificates.mayBeUsedBetweenNodes(node, certificate)
                    ? "brokers and controllers reject each other's connections, and leader elections fail"
                    : "the clients of its listener cannot connect"))
        .help(
            node.workload().object().isGenerated()
                ? GENERATED_HELP
                : "set duration: 87600h0m0s and renewBefore: 43800h0m0s (10 and 5 years). Alternatively, let a controller such as Reloader restart the pods after each renewal");
  }
}
