package io.github.kafkak3s.provision.topics;

import io.github.kafkak3s.program.retention.Limit;
import io.github.kafkak3s.program.state.DesiredState;
import java.util.Map;
import java.util.stream.Stream;

/** Parses and compares the topic configs of the retention tests. */
final class RetentionConfigs {
  static final Map<String, String> DEFAULTS = config(
      "cleanup.policy=delete retention.ms=7 retention.bytes=-1 min.compaction.lag.ms=0 delete.retention.ms=1");

  private RetentionConfigs() {}

  static Map<String, String> config(String text) {
    return DesiredState.parseSettings(text.split(" ", -1), 0);
  }

  static boolean keepsAsMuch(
      Map<String, String> config, Map<String, String> other, Map<String, String> defaults) {
    return Stream.of(Limit.values())
        .allMatch(limit -> limit.amount(config, defaults) >= limit.amount(other, defaults));
  }
}
