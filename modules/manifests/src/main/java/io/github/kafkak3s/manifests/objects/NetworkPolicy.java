package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.List;

/**
 * A NetworkPolicy.
 *
 * @param selector the pod selector; an empty selector matches all pods in the namespace
 */
public record NetworkPolicy(K8sObject object, Selector selector) {
  public static NetworkPolicy of(K8sObject object) {
    return new NetworkPolicy(object, Selector.of(object.node().at("spec", "podSelector")));
  }

  public boolean covers(Workload workload) {
    return K8sObject.mayBeSameNamespace(object.namespace(), workload.object().namespace())
        && workload.isSelectedBy(selector);
  }

  /**
   * Returns whether the policy restricts incoming traffic (see "Network Policies" in the Kubernetes
   * documentation).
   */
  public boolean limitsIngress() {
    List<String> types = object.node().textsAt("spec", "policyTypes");
    return types.isEmpty() || types.contains("Ingress");
  }

  /** Returns whether the policy restricts outgoing traffic. */
  public boolean limitsEgress() {
    List<String> types = object.node().textsAt("spec", "policyTypes");
    return types.isEmpty() ? object.node().at("spec", "egress") != null : types.contains("Egress");
  }

  /** Returns whether the peers of an ingress rule admit every address. */
  public static boolean admitsAllAddresses(List<YamlNode> peers) {
    return peers.isEmpty()
        || peers.stream()
            .anyMatch(peer -> peer.textAt("ipBlock", "cidr").equals("0.0.0.0/0")
                && peer.itemsAt("ipBlock", "except").isEmpty());
  }
}
