package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.ListenerAccess;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import java.util.Optional;

/** KK8020: reports a listener that lets clients bypass the security of another listener. */
public final class OpenListener implements LintRule {

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (KafkaNode node : bundle.nodes()) {
      for (ListenerAccess access : ListenerAccess.of(bundle, node)) {
        if (access.hasGap(ListenerAccess.Gap.BYPASS) && access.isReachableByOtherPods()) {
          checkBypass(access, reporter);
        }
      }
    }
    bundle
        .strimziClusters()
        .forEach(
            cluster -> StrimziListenerCheck.report(cluster, ListenerAccess.Gap.BYPASS, reporter));
  }

  private static void checkBypass(ListenerAccess access, Reporter reporter) {
    KafkaNode node = access.node();
    NodeListener open = access.listener();
    Optional<ExternalAccess> path = access.findExternalPath();
    boolean isForPeers = open.isController() || node.isInterBrokerListener(open);
    // A NetworkPolicy should keep other pods away from the listeners of the Kafka nodes (KK5005).

    if (path.isEmpty()
        && (isForPeers || AccessAdvice.isChosenInKafkaYaml(open, reporter.bundle()))) {
      return;
    }
    NodeListener secured = access.findBypassedListener().orElseThrow();
    Reporter.FindingBuilder report = reporter
        .at(
            node.declaredConfig().findOrDefault("listeners").orElseThrow().definitionLocation(),
            describe(node, open, secured))
        .about(open.name())
        .consequence(
            "clients can connect to port %s without authentication, which bypasses the security of the listener %s"
                .formatted(open.bindAddress().port(), secured.name()))
        .help(help(isForPeers));
    path.ifPresent(each -> report
        .severity(AccessAdvice.severityOf(each, reporter.bundle()))
        .related(each.location(), "the listener is exposed here"));
  }

  private static String describe(KafkaNode node, NodeListener open, NodeListener secured) {
    if (open.isPlaintext()) {
      return "the listener %s of %s is PLAINTEXT, but the listener %s is %s"
          .formatted(
              open.name(), node.podName(), secured.name(), secured.protocol().orElseThrow());
    }
    return "the listener %s of %s requires no client certificate, but the listener %s requires authentication"
        .formatted(open.name(), node.podName(), secured.name());
  }

  private static String help(boolean isForPeers) {
    String authenticate = "require authentication on this listener, " + AccessAdvice.METHODS;
    if (isForPeers) {
      return "remove the external access to this listener, which the Kafka nodes use. Its external clients then lose access. Alternatively, "
          + authenticate
          + ". Warning: Kafka nodes with the old and the new protocol cannot connect to each other during that rolling update";
    }
    return authenticate
        + ". Alternatively, remove it or bind it to localhost. Move its clients to a secured listener first, because they lose access";
  }
}
