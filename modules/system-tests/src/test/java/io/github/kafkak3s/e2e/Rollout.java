package io.github.kafkak3s.e2e;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** Decides which StatefulSets, Deployments and pods a rollout still waits for. */
final class Rollout {
  private Rollout() {}

  /** Returns the kind and name of each object that is not yet up to date and ready. */
  static List<String> pending(List<JsonNode> objects) {
    return objects.stream()
        .filter(each ->
            each.path("kind").asString().equals("Pod") ? isPending(each) : !isRolledOut(each))
        .map(each ->
            each.path("kind").asString() + " " + each.at("/metadata/name").asString())
        .toList();
  }

  private static boolean isPending(JsonNode pod) {
    // A CronJob can start at any time, also before the brokers are ready.
    if (pod.at("/metadata/ownerReferences/0/kind").asString("").equals("Job")) {
      return false;
    }
    if (pod.path("metadata").has("deletionTimestamp")) {
      return true;
    }
    boolean hasEnded = pod.at("/status/phase").asString("").matches("Succeeded|Failed");
    return !hasEnded && !pod.at("/status/containerStatuses/0/ready").asBoolean(false);
  }

  private static boolean isRolledOut(JsonNode workload) {
    JsonNode status = workload.path("status");
    int replicas = workload.at("/spec/replicas").asInt(1);
    return status.path("observedGeneration").equals(workload.at("/metadata/generation"))
        && status.path("replicas").asInt(0) == replicas
        && status.path("updatedReplicas").asInt(0) == replicas
        && status.path("readyReplicas").asInt(0) == replicas;
  }
}
