package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.render.NetworkPolicyRenderer;
import java.util.List;
import java.util.Map;

/**
 * Undoes part of defaults version 8. In earlier versions, NetworkPolicy rules that open a port to
 * all pods use a selector for all namespaces, which does not match pods on the host network.
 */
record BeforeHostNetworkClients(Cluster cluster) implements Downgrade {
  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    if (object instanceof NetworkPolicy policy) {
      for (NetworkPolicyIngressRule rule : policy.getSpec().getIngress()) {
        if (rule.getFrom().isEmpty() && !isExternalListenerRule(policy, rule)) {
          rule.setFrom(List.of(NetworkPolicyRenderer.namespaceSelectorPeer(Map.of())));
        }
      }
    }
  }

  private boolean isExternalListenerRule(NetworkPolicy policy, NetworkPolicyIngressRule rule) {
    return policy.getMetadata().getName().equals(cluster.name())
        && rule.getPorts()
            .equals(NetworkPolicyRenderer.listenerPortsFor(cluster, Listener.Purpose.EXTERNAL));
  }
}
