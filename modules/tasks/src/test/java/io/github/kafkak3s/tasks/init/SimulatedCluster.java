package io.github.kafkak3s.tasks.init;

import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.kubectl.SurveyQueries;
import java.util.List;
import java.util.stream.Stream;

/** The answers of kubectl for a simulated Kubernetes cluster. */
record SimulatedCluster(QueryResult nodes, QueryResult prometheuses) implements SurveyQueries {
  private static final QueryResult NO_OPERATOR =
      QueryResult.failure("error: the server doesn't have a resource type \"prometheuses\"");

  private static final String NODE = """
      {"kind": "Node", "metadata": {"name": "%1$s", "labels": {"kubernetes.io/hostname": "%1$s",
         "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64"}},
       "spec": {},
       "status": {"capacity": {"ephemeral-storage": "104857600Ki"},
         "allocatable": {"cpu": "4", "memory": "8388608Ki"},
         "conditions": [{"type": "Ready", "status": "True"}],
         "nodeInfo": {"kubeletVersion": "v1.34.3+k3s1"}}}""";

  /** The JSON of one node. */
  record Node(String json) {
    Node with(String text, String replacement) {
      if (!json.contains(text)) {
        throw new IllegalArgumentException(text);
      }
      return new Node(json.replace(text, replacement));
    }

    Node labelled(String key, String value) {
      return with("\"labels\": {", "\"labels\": {\"%s\": \"%s\", ".formatted(key, value));
    }

    Node inZone(String zone) {
      return labelled("topology.kubernetes.io/zone", zone);
    }

    Node tainted(String key, String effect) {
      return with(
          "\"spec\": {}",
          "\"spec\": {\"taints\": [{\"key\": \"%s\", \"effect\": \"%s\"}]}".formatted(key, effect));
    }

    Node withMemory(String memory) {
      return with("8388608Ki", memory);
    }
  }

  /** Returns a ready agent with four cores, 8Gi of memory and a disk of 100Gi. */
  static Node agent(String name) {
    return new Node(NODE.formatted(name));
  }

  static Node server(String name) {
    return agent(name).labelled("node-role.kubernetes.io/control-plane", "true");
  }

  static SimulatedCluster of(Node... nodes) {
    return new SimulatedCluster(list(Stream.of(nodes).map(Node::json).toList()), NO_OPERATOR);
  }

  static SimulatedCluster oneServerAndTwoAgents() {
    return of(server("node-1"), agent("node-2"), agent("node-3"));
  }

  static SimulatedCluster failing(QueryResult answer) {
    return new SimulatedCluster(answer, answer);
  }

  /** Adds a Prometheus in the namespace {@code monitoring}, with the given fields of its spec. */
  SimulatedCluster withPrometheus(String fields) {
    String prometheus =
        "{kind: Prometheus, metadata: {name: main, namespace: monitoring}, spec: {" + fields + "}}";
    return new SimulatedCluster(nodes, list(List.of(prometheus)));
  }

  private static QueryResult list(List<String> items) {
    return new QueryResult(
        "{\"kind\": \"List\", \"items\": [" + String.join(",", items) + "]}", "");
  }
}
