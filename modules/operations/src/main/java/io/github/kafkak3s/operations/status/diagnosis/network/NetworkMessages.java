package io.github.kafkak3s.operations.status.diagnosis.network;

import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;

/** The messages about Services, NetworkPolicies and DNS. */
final class NetworkMessages {
  private NetworkMessages() {}

  static Problem noEndpoints(StatusContext context, String service) {
    return Problem.error(
            "Service " + service + " has no endpoints, because its selector matches no Kafka pod")
        .withHelp(
            "apply the manifests again: " + context.applyCommand(),
            "if the selector has a label that is not in the manifests, remove that label: "
                + context.kubectlCommand("edit service " + service));
  }

  static Problem noExternalIp(String service) {
    return Problem.error("LoadBalancer Service " + service + " has no external IP")
        .withHelp(
            "check whether another Service uses the same port: kubectl get services -A",
            "check whether the pods named svclb-" + service
                + " are Pending: kubectl -n kube-system get pods")
        .withRule("KK5009");
  }

  static Problem blockedHostNetwork(String policy) {
    return Problem.warning(
            "NetworkPolicy \"" + policy + "\" does not admit pods that use the host network")
        .withEffect("can connect only to brokers on the same Kubernetes node")
        .withHelp("remove hostNetwork from the client, or allow the addresses of the"
            + " Kubernetes nodes (docs/network-policies.md, \"Clients on the host network\")")
        .withRule("KK5014");
  }

  static Problem blockedTraffic(
      StatusContext context, String policy, String traffic, String direction) {
    return Problem.error("NetworkPolicy \"" + policy + "\" blocks " + traffic)
        .withHelp(
            "add an " + direction + " rule that allows this traffic. To see the current rules, run "
                + context.kubectlCommand("describe networkpolicy " + policy))
        .withRule("KK5014");
  }

  static Problem noCoreDns() {
    return Problem.error(
            "CoreDNS has no pod. Host names do not resolve, so clients cannot connect to"
                + " Kafka")
        .withHelp(
            "start CoreDNS: kubectl -n kube-system scale deployment coredns --replicas=2",
            "if that Deployment does not exist, restart K3s on a server node. K3s then"
                + " recreates the Deployment");
  }

  static Problem coreDnsNotReady() {
    return Problem.error(
            "CoreDNS is not ready. Host names do not resolve, so clients cannot connect"
                + " to Kafka")
        .withHelp("check the CoreDNS pods: kubectl -n kube-system get pods -l k8s-app=kube-dns");
  }

  static Problem coreDnsOnUnreachableNode(String nodes) {
    return Problem.error(
            "Host names do not resolve, because CoreDNS on " + nodes + " is unreachable")
        .withHelp(
            "run the status goal again in a minute. Kubernetes sends lookups to a failed node until it notices the failure");
  }

  static Problem coreDnsDown(String nodes) {
    return Problem.error("CoreDNS is down, because it ran only on " + nodes
            + ". Host names do not resolve, so clients cannot connect to Kafka")
        .withHelp(
            "wait until Kubernetes replaces the CoreDNS pod. That happens five minutes"
                + " after the node failed",
            "to survive the next failure, run two replicas (docs/running.md,"
                + " \"Run two CoreDNS replicas\")");
  }
}
