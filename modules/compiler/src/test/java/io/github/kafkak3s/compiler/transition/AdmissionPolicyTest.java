package io.github.kafkak3s.compiler.transition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests which requests the generated ValidatingAdmissionPolicy allows and denies. */
class AdmissionPolicyTest {
  private static final Path CASES_DIRECTORY = CaseFiles.groupDirectory("admission");
  private static final String ALLOWED = "allowed";

  /** A change that adds a broker pool to a running cluster. */
  private static final TransitionCase ADD_POOL_CASE =
      TransitionCase.of("adds-a-pool").withAdmissionPolicy();

  private final AdmissionSimulator server = new AdmissionSimulator();

  /**
   * Applies and reverts every {@code transitions} case. Only changes that remove pods may be
   * rejected.
   */
  @Test
  void rejectsOnlyChangesThatRemovePods() throws Exception {
    for (TransitionCase plain : TransitionCase.all()) {
      TransitionCase change =
          plain.name().startsWith("admission-policy") ? plain : plain.withAdmissionPolicy();
      List<Bundle> before = change.compileBeforeChange();
      List<Bundle> after = change.compileAfterChange();
      submitBundleUpdates(change.name(), before, after);
      submitBundleUpdates(change.name() + " reverted", after, before);
    }
    Map<String, Set<String>> decisions = new LinkedHashMap<>();
    server
        .evaluateRequests()
        .forEach((name, decision) -> decisions
            .computeIfAbsent(name.substring(0, name.indexOf(',')), any -> new TreeSet<>())
            .add(decision + (name.endsWith(", Namespace") ? " (Namespace)" : "")));
    decisions.values().forEach(all -> all.remove(ALLOWED + " (Namespace)"));
    decisions.values().removeIf(Set.of(ALLOWED)::equals);
    GoldenFiles.assertFileMatches(
        CASES_DIRECTORY.resolve("rejected-changes.txt"),
        decisions.entrySet().stream()
            .map(change -> change.getKey() + ": " + String.join(" | ", change.getValue()) + "\n")
            .collect(Collectors.joining()));
  }

  private void submitBundleUpdates(String name, List<Bundle> before, List<Bundle> after) {
    Map<String, Bundle> old =
        before.stream().collect(Collectors.toMap(Bundle::directory, bundle -> bundle));
    server.install(before);
    for (Bundle bundle : after) {
      if (old.containsKey(bundle.directory())) {
        server.addBundleUpdateRequests(name, old.get(bundle.directory()), bundle);
      }
    }
  }

  /** Checks the policy's response to common kubectl commands. */
  @Test
  void rejectsDestructiveKubectlCommands() throws Exception {
    TransitionCase growth = TransitionCase.of("grows-to-three").withAdmissionPolicy();
    Bundle bundle = growth.compileAfterChange().get(0);
    Map<String, Map<String, Object>> objects = AdmissionSimulator.parseObjects(bundle);
    Map<String, Object> set = objects.get("StatefulSet/kafka");
    server.install(List.of(bundle));
    for (int replicas : List.of(0, 1, 3, 4)) {
      server.addRequest(
          "kubectl scale statefulset kafka --replicas=" + replicas,
          "UPDATE",
          "scale",
          createScaleObject(3),
          createScaleObject(replicas),
          Map.of());
    }
    server.addUpdateRequest(
        "kubectl patch statefulset kafka, 1 replica", set, withSpecField(set, "replicas", 1L));
    server.addUpdateRequest(
        "kubectl patch statefulset kafka, 0 replicas", set, withSpecField(set, "replicas", 0L));
    server.addUpdateRequest(
        "kubectl patch statefulset kafka, 5 replicas", set, withSpecField(set, "replicas", 5L));
    server.addUpdateRequest(
        "kubectl patch statefulset kafka", set, withSpecField(set, "minReadySeconds", 5L));
    server.addUpdateRequest(
        "kubectl annotate statefulset kafka kafka-k3s/pods-", set, withAnnotations(set, Map.of()));
    server.addBundleUpdateRequests(
        "git revert to the time before the policy",
        bundle,
        TransitionCase.of("grows-to-three").compileBeforeChange().get(0));

    server.addDeleteRequest("kubectl delete statefulset kafka", set);
    server.addRequest(
        "kubectl delete statefulset kafka --cascade=orphan",
        "DELETE",
        "",
        set,
        null,
        Map.of("propagationPolicy", "Orphan"));
    server.addDeleteRequest(
        "kubectl delete configmap kafka-config", objects.get("ConfigMap/kafka-config"));
    server.addDeleteRequest("kubectl delete service kafka", objects.get("Service/kafka"));
    server.addDeleteRequest(
        "kubectl delete deployment kafka-provision", objects.get("Deployment/kafka-provision"));
    for (String claim : List.of("data-kafka-1", "data-my-kafka-1", "data-kafka-two-1")) {
      server.addDeleteRequest("kubectl delete pvc " + claim, createPvc(claim));
    }
    server.addDeleteRequest(
        "the same after kubectl annotate", withDeleteAnnotation(createPvc("data-kafka-1")));
    server.addDeleteRequest(
        "kubectl delete pv of data-kafka-1",
        createPersistentVolume("kafka", "data-kafka-1", "Bound"));
    server.addDeleteRequest(
        "a provisioner deletes the released pv",
        createPersistentVolume("kafka", "data-kafka-1", "Released"));
    server.addDeleteRequest(
        "kubectl delete pv of another", createPersistentVolume("other", "data-kafka-1", "Bound"));
    server.addDeleteRequest(
        "kubectl delete pv of none", createObject("v1", "PersistentVolume", "pv-1", ""));
    Map<String, Object> namespace = objects.get("Namespace/kafka");
    server.addDeleteRequest("kubectl delete namespace kafka", namespace);
    server.addDeleteRequest(
        "kubectl delete namespace kafka after annotate", withDeleteAnnotation(namespace));
    Map<String, Object> terminating = new TreeMap<>(namespace);
    terminating.put(
        "metadata", Map.of("name", "kafka", "deletionTimestamp", "2026-12-24T00:00:00Z"));
    server.install(List.of(bundle), terminating);
    server.addDeleteRequest("the namespace controller deletes claims", createPvc("data-kafka-1"));
    server.addDeleteRequest("the namespace controller deletes the statefulset", set);
    GoldenFiles.assertFileMatches(
        CASES_DIRECTORY.resolve("commands.txt"),
        server.evaluateRequests().entrySet().stream()
            .map(each -> each.getKey() + "\n  " + each.getValue() + "\n")
            .collect(Collectors.joining()));
  }

