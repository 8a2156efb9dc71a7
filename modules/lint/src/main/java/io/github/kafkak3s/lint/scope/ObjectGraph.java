package io.github.kafkak3s.lint.scope;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.KafkaMentions;
import io.github.kafkak3s.manifests.objects.PersistentVolume;
import io.github.kafkak3s.manifests.objects.PodAttachment;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Passes the relation of each workload and Kafka resource of a bundle on to the objects that serve
 * it, along references and selectors. An object that serves several programs gets the closest
 * relation.
 */
final class ObjectGraph {
  /** An object that points to one of these kinds serves its target, as a route serves a Service. */
  private static final Set<String> SERVED_KINDS =
      Set.of("Service", "ServiceAccount", "PersistentVolumeClaim");

  private final Map<K8sObject, List<K8sObject>> servedBy = new HashMap<>();
  private final Map<K8sObject, Relation> relations = new HashMap<>();
  private final Set<K8sObject> referenced = new HashSet<>();
  private final List<Link> unresolved = new ArrayList<>();

  ObjectGraph(ManifestModel bundle) {
    List<K8sObject> objects = bundle.set().objectsIncludingUnlisted();
    List<Workload> workloads =
        objects.stream().flatMap(each -> Link.podsOf(each).stream()).toList();
    addReferences(objects);
    for (PodAttachment attachment : PodAttachment.findAllIn(objects)) {
      workloads.stream()
          .filter(attachment.appliesTo())
          .forEach(workload -> addEdge(workload.object(), attachment.object()));
    }
    addVolumeBindings(bundle.set());
    WorkloadClassifier classifier = new WorkloadClassifier(bundle);
    workloads.forEach(each -> spread(each.object(), classifier.relationOf(each)));
    objects.stream()
        .filter(ObjectGraph::isKafkaResource)
        .forEach(each -> spread(each, Relation.KAFKA));
    if (hasKafka()) {
      // A deployer's own references, such as its Git credentials, do not concern Kafka.
      bundle.set().deployers().forEach(each -> relations.put(each.object(), Relation.KAFKA));
    }
  }

  /** Returns whether an object is a custom resource of a Kafka operator. */
  static boolean isKafkaResource(K8sObject object) {
    return KafkaMentions.foundIn(object.group() + "/" + object.kind())
        || object.group().equals("platform.confluent.io");
  }

  private void addReferences(List<K8sObject> objects) {
    Map<String, List<K8sObject>> byName = new HashMap<>();
    for (K8sObject object : objects) {
      Link.namesOf(object)
          .forEach(
              name -> byName.computeIfAbsent(name, key -> new ArrayList<>()).add(object));
    }
    for (K8sObject object : objects) {
      for (Link link : Link.findAllIn(object)) {
        List<K8sObject> targets = byName.getOrDefault(link.name(), List.of()).stream()
            .filter(link::pointsTo)
            .toList();
        targets.forEach(target -> addReference(object, target));
        if (targets.isEmpty()) {
          unresolved.add(link);
        }
      }
    }
  }

  private void addReference(K8sObject source, K8sObject target) {
    referenced.add(target);
    boolean runsPods = Link.podsOf(source).isPresent() || isKafkaResource(source);
    if (!runsPods && (Link.podsOf(target).isPresent() || SERVED_KINDS.contains(target.kind()))) {
      addEdge(target, source);
    } else if (Link.podsOf(target).isEmpty() && !isSharedInfrastructure(source)) {
      addEdge(source, target);
    }
  }

  /** Returns whether an object serves many programs, so that its own Secrets are not Kafka's. */
  private static boolean isSharedInfrastructure(K8sObject object) {
    return GitOpsDeployer.isGitOpsConfiguration(object)
        || object.kind().endsWith("SecretStore")
        || object.hasKind("Ingress")
        || object.hasKind("Gateway")
        || object.node().at("spec", "acme") != null;
  }

  private void addVolumeBindings(ManifestSet set) {
    for (PersistentVolume volume : PersistentVolume.findAllIn(set.objects())) {
      for (K8sObject claim : set.ofKind("PersistentVolumeClaim")) {
        if (claim.node().at("spec") instanceof YamlMap spec
            && volume.mayBindToPvc(claim.name(), spec)) {
          addEdge(claim, volume.object());
        }
      }
    }
  }

  private void addEdge(K8sObject user, K8sObject used) {
    servedBy.computeIfAbsent(user, key -> new ArrayList<>()).add(used);
  }

  /**
   * Gives a relation to an object and to all objects that serve it, unless they have a closer one.
   */
  void spread(K8sObject start, Relation relation) {
    Deque<K8sObject> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      K8sObject object = open.remove();
      Relation known = relations.get(object);
      if (known == null || known.closer(relation) != known) {
        relations.put(object, relation);
        open.addAll(servedBy.getOrDefault(object, List.of()));
      }
    }
  }

  /** Returns an object's relation, or empty if it serves no known program. */
  Optional<Relation> relationOf(K8sObject object) {
    return Optional.ofNullable(relations.get(object));
  }

  boolean isKafka(K8sObject object) {
    return relations.get(object) == Relation.KAFKA;
  }

  boolean hasKafka() {
    return relations.containsValue(Relation.KAFKA);
  }

  boolean isReferenced(K8sObject object) {
    return referenced.contains(object);
  }

  /** Returns the references of Kafka's objects that no object of the bundle resolves. */
  List<Link> unresolvedLinksOfKafka() {
    return unresolved.stream()
        .filter(link -> isKafka(link.source()) && !isSharedInfrastructure(link.source()))
        .toList();
  }
}
