package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.ParsedJaasConfig.LoginModuleEntry;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.JaasSource;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the SASL/PLAIN credentials that each broker and controller sends are accepted by the
 * other Kafka nodes.
 */
record SaslPlainCredentialsCheck(KafkaCluster cluster, Reporter reporter) {
  private static final String MECHANISM = "PLAIN";
  private static final String PLAIN_LOGIN_MODULE =
      "org.apache.kafka.common.security.plain.PlainLoginModule";
  private static final String CALLBACK_HANDLER_PROPERTY = "sasl.server.callback.handler.class";

  void check() {
    for (KafkaNode node : cluster.nodes()) {
      // Check only the first pod of each workload, because all pods of a workload have the same
      // SASL users.
      for (PeerListener peer :
          node.index() == 0 ? PeerListener.of(node) : List.<PeerListener>of()) {
        boolean isPlain = peer.listener().isSasl()
            && peer.saslMechanismProperty()
                .flatMap(NodeProperty::value)
                .filter(text -> text.trim().equals(MECHANISM))
                .isPresent();
        Optional<KafkaNode> other = isPlain ? findOtherNodeWithListener(peer) : Optional.empty();
        if (other.isPresent() && reportIfCredentialsRejected(peer, other.get())) {
          return;
        }
      }
    }
  }

  /** Returns another Kafka node in the cluster that has a listener with the same name, if any. */
  private Optional<KafkaNode> findOtherNodeWithListener(PeerListener peer) {
    List<KafkaNode> nodes =
        peer.listener().isController() ? cluster.controllers() : cluster.brokers();
    String name = peer.listener().name();
    return nodes.stream()
        .filter(node -> !node.equals(peer.node()))
        .filter(node -> node.listeners().stream().anyMatch(each -> each.name().equals(name)))
        .findFirst();
  }

  private boolean reportIfCredentialsRejected(PeerListener peer, KafkaNode otherNode) {
    Optional<JaasSource> text = findJaasSource(peer.node(), peer);
    Optional<LoginModuleEntry> own = text.flatMap(each -> findPlainLoginModule(each, peer));
    Optional<LoginModuleEntry> others =
        findJaasSource(otherNode, peer).flatMap(each -> findPlainLoginModule(each, peer));
    String user = own.map(module -> module.options().get("username")).orElse("");
    if (!isLiteralValue(user) || others.isEmpty()) {
      return false;
    }
    String password = own.get().options().getOrDefault("password", "");
    String expected = others.get().options().get("user_" + user);
    boolean isWrong = expected == null
        || isLiteralValue(password) && isLiteralValue(expected) && !password.equals(expected);
    if (isWrong) {
      reporter
          .at(
              text.get().lineLocations().apply(1),
              "%s authenticates to the listener %s of %s as %s, %s"
                  .formatted(
                      peer.node().podName(),
                      peer.listener().name(),
                      otherNode.podName(),
                      Texts.shortenForDisplay(user),
                      expected == null
                          ? "but that node's JAAS configuration has no entry "
                              + Texts.shortenForDisplay("user_" + user)
                          : "but its password does not match "
                              + Texts.shortenForDisplay("user_" + user)))
          .impact(peer.listener().isController() ? Impact.CANNOT_RUN : Impact.CANNOT_REPLICATE)
          .consequence(
              peer.listener().isController()
                  ? "the quorum never forms, because authentication fails with \"Invalid username or password\""
                  : "followers cannot fetch, so the ISR of every partition shrinks to the leader")
          .help("add user_<name> with the same password to the JAAS configuration of every node")
          .about(text.get().sourceName());
    }
    return isWrong;
  }

  private static Optional<JaasSource> findJaasSource(KafkaNode node, PeerListener peer) {
    boolean hasHandler = node.declaredConfig().allProperties().stream()
        .anyMatch(fact -> fact.name().endsWith(CALLBACK_HANDLER_PROPERTY));
    return JaasSource.of(node, peer.listener(), MECHANISM)
        .filter(each -> !hasHandler && each.jaas().syntaxError().isEmpty());
  }

  /**
   * Returns the listener's PLAIN login module if there is exactly one. The module defines both the
   * node's own credentials and the users that the node accepts.
   */
  private static Optional<LoginModuleEntry> findPlainLoginModule(
      JaasSource jaasSource, PeerListener peer) {
    List<LoginModuleEntry> modules = jaasSource.modules(peer.listener()).stream()
        .filter(module -> module.type().equals(PLAIN_LOGIN_MODULE))
        .toList();
    return modules.size() == 1 ? Optional.of(modules.get(0)) : Optional.empty();
  }

  /** Returns whether a value is non-empty and contains no placeholders. */
  private static boolean isLiteralValue(String text) {
    return !text.isEmpty() && text.chars().noneMatch(c -> "\0$%{<@".indexOf(c) >= 0);
  }
}
