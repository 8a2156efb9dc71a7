package io.github.kafkak3s.lint.rules.clients;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the replication factors with which Kafka Connect, Kafka Streams, Spring Cloud Stream and
 * Schema Registry create their topics.
 */
public final class ClientFactorCheck {

  private record Factor(BundleClients.Entry owner, ClientTopics topics, long value) {}

  private ClientFactorCheck() {}

  /** Reports a factor of 1 on several brokers (KK3503). */
  public static void reportSingleReplicas(Reporter reporter) {
    for (Factor factor : findFactors(reporter)) {
      int brokers = factor.owner().brokers();
      if (factor.value() != 1 || brokers < 2) {
        continue;
      }
      Reporter.FindingBuilder finding = warn(
              reporter, factor, "although the cluster has %s brokers".formatted(brokers))
          .consequence(
              "each partition of %s is offline while its broker restarts. If that broker's disk is lost, so are the partition's records"
                  .formatted(factor.topics().description()))
          .help(
              helpText(factor)
                  + ". This does not change existing topics, so also add replicas to them with kafka-reassign-partitions");
      reporter.bundle().context().guarantees().stream()
          .filter(guarantee -> !factor.topics().mayBeUnused() && needsSecondReplica(guarantee))
          .findFirst()
          .ifPresent(guarantee -> finding
              .severity(Severity.ERROR)
              .related(guarantee.location(), "this guarantee requires more than one replica"));
    }
  }

  /** Reports a factor above the number of brokers (KK3006). */
  public static void reportTooFewBrokers(Reporter reporter) {
    for (Factor factor : findFactors(reporter)) {
      int brokers = factor.owner().brokers();
      if (factor.value() > brokers
          && factor.owner().hasAllBrokers()
          && !factor.topics().isCappedAtBrokers()) {
        String count = brokers == 1 ? "one broker" : brokers + " brokers";
        warn(reporter, factor, "but the cluster has " + count)
            .consequence("the application cannot create %s (InvalidReplicationFactorException)"
                .formatted(factor.topics().description()))
            .help(helpText(factor));
      }
    }
  }

  private static List<Factor> findFactors(Reporter reporter) {
    List<Factor> factors = new ArrayList<>();
    for (BundleClients.Entry owner : BundleClients.of(reporter)) {
      for (ClientTopics topics : ClientTopics.findAll(owner.client())) {
        DeclaredTopic.parseCount(topics.factor().value().strip())
            .filter(value -> !topics.areAllAmong(declaredTopicNames(reporter.bundle())))
            .ifPresent(value -> factors.add(new Factor(owner, topics, value)));
      }
    }
    return factors;
  }

  private static Set<String> declaredTopicNames(ManifestModel bundle) {
    Stream<DeclaredTopic> ofStrimzi =
        bundle.strimziClusters().stream().flatMap(cluster -> cluster.topics().stream());
    return Stream.of(
            bundle.provisionedTopics().stream(), bundle.scriptedTopics().stream(), ofStrimzi)
        .flatMap(topics -> topics)
        .flatMap(topic -> topic.name().stream())
        .collect(Collectors.toSet());
  }

  private static boolean needsSecondReplica(AvailabilityGuarantee guarantee) {
    return guarantee.capability() != Capability.CONTROL
        && guarantee.domain() != FailureDomain.POWER
        && guarantee.toleratedFailures() > 0;
  }

  /**
   * Advises a number, because Schema Registry and old clients reject -1, and a hand-written
   * cluster's default is often 1.
   */
  private static String helpText(Factor factor) {
    return "change the value to " + Math.min(3, factor.owner().brokers());
  }

  private static Reporter.FindingBuilder warn(Reporter reporter, Factor factor, String conflict) {
    ClusterClient client = factor.owner().client();
    ApplicationSetting setting = factor.topics().factor();
    return reporter
        .at(
            client.workload().object(),
            setting.location(),
            "%s sets %s to %s, %s"
                .formatted(
                    client.workload().quotedName(), setting.name(), factor.value(), conflict))
        .about(setting.name())
        .severity(Severity.WARNING)
        .impact(Impact.OTHER)
        .affectsKafka();
  }
}
