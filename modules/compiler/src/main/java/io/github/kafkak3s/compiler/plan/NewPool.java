package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.compiler.previous.VersionReader;
import io.github.kafkak3s.compiler.transition.BrokerRetention;
import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.List;

/** Describes the StatefulSet of a new node pool by its Kafka nodes and their disks. */
final class NewPool {
  private static final String FLUSH_MESSAGES = "log.flush.interval.messages";

  private NewPool() {}

  static Change describe(K8sObject set, IndexedBundle bundle) {
    KafkaNode first = bundle.nodes().get(set.name() + "-0");
    long count = bundle.nodes().values().stream()
        .filter(node -> node.workload().equals(first.workload()))
        .count();
    String nodes = count == 1 ? "1 Kafka node" : count + " Kafka nodes";
    String image = first.container().image().text();
    List<Detail> details = new ArrayList<>();
    details.add(Detail.added(
        "replicas", Long.toString(count), nodes + " as " + NodeChanges.rolesOf(first)));
    if (bundle.isStopped()) {
      details.add(Detail.of("stopped", "stopped"));
    }
    details.add(Detail.added("image", image, "image " + image));
    IndexedBundle.pvcTemplatesOf(set)
        .forEach((name, pvc) -> details.add(describeVolume(name, pvc)));
    if (first.isBroker()) {
      details.add(Detail.of(
          "retention",
          "by default, records are " + BrokerRetention.ofBroker(first).describe()));
      first
          .declaredConfig()
          .longValue(FLUSH_MESSAGES)
          .map(NewPool::describeSyncing)
          .ifPresent(details::add);
      if (!VersionReader.hasAgent(set)) {
        details.add(
            Detail.of(
                "format",
                "after an unclean stop, deletes the indexes of segments with a zeroed time index, which Kafka rebuilds"));
      }
    }
    return Change.named(Section.CLUSTER, Action.ADD, Subject.STATEFUL_SET, set.name(), details);
  }

  private static Detail describeVolume(String name, YamlMap pvc) {
    String size = pvc.textAt("spec", "resources", "requests", "storage");
    String className = pvc.textAt("spec", "storageClassName");
    String source = className.isEmpty() ? "the default StorageClass" : "StorageClass " + className;
    return Detail.added(
        "volume", name, "volume %s of %s per pod, from %s".formatted(name, size, source));
  }

  private static Detail describeSyncing(long messages) {
    return Detail.added(
        FLUSH_MESSAGES,
        Long.toString(messages),
        messages == 1
            ? "by default, syncs records to disk before it acknowledges them"
            : "by default, acknowledges records before they are synced to disk");
  }
}
