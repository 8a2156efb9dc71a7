package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.github.kafkak3s.compiler.cluster.Cluster;

/** Renders ServiceAccounts. A pod gets a token only if its own spec asks for it. */
final class ServiceAccountRenderer {
  private ServiceAccountRenderer() {}

  /** Renders the ServiceAccount of all pods except the restarter. It has no permissions. */
  static ServiceAccount render(Cluster cluster) {
    return render(cluster, name(cluster));
  }

  static ServiceAccount render(Cluster cluster, String name) {
    ServiceAccount account = new ServiceAccount();
    account.setMetadata(Labels.createMetadata(cluster, name));
    account.setAutomountServiceAccountToken(false);
    return account;
  }

  static String name(Cluster cluster) {
    return cluster.name();
  }
}