  private static Map<String, Object> createScaleObject(long replicas) {
    Map<String, Object> scale = createObject("autoscaling/v1", "Scale", "kafka", "kafka");
    // Omit the replicas field if it is zero, as the API server does.
    scale.put("spec", replicas == 0 ? Map.of() : Map.of("replicas", replicas));
    scale.put("status", Map.of("selector", "kafka-k3s/cluster=kafka,kafka-k3s/pool=kafka"));
    return scale;
  }

  private static Map<String, Object> createPvc(String name) {
    return createObject("v1", "PersistentVolumeClaim", name, "kafka");
  }

  private static Map<String, Object> createPersistentVolume(
      String namespace, String claim, String phase) {
    Map<String, Object> volume = createObject("v1", "PersistentVolume", "pv-1", "");
    volume.put("spec", Map.of("claimRef", Map.of("namespace", namespace, "name", claim)));
    volume.put("status", Map.of("phase", phase));
    return volume;
  }

  private static Map<String, Object> createObject(
      String apiVersion, String kind, String name, String namespace) {
    Map<String, Object> object = new TreeMap<>();
    object.put("apiVersion", apiVersion);
    object.put("kind", kind);
    object.put(
        "metadata",
        namespace.isEmpty() ? Map.of("name", name) : Map.of("name", name, "namespace", namespace));
    object.put("spec", Map.of());
    return object;
  }

  private static Map<String, Object> withSpecField(
      Map<String, Object> object, String field, Object value) {
    Map<String, Object> copy = new TreeMap<>(object);
    Map<Object, Object> spec = new TreeMap<>((Map<?, ?>) object.get("spec"));
    spec.put(field, value);
    copy.put("spec", spec);
    return copy;
  }

  private static Map<String, Object> withDeleteAnnotation(Map<String, Object> object) {
    return withAnnotations(object, Map.of("kafka-k3s/delete", "yes"));
  }

  private static Map<String, Object> withAnnotations(
      Map<String, Object> object, Map<String, String> annotations) {
    Map<String, Object> copy = new TreeMap<>(object);
    Map<Object, Object> metadata = new TreeMap<>((Map<?, ?>) object.get("metadata"));
    metadata.put("annotations", annotations);
    copy.put("metadata", metadata);
    return copy;
  }

  /**
   * Argo CD applies the parts of a commit that pass admission, so reverting a scale-up also rolls
   * back the admission policy. The older policy must still protect the added pool.
   */
  @Test
  void rolledBackPolicyProtectsNewerPools() throws Exception {
    Bundle before = ADD_POOL_CASE.compileBeforeChange().get(0);
    Map<String, Map<String, Object>> grown =
        AdmissionSimulator.parseObjects(ADD_POOL_CASE.compileAfterChange().get(0));
    server.install(List.of(before));
    Map<String, Object> set = grown.get("StatefulSet/kafka-more");
    server.addDeleteRequest("StatefulSet", set);
    server.addDeleteRequest("ConfigMap", grown.get("ConfigMap/kafka-more-config"));
    server.addDeleteRequest(
        "PersistentVolumeClaim", addClusterLabel(createPvc("data-kafka-more-1")));
    server.addRequest(
        "scale", "UPDATE", "scale", createScaleObject(1), createScaleObject(2), Map.of());
    server.addUpdateRequest("patch", set, withSpecField(set, "replicas", 1L));
    Map<String, String> decisions = server.evaluateRequests();
    assertEquals(5, decisions.size());
    assertFalse(decisions.containsValue(ALLOWED), decisions.toString());
  }

