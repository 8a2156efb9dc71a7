package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The {@code target} section, which describes the K3s cluster that the bundle is deployed to. It is
 * not written to any manifest.
 */
public final class TargetSpec extends SpecSection<TargetSpec> {
  static final SectionType<TargetSpec> SECTION_TYPE =
      new SectionType<>("the K3s cluster", TargetSpec::new);

  public static final Field<TargetSpec, String> KUBERNETES = SECTION_TYPE.optional(
      "kubernetes",
      ValueTypes.text("a Kubernetes version such as 1.35", "1\\.[0-9]{1,3}"),
      "unknown",
      "The cluster's Kubernetes version.");
  public static final Field<TargetSpec, Nodes> NODES = SECTION_TYPE.optional(
      "nodes",
      new NodesType(ValueTypes.listOf(K3sNode.SECTION_TYPE)),
      "unknown",
      "The cluster's Kubernetes nodes, as counts such as `{servers: 1, agents: 2}` or as a"
          + " list.");
  public static final Field<TargetSpec, String> LOAD_BALANCER = SECTION_TYPE.optional(
      "loadBalancer",
      ValueTypes.text("servicelb, other or none", "servicelb|other|none"),
      "servicelb",
      "The implementation of LoadBalancer Services: `servicelb` (built into K3s), `other`"
          + " or `none`.");

  private TargetSpec(ParsedEntries values) {
    super(values);
  }

  /** The nodes of a K3s cluster, given as counts or as a list. */
  public record Nodes(int servers, int agents, List<Located<K3sNode>> listed) {}

  /** One K3s node. */
  public static final class K3sNode extends SpecSection<K3sNode> {
    static final SectionType<K3sNode> SECTION_TYPE = new SectionType<>("a K3s node", K3sNode::new);

    public static final Field<K3sNode, String> NAME =
        SECTION_TYPE.required("name", FieldTypes.DNS_NAME, "The node's name.");
    public static final Field<K3sNode, String> ROLE = SECTION_TYPE.optional(
        "role",
        ValueTypes.text("server or agent", "server|agent"),
        "agent",
        "agent",
        "The node's K3s role: server or agent.");
    public static final Field<K3sNode, String> ZONE =
        SECTION_TYPE.optional("zone", FieldTypes.LABEL_VALUE, "none", "The node's zone.");
    public static final Field<K3sNode, String> ARCH = SECTION_TYPE.optional(
        "arch",
        ValueTypes.text("an architecture such as amd64 or arm64", "[a-z0-9]+"),
        "amd64",
        "The node's CPU architecture.");
    public static final Field<K3sNode, Quantity> CPU =
        SECTION_TYPE.optional("cpu", FieldTypes.QUANTITY, "unknown", "The node's CPU cores.");
    public static final Field<K3sNode, Quantity> MEMORY =
        SECTION_TYPE.optional("memory", FieldTypes.QUANTITY, "unknown", "The node's memory.");
    public static final Field<K3sNode, Quantity> DISK = SECTION_TYPE.optional(
        "disk", FieldTypes.QUANTITY, "unknown", "The node's disk space for volumes.");
    public static final Field<K3sNode, Boolean> SCHEDULABLE = SECTION_TYPE.optional(
        "schedulable",
        ValueTypes.bool(),
        true,
        "true",
        "Whether pods can be scheduled on the node.");

    private K3sNode(ParsedEntries values) {
      super(values);
    }
  }

  private static final class NodeCounts extends SpecSection<NodeCounts> {
    private static final SectionType<NodeCounts> SECTION_TYPE =
        new SectionType<>("K3s node counts", NodeCounts::new);
    private static final Field<NodeCounts, Integer> SERVERS = SECTION_TYPE.optional(
        "servers", ValueTypes.integer(0, 1000), 0, "0", "The number of K3s servers.");
    private static final Field<NodeCounts, Integer> AGENTS = SECTION_TYPE.optional(
        "agents", ValueTypes.integer(0, 1000), 0, "0", "The number of K3s agents.");

    private NodeCounts(ParsedEntries values) {
      super(values);
    }
  }

  private record NodesType(ValueType<List<Located<K3sNode>>> listed) implements ValueType<Nodes> {
    @Override
    public Optional<Nodes> read(YamlNode node, Findings findings) {
      if (node instanceof YamlMap) {
        return NodeCounts.SECTION_TYPE
            .read(node, findings)
            .map(counted -> new Nodes(
                counted.value(NodeCounts.SERVERS), counted.value(NodeCounts.AGENTS), List.of()));
      }
      if (node instanceof YamlList) {
        return listed.read(node, findings).map(list -> new Nodes(0, 0, list));
      }
      return ValueTypes.reportWrongType(node, description(), "", findings);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      return Map.of(
          "anyOf", List.of(NodeCounts.SECTION_TYPE.schema(partial), listed.schema(partial)));
    }

    @Override
    public String description() {
      return "a map with the fields servers and agents, or a list of nodes";
    }

    @Override
    public Map<String, SectionType<?>> nestedSections() {
      Map<String, SectionType<?>> shapes = new LinkedHashMap<>();
      shapes.put("", NodeCounts.SECTION_TYPE);
      shapes.put("[]", K3sNode.SECTION_TYPE);
      return shapes;
    }
  }
}
