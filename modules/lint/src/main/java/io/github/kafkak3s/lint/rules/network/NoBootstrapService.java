package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.List;

/**
 * KK5003: reports a cluster whose only Service is headless. The quorum needs that Service to
 * resolve to every pod, so clients that bootstrap through it may also connect to pods that are not
 * ready.
 */
public final class NoBootstrapService implements ClusterRule {
  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    if (cluster.isSingleNode()
        || cluster.usesZooKeeper()
        || !reporter.hasAllObjectsOfKind("Service")) {
      return;
    }
    List<Service> services = NoExternalAccess.findBrokerServices(reporter.bundle(), cluster);
    boolean headlessOnly = !services.isEmpty() && services.stream().allMatch(Service::isHeadless);
    if (headlessOnly) {
      Service first = services.get(0);
      reporter
          .at(
              first.object(),
              first.object().location(),
              "the only Service for clients is the headless Service " + Texts.quote(first.name()))
          .consequence(
              "clients may connect to a broker that is still starting, because the headless Service must include unready pods so that the quorum can form")
          .help("add a separate ClusterIP Service that clients use as their bootstrap address");
    }
  }
}
