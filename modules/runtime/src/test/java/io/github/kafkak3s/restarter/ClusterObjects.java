package io.github.kafkak3s.restarter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Builds StatefulSets and pods as the API server returns them. */
final class ClusterObjects {
  static final Instant NOW = Instant.parse("2026-12-24T10:00:00Z");
  static final String ROLLOUT = "0123456789";

  private static final ObjectMapper JSON = new ObjectMapper();

  private ClusterObjects() {}

  /** Returns an OnDelete StatefulSet. Its pods are brokers unless its name is "controllers". */
  static ObjectNode statefulSet(String name, int replicas) {
    ObjectNode set = JSON.createObjectNode();
    set.putObject("metadata")
        .put("name", name)
        .put("generation", 2)
        .putObject("annotations")
        .put("kafka-k3s/rollout", ROLLOUT);
    ObjectNode spec = set.putObject("spec").put("replicas", replicas).put("minReadySeconds", 10);
    spec.putObject("updateStrategy").put("type", "OnDelete");
    spec.putObject("template")
        .putObject("metadata")
        .putObject("labels")
        .put(name.equals("controllers") ? "kafka-k3s/controller" : "kafka-k3s/broker", "true");
    set.putObject("status")
        .put("observedGeneration", 2)
        .put("replicas", replicas)
        .put("updateRevision", "new");
    return set;
  }

  /**
   * Returns a pod, or a missing node for the state {@code missing}.
   *
   * @param description the revision ({@code old} or {@code new}), the state, and optionally the
   *     seconds since the readiness changed, such as {@code old ready 5}; the default is a minute.
   *     The prefix {@code proven} means that the pod has been ready before, and {@code restarted}
   *     that Kafka has exited in it
   */
  static JsonNode pod(String name, String description) {
    if (description.equals("missing")) {
      return MissingNode.getInstance();
    }
    List<String> words =
        List.of(description.replaceAll("proven |restarted ", "").split(" ", -1));
    String state = words.get(1);
    String since =
        NOW.minusSeconds(words.size() > 2 ? Long.parseLong(words.get(2)) : 60).toString();
    ObjectNode pod = JSON.createObjectNode();
    ObjectNode metadata = pod.putObject("metadata")
        .put("uid", "uid-of-" + name)
        .put("resourceVersion", "7")
        .put("creationTimestamp", since);
    metadata.putObject("labels").put("controller-revision-hash", words.get(0));
    if (state.equals("terminating")) {
      metadata.put("deletionTimestamp", since);
    }
    pod.putObject("spec").put("nodeName", "worker-1");
    ObjectNode status = pod.putObject("status");
    ObjectNode condition = status.putArray("conditions").addObject();
    if (state.equals("unschedulable")) {
      condition
          .put("type", "PodScheduled")
          .put("status", "False")
          .put("message", "0/3 nodes are available.");
      return pod;
    }
    status.put(
        "startTime",
        description.startsWith("proven ") ? NOW.minusSeconds(86_400).toString() : since);
    boolean isReady = state.equals("ready") || state.equals("terminating");
    condition
        .put("type", "Ready")
        .put("status", isReady ? "True" : "False")
        .put("lastTransitionTime", since);
    status
        .putArray("initContainerStatuses")
        .addObject()
        .put("name", "format")
        .put("ready", !state.equals("formatting"));
    ObjectNode container = status.putArray("containerStatuses").addObject().put("name", "kafka");
    boolean isRunning = !state.equals("formatting") && !state.equals("crashing");
    container
        .put("restartCount", description.contains("restarted ") ? 1 : 0)
        .put("ready", isReady || state.equals("unreachable"))
        .put("started", isRunning && !state.endsWith("starting"));
    if (isRunning) {
      container
          .putObject("state")
          .putObject("running")
          .put("startedAt", state.equals("restarting") ? NOW.toString() : since);
    } else {
      container.putObject("state").putObject("waiting").put("reason", "CrashLoopBackOff");
    }
    return pod;
  }

  /** Returns the pods of a pool. The descriptions begin with the pod of the highest ordinal. */
  static List<KafkaPod> pool(String name, String descriptions) {
    List<String> states = List.of(descriptions.split(", ", -1));
    List<KafkaPod> pods = new ArrayList<>();
    for (String state : states) {
      String pod = name + "-" + (states.size() - 1 - pods.size());
      pods.add(new KafkaPod(pod, pod(pod, state), statefulSet(name, states.size()), NOW));
    }
    return pods;
  }
}
