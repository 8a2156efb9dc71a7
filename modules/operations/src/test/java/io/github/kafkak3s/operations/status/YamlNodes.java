package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import java.util.List;

/** Parses YAML in tests. */
final class YamlNodes {
  private YamlNodes() {}

  static YamlNode parse(String yaml) {
    return parseAll(yaml).get(0);
  }

  static List<YamlNode> parseAll(String yaml) {
    Findings faults = new Findings();
    List<YamlNode> all = YamlReader.readAll("test", yaml, YamlLimits.MANIFESTS, faults);
    assertEquals(List.of(), faults.sorted());
    return all;
  }
}
