package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * KK5013: reports a certificate that TLS clients reject because it lacks an advertised host name.
 * Also reports issuers that cannot issue certificates for the required host names.
 */
public final class CertificateNames implements LintRule {
  private static final String HOSTNAME_VERIFICATION_PROPERTY =
      "ssl.endpoint.identification.algorithm";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (KafkaNode node : bundle.nodes()) {
      List<K8sObject> certificates = NodeCertificates.findServerCertificates(bundle, node);
      if (node.index() == 0) {
        certificates.forEach(each -> UnsuitableIssuer.check(each, node, bundle, reporter));
      }
      if (certificates.isEmpty() || isHostnameCheckDisabled(node)) {
        continue;
      }
      tlsHostNamesOf(node, certificates)
          .filter(host -> certificates.stream().noneMatch(each -> coversHost(each, host)))
          .findFirst()
          .ifPresent(host -> reporter
              .at(
                  certificates.get(0),
                  certificates.get(0).keyLocationOf("spec", "dnsNames"),
                  "%s is not valid for %s, which is the advertised host of %s"
                      .formatted(certificates.get(0).quotedName(), host, node.podName()))
              .impact(
                  isVerifiedByPeers(bundle, node, host)
                      ? Impact.CANNOT_REPLICATE
                      : Impact.CANNOT_SERVE)
              .consequence(
                  "the TLS handshake fails with \"No subject alternative DNS name matching %s found\""
                      .formatted(host))
              .help((HostSyntax.isIpAddress(host)
                      ? "add %s to spec.ipAddresses"
                      : "add %s to spec.dnsNames, or add a wildcard name that matches it")
                  .formatted(host))
              .related(
                  node.declaredConfig().findOrDefault("advertised.listeners").isPresent()
                      ? node.advertisedListenersLocation()
                      : node.workload().object().location(),
                  "the listener"));
    }
  }

  private static boolean isHostnameCheckDisabled(KafkaNode node) {
    Optional<String> algorithm = node.declaredConfig()
        .findExplicit(HOSTNAME_VERIFICATION_PROPERTY)
        .flatMap(NodeProperty::value);
    return algorithm.filter(String::isBlank).isPresent();
  }

  /** Returns the host names of the TLS listeners that may present one of the certificates. */
  private static Stream<String> tlsHostNamesOf(KafkaNode node, List<K8sObject> certificates) {
    List<NodeListener> encrypted = node.listeners().stream()
        .filter(NodeListener::isEncrypted)
        .filter(listener -> certificates.stream()
            .anyMatch(each -> NodeCertificates.mayBePresentedBy(node, listener, each)))
        .toList();
    Stream<String> advertised = encrypted.stream()
        .flatMap(listener -> listener.advertisedAddress().stream())
        .map(ListenerAddress::host);
    boolean isVoter = encrypted.stream().anyMatch(NodeListener::isController);
    Stream<String> voters = node.voterList().stream()
        .filter(voter -> isVoter && node.nodeId().equals(Optional.of(voter.id())))
        .map(Voter::host);
    return Stream.concat(advertised, voters)
        .map(host -> host.toLowerCase(Locale.ROOT))
        .filter(host -> !host.isEmpty()
            && HostSyntax.classify(host) != HostSyntax.WILDCARD
            && HostSyntax.classify(host) != HostSyntax.LOOPBACK);
  }

  private static boolean coversHost(K8sObject certificate, String host) {
    String field = HostSyntax.isIpAddress(host) ? "ipAddresses" : "dnsNames";
    return certificate.node().at("spec", "literalSubject") != null
        || certificate.node().at("spec", "otherNames") != null
        || certificate.node().itemsAt("spec", field).stream()
            .anyMatch(item -> item instanceof YamlScalar name
                && HostSyntax.certificateNameMatches(name.text().toLowerCase(Locale.ROOT), host));
  }

  /**
   * Returns whether other brokers connect to the host over TLS, and therefore verify the host name
   * against the certificate.
   */
  private static boolean isVerifiedByPeers(ManifestModel bundle, KafkaNode node, String host) {
    return UnresolvableAdvertisedHost.hasPeers(bundle, node)
        && node.listeners().stream()
            .filter(listener -> listener.isEncrypted() && node.isInterBrokerListener(listener))
            .flatMap(listener -> listener.advertisedAddress().stream())
            .anyMatch(address -> address.host().equalsIgnoreCase(host));
  }
}
