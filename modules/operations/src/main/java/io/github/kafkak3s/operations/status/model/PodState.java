package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.nodes.Agent;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The live state of a pod. */
public record PodState(K8sObject object, List<ContainerState> containers) {
  /** How long newly started Kafka nodes may take to connect to each other. */
  public static final int PEER_CONNECT_MINUTES = 3;

  public static PodState of(K8sObject object) {
    List<ContainerState> containers = new ArrayList<>();
    addContainerStates(object, "initContainerStatuses", true, containers);
    addContainerStates(object, "containerStatuses", false, containers);
    return new PodState(object, List.copyOf(containers));
  }

  private static void addContainerStates(
      K8sObject pod, String field, boolean isInit, List<ContainerState> states) {
    for (YamlMap status : pod.node().mapsAt("status", field)) {
      String name = status.textAt("name");
      String policy = containerSpecField(pod, name, "restartPolicy");
      states.add(new ContainerState(name, isInit, isInit && policy.equals("Always"), status));
    }
  }

  /** Returns a field of a container or init container in a pod spec. */
  public static String containerSpecField(K8sObject pod, String container, String... path) {
    return Stream.of("initContainers", "containers")
        .flatMap(field -> pod.node().itemsAt("spec", field).stream())
        .filter(each -> each.textAt("name").equals(container))
        .findFirst()
        .map(each -> each.textAt(path))
        .orElse("");
  }

  public String name() {
    return object.name();
  }

  public static List<String> names(List<PodState> pods) {
    return pods.stream().map(PodState::name).toList();
  }

  /** Returns the pod's StatefulSet ordinal, or -1 if its name does not end in a number. */
  public int ordinal() {
    return Digits.parseOrMinusOne(name().substring(name().lastIndexOf('-') + 1), 6);
  }

  /** Returns the pod's Kubernetes node, or an empty string if it is not scheduled. */
  public String nodeName() {
    return object.node().textAt("spec", "nodeName");
  }

  /** Returns a field of the pod's {@code status}, such as {@code message}. */
  public String statusField(String field) {
    return object.node().textAt("status", field);
  }

  public String phase() {
    return statusField("phase");
  }

  public Optional<Instant> lastTransitionTime(String condition) {
    return condition(object, condition)
        .flatMap(each -> Timestamps.parse(each.textAt("lastTransitionTime")));
  }

  /** Returns an object's condition of the given type, such as {@code Ready}. */
  public static Optional<YamlNode> condition(K8sObject object, String type) {
    return object.node().itemsAt("status", "conditions").stream()
        .filter(each -> each.textAt("type").equals(type))
        .findFirst();
  }

  public static Optional<String> conditionMessage(K8sObject object, String type) {
    return condition(object, type).map(each -> each.textAt("message"));
  }

  public boolean isConditionTrue(String condition) {
    return isConditionTrue(object, condition);
  }

  public static boolean isConditionTrue(K8sObject object, String condition) {
    return condition(object, condition)
        .map(each -> each.textAt("status").equals("True"))
        .orElse(false);
  }

  public boolean isReady() {
    return isConditionTrue("Ready") && !isTerminating();
  }

  /**
   * Returns whether Kafka serves clients. The pod may still be unready while its replicas catch up.
   */
  public boolean isServing() {
    return isReady()
        || !isTerminating()
            && !isConditionTrue("ContainersReady")
            && containers.stream().anyMatch(each -> !each.isInit() && each.hasStarted());
  }

  /** Returns the agent that this pod was created with. The manifests may have changed since. */
  public Agent agent() {
    return Agent.ofLivePod(object);
  }

  /** Returns whether Kafka in this pod loads renewed certificates without a restart. */
  public boolean reloadsCertificates() {
    return !agent().lacks(AgentPart.CERTIFICATE_RELOAD);
  }

  /** Returns whether all containers have ended, and will not be restarted. */
  public boolean hasEnded() {
    return phase().equals("Failed") || phase().equals("Succeeded");
  }

  public boolean isEvicted() {
    return phase().equals("Failed") && statusField("reason").equals("Evicted");
  }

  public boolean isTerminating() {
    return isBeingDeleted(object);
  }

  /** Returns whether an object is Terminating, that is, has a deletion timestamp. */
  public static boolean isBeingDeleted(K8sObject object) {
    return !object.node().textAt("metadata", "deletionTimestamp").isEmpty();
  }

  public Optional<Instant> readySince() {
    return isReady() ? lastTransitionTime("Ready") : Optional.empty();
  }

  public int restarts() {
    return containers.stream()
        .filter(each -> !each.isInit())
        .mapToInt(ContainerState::restarts)
        .sum();
  }

  /** Returns whether the pod runs an old revision of its workload. */
  public boolean hasOldRevision(K8sObject workload) {
    String revision = workload.node().textAt("status", "updateRevision");
    return !revision.isEmpty()
        && !object.labels().getOrDefault("controller-revision-hash", revision).equals(revision);
  }

  public boolean isOwnedBy(K8sObject workload) {
    String kind = workload.kind();
    String name = workload.name();
    for (YamlNode owner : object.node().itemsAt("metadata", "ownerReferences")) {
      String ownerName = owner.textAt("name");
      if (owner.textAt("kind").equals(kind) && ownerName.equals(name)
          // A Deployment owns its pods through a ReplicaSet, which is named <deployment>-<hash>.
          || kind.equals("Deployment")
              && owner.textAt("kind").equals("ReplicaSet")
              && ownerName.startsWith(name + "-")
              && ownerName.indexOf('-', name.length() + 1) < 0) {
        return true;
      }
    }
    return kind.equals("Pod") && name.equals(name());
  }

  /** Returns the names of the PVCs that the pod mounts. */
  public List<String> pvcNames() {
    return requiredObjects("PersistentVolumeClaim");
  }

  /** Returns the names of the objects of a kind that the pod requires in order to start. */
  public List<String> requiredObjects(String kind) {
    return object.asWorkload().stream()
        .flatMap(pod -> ObjectReference.findAllIn(pod).stream())
        .filter(each -> each.kind().equals(kind) && !each.isOptional())
        .filter(each -> each.purpose() != ObjectReference.ReferencePurpose.IMAGE_PULL)
        .map(ObjectReference::name)
        .distinct()
        .toList();
  }

  /** Returns the first running container that is not an init container. */
  public Optional<ContainerState> runningContainer() {
    return containers.stream()
        .filter(each -> !each.isInit() && each.runningSince().isPresent())
        .findFirst();
  }

  /**
   * Returns when the main process started, or empty if it is not running or the pod is terminating.
   */
  public Optional<Instant> runningSince() {
    return runningContainer()
        .filter(each -> !isTerminating())
        .flatMap(ContainerState::runningSince);
  }

  /** Returns whether the pod's status shows that it will not become ready without intervention. */
  public boolean isFailing() {
    return !isServing()
        && (phase().equals("Failed")
            || nodeName().isEmpty()
            || containers.stream().anyMatch(ContainerState::isFailing));
  }

  /**
   * Returns whether the main container runs and is not crash-looping. The pod need not be ready.
   */
  public boolean isRunningNormally() {
    return runningContainer().isPresent()
        && containers.stream()
            .filter(each -> !each.isInit())
            .allMatch(each -> each.runningSince().isPresent() && !each.isFailing());
  }
}
