package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.github.kafkak3s.compiler.cluster.Cluster;

/** Renders the ServiceAccount for all pods. It has no permissions and its token is not mounted. */
final class ServiceAccountRenderer {
  private ServiceAccountRenderer() {}

  static ServiceAccount render(Cluster cluster) {
    ServiceAccount account = new ServiceAccount();
    account.setMetadata(Labels.createMetadata(cluster, name(cluster)));
    account.setAutomountServiceAccountToken(false);
    return account;
  }

  static String name(Cluster cluster) {
    return cluster.name();
  }
}
