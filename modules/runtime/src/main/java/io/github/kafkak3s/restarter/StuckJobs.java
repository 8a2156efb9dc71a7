package io.github.kafkak3s.restarter;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Deletes backup Jobs whose pod cannot start, once they are in the way. Kubernetes keeps such a Job
 * until its deadline. Meanwhile its CronJob starts no other Job, even with a corrected template,
 * and its pod blocks the deletion of the broker's PVC.
 *
 * <p>Any other Job that cannot start is kept, so that {@code status} can show the cause.
 */
final class StuckJobs {
  /**
   * The time for a pod to be scheduled, and to get its images and volumes. It counts from the first
   * poll without a ready pod, because a running pod is also unready while its node misses
   * heartbeats.
   */
  private static final Duration START_TIME = Duration.ofMinutes(2);

  private final KubernetesApi api;
  private final String selector;
  private final List<String> brokerPvcs;
  private final Consumer<String> log;
  private Map<String, Instant> unreadySinceByUid = Map.of();
  private String lastError = "";

  /**
   * Creates the check for one cluster.
   *
   * @param selector the label selector of the cluster's backup and restore Jobs
   */
  StuckJobs(KubernetesApi api, String selector, List<String> brokerPvcs, Consumer<String> log) {
    this.api = api;
    this.selector = selector;
    this.brokerPvcs = brokerPvcs;
    this.log = log;
  }

  /** Checks every Job. A failed request is only logged, so that it cannot hold up an update. */
  void poll(Instant now) {
    Map<String, Instant> earlier = unreadySinceByUid;
    unreadySinceByUid = new HashMap<>();
    try {
      for (JsonNode job : api.listJobs(selector)) {
        if (isUnready(job)) {
          String uid = job.at("/metadata/uid").asText();
          Instant since = earlier.getOrDefault(uid, now);
          unreadySinceByUid.put(uid, since);
          if (since.plus(START_TIME).isBefore(now)) {
            deleteIfInTheWay(job);
          }
        }
      }
      lastError = "";
    } catch (ApiException e) {
      if (!e.getMessage().equals(lastError)) {
        lastError = e.getMessage();
        log.accept("Cannot check the backup Jobs. " + lastError);
      }
    }
  }

  /** The pods have no readiness probe, so they are ready whenever the program runs. */
  private static boolean isUnready(JsonNode job) {
    JsonNode status = job.path("status");
    // Only a Job that has ended, is about to end or is suspended has a true condition.
    return !status.path("conditions").findValuesAsText("status").contains("True")
        && status.has("ready")
        && status.path("ready").asInt() == 0
        && status.has("startTime");
  }

  private void deleteIfInTheWay(JsonNode job) throws ApiException {
    Optional<String> reason = reasonToDelete(job);
    if (reason.isPresent()) {
      api.deleteJob(job);
      log.accept("Deleted the Job " + job.at("/metadata/name").asText()
          + ", because its pod was not running and " + reason.get() + ".");
    }
  }

  private Optional<String> reasonToDelete(JsonNode job) throws ApiException {
    JsonNode pod = job.at("/spec/template/spec");
    for (String pvc : pod.path("volumes").findValuesAsText("claimName")) {
      if (brokerPvcs.contains(pvc) && api.getPvc(pvc).path("metadata").has("deletionTimestamp")) {
        return Optional.of("the PVC " + pvc + " is being deleted");
      }
    }
    JsonNode owner = job.at("/metadata/ownerReferences/0");
    if (!owner.path("kind").asText().equals("CronJob")) {
      return Optional.empty();
    }
    JsonNode current =
        api.getCronJob(owner.path("name").asText()).at("/spec/jobTemplate/spec/template/spec");
    return current.equals(pod) ? Optional.empty() : Optional.of("its CronJob has changed");
  }
}
