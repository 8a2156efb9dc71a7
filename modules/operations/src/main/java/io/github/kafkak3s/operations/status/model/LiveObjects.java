package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The objects and events in the output of {@code kubectl get -o json}. */
public final class LiveObjects {
  private final List<K8sObject> objects = new ArrayList<>();
  private final List<PodState> pods = new ArrayList<>();
  private final Map<String, List<Event>> events = new HashMap<>();

  public LiveObjects(List<YamlMap> items) {
    items.forEach(this::add);
    events.values().forEach(each -> each.sort(Comparator.comparing(Event::time).reversed()));
  }

  private void add(YamlMap node) {
    K8sObject object = new K8sObject(node);
    if (object.hasKind("Event")) {
      Event event = Event.of(node);
      events.computeIfAbsent(event.involvedUid(), uid -> new ArrayList<>()).add(event);
      return;
    }
    objects.add(object);
    if (object.hasKind("Pod")) {
      pods.add(PodState.of(object));
    }
  }

  /** Returns the desired replica count of a live workload. The Kubernetes default is 1. */
  public static int desiredReplicas(K8sObject workload) {
    int replicas = Digits.parseOrMinusOne(workload.node().textAt("spec", "replicas"), 9);
    return replicas < 0 ? 1 : replicas;
  }

  /** Returns all objects except events. */
  public List<K8sObject> all() {
    return objects;
  }

  public Stream<Instant> eventTimes() {
    return events.values().stream()
        .flatMap(List::stream)
        .map(Event::time)
        .filter(time -> !time.equals(Instant.MIN));
  }

  public List<PodState> pods() {
    return pods;
  }

  /**
   * Returns the pods of a workload. Kubernetes keeps the ended pods of a Deployment, for example
   * after a reboot. They are left out once a replacement runs.
   */
  public List<PodState> podsOf(K8sObject workload) {
    List<PodState> owned = pods.stream().filter(pod -> pod.isOwnedBy(workload)).toList();
    boolean isReplaced = workload.hasKind("Deployment")
        && owned.stream().anyMatch(pod -> pod.phase().equals("Running") && !pod.isTerminating());
    return isReplaced ? owned.stream().filter(pod -> !pod.hasEnded()).toList() : owned;
  }

  public List<K8sObject> ofKind(String kind) {
    return objects.stream().filter(each -> each.hasKind(kind)).toList();
  }

  public Optional<K8sObject> find(String kind, String name) {
    return ofKind(kind).stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** Returns the live object with the same kind and name as a committed object. */
  public Optional<K8sObject> find(K8sObject committed) {
    return find(committed.kind(), committed.name());
  }

  /**
   * Returns an object's events, newest first. Excludes events of earlier objects with the same
   * name.
   */
  public List<Event> eventsOf(K8sObject object) {
    return events.getOrDefault(object.node().textAt("metadata", "uid"), List.of());
  }

  /** Returns an object's newest event that has any of the given reasons. */
  public Optional<Event> findLatestEvent(K8sObject object, String... reasons) {
    return eventsOf(object).stream()
        .filter(event -> List.of(reasons).contains(event.reason()))
        .findFirst();
  }

  /** Returns whether a provisioner has applied topics and users, or has given up. */
  public boolean isProvisionerDone(K8sObject provisioner) {
    return provisioner.hasKind("Job") ? isFinished(provisioner) : isRolledOut(provisioner);
  }

  /** Returns whether a Job has finished. A failed Job counts, because it does not run again. */
  private boolean isFinished(K8sObject job) {
    return find("Job", job.name())
        .map(each ->
            PodState.isConditionTrue(each, "Complete") || PodState.isConditionTrue(each, "Failed"))
        .orElse(!job.node().textAt("spec", "ttlSecondsAfterFinished").isEmpty());
  }

  private boolean isRolledOut(K8sObject deployment) {
    return find(deployment)
        .map(each -> isLatestGenerationObserved(each)
            && readIntField(each, "status", "updatedReplicas")
                == readIntField(each, "status", "replicas")
            && (readIntField(each, "status", "readyReplicas") == desiredReplicas(each)
                || !CommittedManifests.isContinuousProvisioner(each)
                    && podsOf(each).stream().anyMatch(LiveObjects::hasCompletedInitContainer)))
        .orElse(false);
  }

  /**
   * Returns whether an older provisioner's init container has applied topics and users. Pod
   * readiness is not a usable signal, because the pod is unready while a partition move is stuck.
   */
  private static boolean hasCompletedInitContainer(PodState pod) {
    return pod.isConditionTrue("Initialized") && !pod.isTerminating();
  }

  public static boolean isLatestGenerationObserved(K8sObject workload) {
    return readIntField(workload, "status", "observedGeneration")
        >= readIntField(workload, "metadata", "generation");
  }

  private static int readIntField(K8sObject object, String... path) {
    return Math.max(0, Digits.parseOrMinusOne(object.node().textAt(path), 9));
  }
}
