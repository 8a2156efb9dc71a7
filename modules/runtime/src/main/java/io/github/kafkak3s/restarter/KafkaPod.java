package io.github.kafkak3s.restarter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.time.Instant;

/** The state of one pod of a StatefulSet at one moment. */
final class KafkaPod {
  /** The kubelet sets a pod's start time and its first Ready condition almost simultaneously. */
  private static final Duration FIRST_STATUS_TOLERANCE = Duration.ofSeconds(5);

  /** The time after its grace period from which a terminating pod is taken to be on a dead node. */
  private static final Duration TERMINATION_TOLERANCE = Duration.ofMinutes(5);

  private final String name;
  private final JsonNode pod;
  private final JsonNode statefulSet;
  private final Instant now;

  /**
   * Creates the state of a pod.
   *
   * @param pod the Pod object, or a missing node if the pod does not exist
   */
  KafkaPod(String name, JsonNode pod, JsonNode statefulSet, Instant now) {
    this.name = name;
    this.pod = pod;
    this.statefulSet = statefulSet;
    this.now = now;
  }

  String name() {
    return name;
  }

  String uid() {
    return pod.at("/metadata/uid").asText();
  }

  String resourceVersion() {
    return pod.at("/metadata/resourceVersion").asText();
  }

  String statefulSetName() {
    return statefulSet.at("/metadata/name").asText();
  }

  String address() {
    return pod.at("/status/podIP").asText();
  }

  /** Returns a value that changes whenever Kafka starts again. */
  String processId() {
    return uid() + "/" + kafkaContainer().path("restartCount").asInt();
  }

  boolean isBroker() {
    return statefulSet.at("/spec/template/metadata/labels").has("kafka-k3s/broker");
  }

  /**
   * Returns whether the restarter has to replace the pod. If a patch sets another update strategy
   * than {@code OnDelete}, Kubernetes replaces the pod instead.
   */
  boolean isOutdated() {
    return isPresent()
        && statefulSet.at("/spec/updateStrategy/type").asText().equals("OnDelete")
        && !pod.at("/metadata/labels/controller-revision-hash")
            .equals(statefulSet.at("/status/updateRevision"));
  }

  boolean isRunning() {
    return kafkaContainer().path("state").has("running");
  }

  /** Returns whether Kafka has been running without a restart for the given time. */
  boolean isRunningFor(Duration duration) {
    JsonNode started = kafkaContainer().at("/state/running/startedAt");
    return isPresent()
        && started.isTextual()
        && !Instant.parse(started.asText()).plus(duration).isAfter(now);
  }

  /** Returns whether Kafka has exited in this pod, and has not run for the given time since. */
  boolean hasRestartedWithin(Duration duration) {
    return kafkaContainer().path("restartCount").asInt() > 0 && !isRunningFor(duration);
  }

  boolean isUnschedulable() {
    return condition("PodScheduled").path("status").asText().equals("False");
  }

  boolean isStuckTerminating() {
    JsonNode deadline = pod.at("/metadata/deletionTimestamp");
    return deadline.isTextual()
        && Instant.parse(deadline.asText()).plus(TERMINATION_TOLERANCE).isBefore(now);
  }

  boolean isInSamePoolAs(KafkaPod other) {
    return statefulSetName().equals(other.statefulSetName());
  }

  /** Returns whether the pod has ever been ready, which shows that its revision can work. */
  boolean hasBeenReady() {
    if (isReady()) {
      return true;
    }
    JsonNode started = pod.at("/status/startTime");
    return started.isTextual()
        && readinessChangeTime()
            .isAfter(Instant.parse(started.asText()).plus(FIRST_STATUS_TOLERANCE));
  }

  /** Returns whether Kafka has passed its startup probe, which connects to a listener. */
  boolean acceptsConnections() {
    return isPresent() && kafkaContainer().path("started").asBoolean();
  }

  boolean isReady() {
    return isPresent() && condition("Ready").path("status").asText().equals("True");
  }

  /** Returns whether the pod has been ready for the StatefulSet's {@code minReadySeconds}. */
  boolean isAvailable() {
    return isReady() && isReadinessUnchangedFor(Duration.ofSeconds(minReadySeconds()));
  }

  boolean isUnreadyFor(Duration duration) {
    return isPresent() && !isReady() && isReadinessUnchangedFor(duration);
  }

  /** Returns why the pod is not available, as a clause that follows "which". */
  String reasonUnavailable() {
    if (!isPresent()) {
      return pod.isMissingNode() ? "does not exist" : "is terminating";
    }
    if (isReady()) {
      return "has been ready for less than " + minReadySeconds() + " s";
    }
    if (isUnschedulable()) {
      JsonNode scheduled = condition("PodScheduled");
      return "cannot be scheduled: " + scheduled.path("message").asText().replaceAll("\\.+$", "");
    }
    for (JsonNode init : pod.at("/status/initContainerStatuses")) {
      if (!init.path("ready").asBoolean()) {
        return "has not finished its init container " + init.path("name").asText() + stateOf(init);
      }
    }
    if (!isRunning()) {
      return "is not running Kafka" + stateOf(kafkaContainer());
    }
    if (!acceptsConnections()) {
      return "is starting Kafka";
    }
    // When a kubelet stops reporting, Kubernetes changes only the pod's condition.
    return kafkaContainer().path("ready").asBoolean()
        ? "is not ready although Kafka was; check the Kubernetes node "
            + pod.at("/spec/nodeName").asText()
        : "runs but is not in sync; kubectl describe pod " + name + " shows the reason";
  }

  /** Returns the reason of a waiting or terminated container in parentheses, if there is one. */
  private static String stateOf(JsonNode container) {
    String reason = container.path("state").findPath("reason").asText();
    return reason.isEmpty() ? "" : " (" + reason + ")";
  }

  private boolean isPresent() {
    return !pod.isMissingNode() && !pod.path("metadata").has("deletionTimestamp");
  }

  private int minReadySeconds() {
    return statefulSet.at("/spec/minReadySeconds").asInt();
  }

  private boolean isReadinessUnchangedFor(Duration duration) {
    return !readinessChangeTime().plus(duration).isAfter(now);
  }

  Instant readinessChangeTime() {
    // A pod that has never been scheduled has no Ready condition.
    JsonNode changed = condition("Ready").path("lastTransitionTime");
    JsonNode since = changed.isTextual() ? changed : pod.at("/metadata/creationTimestamp");
    return Instant.parse(since.asText());
  }

  private JsonNode kafkaContainer() {
    return findItem(pod.at("/status/containerStatuses"), "name", "kafka");
  }

  private JsonNode condition(String type) {
    return findItem(pod.at("/status/conditions"), "type", type);
  }

  private static JsonNode findItem(JsonNode items, String key, String value) {
    for (JsonNode item : items) {
      if (item.path(key).asText().equals(value)) {
        return item;
      }
    }
    return MissingNode.getInstance();
  }
}
