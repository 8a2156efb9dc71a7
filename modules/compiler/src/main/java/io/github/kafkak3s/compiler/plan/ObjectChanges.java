package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the changes of Kubernetes objects that no other section of the plan describes. */
record ObjectChanges(IndexedBundle before, IndexedBundle after) {
  List<Change> list() {
    Map<String, K8sObject> oldObjects = before.objects();
    Map<String, K8sObject> newObjects = after.objects();
    List<Change> changes = new ArrayList<>();
    for (String id : Keys.union(oldObjects, newObjects)) {
      K8sObject was = oldObjects.get(id);
      K8sObject now = newObjects.get(id);
      if (was == null) {
        changes.add(change(Action.ADD, now, List.of()));
      } else if (now == null) {
        changes.add(change(Action.DELETE, was, List.of()));
      } else {
        List<Detail> details = FieldDifferences.between(was, now).stream()
            .filter(detail -> !isDescribedElsewhere(now, detail))
            .toList();
        if (!details.isEmpty()) {
          changes.add(change(Action.CHANGE, now, details));
        }
      }
    }
    return changes;
  }

  private boolean isDescribedElsewhere(K8sObject object, Detail detail) {
    String field = detail.property();
    if (NodeChanges.runsKafka(object, after)) {
      return field.startsWith("spec.template.") || field.equals("spec.replicas");
    }
    if (!object.labels().containsKey(KafkaCluster.CLUSTER_NAME_LABEL)) {
      return false;
    }
    if (object.hasKind("ConfigMap")) {
      return field.equals("data." + StateFile.KEY)
          || field.equals("data." + BackupChanges.SETTINGS_KEY)
          || field.equals("data." + ClusterChanges.FORMAT_POLICY_KEY)
          || isNodeConfig(field, before)
          || isNodeConfig(field, after);
    }
    // The provisioner mounts each user's password, the restarter's arguments identify the
    // rollout, and all programs run in Kafka's image.
    return field.contains(".volumes[passwords]")
        || field.endsWith(".containers[restarter].args")
        || field.contains(".volumeMounts[passwords]")
        || (isKafkaImage(detail.before(), before) && isKafkaImage(detail.after(), after));
  }

  private static boolean isNodeConfig(String field, IndexedBundle bundle) {
    return bundle.nodes().keySet().stream()
        .anyMatch(pod -> field.equals("data." + pod + ".properties"));
  }

  static boolean isKafkaImage(Optional<String> value, IndexedBundle bundle) {
    return value.isPresent()
        && bundle.nodes().values().stream()
            .anyMatch(node -> node.container().image().text().equals(value.get()));
  }

  private static Change change(Action action, K8sObject object, List<Detail> details) {
    return Change.named(Section.OBJECTS, action, Subject.OBJECT, object.displayName(), details);
  }
}
