package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.regex.Pattern;

/**
 * KK5018: reports IP addresses in advertised listeners and voter lists. Pod and node addresses
 * change, but their DNS names do not.
 */
public final class LiteralAddress implements LintRule {
  private static final Pattern SEPARATOR = Pattern.compile("[\\s,/-]+");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    if (bundle.hasGeneratedKafka()) {
      // Skip generated bundles. Their only IP addresses are the hosts of external listeners, for
      // which IP addresses are supported.
      return;
    }
    for (KafkaNode node : bundle.nodes()) {
      for (NodeListener listener : node.listeners()) {
        String host = listener.advertisedAddress().map(ListenerAddress::host).orElse("");
        if (isUnstableIpAddress(bundle, host)) {
          report(
              reporter,
              node.advertisedListenersLocation(),
              "the listener %s of %s is advertised as the IP address %s"
                  .formatted(listener.name(), node.podName(), host));
        }
      }
      for (Voter voter : node.voterList()) {
        if (isUnstableIpAddress(bundle, voter.host())) {
          SourceLocation location = node.voters().orElseThrow().property().keyLocation();
          report(reporter, location, "the voter list contains the IP address " + voter.host());
          break;
        }
      }
    }
  }

  private static boolean isUnstableIpAddress(ManifestModel bundle, String host) {
    HostSyntax form = HostSyntax.classify(host);
    return (form == HostSyntax.IPV4 || form == HostSyntax.IPV6)
        && !isStaticallyAssigned(bundle, host);
  }

  /**
   * Returns whether the manifests assign an IP address statically. The address may appear in a
   * Service ({@code clusterIP}, {@code loadBalancerIP}, {@code externalIPs}, or an annotation for
   * MetalLB, Cilium or kube-vip) or in a custom resource such as an IPAddressPool or Gateway.
   */
  private static boolean isStaticallyAssigned(ManifestModel bundle, String host) {
    for (K8sObject object : bundle.set().objects()) {
      if (object.hasKind("Service") || !ApiGroups.isBuiltIn(object.group())) {
        for (YamlScalar scalar : object.node().scalarsAt()) {
          if (List.of(SEPARATOR.split(scalar.text())).contains(host)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static void report(Reporter reporter, SourceLocation location, String message) {
    reporter
        .at(location, message)
        .consequence(
            "when that pod or node gets a new IP address, clients and other Kafka nodes cannot connect until you update every configuration and certificate")
        .help(
            "use a DNS name instead. For pods, use <pod>.<service>.<namespace>.svc.cluster.local. For external clients, use a public name");
  }
}
