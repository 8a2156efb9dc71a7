package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.NetworkPolicy;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Selector;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Determines which connections the NetworkPolicies of a bundle definitely block (see "Network
 * Policies" in the Kubernetes documentation). Anything uncertain, such as an {@code ipBlock} or the
 * labels of a namespace outside the bundle, counts as allowed.
 */
public record NetworkPolicyEvaluator(ManifestModel bundle) {
  private static final String NAMESPACE_NAME_LABEL = "kubernetes.io/metadata.name";
  private static final String DNS_NAMESPACE = "kube-system";
  private static final int DNS_PORT = 53;

  private static final Map<String, String> COREDNS_POD_LABELS = Map.of("k8s-app", "kube-dns");

  /**
   * Describes why a connection is blocked.
   *
   * @param policy the first NetworkPolicy that selects the pods and restricts this direction
   * @param direction the direction in which no rule allows the connection: {@code ingress} or
   *     {@code egress}
   */
  public record PolicyDenial(NetworkPolicy policy, String direction) {}

  /**
   * The other end of a connection. A peer is a workload, the cluster DNS in the given namespace, or
   * any pod that does not belong to a given workload.
   */
  private record Peer(
      Optional<Workload> workload, String namespace, Optional<Workload> excludedWorkload) {
    /** A source outside the namespace of the policy. */
    static final Peer OUTSIDE_NAMESPACE = new Peer(Optional.empty(), "", Optional.empty());

    /**
     * An address outside the pod network, which no selector matches: an external host, or a pod on
     * the host network of another Kubernetes node.
     */
    static final Peer OUTSIDE_POD_NETWORK = new Peer(Optional.empty(), "<host>", Optional.empty());

    static Peer of(Workload workload) {
      return new Peer(Optional.of(workload), "", Optional.empty());
    }

    static Peer anyExcept(Workload workload) {
      return new Peer(Optional.empty(), "", Optional.of(workload));
    }
  }

  /** Returns the policy that blocks connections from one workload to a port of another, if any. */
  public Optional<PolicyDenial> findDenial(Workload source, Workload target, int port) {
    Optional<PolicyDenial> ingress =
        findDenialInDirection("ingress", target, "TCP", port, Peer.of(source));
    return ingress.isPresent()
        ? ingress
        : findDenialInDirection("egress", source, "TCP", port, Peer.of(target));
  }

  /**
   * Returns the policy, if any, that blocks all other workloads from a port of the given workload.
   */
  public Optional<PolicyDenial> findDenialForOtherPods(Workload target, int port) {
    return findDenialInDirection("ingress", target, "TCP", port, Peer.anyExcept(target));
  }

  /**
   * Returns whether the NetworkPolicies block every external client that uses the given access path
   * to reach a listener.
   */
  public boolean blocks(ExternalAccess access, Workload target) {
    int port = access.listener().bindAddress().port();
    if (target.isOnHostNetwork() || !bundle.set().hasAllObjectsOfKind("NetworkPolicy")) {
      return false;
    }
    // Traffic through a route comes from a proxy pod, which may be in any namespace. Other external
    // traffic comes from a Kubernetes node or from ServiceLB's pods.
    return access.type() == ExternalAccess.Type.ROUTE
        ? findDenialForOtherPods(target, port).isPresent()
        : findDenialInDirection("ingress", target, "TCP", port, Peer.OUTSIDE_NAMESPACE)
            .isPresent();
  }

  /**
   * Returns the policy that prevents pods on the host network from connecting to a workload's port,
   * if any.
   */
  public Optional<PolicyDenial> findDenialForHostNetwork(Workload target, int port) {
    return findDenialInDirection("ingress", target, "TCP", port, Peer.OUTSIDE_POD_NETWORK);
  }

  /** Returns the policy that blocks a workload's connections to a port outside the pod network. */
  public Optional<PolicyDenial> findExternalEgressDenial(Workload source, int port) {
    return findDenialInDirection("egress", source, "TCP", port, Peer.OUTSIDE_POD_NETWORK);
  }

  /**
   * Returns the policy that blocks a workload's connections to a namespace whose pods are unknown.
   * Their labels and ports are unknown too, so any rule for that namespace counts as allowing them,
   * except a rule that is limited to DNS.
   */
  public Optional<PolicyDenial> findEgressDenialToNamespace(Workload source, String namespace) {
    List<NetworkPolicy> policies =
        bundle.policiesOf(source).stream().filter(NetworkPolicy::limitsEgress).toList();
    boolean mayAllow = policies.stream()
        .anyMatch(policy -> policy.object().node().itemsAt("spec", "egress").stream()
            .anyMatch(rule -> !isDnsRule(rule) && mayAllowNamespace(rule, policy, namespace)));
    return policies.isEmpty() || mayAllow || hasThirdPartyPolicies()
        ? Optional.empty()
        : Optional.of(new PolicyDenial(policies.get(0), "egress"));
  }

  private static boolean isDnsRule(YamlNode rule) {
    List<YamlNode> ports = rule.itemsAt("ports");
    return !ports.isEmpty()
        && ports.stream()
            .allMatch(each ->
                Ports.parsePort(each.textAt("port")) == DNS_PORT && each.at("endPort") == null);
  }

  private boolean mayAllowNamespace(YamlNode rule, NetworkPolicy policy, String namespace) {
    List<YamlNode> peers = rule.itemsAt("to");
    return peers.isEmpty()
        || peers.stream()
            .anyMatch(peer -> peer.at("ipBlock") != null
                || maySelectNamespace(peer, policy.object().namespace(), namespace));
  }

  /** Returns the policy that blocks a workload's access to the cluster DNS, if any. */
  public Optional<PolicyDenial> findDnsDenial(Workload source) {
    Peer dns = new Peer(Optional.empty(), DNS_NAMESPACE, Optional.empty());
    return findDenialInDirection("egress", source, "UDP", DNS_PORT, dns);
  }

  /**
   * Returns whether the bundle has third-party network policies, such as Cilium's or Calico's.
   * Their effect is not analyzed.
   */
  public boolean hasThirdPartyPolicies() {
    return bundle.set().objects().stream()
        .anyMatch(each -> each.kind().endsWith("NetworkPolicy")
            && each.group().matches("(?!networking\\.k8s\\.io).+\\..+"));
  }

  /**
   * Returns the NetworkPolicy, if any, that blocks a connection in the given direction, considering
   * the policies that select the workload {@code selectedWorkload}. Named ports are resolved
   * against the pod that receives the connection.
   */
  private Optional<PolicyDenial> findDenialInDirection(
      String direction, Workload selectedWorkload, String protocol, int port, Peer remotePeer) {
    boolean isIngress = direction.equals("ingress");
    String peers = isIngress ? "from" : "to";
    Optional<Workload> target = isIngress ? Optional.of(selectedWorkload) : remotePeer.workload();
    NetworkPolicy first = null;
    for (NetworkPolicy policy : bundle.policiesOf(selectedWorkload)) {
      if (isIngress ? policy.limitsIngress() : policy.limitsEgress()) {
        first = first == null ? policy : first;
        for (YamlNode rule : policy.object().node().itemsAt("spec", direction)) {
          if (mayAllowPort(rule, protocol, port, target)
              && mayAllowPeer(rule, peers, policy, remotePeer)) {
            return Optional.empty();
          }
        }
      }
    }
    return first == null || hasThirdPartyPolicies()
        ? Optional.empty()
        : Optional.of(new PolicyDenial(first, direction));
  }

  private static boolean mayAllowPort(
      YamlNode rule, String protocol, int port, Optional<Workload> target) {
    List<YamlNode> ports = rule.itemsAt("ports");
    for (YamlNode each : ports) {
      if (matchesPort(each, protocol, port, target)) {
        return true;
      }
    }
    return ports.isEmpty();
  }

  private static boolean matchesPort(
      YamlNode portEntry, String protocol, int port, Optional<Workload> target) {
    String protocolOrDefault = portEntry.textAt("protocol");
    if (!(protocolOrDefault.isEmpty() ? "TCP" : protocolOrDefault).equals(protocol)) {
      return false;
    }
    String text = portEntry.textAt("port");
    if (text.isEmpty()) {
      return true;
    }
    int first = Ports.parsePort(text);
    int last = Math.max(first, Ports.parsePort(portEntry.textAt("endPort")));
    if (first > 0) {
      return first <= port && port <= last;
    }
    return target.isEmpty() || Ports.resolve(target.get(), text).equals(Optional.of(port));
  }

  private boolean mayAllowPeer(YamlNode rule, String field, NetworkPolicy policy, Peer remotePeer) {
    List<YamlNode> peers = rule.itemsAt(field);
    for (YamlNode peer : peers) {
      if (peer.at("ipBlock") != null || maySelect(peer, policy.object().namespace(), remotePeer)) {
        return true;
      }
    }
    return peers.isEmpty();
  }

  /** Returns whether an entry of {@code from} or {@code to} may select the peer. */
  private boolean maySelect(YamlNode peer, String namespace, Peer remotePeer) {
    if (remotePeer.equals(Peer.OUTSIDE_NAMESPACE)) {
      return peer.at("namespaceSelector") != null;
    }
    if (remotePeer.equals(Peer.OUTSIDE_POD_NETWORK)) {
      return false;
    }
    if (remotePeer.excludedWorkload().isPresent()) {
      return !selectsOnly(peer, remotePeer.excludedWorkload().get());
    }
    YamlNode pods = peer.at("podSelector");
    if (remotePeer.workload().isEmpty()) {
      // The peer is the cluster DNS, which runs in kube-system. Assume that a policy without a
      // namespace is applied to a different namespace.
      boolean isThere = peer.at("namespaceSelector") == null
          ? namespace.equals(remotePeer.namespace())
          : maySelectNamespace(peer, namespace, remotePeer.namespace());
      return isThere && (pods == null || Selector.of(pods).matches(COREDNS_POD_LABELS));
    }
    Workload workload = remotePeer.workload().get();
    return maySelectNamespace(peer, namespace, workload.object().namespace())
        && (pods == null || workload.isSelectedBy(Selector.of(pods)));
  }

  /**
   * Returns whether a peer entry definitely selects only the given workload: it includes all labels
   * of the workload's selector and matches no other workload in the bundle.
   */
  private boolean selectsOnly(YamlNode peer, Workload workload) {
    Selector own = Selector.of(workload.object().node().at("spec", "selector"));
    Selector asked = Selector.of(peer.at("podSelector"));
    return peer.at("namespaceSelector") == null
        && !own.labels().isEmpty()
        && asked.labels().entrySet().containsAll(own.labels().entrySet())
        && bundle.workloads().stream()
            .noneMatch(each -> !each.equals(workload) && each.isSelectedBy(asked));
  }

  /**
   * Returns whether a peer entry may select pods in a namespace.
   *
   * @param policyNamespace the namespace of the policy
   */
  private boolean maySelectNamespace(YamlNode peer, String policyNamespace, String namespace) {
    YamlNode written = peer.at("namespaceSelector");
    if (written == null) {
      return K8sObject.mayBeSameNamespace(policyNamespace, namespace);
    }
    Selector selector = Selector.of(written);
    if (selector.isEmpty() || namespace.isEmpty()) {
      return true;
    }
    Optional<K8sObject> seen = bundle.set().ofKind("Namespace").stream()
        .filter(object -> object.name().equals(namespace))
        .findFirst();
    Map<String, String> labels = new TreeMap<>(seen.isPresent() ? seen.get().labels() : Map.of());
    labels.put(NAMESPACE_NAME_LABEL, namespace);
    boolean isByName = selector.labels().keySet().equals(Set.of(NAMESPACE_NAME_LABEL))
        && written.itemsAt("matchExpressions").isEmpty();
    // If the namespace is not in the bundle, its labels are unknown, so any selector that uses more
    // than the namespace name may match it.
    return seen.isEmpty() && !isByName || selector.matches(labels);
  }
}
