package io.github.kafkak3s.compiler;

import io.github.kafkak3s.manifests.bundle.GeneratedFileMarkers;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Rewrites a generated file with other quotes, indentation, flow style, key order and line endings.
 */
public record RandomYamlFormatter(Random random) {
  public String format(String text) {
    DumperOptions options = new DumperOptions();
    options.setIndent(2 + random.nextInt(5));
    options.setWidth(40 + random.nextInt(200));
    Yaml yaml = new Yaml(options);
    List<String> documents = new ArrayList<>();
    for (Node document : yaml.composeAll(new StringReader(text))) {
      StringWriter out = new StringWriter();
      yaml.serialize(restyle(document), out);
      documents.add(out.toString());
    }
    String start = pick(List.of("", "---\n", "\uFEFF")) + GeneratedFileMarkers.HEADER + "\n";
    return (start + String.join("---\n", documents)).replace("\n", pick(List.of("\n", "\r\n")));
  }

  private Node restyle(Node node) {
    FlowStyle flow = random.nextInt(4) == 0 ? FlowStyle.FLOW : FlowStyle.BLOCK;
    if (node instanceof MappingNode map) {
      List<NodeTuple> entries = new ArrayList<>();
      for (NodeTuple entry : map.getValue()) {
        entries.add(new NodeTuple(restyle(entry.getKeyNode()), restyle(entry.getValueNode())));
      }
      Collections.shuffle(entries, random);
      return new MappingNode(Tag.MAP, entries, flow);
    }
    if (node instanceof SequenceNode list) {
      return new SequenceNode(
          Tag.SEQ, list.getValue().stream().map(this::restyle).toList(), flow);
    }
    ScalarNode scalar = (ScalarNode) node;
    if (!scalar.getTag().equals(Tag.STR)) {
      return scalar;
    }
    ScalarStyle style = pick(List.of(
        scalar.getScalarStyle(),
        ScalarStyle.SINGLE_QUOTED,
        ScalarStyle.DOUBLE_QUOTED,
        ScalarStyle.LITERAL));
    return new ScalarNode(Tag.STR, scalar.getValue(), null, null, style);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
