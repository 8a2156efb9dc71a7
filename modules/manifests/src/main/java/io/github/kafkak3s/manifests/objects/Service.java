package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;

/** A Kubernetes Service. */
public record Service(K8sObject object, Selector selector, List<Port> ports) {

  /**
   * A port of a Service.
   *
   * @param name the port name, or an empty string
   * @param port the port number, or 0 if unset
   * @param targetPort the number or name of the target port
   * @param node the YAML of the entry
   */
  public record Port(String name, int port, String targetPort, YamlMap node) {
    public SourceLocation location() {
      return node.location();
    }
  }

  public static Service of(K8sObject object) {
    List<Port> ports = new ArrayList<>();
    for (YamlMap entry : object.node().mapsAt("spec", "ports")) {
      String written = entry.textAt("targetPort");
      String port = entry.textAt("port");
      String target = written.isEmpty() || written.equals("0") ? port : written;
      ports.add(new Port(entry.textAt("name"), Ports.parsePort(port), target, entry));
    }
    return new Service(
        object, Selector.ofLabels(object.node().at("spec", "selector")), List.copyOf(ports));
  }

  public String name() {
    return object.name();
  }

  /** Returns the Service type, which defaults to {@code ClusterIP}. */
  public String type() {
    String type = object.node().textAt("spec", "type");
    return type.isEmpty() ? "ClusterIP" : type;
  }

  /** Returns whether the Service is headless, so that DNS returns the pod IPs. */
  public boolean isHeadless() {
    return object.node().textAt("spec", "clusterIP").equals("None");
  }

  /** Returns whether the Service is reachable from outside the Kubernetes cluster. */
  public boolean isExternal() {
    return type().equals("NodePort")
        || type().equals("LoadBalancer")
        || !isHeadless() && !object.node().itemsAt("spec", "externalIPs").isEmpty();
  }

  /** Returns whether DNS also returns pods that are not ready. */
  public boolean publishesNotReadyAddresses() {
    return object.node().textAt("spec", "publishNotReadyAddresses").equals("true");
  }

  /**
   * Returns whether the Service selects any pod of a workload. A Service without a selector selects
   * nothing.
   */
  public boolean selects(Workload workload) {
    return !selector.isEmpty()
        && K8sObject.mayBeSameNamespace(object.namespace(), workload.object().namespace())
        && workload.isSelectedBy(selector);
  }
}
