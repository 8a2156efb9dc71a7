package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Selector;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A pod port that Prometheus scrapes, as configured by a Prometheus or VictoriaMetrics operator
 * monitor, or by {@code prometheus.io/} annotations.
 *
 * @param scraper the message fragment that names the scraper, such as "PodMonitor kafka scrapes"
 * @param location the source location of the object that configures the scrape
 * @param workload the scraped workload
 * @param number the port number
 */
record ScrapedPort(String scraper, SourceLocation location, Workload workload, int number) {
  private static final String ANNOTATION_PREFIX = "prometheus.io/";

  static List<ScrapedPort> all(ManifestModel bundle) {
    List<ScrapedPort> ports = new ArrayList<>();
    for (K8sObject object : bundle.set().objects()) {
      switch (object.kind()) {
        case "PodMonitor", "VMPodScrape" -> addPodMonitorPorts(bundle, object, ports);
        case "ServiceMonitor", "VMServiceScrape" -> addServiceMonitorPorts(bundle, object, ports);
        default -> {}
      }
    }
    for (Workload workload : bundle.workloads()) {
      Map<String, String> annotations =
          K8sObject.toStringMap(workload.template().at("metadata", "annotations"));
      List<String> declared = new ArrayList<>();
      for (Container container : workload.containers()) {
        for (YamlNode port : container.node().itemsAt("ports")) {
          declared.add(port.textAt("containerPort"));
        }
      }
      addAnnotatedPort(annotations, declared, workload.object(), workload, ports);
      for (Service service : bundle.servicesOf(workload)) {
        addAnnotatedPort(
            service.object().annotations(),
            service.ports().stream().map(Service.Port::targetPort).toList(),
            service.object(),
            workload,
            ports);
      }
    }
    return List.copyOf(ports);
  }

  private static void addPodMonitorPorts(
      ManifestModel bundle, K8sObject monitor, List<ScrapedPort> ports) {
    for (Workload workload : bundle.workloads()) {
      if (maySelectNamespaceOf(monitor, workload.object())
          && workload.isSelectedBy(selectorOf(monitor))) {
        for (YamlNode endpoint : monitor.node().itemsAt("spec", "podMetricsEndpoints")) {
          String port = endpoint.textAt("port")
              + endpoint.textAt("portNumber")
              + endpoint.textAt("targetPort");
          addResolvedPort(monitor.quotedName() + " scrapes", monitor, workload, port, ports);
        }
      }
    }
  }

  private static void addServiceMonitorPorts(
      ManifestModel bundle, K8sObject monitor, List<ScrapedPort> ports) {
    for (Service service : bundle.services()) {
      if (maySelectNamespaceOf(monitor, service.object())
          && selectorOf(monitor).matches(service.object().labels())) {
        for (YamlNode endpoint : monitor.node().itemsAt("spec", "endpoints")) {
          for (Workload workload : bundle.workloads()) {
            if (service.selects(workload)) {
              String by = monitor.quotedName() + " scrapes";
              addResolvedPort(by, monitor, workload, resolveTargetPort(service, endpoint), ports);
            }
          }
        }
      }
    }
  }

  /**
   * Returns the container port of a monitor endpoint, which refers to either a Service port or a
   * pod port.
   */
  private static String resolveTargetPort(Service service, YamlNode endpoint) {
    String name = endpoint.textAt("port");
    for (Service.Port port : service.ports()) {
      if (!name.isEmpty() && port.name().equals(name)) {
        return port.targetPort();
      }
    }
    return name.isEmpty() ? endpoint.textAt("targetPort") : "";
  }

  private static boolean maySelectNamespaceOf(K8sObject monitor, K8sObject object) {
    return monitor.node().at("spec", "namespaceSelector") != null
        || K8sObject.mayBeSameNamespace(monitor.namespace(), object.namespace());
  }

  private static Selector selectorOf(K8sObject monitor) {
    return Selector.of(monitor.node().at("spec", "selector"));
  }

  /**
   * Adds the port that {@code prometheus.io/} annotations select. Without a port annotation,
   * Prometheus scrapes all declared ports, but this method then adds a port only if exactly one is
   * declared.
   */
  private static void addAnnotatedPort(
      Map<String, String> annotations,
      List<String> declaredPorts,
      K8sObject object,
      Workload workload,
      List<ScrapedPort> ports) {
    if (annotations.getOrDefault(ANNOTATION_PREFIX + "scrape", "").equals("true")) {
      String one = declaredPorts.size() == 1 ? declaredPorts.get(0) : "";
      String port = annotations.getOrDefault(ANNOTATION_PREFIX + "port", one);
      String by = "Prometheus scrapes because of the annotations of " + object.quotedName();
      addResolvedPort(by, object, workload, port, ports);
    }
  }

  private static void addResolvedPort(
      String scraperName,
      K8sObject object,
      Workload workload,
      String port,
      List<ScrapedPort> ports) {
    Ports.resolve(workload, port)
        .ifPresent(
            number -> ports.add(new ScrapedPort(scraperName, object.location(), workload, number)));
  }
}
