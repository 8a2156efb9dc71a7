package io.github.kafkak3s.lint.rules.quorum;

import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.kafka.ClusterIds;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.FormatCommand;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.start.Placeholders;
import java.util.Optional;

/**
 * KK2111: reports a cluster id that is empty, malformed or publicly known. Kafka 3.7 and later
 * accept any text as a cluster id.
 */
public final class ClusterIdInvalid implements NodeRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    FormatCommand format = node.formatCommand();
    if (format.clusterId().isEmpty() || node.usesZooKeeper()) {
      return;
    }
    String id = format.clusterId().get();
    Optional<String> published = ClusterIds.warningIfWellKnown(id);
    Optional<String> problem = published.isPresent() ? published : ClusterIds.findProblem(id);
    boolean isOtherForm =
        published.isEmpty() && ClusterIds.canonicalFormIfDifferent(id).isPresent();
    if (id.isEmpty()) {
      reporter
          .at(format.clusterIdLocation(), "the cluster id is empty")
          .consequence(
              "if the image requires a cluster id, the container exits. Otherwise Kafka starts, but it cannot detect a disk or node that belongs to another cluster")
          .help("generate an id once with kafka-storage random-uuid, and keep it in Git");
    } else if (node.runsReleaseBefore(Threshold.CLUSTER_ID_AS_TEXT)
        && !ClusterIds.isUuid(id)
        && Placeholders.findReferences(id).isEmpty()) {
      reporter
          .at(format.clusterIdLocation(), "the cluster id " + id + " " + problem.orElseThrow())
          .consequence(
              "in Kafka 3.6 and earlier, kafka-storage format exits with \"does not appear to be a valid UUID\", and Kafka never starts")
          .help("generate an id once with kafka-storage random-uuid, and keep it in Git");
    } else if (isOtherForm && node.runsReleaseBefore(Threshold.CLUSTER_ID_AS_TEXT)) {
      reporter
          .at(format.clusterIdLocation(), "the cluster id " + id + " " + problem.orElseThrow())
          .severity(WARNING)
          .consequence(
              "after an upgrade to Kafka 3.7 or later, the nodes reject their disks. Kafka 3.6 and earlier store a normalized form of the id, and later releases require an exact match")
          .help(
              "if the cluster is already running, copy the id from meta.properties on its disks. For a new cluster, write the id in the form that Kafka stores");
    } else if (!isOtherForm && problem.isPresent()) {
      reporter
          .at(format.clusterIdLocation(), "the cluster id " + id + " " + problem.get())
          .severity(WARNING)
          .impact(Impact.IN_PRODUCTION)
          .consequence(
              "if another cluster has the same id, Kafka cannot detect a disk or node that belongs to the wrong cluster")
          .help(
              "generate an id once with kafka-storage random-uuid, and keep it in Git. Do not change the id of a running cluster");
    }
  }
}
