package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * KK5011: reports brokers that advertise the same address. A client must be able to reach the
 * specific broker that leads a partition.
 */
public final class SharedExternalAddress implements ClusterRule {
  static final String CONSEQUENCE =
      "a connection can reach either broker, and requests to the wrong broker fail with NOT_LEADER_OR_FOLLOWER";

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    Map<String, KafkaNode> first = new HashMap<>();
    boolean isReported = false;
    for (KafkaNode broker : cluster.brokers()) {
      for (NodeListener listener : broker.listeners()) {
        ListenerAddress advertised = listener.advertisedAddress().orElse(null);
        if (listener.isController() || advertised == null || advertised.host().isEmpty()) {
          continue;
        }
        String address = advertised.host().toLowerCase(Locale.ROOT) + ":" + advertised.port();
        KafkaNode other = first.putIfAbsent(address, broker);
        if (other != null && !other.equals(broker)) {
          report(reporter, other, broker, listener, address);
          isReported = true;
        }
      }
    }
    // In a generated bundle, each broker has its own Service.
    if (!isReported && !reporter.bundle().hasGeneratedKafka()) {
      new SharedNodePortCheck(cluster, reporter).check();
    }
  }

  private static void report(
      Reporter reporter, KafkaNode one, KafkaNode other, NodeListener listener, String address) {
    var location = other.advertisedListenersLocation();
    var report = reporter
        .at(
            location,
            "%s and %s both advertise %s for the listener %s"
                .formatted(one.podName(), other.podName(), address, listener.name()))
        .host(listener.advertisedAddress().orElseThrow().host())
        .consequence(CONSEQUENCE)
        .help(
            "advertise a different address for each broker. Use the pod's full DNS name for internal "
                + "clients, and a separate port or host name for external clients");
    if (other.isInterBrokerListener(listener)) {
      report
          .impact(Impact.CANNOT_REPLICATE)
          .consequence("followers and clients reach the wrong broker, so replicas fall out of sync"
              + " and requests fail with NOT_LEADER_OR_FOLLOWER");
    }
    var first = one.advertisedListenersLocation();
    if (!first.equals(location)) {
      report.related(first, "the first broker");
    }
  }
}
