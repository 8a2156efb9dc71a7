package io.github.kafkak3s.lint.rules.network;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * KK5009: reports port conflicts between LoadBalancer Services. ServiceLB opens each of their ports
 * as a hostPort on every node (K3s documentation, "Networking Services").
 */
public final class ServiceLbPortClash implements LintRule {
  private static final String LB_POOL_LABEL = "svccontroller.k3s.cattle.io/lbpool";

  /**
   * Ports that are already in use on K3s nodes (K3s documentation, "Requirements", inbound rules).
   */
  private static final Map<Integer, String> RESERVED_PORTS = Map.of(
      80, "Traefik",
      443, "Traefik",
      2379, "etcd",
      2380, "etcd",
      6443, "the Kubernetes API",
      6444, "the K3s agent",
      10250, "the kubelet");

  /** Annotation prefixes of load balancers other than ServiceLB. */
  private static final List<String> OTHER_LOAD_BALANCER_ANNOTATIONS = List.of("""
      metallb.io/ metallb.universe.tf/ kube-vip.io/ io.cilium/ lbipam.cilium.io/ \
      service.beta.kubernetes.io/ cloud.google.com/ networking.gke.io/ \
      """.split(" "));

  private static final List<String> OTHER_LOAD_BALANCER_API_GROUPS =
      List.of("metallb.io", "cilium.io", "purelb.io");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    if (!isServiceLbAssumed(bundle)) {
      return;
    }
    Map<String, Service> first = new LinkedHashMap<>();
    for (Service service : bundle.services()) {
      if (!isHandledByServiceLb(service)) {
        continue;
      }
      for (Service.Port port : service.ports()) {
        String pool = service.object().labels().getOrDefault(LB_POOL_LABEL, "");
        String protocol = protocol(port.node());
        Service other =
            first.putIfAbsent("%s/%s/%s".formatted(pool, protocol, port.port()), service);
        String user = protocol.equals("TCP") ? RESERVED_PORTS.get(port.port()) : null;
        if (isCheckedWithKafkaYaml(service, bundle)
            && (other == null || isCheckedWithKafkaYaml(other, bundle))) {
          continue;
        }
        if (other != null && !other.object().equals(service.object())) {
          Reporter.FindingBuilder report = reporter
              .at(
                  service.object(),
                  port.node().locationOf("port"),
                  "%s and %s are both LoadBalancer Services on port %s"
                      .formatted(
                          other.object().quotedName(), service.object().quotedName(), port.port()))
              .consequence(
                  "K3s ServiceLB can open a port only once on each node. The svclb pods of the second Service stay Pending, and that Service gets no address")
              .severity(isServiceLbConfirmed(bundle) ? ERROR : WARNING)
              .help(
                  "give each Service a different port, and advertise that port. Alternatively, use type: NodePort")
              .related(other.object().location(), "the first Service");
          // Either Service may lose the port, depending on which starts first, so the conflict also
          // affects Kafka if the other Service is Kafka's.
          if (bundle.kafkaWorkloads().stream().anyMatch(other::selects)) {
            report.affectsKafka();
          }
        } else if (user != null) {
          reporter
              .at(
                  service.object(),
                  port.node().locationOf("port"),
                  "the LoadBalancer port %2$s of %1$s is already used by %3$s on every node"
                      .formatted(service.object().quotedName(), port.port(), user))
              .consequence(
                  "the svclb pods stay Pending, or receive the connections meant for " + user)
              .severity(isServiceLbConfirmed(bundle) ? ERROR : WARNING)
              .help(
                  "choose another port for the Service, and use that port in advertised.listeners");
        }
      }
    }
  }

  /** Returns whether a Service was generated for a load balancer that only its kafka.yaml names. */
  private static boolean isCheckedWithKafkaYaml(Service service, ManifestModel bundle) {
    return !isServiceLbConfirmed(bundle)
        && service.object().isGenerated()
        && !bundle.set().kustomizeOutcome().changedObjects().contains(service.object());
  }

  private static String protocol(YamlNode port) {
    String written = port.textAt("protocol");
    return written.isEmpty() ? "TCP" : written;
  }

  /**
   * Returns whether the K3s ServiceLB is assumed to be in use, because no other load balancer is
   * declared.
   */
  private static boolean isServiceLbAssumed(ManifestModel bundle) {
    for (K8sObject object : bundle.set().objects()) {
      if (OTHER_LOAD_BALANCER_API_GROUPS.contains(object.group())) {
        return false;
      }
    }
    return bundle.context().loadBalancer().orElse("servicelb").equals("servicelb");
  }

  /**
   * Returns whether ServiceLB is known to be the load balancer. If the load balancer is unknown,
   * MetalLB could be installed separately from these manifests.
   */
  private static boolean isServiceLbConfirmed(ManifestModel bundle) {
    return bundle.context().isGenerated() || bundle.context().loadBalancer().isPresent();
  }

  private static boolean isHandledByServiceLb(Service service) {
    YamlNode spec = service.object().node().at("spec");
    return service.type().equals("LoadBalancer")
        && spec.textAt("loadBalancerClass").isEmpty()
        && spec.textAt("loadBalancerIP").isEmpty()
        && service.object().annotations().keySet().stream()
            .noneMatch(name -> OTHER_LOAD_BALANCER_ANNOTATIONS.stream().anyMatch(name::startsWith));
  }
}
