package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.kafka.StartChecks;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeOption;
import io.github.kafkak3s.manifests.nodes.Options;
import java.util.List;
import java.util.stream.Collectors;

/** KK3020: reports a combination of properties that Kafka rejects at startup. */
public final class RefusedAtStart implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    Options options = node.declared();
    List<StartChecks.Rejection> rejections =
        StartChecks.of(options::number, option -> options.findExplicit(option).isPresent());
    for (StartChecks.Rejection rejection : rejections) {
      report(options, rejection, reporter);
    }
    new LoginCheck(node, reporter).check();
    new KeyStoreCheck(node, reporter).check();
    new TokenCheck(node, reporter).check();
    TieredStorage.check(node, reporter);
    FormatFile.check(node, reporter);
  }

  private static void report(Options options, StartChecks.Rejection rejection, Reporter reporter) {
    NodeOption setting = options.firstExplicit(rejection.options()).orElseThrow();
    reporter
        .at(
            setting.keyPlace(),
            rejection.options().stream()
                .map(option -> option + " is " + options.value(option).orElse("not set"))
                .collect(Collectors.joining(", and ")))
        .consequence("Kafka exits at startup (ConfigException)")
        .help(rejection.help())
        .about(setting.name());
  }
}
