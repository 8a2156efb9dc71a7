package io.github.kafkak3s.e2e;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** Decides which StatefulSets, Deployments, Jobs and pods a rollout still waits for. */
final class Rollout {
  private Rollout() {}

  /** Returns the kind and name of each object that is not yet up to date and ready. */
  static List<String> pending(List<JsonNode> objects) {
    return objects.stream()
        .filter(each -> switch (each.path("kind").asString()) {
          case "Pod" -> isPendingPod(each);
          case "Job" -> isPendingJob(each);
          default -> !isRolledOut(each);
        })
        .map(each ->
            each.path("kind").asString() + " " + each.at("/metadata/name").asString())
        .toList();
  }

  private static boolean isPendingJob(JsonNode job) {
    // A CronJob can start at any time, also before the brokers are ready.
    return !isOwnedBy("CronJob", job)
        && !job.at("/spec/suspend").asBoolean(false)
        && job.at("/status/ready").asInt(0) == 0
        && job.at("/status/succeeded").asInt(0) == 0;
  }

  private static boolean isOwnedBy(String kind, JsonNode object) {
    return object.at("/metadata/ownerReferences/0/kind").asString("").equals(kind);
  }

  private static boolean isPendingPod(JsonNode pod) {
    if (isOwnedBy("Job", pod)) {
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
