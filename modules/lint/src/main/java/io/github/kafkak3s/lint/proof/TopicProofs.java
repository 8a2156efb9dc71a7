package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.core.kafka.ReplicaSettings;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Proves the guarantees of a cluster for one group of topics at a time. */
public final class TopicProofs {

  private final FailureModel model;
  private final List<TopicGroup> topics;
  private final List<DeclaredTopic> declaredTopics;
  private final ManifestModel bundle;
  private final KafkaCluster cluster;

  private TopicProofs(
      FailureModel model,
      List<TopicGroup> topics,
      List<DeclaredTopic> declaredTopics,
      ManifestModel bundle,
      KafkaCluster cluster) {
    this.model = model;
    this.topics = topics;
    this.declaredTopics = declaredTopics;
    this.bundle = bundle;
    this.cluster = cluster;
  }

  /** Returns empty if the pods or the replication settings of the cluster are unknown. */
  public static Optional<TopicProofs> of(ManifestModel bundle, KafkaCluster cluster) {
    FailureModelReader reader = new FailureModelReader(bundle, cluster);
    if (cluster.usesZooKeeper() || reader.findGap().isPresent()) {
      return Optional.empty();
    }
    List<DeclaredTopic> declared = reader.createdTopics();
    return reader
        .read()
        .flatMap(model -> TopicGroup.ofEachTopic(cluster, bundle.context().minIsr(), declared, true)
            .map(topics -> new TopicProofs(model, topics, declared, bundle, cluster)));
  }

  /** Returns the default topics first, and then each internal and declared topic. */
  List<TopicGroup> topics() {
    TopicGroup defaults = topics.get(0);
    List<TopicGroup> all = new ArrayList<>(topics);
    declaredTopics.stream()
        .filter(TopicGroup::inheritsAllSettings)
        .forEach(topic -> all.add(defaults.withName(TopicGroup.nameOf(topic))));
    return all;
  }

  /** Returns the smallest failures that break a guarantee, omitting unknown results. */
  Map<FailureType, MinimalFailure> smallestFailures(TopicGroup group, Capability guarantee) {
    return Prover.findSmallestFailures(model.withOnlyTopics(group), guarantee);
  }

  /** Returns the premises that follow from the manifests. */
  Premises premises() {
    return new Premises(new PremiseChecks(bundle, cluster).checkManifests());
  }

  boolean needsManualRecovery() {
    return Proof.needsManualRecovery(cluster);
  }

  Optional<PowerCut> powerCut() {
    return PowerCut.of(bundle, cluster, declaredTopics);
  }

  /** Returns the reason for each exempt topic, by the topic's description. */
  Map<String, String> exemptions() {
    return new FailureModelReader(bundle, cluster).exemptions();
  }

  /**
   * Returns whether topics with the given settings would survive a number of failures on the
   * existing brokers. A failing quorum is ignored, because no replication setting helps it.
   */
  public boolean wouldSurvive(
      ReplicaSettings settings, Capability guarantee, FailureType failure, int failures) {
    TopicGroup group = new TopicGroup(
        TopicGroup.DEFAULT_TOPICS_NAME, (int) settings.factor(), (int) settings.minIsr());
    return Prover.findLowerBound(model.withOnlyTopics(group), guarantee, failure)
        .filter(smallest ->
            smallest.toleratedFailures() >= failures || smallest.cause().isQuorum())
        .isPresent();
  }

  /** Returns the affected topic, or empty if default or internal topics are affected. */
  public Optional<DeclaredTopic> findDeclaredTopic(AffectedComponent affected) {
    return declaredTopics.stream()
        .filter(topic -> TopicGroup.nameOf(topic).equals(affected.description()))
        .findFirst();
  }
}
