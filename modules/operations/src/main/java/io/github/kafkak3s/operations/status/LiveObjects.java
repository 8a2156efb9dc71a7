package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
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
final class LiveObjects {
  private final List<K8sObject> objects = new ArrayList<>();
  private final List<PodState> pods = new ArrayList<>();
  private final Map<String, List<Event>> events = new HashMap<>();

  private LiveObjects() {}

  /**
   * Parses kubectl output. Blank output has no objects.
   *
   * @param name the name to use in error messages
   * @throws ClusterUnreachableException if the text is not {@code kubectl get -o json} output
   */
  static LiveObjects read(String name, String json) throws ClusterUnreachableException {
    LiveObjects live = new LiveObjects();
    if (json.isBlank()) {
      return live;
    }
    Findings faults = new Findings();
    YamlNode root =
        YamlReader.readSingleDocument(name, json, YamlLimits.MANIFESTS, faults).orElse(null);
    if (!(root instanceof YamlMap map) || map.at("kind") == null) {
      String why =
          faults.sorted().isEmpty() ? "" : ": " + faults.sorted().get(0).message();
      throw new ClusterUnreachableException(
          name + " is not the output of kubectl get -o json" + why, "");
    }
    List<YamlMap> items = map.at("items") == null ? List.of(map) : map.mapsAt("items");
    items.forEach(live::add);
    Comparator<Event> byTime = Comparator.comparing(Event::time);
    live.events.values().forEach(each -> each.sort(byTime.reversed()));
    return live;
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
  static int desiredReplicas(K8sObject workload) {
    int replicas = Digits.parseOrMinusOne(workload.node().textAt("spec", "replicas"), 9);
    return replicas < 0 ? 1 : replicas;
  }

  /** Returns all objects except events. */
  List<K8sObject> all() {
    return objects;
  }

  Stream<Instant> eventTimes() {
    return events.values().stream()
        .flatMap(List::stream)
        .map(Event::time)
        .filter(time -> !time.equals(Instant.MIN));
  }

  List<PodState> pods() {
    return pods;
  }

  List<PodState> podsOf(K8sObject workload) {
    return pods.stream().filter(pod -> pod.isOwnedBy(workload)).toList();
  }

  List<K8sObject> ofKind(String kind) {
    return objects.stream().filter(each -> each.hasKind(kind)).toList();
  }

  Optional<K8sObject> find(String kind, String name) {
    return ofKind(kind).stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** Returns the live object with the same kind and name as a committed object. */
  Optional<K8sObject> find(K8sObject committed) {
    return find(committed.kind(), committed.name());
  }

  /**
   * Returns an object's events, newest first. Excludes events of earlier objects with the same
   * name.
   */
  List<Event> eventsOf(K8sObject object) {
    return events.getOrDefault(object.node().textAt("metadata", "uid"), List.of());
  }

  /** Returns an object's newest event that has any of the given reasons. */
  Optional<Event> findLatestEvent(K8sObject object, String... reasons) {
    return eventsOf(object).stream()
        .filter(event -> List.of(reasons).contains(event.reason()))
        .findFirst();
  }
}
