package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.cluster.Backup;
import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.compiler.render.JarConfigMapRenderer;
import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.core.kubernetes.ClusterScopedKinds;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.PersistentVolume;
import io.github.kafkak3s.manifests.objects.StorageClass;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lists the changes of Kubernetes objects that no other section of the plan describes.
 *
 * @param patchedNames the names of the objects that kafka.yaml patches. Their fields are listed
 *     even if a new program or admission policy changes them too
 */
record ObjectChanges(
    IndexedBundle before,
    IndexedBundle after,
    Set<String> patchedNames,
    List<ProgramReplacement> replacements) {
  ObjectChanges(IndexedBundle before, IndexedBundle after, Set<String> patchedNames) {
    this(before, after, patchedNames, new ProgramChanges(before, after).replacements());
  }

  List<Change> list() {
    Map<String, K8sObject> oldObjects = objectsOf(before);
    Map<String, K8sObject> newObjects = objectsOf(after);
    List<Change> changes = new ArrayList<>();
    for (String id : Keys.union(oldObjects, newObjects)) {
      changes.addAll(compare(
          Optional.ofNullable(oldObjects.get(id)), Optional.ofNullable(newObjects.get(id))));
    }
    return changes;
  }

  /**
   * Returns the objects by id. A new program also changes the hashes in names, so they are ignored.
   */
  private Map<String, K8sObject> objectsOf(IndexedBundle bundle) {
    Map<String, K8sObject> objects = new HashMap<>();
    bundle
        .objects()
        .forEach((id, object) ->
            objects.put(replacementOf(object).isPresent() ? withoutHash(id) : id, object));
    return objects;
  }

  private static String withoutHash(String name) {
    return name.replaceFirst("-[0-9a-f]{10}$", "");
  }

  private Optional<ProgramReplacement> replacementOf(K8sObject object) {
    return replacements.stream().filter(each -> each.owns(object)).findFirst();
  }

  private List<Change> compare(Optional<K8sObject> was, Optional<K8sObject> now) {
    K8sObject object = now.or(() -> was).orElseThrow();
    Action action = Action.of(was.isPresent(), now.isPresent());
    List<Detail> permissions = RbacChanges.between(was, now);
    List<Change> changes = new ArrayList<>();
    if (!permissions.isEmpty()) {
      changes.add(change(Section.ACCESS, action, object, permissions));
    }
    if (action == Action.CHANGE) {
      List<Detail> details = changedFields(was.orElseThrow(), object);
      details.removeIf(
          detail -> !permissions.isEmpty() && RbacChanges.FIELDS.contains(detail.property()));
      if (!details.isEmpty()) {
        changes.add(change(Section.OBJECTS, action, object, details));
      }
    } else if (permissions.isEmpty()
        && !isJarOfReplacedProgram(action, object)
        && !isDeclaredVolume(object)) {
      changes.add(
          action == Action.ADD
              ? addition(object)
              : change(Section.OBJECTS, action, object, List.of()));
    }
    return changes;
  }

  private Change addition(K8sObject object) {
    if (NodeChanges.runsKafka(object, after)) {
      return NewPool.describe(object, after);
    }
    List<Detail> details = new ArrayList<>();
    if (ClusterScopedKinds.contains(object.group(), object.kind())) {
      details.add(Detail.of("scope", "cluster-scoped"));
    } else if (object.namespace().isEmpty()) {
      details.add(Detail.of("scope", "has no namespace"));
    }
    return change(Section.OBJECTS, Action.ADD, object, details);
  }

  /** {@link VolumeChanges} lists the declared volumes, which are never pruned. */
  private static boolean isDeclaredVolume(K8sObject object) {
    return object.hasKind("PersistentVolume")
        && new PersistentVolume(object).storageClass().equals(StorageClass.DECLARED);
  }

  private boolean isJarOfReplacedProgram(Action action, K8sObject object) {
    return object.annotations().containsKey(JarConfigMapRenderer.JAR_SHA256_ANNOTATION)
        && replacementOf(object)
            .filter(each -> action == Action.DELETE || each.isNewJar(object))
            .isPresent();
  }

  private List<Detail> changedFields(K8sObject was, K8sObject now) {
    List<Detail> details = new ArrayList<>(FieldDifferences.between(was, now));
    details.removeIf(detail -> isDescribedElsewhere(now, detail));

    List<Detail> alerts =
        now.hasKind("PrometheusRule") ? AlertChanges.between(was, now) : List.of();
    if (!alerts.isEmpty()) {
      details.removeIf(detail -> detail.property().startsWith(AlertChanges.FIELD));
      details.addAll(alerts);
    }
    Optional<Detail> newPolicy = AdmissionPolicyChanges.describeVersion(was, now);
    if (!patchedNames.contains(withoutHash(now.name()))) {
      replacementOf(now)
          .ifPresent(replacement ->
              details.removeIf(detail -> replacement.explains(detail.property(), was, now)));
      if (newPolicy.isPresent()) {
        details.removeIf(detail -> AdmissionPolicyChanges.dependsOnVersion(detail.property()));
      }
    }
    newPolicy.ifPresent(effect -> details.add(0, effect));
    return details;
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
          || field.equals("data." + Backup.SETTINGS_PART_KEY)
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

  private static Change change(
      Section section, Action action, K8sObject object, List<Detail> details) {
    return Change.named(section, action, Subject.OBJECT, object.displayName(), details);
  }
}
