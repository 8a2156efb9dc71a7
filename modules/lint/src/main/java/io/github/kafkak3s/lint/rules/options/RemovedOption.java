package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.OptionStatus.Status;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;

/** KK3010: reports a property that the Kafka release has removed and silently ignores. */
public final class RemovedOption implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (UnreadOption option : UnreadOption.findUnreadOptions(bundle)) {
      Status status = option.status().status();
      boolean isZooKeeper = option.node().usesZooKeeper();
      if (isZooKeeper && option.node().release().isAtLeast(Threshold.KRAFT_ONLY)) {
        continue; // KK3019 reports that this node does not start at all.
      }
      if (status == Status.REMOVED || status == Status.WITHOUT_EFFECT && !isZooKeeper) {
        boolean isLost = option.status().fix().isEmpty();
        Reporter.FindingBuilder report = option.report(reporter);
        if (option.setting().isFromVariable() && option.setting().name().equals("port")) {
          // Do not advise only removing KAFKA_PORT, because Kubernetes would then inject the
          // variable for a Service named "kafka".
          report.help(
              "configure the port in listeners, and set enableServiceLinks: false in the pod template");
        }
        (isLost ? report.markLatent() : report).consequence("Kafka ignores the setting");
      }
    }
  }
}
