package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.Route;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.List;

/** KK5006: reports brokers that are not reachable from outside the Kubernetes cluster. */
public final class NoExternalAccess implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    if (!reporter.hasAllObjectsOfKind("Service")) {
      return;
    }
    List<Route> routes = Route.findAll(bundle);
    for (KafkaCluster cluster : bundle.clusters()) {
      List<Service> services = findBrokerServices(bundle, cluster);
      boolean isOpen = cluster.brokers().stream()
          .flatMap(broker -> ExternalAccess.findPathsTo(bundle, routes, broker).stream())
          .anyMatch(access -> !access.listener().isController());
      if (!services.isEmpty() && !isOpen) {
        reporter
            .at(
                services.get(0).object().location(),
                "no Service exposes the brokers outside the Kubernetes cluster")
            .consequence("only clients that run in pods can connect")
            .help(
                "add a Service of type NodePort or LoadBalancer if clients run outside the cluster. Require authentication on that listener first, because anyone who can reach a node can then connect");
      }
    }
  }

  static List<Service> findBrokerServices(ManifestModel bundle, KafkaCluster cluster) {
    return cluster.brokers().stream()
        .map(KafkaNode::workload)
        .distinct()
        .flatMap(workload -> bundle.servicesOf(workload).stream())
        .toList();
  }
}
