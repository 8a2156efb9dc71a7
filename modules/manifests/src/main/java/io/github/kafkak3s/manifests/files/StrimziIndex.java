package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import io.github.kafkak3s.manifests.strimzi.StrimziSiblings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Assigns Strimzi's pools, topics and users to the {@code Kafka} resources of a directory tree, for
 * both {@code lint} and {@code init}. Environments often use the same cluster name, so a resource
 * belongs to the cluster in its own directory, or else in its own namespace, or else to the nearest
 * clusters.
 */
final class StrimziIndex {
  private record Member(String directory, K8sObject object) {}

  /** A cluster, with its pools, topics and users from all directories. */
  private record Entry(String directory, StrimziCluster cluster, List<Member> members) {}

  private final List<Entry> entries = new ArrayList<>();

  StrimziIndex(List<ManifestSet> bundles) {
    for (ManifestSet bundle : bundles) {
      for (StrimziCluster cluster : StrimziCluster.findAllIn(bundle.distinctObjects())) {
        List<K8sObject> pools =
            cluster.members().stream().filter(StrimziCluster::isPool).toList();
        entries.add(new Entry(
            bundle.directory(), new StrimziCluster(cluster.kafka(), pools), new ArrayList<>()));
      }
    }
    for (ManifestSet bundle : bundles) {
      bundle.distinctObjects().stream()
          .filter(StrimziCluster::isMemberKind)
          .forEach(object -> assign(new Member(bundle.directory(), object)));
    }
  }

  private void assign(Member member) {
    List<Entry> candidates = entries.stream()
        .filter(entry -> entry.cluster().accepts(member.object()))
        .toList();
    if (candidates.isEmpty()) {
      return;
    }
    Comparator<Entry> nearness = Comparator.comparing(
            (Entry entry) -> entry.directory().equals(member.directory()))
        .thenComparing(entry -> entry.cluster().watchesNamespaceOf(member.object()))
        .thenComparingInt(
            entry -> SiblingBundles.commonDirectoryLength(member.directory(), entry.directory()))
        .thenComparingLong(entry -> countSharedWords(member.directory(), entry.directory()));
    Entry nearest = Collections.max(candidates, nearness);
    candidates.stream()
        .filter(entry -> nearness.compare(entry, nearest) == 0)
        .forEach(entry -> entry.members().add(member));
  }

  /**
   * Counts the words in both paths, such as {@code prod} in {@code topics/prod} and
   * {@code kafka-prod}.
   */
  private static long countSharedWords(String directory, String other) {
    List<String> words = List.of(other.split("[-/_.]"));
    return Stream.of(directory.split("[-/_.]"))
        .distinct()
        .filter(words::contains)
        .count();
  }

  StrimziSiblings siblingsOf(String directory) {
    List<StrimziCluster> clusters = new ArrayList<>();
    List<K8sObject> members = new ArrayList<>();
    for (Entry entry : entries) {
      if (entry.directory().equals(directory)) {
        members.addAll(membersOutside(directory, entry));
      } else if (hasPoolOrTopicIn(directory, entry)) {
        List<K8sObject> pools = membersOutside(directory, entry).stream()
            .filter(StrimziCluster::isPool)
            .toList();
        clusters.add(new StrimziCluster(entry.cluster().kafka(), pools));
      }
    }
    return new StrimziSiblings(clusters, members);
  }

  private static boolean hasPoolOrTopicIn(String directory, Entry entry) {
    return entry.members().stream()
        .anyMatch(each ->
            each.directory().equals(directory) && StrimziCluster.isPoolOrTopic(each.object()));
  }

  /**
   * Returns a cluster's members in other directories. A directory's own definition of a resource
   * wins.
   */
  private static List<K8sObject> membersOutside(String directory, Entry entry) {
    Map<String, Member> byName = new LinkedHashMap<>();
    for (Member member : entry.members()) {
      byName.merge(
          member.object().displayName(),
          member,
          (first, later) -> later.directory().equals(directory) ? later : first);
    }
    return byName.values().stream()
        .filter(member -> !member.directory().equals(directory))
        .map(Member::object)
        .toList();
  }
}
