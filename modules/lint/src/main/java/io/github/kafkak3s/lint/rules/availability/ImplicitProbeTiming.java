package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Probe;

/** KK7011: reports probes that rely on the default timing values of Kubernetes. */
public final class ImplicitProbeTiming implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    for (Probe probe : Probe.findAllIn(node.container())) {
      if (usesDefaultTiming(probe)) {
        reporter
            .at(
                probe.location(),
                ("%s of container \"%s\" does not set timeoutSeconds, periodSeconds or "
                        + "failureThreshold")
                    .formatted(probe.field(), node.container().name()))
            .consequence(
                "Kubernetes uses its defaults, which are a timeout of 1 s, a period of 10 s and a threshold of 3 failures")
            .help("set timeoutSeconds, periodSeconds and failureThreshold");
      }
    }
  }

  private static boolean usesDefaultTiming(Probe probe) {
    return probe.node().textAt("timeoutSeconds").isEmpty()
        || probe.node().textAt("periodSeconds").isEmpty()
        || probe.node().textAt("failureThreshold").isEmpty();
  }
}
