package io.github.kafkak3s.lint.rules.clients;

import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import java.util.ArrayList;
import java.util.List;

/** The clients that use exactly one cluster of a bundle, with the size of that cluster. */
record BundleClients(List<Entry> entries) {

  /**
   * A client and the brokers that it uses.
   *
   * @param brokers the number of known brokers
   * @param hasAllBrokers whether the cluster has no other brokers
   */
  record Entry(ClusterClient client, int brokers, boolean hasAllBrokers) {}

  static List<Entry> of(Reporter reporter) {
    return reporter.sharedAnalysis(BundleClients.class, BundleClients::find).entries();
  }

  private static BundleClients find(ManifestModel bundle) {
    List<Entry> entries = new ArrayList<>();
    for (KafkaCluster cluster : bundle.clusters()) {
      int brokers = cluster.brokers().isEmpty() ? 0 : cluster.maxBrokers().orElse(0);
      ClusterClient.findAll(bundle, cluster)
          .forEach(client -> entries.add(new Entry(client, brokers, brokers > 0)));
    }
    for (StrimziModel cluster : bundle.strimziClusters()) {
      int brokers = cluster.count(Role.BROKER);
      ClusterClient.findAll(bundle, cluster)
          .forEach(client -> entries.add(new Entry(client, brokers, cluster.hasAllPools())));
    }
    entries.removeIf(entry -> entry.client().hasOtherServers());
    return new BundleClients(entries);
  }
}
