package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import io.github.kafkak3s.manifests.strimzi.StrimziTopic;
import java.util.regex.Pattern;

/** Reports, as KK1015, the parts of Strimzi's resources that lint does not check. */
final class StrimziCoverage {
  private static final Pattern REPLICATION_PROPERTY =
      Pattern.compile(".*(replication\\.factor|min\\.isr|min\\.insync\\.replicas)");

  private StrimziCoverage() {}

  /** Returns whether lint reads any Strimzi resource of a bundle. */
  static boolean appliesTo(ManifestModel bundle) {
    boolean hasUnreadKafka = bundle.set().ofKind("Kafka").stream()
        .anyMatch(kafka ->
            kafka.group().equals(StrimziCluster.API_GROUP) && !StrimziCluster.isKafka(kafka));
    return !hasUnreadKafka
        && !(bundle.strimziClusters().isEmpty()
            && bundle.strimziResourcesWithoutCluster().isEmpty());
  }

  /**
   * Reports the limits of the checks, and each value that prevents a check.
   *
   * @param first the bundle's first Strimzi resource
   */
  static void report(K8sObject first, Reporter reporter) {
    ManifestModel bundle = reporter.bundle();
    reporter
        .at(
            first,
            first.location(),
            "lint checks only the replication settings, the quorum size, the storage type and anonymous access of a Strimzi cluster")
        .consequence(
            "lint does not check addresses, certificates, ACLs, scheduling, other Kafka settings, ZooKeeper or Strimzi's other resources")
        .help("review these parts yourself");
    reportResourcesWithoutCluster(reporter);
    bundle.strimziClusters().forEach(cluster -> reportUnknownValues(cluster, reporter));
  }

  private static void reportResourcesWithoutCluster(Reporter reporter) {
    // A standalone Topic Operator manages the topics of Kafka pods without a Kafka resource.
    Severity severity = reporter.bundle().nodes().isEmpty() ? Severity.WARNING : Severity.INFO;
    for (K8sObject object : reporter.bundle().strimziResourcesWithoutCluster()) {
      warn(
              object,
              object.location(),
              "lint found no Kafka resource for " + object.quotedName(),
              reporter)
          .severity(severity)
          .help(
              "lint a directory that also contains the Kafka resource. Check that the label strimzi.io/cluster and the namespace match that resource");
    }
  }

  private static void reportUnknownValues(StrimziModel cluster, Reporter reporter) {
    K8sObject kafka = cluster.kafka();
    if (!cluster.hasAllPools()) {
      warn(
              kafka,
              kafka.location(),
              "lint cannot count the nodes of " + kafka.quotedName(),
              reporter)
          .help(
              "lint rendered manifests that contain every KafkaNodePool of the cluster, each with its roles and number of replicas");
    } else if (cluster.resources().usesNodePools()
        && !reporter.hasAllObjectsOfKind("KafkaNodePool")) {
      reporter
          .at(
              kafka,
              kafka.location(),
              "lint assumes that no chart or remote resource adds a KafkaNodePool to "
                  + kafka.quotedName())
          .consequence("findings that depend on the number of brokers are only warnings")
          .help("run the lint goal on the output of kubectl kustomize");
    }
    for (NodeProperty property : cluster.config().allProperties()) {
      if (REPLICATION_PROPERTY.matcher(property.name()).matches()
          && cluster.config().longValue(property.name()).isEmpty()) {
        warnNotANumber(kafka, property.keyLocation(), Texts.quote(property.name()), reporter);
      }
    }
    for (StrimziTopic topic : cluster.resources().topics()) {
      if (topic.isManaged() && !topic.isReplicationKnown()) {
        warnNotANumber(
            topic.object(), topic.object().location(), "replicas or min.insync.replicas", reporter);
      }
    }
  }

  private static void warnNotANumber(
      K8sObject object, SourceLocation location, String field, Reporter reporter) {
    warn(
            object,
            location,
            "%s of %s is not a number".formatted(field, object.quotedName()),
            reporter)
        .help("write a number, or lint the manifests after their placeholders are replaced");
  }

  private static Reporter.FindingBuilder warn(
      K8sObject object, SourceLocation location, String message, Reporter reporter) {
    return reporter
        .at(object, location, message)
        .severity(Severity.WARNING)
        .consequence("lint skips the replication and quorum checks that need this information");
  }
}
