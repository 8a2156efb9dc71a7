package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.Fix;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Workload;

/**
 * KK7004: reports a termination grace period that is too short for a controlled shutdown, which has
 * to move the leadership of every partition.
 */
public final class ShortGrace implements TemplateRule {
  private static final String GRACE_PERIOD_FIELD = "terminationGracePeriodSeconds";

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    Workload workload = node.workload();
    String written = workload.podSpec().textAt(GRACE_PERIOD_FIELD);
    int seconds = written.isEmpty() ? 30 : Digits.parseOrMinusOne(written, 2);
    if (seconds >= 0 && seconds < 60 && node.hasPersistentLogDirectory()) {
      reporter
          .at(
              workload.locationOfPodSpecField(GRACE_PERIOD_FIELD),
              "%s gives Kafka only %s s to shut down%s"
                  .formatted(
                      workload.quotedName(),
                      seconds,
                      written.isEmpty() ? ", which is the default of " + GRACE_PERIOD_FIELD : ""))
          .consequence(
              "the kubelet kills a broker that needs longer to shut down. At its next start, that broker has to recover every log")
          .help("set " + GRACE_PERIOD_FIELD + ": 120")
          .fix(new Fix.Replace(GRACE_PERIOD_FIELD, "120"));
    }
  }
}
