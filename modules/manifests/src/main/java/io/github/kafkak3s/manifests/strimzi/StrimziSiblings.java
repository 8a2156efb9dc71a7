package io.github.kafkak3s.manifests.strimzi;

import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.stream.Stream;

/**
 * The Strimzi resources in other directories that complete the clusters of a bundle. They are only
 * context: a finding about such a resource is reported in the bundle that defines the resource.
 *
 * @param clusters the clusters in other directories that this bundle has pools or topics for
 * @param members the pools, topics and users in other directories that belong to this bundle's
 *     clusters
 */
public record StrimziSiblings(List<StrimziCluster> clusters, List<K8sObject> members) {
  public static final StrimziSiblings NONE = new StrimziSiblings(List.of(), List.of());

  /** Returns the clusters that a bundle's objects define or belong to. */
  public List<StrimziCluster> clustersOf(List<K8sObject> objects) {
    return Stream.concat(
            StrimziCluster.findAllIn(objects).stream().map(own -> own.withMembersFrom(members)),
            clusters.stream().map(other -> other.withMembersFrom(objects)))
        .toList();
  }

  public boolean contains(K8sObject object) {
    return members.contains(object)
        || clusters.stream()
            .anyMatch(
                cluster -> cluster.kafka().equals(object) || cluster.members().contains(object));
  }
}
