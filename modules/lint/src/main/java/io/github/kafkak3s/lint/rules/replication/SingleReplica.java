package io.github.kafkak3s.lint.rules.replication;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.clients.ClientFactorCheck;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.ArrayList;
import java.util.List;

/**
 * KK3503: reports a replication factor of 1 in a cluster of several brokers. Such a partition is
 * offline whenever its broker is down.
 */
public final class SingleReplica implements BrokerSettingsRule {
  private static final String CONSEQUENCE =
      "each partition is offline while its broker restarts. If that broker's disk is lost, so are the partition's records";
  private static final List<String> REPLICATION_FACTOR_PROPERTIES = List.of(
      ReplicaCounts.DEFAULT_REPLICATION_FACTOR,
      "offsets.topic.replication.factor",
      "transaction.state.log.replication.factor");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (CreatedTopic created : CreatedTopic.findAllExceptExempt(bundle)) {
      // A single replica can be a deliberate choice for one topic, so this is only a warning.
      created
          .replication()
          .findSingleReplica()
          .ifPresent(message -> created
              .report(reporter, created.topic().location(), message)
              .severity(Severity.WARNING)
              .consequence(CONSEQUENCE)
              .help(created.remedy().help()));
    }
    ClientFactorCheck.reportSingleReplicas(reporter);
    BrokerSettingsRule.super.check(bundle, reporter);
  }

  @Override
  public void checkSettings(BrokerSettings settings, Reporter reporter) {
    int brokers = settings.brokers();
    if (brokers < 2) {
      return;
    }
    KafkaNodeConfig options = settings.config();
    List<String> single = new ArrayList<>();
    for (String factor : REPLICATION_FACTOR_PROPERTIES) {
      if (options.longValue(factor).orElse(0L) == 1) {
        single.add(factor);
      }
    }
    for (String factor : single) {
      NodeProperty option = options.findOrDefault(factor).orElseThrow();
      boolean isUnused =
          factor.equals(ReplicaCounts.DEFAULT_REPLICATION_FACTOR) && !settings.usesDefaultFactor();
      reporter
          .at(
              option.keyLocation(),
              "%s, although the cluster has %s brokers"
                  .formatted(ReplicaCounts.describeSetting(option), brokers))
          .about(factor)
          .severity(isUnused ? Severity.WARNING : Severity.ERROR)
          .consequence(
              (isUnused ? "if a client creates a topic without a replication factor, " : "")
                  + CONSEQUENCE)
          .help(settings.remedy().help());
    }
  }
}
