package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.ListenerAccess;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import java.util.List;

/** The severity and the help that the rules about access share. */
final class AccessAdvice {
  /** The ways to authenticate clients. TLS alone is not one of them. */
  static final String METHODS = "with SASL_SSL, or with SSL and ssl.client.auth=required";

  private AccessAdvice() {}

  /**
   * Returns whether kafka.yaml asks for TLS without authentication on a listener. Clients need such
   * a listener while they move to authentication, so it must not fail the build.
   */
  static boolean isChosenInKafkaYaml(NodeListener listener, ManifestModel bundle) {
    return listener.isEncrypted() && bundle.hasGeneratedKafka();
  }

  /** Returns the severity of external access to an open listener. */
  static Severity severityOf(ExternalAccess path, ManifestModel bundle) {
    return isChosenInKafkaYaml(path.listener(), bundle) ? Severity.WARNING : Severity.ERROR;
  }

  /**
   * Returns the steps that make the Kafka nodes super users. Nodes that connect without credentials
   * must authenticate first, because they share their principal with every anonymous client.
   */
  static String makeNodesSuperUsers(ManifestModel bundle, KafkaCluster cluster) {
    String addPrincipals =
        "add the principals of brokers and controllers to super.users, separated by semicolons";
    List<String> anonymousPeers = cluster.nodes().stream()
        .flatMap(node -> PeerListener.of(node).stream())
        .filter(PeerListener::isAnonymous)
        .map(peer -> peer.listener().name())
        .distinct()
        .toList();
    if (anonymousPeers.isEmpty()) {
      return addPrincipals + ". Any client with the same credentials is then a super user too";
    }
    return "first make the Kafka nodes authenticate on %s, with SASL or with client certificates. Then %s. %s"
        .formatted(
            describeListeners(anonymousPeers), addPrincipals, warnOfAnonymous(bundle, cluster));
  }

  private static String warnOfAnonymous(ManifestModel bundle, KafkaCluster cluster) {
    List<ListenerAccess> anonymous = ListenerAccess.of(bundle, cluster).stream()
        .filter(access -> access.listener().acceptsAnonymousClients())
        .toList();
    List<String> names =
        anonymous.stream().map(access -> access.listener().name()).distinct().toList();
    boolean isExposed =
        anonymous.stream().anyMatch(access -> access.findExternalPath().isPresent());
    return "Warning: do not add User:ANONYMOUS. That makes a super user of everyone who can connect to "
        + describeListeners(names)
        + (isExposed ? ", including clients outside Kubernetes" : "");
  }

  private static String describeListeners(List<String> names) {
    return (names.size() == 1 ? "the listener " : "the listeners ") + Texts.joinWithAnd(names);
  }
}
