package io.github.kafkak3s.lint.rules.options;

import static io.github.kafkak3s.core.kafka.StructuredValues.CONNECTION_OVERRIDES;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.StartupConfigChecks;
import io.github.kafkak3s.core.kafka.StructuredValues;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.start.Placeholders;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** KK3020: reports a combination of properties that Kafka rejects at startup. */
public final class RefusedAtStart implements TemplateRule {
  private static final String CONNECTIONS_PER_ADDRESS = "max.connections.per.ip";

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    KafkaNodeConfig options = node.declaredConfig();
    List<StartupConfigChecks.FailedCheck> rejections = StartupConfigChecks.findFailures(
        options.catalogue().release(),
        options::longValue,
        option -> options.findExplicit(option).isPresent());
    for (StartupConfigChecks.FailedCheck rejection : rejections) {
      report(options, rejection, reporter);
    }
    checkConnectionOverrides(options, reporter);
    checkPeersMayConnect(node, reporter);
    new JaasCheck(node, reporter).check();
    new KeyStoreCheck(node, reporter).check();
    new OauthBearerCheck(node, reporter).check();
    TieredStorageCheck.check(node, reporter);
    FormatConfigCheck.check(node, reporter);
  }

  private static void checkConnectionOverrides(KafkaNodeConfig options, Reporter reporter) {
    options
        .findExplicit(CONNECTION_OVERRIDES)
        .ifPresent(setting ->
            StructuredValues.hostsOfConnectionOverrides(setting.value().orElse("")).stream()
                .filter(host -> HostSyntax.classify(host) == HostSyntax.NAME)
                .findFirst()
                .ifPresent(host -> reporter
                    .at(
                        setting.valueLocation(),
                        "%s lists %s, which is not an IP address"
                            .formatted(CONNECTION_OVERRIDES, Texts.quote(host)))
                    .severity(Severity.WARNING)
                    .consequence(
                        "Kafka looks up this host name at startup, and exits if it does not resolve")
                    .help("list only single IP addresses, or raise max.connections.per.ip instead")
                    .about(setting.name())));
  }

  /**
   * Kafka applies the limit for each address to all listeners, including those for its own nodes.
   */
  private static void checkPeersMayConnect(KafkaNode node, Reporter reporter) {
    KafkaNodeConfig options = node.declaredConfig();
    Optional<String> overrides =
        options.findExplicit(CONNECTION_OVERRIDES).flatMap(NodeProperty::value);
    if (options.longValue(CONNECTIONS_PER_ADDRESS).orElse(1L) != 0
        || overrides.isEmpty()
        || !Placeholders.findReferences(overrides.get()).isEmpty()) {
      return;
    }
    List<String> hosts = StructuredValues.hostsOfConnectionOverrides(overrides.get());
    int pods =
        reporter.bundle().clusterOf(node).map(cluster -> cluster.nodes().size()).orElse(1);
    // Behind the proxy of a service mesh, all connections come from a loopback address.
    boolean listsLoopback = hosts.stream().anyMatch(HostSyntax::isLoopback);
    boolean omitsPeers = node.isController()
        && !node.workload().isOnHostNetwork()
        && !listsLoopback
        && hosts.size() < pods - 1;
    boolean hasStableAddresses = node.workload().isOnHostNetwork() && hosts.size() >= pods
        || listsLoopback
            && pods == 1
            && node.voterList().stream().allMatch(voter -> HostSyntax.isLoopback(voter.host()));
    if (!hasStableAddresses) {
      reporter
          .at(
              options.locationOf(CONNECTIONS_PER_ADDRESS),
              "%s is 0, so Kafka also refuses its own pods unless %s lists their current addresses"
                  .formatted(CONNECTIONS_PER_ADDRESS, CONNECTION_OVERRIDES))
          .severity(omitsPeers ? Severity.ERROR : Severity.WARNING)
          .consequence(
              "a broker whose address is not listed cannot register or replicate. A pod gets a new address whenever it is recreated")
          .help(
              "remove this setting, because it cannot restrict only clients. Use a NetworkPolicy for that")
          .about(CONNECTIONS_PER_ADDRESS);
    }
  }

  private static void report(
      KafkaNodeConfig options, StartupConfigChecks.FailedCheck rejection, Reporter reporter) {
    NodeProperty setting = options.findFirstExplicit(rejection.options()).orElseThrow();
    reporter
        .at(
            setting.keyLocation(),
            rejection.options().stream()
                .map(option -> option + " is " + options.value(option).orElse("not set"))
                .collect(Collectors.joining(", and ")))
        .consequence("Kafka rejects this configuration and exits at startup (ConfigException)")
        .help(rejection.help())
        .about(setting.name());
  }
}
