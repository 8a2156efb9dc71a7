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
public final class TargetSpec extends Fields<TargetSpec> {
  static final RecordType<TargetSpec> SHAPE = new RecordType<>("the K3s cluster", TargetSpec::new);

  public static final Field<TargetSpec, String> KUBERNETES = SHAPE.optional(
      "kubernetes",
      Types.text("a Kubernetes version such as 1.35", "1\\.[0-9]{1,3}"),
      "unknown",
      "The cluster's Kubernetes version.");
  public static final Field<TargetSpec, Nodes> NODES = SHAPE.optional(
      "nodes",
      new NodesType(Types.listOf(K3sNode.SHAPE)),
      "unknown",
      "The cluster's Kubernetes nodes, as counts such as `{servers: 1, agents: 2}` or as a"
          + " list.");
  public static final Field<TargetSpec, String> LOAD_BALANCER = SHAPE.optional(
      "loadBalancer",
      Types.text("servicelb, other or none", "servicelb|other|none"),
      "servicelb",
      "The implementation of LoadBalancer Services: `servicelb` (built into K3s), `other`"
          + " or `none`.");

  private TargetSpec(Values values) {
    super(values);
  }

  /** The nodes of a K3s cluster, given as counts or as a list. */
  public record Nodes(int servers, int agents, List<Located<K3sNode>> listed) {}

  /** One K3s node. */
  public static final class K3sNode extends Fields<K3sNode> {
    static final RecordType<K3sNode> SHAPE = new RecordType<>("a K3s node", K3sNode::new);

    public static final Field<K3sNode, String> NAME =
        SHAPE.required("name", FieldTypes.DNS_NAME, "The node's name.");
    public static final Field<K3sNode, String> ROLE = SHAPE.optional(
        "role",
        Types.text("server or agent", "server|agent"),
        "agent",
        "agent",
        "The node's K3s role: server or agent.");
    public static final Field<K3sNode, String> ZONE =
        SHAPE.optional("zone", FieldTypes.LABEL_VALUE, "none", "The node's zone.");
    public static final Field<K3sNode, String> ARCH = SHAPE.optional(
        "arch",
        Types.text("an architecture such as amd64 or arm64", "[a-z0-9]+"),
        "amd64",
        "The node's CPU architecture.");
    public static final Field<K3sNode, Quantity> CPU =
        SHAPE.optional("cpu", FieldTypes.QUANTITY, "unknown", "The node's CPU cores.");
    public static final Field<K3sNode, Quantity> MEMORY =
        SHAPE.optional("memory", FieldTypes.QUANTITY, "unknown", "The node's memory.");
    public static final Field<K3sNode, Quantity> DISK = SHAPE.optional(
        "disk", FieldTypes.QUANTITY, "unknown", "The node's disk space for volumes.");
    public static final Field<K3sNode, Boolean> SCHEDULABLE = SHAPE.optional(
        "schedulable", Types.bool(), true, "true", "Whether pods can be scheduled on the node.");

    private K3sNode(Values values) {
      super(values);
    }
  }

  private static final class NodeCounts extends Fields<NodeCounts> {
    private static final RecordType<NodeCounts> SHAPE =
        new RecordType<>("K3s node counts", NodeCounts::new);
    private static final Field<NodeCounts, Integer> SERVERS =
        SHAPE.optional("servers", Types.integer(0, 1000), 0, "0", "The number of K3s servers.");
    private static final Field<NodeCounts, Integer> AGENTS =
        SHAPE.optional("agents", Types.integer(0, 1000), 0, "0", "The number of K3s agents.");

    private NodeCounts(Values values) {
      super(values);
    }
  }

  private record NodesType(ValueType<List<Located<K3sNode>>> listed) implements ValueType<Nodes> {
    @Override
    public Optional<Nodes> read(YamlNode node, Findings findings) {
      if (node instanceof YamlMap) {
        return NodeCounts.SHAPE
            .read(node, findings)
            .map(counted -> new Nodes(
                counted.value(NodeCounts.SERVERS), counted.value(NodeCounts.AGENTS), List.of()));
      }
      if (node instanceof YamlList) {
        return listed.read(node, findings).map(list -> new Nodes(0, 0, list));
      }
      return Types.reportWrongType(node, description(), "", findings);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      return Map.of("anyOf", List.of(NodeCounts.SHAPE.schema(partial), listed.schema(partial)));
    }

    @Override
    public String description() {
      return "a map with servers and agents, or a list of nodes";
    }

    @Override
    public Map<String, RecordType<?>> nestedSections() {
      Map<String, RecordType<?>> shapes = new LinkedHashMap<>();
      shapes.put("", NodeCounts.SHAPE);
      shapes.put("[]", K3sNode.SHAPE);
      return shapes;
    }
  }
}
