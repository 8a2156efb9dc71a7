package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Probe;
import java.util.Optional;

/**
 * KK7002: reports identical liveness and readiness probes. The liveness probe should fail later
 * than the readiness probe.
 */
public final class IdenticalProbes implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    Container container = node.container();
    Optional<Probe> readiness = Probe.of(container, "readinessProbe");
    Optional<Probe> liveness = Probe.of(container, "livenessProbe");
    if (readiness.isPresent()
        && liveness.isPresent()
        && readiness.get().effectiveSettings().equals(liveness.get().effectiveSettings())) {
      reporter
          .at(
              readiness.get().location(),
              "the readinessProbe and the livenessProbe of container \"%s\" are identical"
                  .formatted(container.name()))
          .related(liveness.get().location(), "the liveness probe")
          .consequence("the kubelet restarts a broker that is slow for a moment, instead of only "
              + "removing it from its Services")
          .help("set a higher failureThreshold in the livenessProbe, or remove the livenessProbe");
    }
  }
}
