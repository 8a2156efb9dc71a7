package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;

/**
 * KK5007: reports unnamed container ports, which force Services and probes to repeat the port
 * number.
 */
public final class UnnamedPorts implements TemplateRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    for (YamlNode port : node.container().node().itemsAt("ports")) {
      if (port.textAt("name").isEmpty()) {
        reporter
            .at(
                node.container().node().keyLocationOf("ports"),
                "port %s of container \"%s\" has no name"
                    .formatted(port.textAt("containerPort"), node.container().name()))
            .consequence(
                "Services and probes have to repeat the port number instead of referring to a name")
            .help("give the port a name, and use that name in Services and probes");
        break;
      }
    }
  }
}
