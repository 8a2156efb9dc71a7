package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.kafka.OptionStatus.Status;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import java.util.Set;

/**
 * KK3011: reports a topic, group, client or logging property in the configuration of a Kafka node.
 */
public final class OptionOutOfPlace implements LintRule {
  private static final Set<String> CONFLUENT_SERVER_IMAGES =
      Set.of("confluentinc/cp-server", "confluentinc/cp-enterprise-kafka");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (UnreadOption option : UnreadOption.findUnreadOptions(bundle)) {
      boolean isConfluents = option.setting().name().startsWith("confluent.")
          && CONFLUENT_SERVER_IMAGES.contains(option.node().container().image().shortRepository());
      if (option.status().status() == Status.MISPLACED && !isConfluents) {
        option.report(reporter).consequence("Kafka ignores the setting");
      }
    }
  }
}