  /** The commit that removes a pool includes a policy that allows the deletion. */
  @Test
  void allowsPruningAcceptedPoolRemoval() throws Exception {
    Bundle grown = ADD_POOL_CASE.compileAfterChange().get(0);
    Bundle removed = ADD_POOL_CASE.compileRevertAccepting("KK9505").get(0);
    server.install(List.of(removed));
    for (String pruned : List.of("StatefulSet/kafka-more", "ConfigMap/kafka-more-config")) {
      server.addDeleteRequest(pruned, AdmissionSimulator.parseObjects(grown).get(pruned));
    }
    server.addDeleteRequest(
        "kept", AdmissionSimulator.parseObjects(grown).get("StatefulSet/kafka"));
    server.addDeleteRequest("records", addClusterLabel(createPvc("data-kafka-more-1")));
    Map<String, String> decisions = server.evaluateRequests();
    assertEquals(ALLOWED, decisions.get("StatefulSet/kafka-more"));
    assertEquals(ALLOWED, decisions.get("ConfigMap/kafka-more-config"));
    assertNotEquals(ALLOWED, decisions.get("kept"));
    assertNotEquals(ALLOWED, decisions.get("records"));
  }

  /**
   * An admission policy cannot reject its own deletion by {@code kubectl delete -k}, so it needs a
   * finalizer to stay in effect.
   */
  @Test
  void policyHasFinalizerAndPruneProtection() throws Exception {
    AdmissionSimulator.parseObjects(ADD_POOL_CASE.compileBeforeChange().get(0))
        .forEach((id, object) -> {
          boolean isPolicy = id.startsWith("ValidatingAdmissionPolicy");
          Map<?, ?> metadata = (Map<?, ?>) object.get("metadata");
          assertEquals(
              isPolicy ? List.of("kafka-k3s/protection") : null, metadata.get("finalizers"), id);
          if (isPolicy) {
            Map<?, ?> annotations = (Map<?, ?>) metadata.get("annotations");
            assertEquals("disabled", annotations.get("kustomize.toolkit.fluxcd.io/prune"));
            assertEquals(
                "Prune=false,Delete=false", annotations.get("argocd.argoproj.io/sync-options"));
          }
        });
  }

  private static Map<String, Object> addClusterLabel(Map<String, Object> object) {
    Map<Object, Object> metadata = new TreeMap<>((Map<?, ?>) object.get("metadata"));
    metadata.put("labels", Map.of("kafka-k3s/cluster", "kafka"));
    object.put("metadata", metadata);
    return object;
  }

  /**
   * After an accepted scale-down and a new scale-up, a Git revert restores the old "accepted"
   * annotation. That annotation must not allow the pods to be removed a second time.
   */
  @Test
  void allowsAcceptedRemovalOnlyOnce() throws Exception {
    TransitionCase growth = TransitionCase.of("grows-to-five").withAdmissionPolicy();
    Bundle five = growth.compileAfterChange().get(0);
    Bundle three = growth.compileRevertAccepting("KK9504 KK9505").get(0);
    Bundle again = growth.compileAfterChange(List.of(three)).get(0);
    server.install(List.of(five));
    server.addBundleUpdateRequests("accepted", five, three);
    server.addBundleUpdateRequests("grown again", three, again);
    server.addBundleUpdateRequests("reverted", again, three);
    server.addBundleUpdateRequests(
        "reverted further", again, growth.compileBeforeChange().get(0));
    Map<String, Set<Boolean>> allowed = new TreeMap<>();
    server.evaluateRequests().forEach((name, decision) -> {
      if (!name.endsWith("Namespace")) {
        allowed
            .computeIfAbsent(name.substring(0, name.indexOf(',')), any -> new TreeSet<>())
            .add(decision.equals(ALLOWED));
      }
    });
    assertEquals(
        Map.of(
            "accepted", Set.of(true),
            "grown again", Set.of(true),
            "reverted", Set.of(false),
            "reverted further", Set.of(false)),
        allowed);
  }

  /** Cluster-scoped policy names must be unique per Kafka cluster. */
  @Test
  void policyNamesAreUniquePerCluster() throws IOException {
    Set<String> names = new TreeSet<>();
    for (String metadata : List.of(
        "{name: kafka, namespace: a}",
        "{name: kafka, namespace: b}",
        "{name: kafka-b, namespace: a}",
        "{name: b, namespace: a-kafka}")) {
      for (Bundle bundle : TransitionCase.of("nothing")
          .withAdmissionPolicy()
          .withMetadata(metadata)
          .compileBeforeChange()) {
        AdmissionSimulator.parseObjects(bundle).keySet().stream()
            .filter(id -> id.startsWith("ValidatingAdmissionPolicy/"))
            .forEach(names::add);
      }
    }
    assertEquals(4, names.size(), names.toString());
  }
}
