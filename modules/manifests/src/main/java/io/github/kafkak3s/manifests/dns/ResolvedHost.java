package io.github.kafkak3s.manifests.dns;

import io.github.kafkak3s.manifests.objects.PodIdentity;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Optional;

/**
 * The result of resolving a host name against the manifests.
 *
 * @param namespace the namespace that was searched, or an empty string if unspecified
 * @param service the Service that the name refers to, if it is in the bundle
 * @param pod the pod that the name refers to, even if the pod does not exist or the name does not
 *     resolve
 */
public record ResolvedHost(
    String host,
    Kind kind,
    String namespace,
    Optional<Service> service,
    Optional<PodIdentity> pod) {
  /** The type of target that a host resolves to, or the reason why it does not resolve. */
  public enum Kind {
    /** A loopback name or address. */
    LOOPBACK,
    /** A wildcard address, which other pods cannot connect to. */
    WILDCARD,
    /** An IP address. */
    ADDRESS,
    /**
     * A name in the pod's {@code /etc/hosts}: the pod's own host name or a {@code hostAliases}
     * entry.
     */
    HOSTS_FILE,
    /** A Service. Resolves to the cluster IP, or to the pod IPs if the Service is headless. */
    SERVICE,
    /** A pod name followed by the name of its governing Service, such as {@code kafka-0.kafka}. */
    POD,
    /** An unqualified pod name, which other pods cannot resolve. */
    BARE_POD,
    /** The host has the form of a pod name under a valid Service, but no such pod exists. */
    NO_SUCH_POD,
    /**
     * A pod name followed by the wrong Service name: the Service is not the pod's
     * {@code serviceName}, or does not select the pod.
     */
    BELOW_OTHER_SERVICE,
    /** A pod or Service that exists in the bundle, but in a different namespace. */
    OTHER_NAMESPACE,
    /** A cluster DNS name whose Service is missing from the bundle. */
    NO_SERVICE,
    /**
     * A name in the cluster's DNS domain that lacks a part, such as the namespace, or has too many
     * parts. It does not resolve in any namespace.
     */
    MALFORMED,
    /** A cluster DNS name whose Service or namespace may be defined outside the bundle. */
    NOT_IN_BUNDLE,
    /**
     * A name without dots that matches no Service. It can only refer to a host on the local
     * network.
     */
    UNKNOWN_LABEL,
    /** A host outside the Kubernetes cluster, or a host that cannot be classified. */
    OUTSIDE
  }

  /** The explanation of {@link Kind#MALFORMED} for messages. */
  public static final String CLUSTER_NAME_FORM =
      "cluster DNS names have the form [<pod>.]<service>.<namespace>.svc.cluster.local";

  static ResolvedHost of(String host, Kind kind) {
    return new ResolvedHost(host, kind, "", Optional.empty(), Optional.empty());
  }

  /** Returns whether the cluster DNS resolves the host to a Service or pod in the bundle. */
  public boolean resolvesToServiceOrPod() {
    return kind == Kind.SERVICE || kind == Kind.POD;
  }

  /**
   * Returns whether the host is a cluster-internal DNS name, which external clients cannot resolve.
   */
  public boolean isClusterInternal() {
    return switch (kind) {
      case SERVICE,
          POD,
          NO_SUCH_POD,
          BELOW_OTHER_SERVICE,
          OTHER_NAMESPACE,
          NO_SERVICE,
          MALFORMED,
          NOT_IN_BUNDLE -> true;
      default -> false;
    };
  }

  /**
   * Returns whether the host refers to a pod or Service of the bundle, even if that pod does not
   * exist.
   */
  public boolean refersToBundle() {
    return kind == Kind.LOOPBACK
        || kind != Kind.OTHER_NAMESPACE && (pod.isPresent() || service.isPresent());
  }

  /** Returns whether the host refers to pods of the workload, even if the name does not resolve. */
  public boolean refersTo(Workload workload) {
    return pod.isPresent()
        ? pod.get().workload().equals(workload)
        : service.isPresent() && service.get().selects(workload);
  }

  /**
   * Returns the pod port that a connection to {@code port} reaches. Returns empty if the host does
   * not point to the workload or the Service lacks the port.
   */
  public Optional<Integer> findTargetPort(Workload workload, int port) {
    if (pod.isPresent()) {
      return kind == Kind.POD && pod.get().workload().equals(workload)
          ? Optional.of(port)
          : Optional.empty();
    }
    if (kind != Kind.SERVICE || !service.get().selects(workload)) {
      return Optional.empty();
    }
    if (service.get().isHeadless()) {
      return Optional.of(port);
    }
    for (Service.Port each : service.get().ports()) {
      if (each.port() == port) {
        return Ports.resolve(workload, each.targetPort());
      }
    }
    return Optional.empty();
  }

  /**
   * Returns false only if the host is a Service that is known not to expose the port. Headless and
   * ExternalName Services do not restrict ports.
   */
  public boolean mayExposePort(int port) {
    if (kind != Kind.SERVICE
        || service.get().isHeadless()
        || service.get().type().equals("ExternalName")) {
      return true;
    }
    for (Service.Port each : service.get().ports()) {
      if (each.port() == port || each.port() == 0) {
        return true;
      }
    }
    return service.get().ports().isEmpty();
  }
}
