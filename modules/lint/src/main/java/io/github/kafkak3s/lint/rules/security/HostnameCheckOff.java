package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;

/** KK8017: reports TLS connections with host name verification disabled. */
public final class HostnameCheckOff implements NodeRule {
  private static final String HOSTNAME_VERIFICATION_PROPERTY =
      "ssl.endpoint.identification.algorithm";

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    boolean usesTls = node.listeners().stream().anyMatch(NodeListener::isEncrypted);
    if (usesTls) {
      node.declaredConfig().allProperties().stream()
          .filter(NodeProperty::isExplicit)
          .filter(fact -> fact.name().endsWith(HOSTNAME_VERIFICATION_PROPERTY))
          .filter(fact -> fact.value().filter(String::isBlank).isPresent())
          .forEach(
              fact -> reporter
                  .at(
                      fact.definitionLocation(),
                      fact.name() + " is empty, which disables host name verification")
                  .consequence(
                      "anyone who has a certificate from the same CA can impersonate a broker")
                  .help(
                      "first add every advertised host to the certificates, or connections will fail. Then remove this setting to get the default, https"));
    }
  }
}
