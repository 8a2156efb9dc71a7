package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak3s.compiler.render.GenericObject;
import io.github.kafkak3s.core.yaml.JsonWriter;

/**
 * Undoes part of defaults version 8. In earlier versions, the certificate alert compares the time
 * series of a single exporter pod instead of aggregating over all exporter pods.
 */
record BeforeAggregatedCertificateAlert() implements Downgrade {
  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    if (object instanceof GenericObject rule && rule.getKind().equals("PrometheusRule")) {
      String spec = JsonWriter.write(rule.getSpec());
      Downgrade.setSpec(
          rule,
          spec.replace("}) < 604800 < max(max_over_time(", "} < 604800 < max_over_time(")
              .replace("[30d])) / 4", "[30d]) / 4)"));
    }
  }
}
