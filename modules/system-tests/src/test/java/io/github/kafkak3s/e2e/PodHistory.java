package io.github.kafkak3s.e2e;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Counts the restarts of Kafka pods by comparing successive snapshots. */
final class PodHistory {
  private record PodSnapshot(String uid, int restartCount) {}

  private final Map<String, PodSnapshot> last = new HashMap<>();
  private final Map<String, Integer> restarts = new HashMap<>();

  /** Records the state of the broker and controller pods among the given objects. */
  void observe(List<JsonNode> objects) {
    for (JsonNode pod : objects) {
      if (pod.path("kind").asString().equals("Pod")
          && pod.at("/metadata/labels").has("kafka-k3s/node")) {
        String name = pod.at("/metadata/name").asString();
        PodSnapshot now = new PodSnapshot(
            pod.at("/metadata/uid").asString(),
            pod.at("/status/containerStatuses/0/restartCount").asInt(0));
        PodSnapshot before = last.put(name, now);
        int count = now.restartCount();
        if (before != null) {
          count += before.uid().equals(now.uid()) ? -before.restartCount() : 1;
        }
        restarts.merge(name, count, Integer::sum);
      }
    }
  }

  /** Returns each pod's restart count since the last call. */
  Map<String, Integer> takeRestarts() {
    Map<String, Integer> taken = Map.copyOf(restarts);
    restarts.clear();
    return taken;
  }
}
