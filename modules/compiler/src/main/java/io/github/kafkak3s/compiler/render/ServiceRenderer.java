package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.core.kafka.Role;
import java.util.List;
import java.util.Optional;

/** Renders the headless Service for per-pod DNS names and the bootstrap Service for clients. */
final class ServiceRenderer {
  private ServiceRenderer() {}

  /**
   * Renders the headless Service. It publishes unready pods, because a Kafka node only becomes
   * ready after reaching a majority of the controllers.
   */
  static Service renderHeadless(Cluster cluster) {
    ServiceSpec spec = new ServiceSpec();
    spec.setType("ClusterIP");
    spec.setClusterIP("None");
    spec.setPublishNotReadyAddresses(true);
    spec.setSelector(Labels.kafkaNodeMatchLabels(cluster, Optional.empty()));
    spec.setPorts(toServicePorts(cluster.listeners()));
    return createService(cluster, headlessName(cluster), spec);
  }

  /** Renders the bootstrap Service, which exposes only the client listeners. */
  static Service renderBootstrap(Cluster cluster) {
    ServiceSpec spec = new ServiceSpec();
    spec.setType("ClusterIP");
    setBrokerSelector(cluster, spec);
    spec.setPorts(toServicePorts(cluster.listenersFor(Listener.Purpose.CLIENTS)));
    return createService(cluster, bootstrapName(cluster), spec);
  }

  /**
   * Makes a Service select all brokers, including unready brokers that are catching up but can
   * serve clients. Otherwise new clients would find no broker after a full outage.
   */
  static void setBrokerSelector(Cluster cluster, ServiceSpec spec) {
    spec.setSelector(Labels.kafkaNodeMatchLabels(cluster, Optional.of(Role.BROKER)));
    spec.setPublishNotReadyAddresses(true);
  }

  static String bootstrapName(Cluster cluster) {
    return cluster.name() + "-bootstrap";
  }

  static String headlessName(Cluster cluster) {
    return cluster.name();
  }

  static Service createService(Cluster cluster, String name, ServiceSpec spec) {
    Service service = new Service();
    service.setMetadata(Labels.createMetadata(cluster, name));
    service.setSpec(spec);
    return service;
  }

  private static List<ServicePort> toServicePorts(List<Listener> listeners) {
    return listeners.stream().map(ServiceRenderer::toServicePort).toList();
  }

  static ServicePort toServicePort(Listener listener) {
    ServicePort port = new ServicePort();
    port.setName(listener.portName());
    port.setPort(listener.port());
    port.setTargetPort(new IntOrString(listener.portName()));
    port.setProtocol("TCP");
    return port;
  }
}
