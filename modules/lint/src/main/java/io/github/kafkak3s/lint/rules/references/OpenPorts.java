package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Determines which ports the broker and controller pods open. */
public final class OpenPorts {
  private static final List<String> COMMAND_FIELDS = List.of("command", "args");
  private static final Pattern ADDRESS_SETTING_NAME = Pattern.compile(
      "(?i)advertised.listeners$|quorum.voters$|bootstrap.servers$|zookeeper.connect$");

  /**
   * Matches a script's assignment to a property or variable that holds advertised or remote
   * addresses.
   */
  private static final Pattern ADDRESS_ASSIGNMENT = Pattern.compile(
      "(?i)(?:advertised.listeners|quorum.voters|bootstrap.servers|zookeeper.connect)=(?:\"[^\"]{0,9999}\"|\\S{0,9999})");

  /**
   * The metrics and health ports of the sidecars that Istio and Linkerd may inject into any pod.
   */
  private static final List<Integer> SERVICE_MESH_PORTS = List.of(4191, 15020, 15021, 15090);

  private OpenPorts() {}

  /**
   * Returns whether the pods of a workload may open a port. A declared {@code containerPort} counts
   * as open.
   */
  static boolean mayOpen(ManifestModel bundle, Workload workload, int port) {
    for (Container container : workload.containers()) {
      for (YamlNode each : container.node().itemsAt("ports")) {
        if (Ports.parsePort(each.textAt("containerPort")) == port) {
          return true;
        }
      }
    }
    return !neverOpens(bundle.nodesOf(workload), port);
  }

  /**
   * Returns whether none of the given Kafka nodes opens the port. Returns false for an empty list.
   */
  static boolean neverOpens(List<KafkaNode> nodes, int port) {
    return !nodes.isEmpty() && nodes.stream().allMatch(node -> neverOpens(node, port));
  }

  /**
   * Returns whether it is certain that neither Kafka, a Java agent nor a sidecar opens a port. This
   * requires that no property, variable or command mentions the port number, except in addresses
   * that Kafka connects to or advertises.
   */
  public static boolean neverOpens(KafkaNode node, int port) {
    if (!node.declaredConfig().isComplete()
        || !node.environment().isComplete()
        || SERVICE_MESH_PORTS.contains(port)
        || node.listeners().isEmpty()
        || node.listeners().stream()
                .map(each -> each.bindAddress().port())
                .distinct()
                .count()
            < node.listeners().size()
        || node.listenerAt(port).isPresent()) {
      return false;
    }
    Pattern number = Pattern.compile("(?<![0-9])" + port + "(?![0-9])");
    for (NodeProperty fact : node.declaredConfig().allProperties()) {
      if (!ADDRESS_SETTING_NAME.matcher(fact.name()).find()
          && number.matcher(fact.rawValue()).find()) {
        return false;
      }
    }
    for (EnvVariable variable : node.environment().all()) {
      if (!ADDRESS_SETTING_NAME.matcher(variable.name()).find()
          && number.matcher(variable.rawValue()).find()) {
        return false;
      }
    }
    for (Container container : node.workload().containers()) {
      boolean isOther = !container.equals(node.container());
      if (isOther && container.node().itemsAt("ports").isEmpty()) {
        return false;
      }
      for (String field : isOther ? List.of("ports", "env", "command", "args") : COMMAND_FIELDS) {
        for (YamlScalar text : container.node().scalarsAt(field)) {
          if (number
              .matcher(ADDRESS_ASSIGNMENT.matcher(text.text()).replaceAll(""))
              .find()) {
            return false;
          }
        }
      }
    }
    return true;
  }

  public static String describeListenerPorts(KafkaNode node) {
    return node.listeners().stream()
        .map(each -> each.name() + " " + each.bindAddress().port())
        .collect(Collectors.joining(", "));
  }
}
