package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A Kubernetes object that creates pods.
 *
 * @param template the map that contains the pod {@code spec}: the pod template, or the Pod itself
 * @param replicas the number of pods; for a stopped cluster, the number after it is restarted
 * @param firstOrdinal the ordinal of the first pod of a StatefulSet
 */
public record Workload(
    K8sObject object,
    YamlMap template,
    int replicas,
    int firstOrdinal,
    Map<String, String> podLabels,
    List<Container> initContainers,
    List<Container> containers) {
  /** The annotation that stores the original replica count of a workload that is scaled to 0. */
  public static final String STOPPED_REPLICAS_ANNOTATION = "kafka-k3s/stopped-replicas";

  /** The annotation that marks a StatefulSet whose outdated pods the restarter replaces. */
  public static final String ROLLOUT_ANNOTATION = "kafka-k3s/rollout";

  /**
   * The maximum number of pods to analyze. It exceeds any real Kafka cluster and guards against
   * huge replica counts.
   */
  public static final int MAX_PODS = 1_000;

  private static final Set<String> READ_ONLY_VOLUME_TYPES =
      Set.of("configMap", "secret", "projected", "downwardAPI");

  static Optional<Workload> of(K8sObject object) {
    YamlMap node = object.node();
    YamlNode written = switch (object.kind()) {
      case "Pod" -> node;
      case "CronJob" -> node.at("spec", "jobTemplate", "spec", "template");
      case "StatefulSet", "Deployment", "DaemonSet", "ReplicaSet", "Job" ->
        node.at("spec", "template");
      default -> null;
    };
    return of(object, written);
  }

  /**
   * Returns a workload for an object of another kind that has a pod template, such as a
   * ReplicationController or an Argo Rollout.
   */
  public static Optional<Workload> ofUnsupportedKind(K8sObject object) {
    return of(object, object.node().at("spec", "template"));
  }

  private static Optional<Workload> of(K8sObject object, YamlNode podTemplate) {
    if (!(podTemplate instanceof YamlMap template)) {
      return Optional.empty();
    }
    YamlMap node = object.node();
    String replicas = isStopped(object)
        ? object.annotations().get(STOPPED_REPLICAS_ANNOTATION)
        : node.textAt("spec", "replicas");
    return Optional.of(new Workload(
        object,
        template,
        parseNumberOrDefault(replicas, 1),
        parseNumberOrDefault(node.textAt("spec", "ordinals", "start"), 0),
        K8sObject.toStringMap(template.at("metadata", "labels")),
        containers(template, "initContainers"),
        containers(template, "containers")));
  }

  /** Returns whether a workload has no pods because its cluster is stopped in kafka.yaml. */
  public static boolean isStopped(K8sObject object) {
    return object.annotations().containsKey(STOPPED_REPLICAS_ANNOTATION)
        && object.node().textAt("spec", "replicas").equals("0");
  }

  /** Returns whether the pods run to completion. */
  public boolean isBatch() {
    return object.hasKind("Job") || object.hasKind("CronJob");
  }

  /**
   * Returns whether the bundle's restarter replaces the outdated pods of this StatefulSet. The
   * restarter stops one pod at a time among all the StatefulSets that it updates.
   */
  public boolean isUpdatedByRestarter() {
    return object.annotations().containsKey(ROLLOUT_ANNOTATION)
        && object.node().textAt("spec", "updateStrategy", "type").equals("OnDelete");
  }

  /** Returns the init containers followed by the regular containers. */
  public List<Container> allContainers() {
    List<Container> all = new ArrayList<>(initContainers);
    all.addAll(containers);
    return all;
  }

  private static List<Container> containers(YamlMap template, String field) {
    return template.mapsAt("spec", field).stream().map(Container::of).toList();
  }

  private static int parseNumberOrDefault(String text, int defaultValue) {
    int number = Digits.parseOrMinusOne(text, 6);
    return number < 0 ? defaultValue : number;
  }

  /** Two workloads are equal if they wrap the same parsed object. */
  @Override
  public boolean equals(Object other) {
    return other instanceof Workload workload && workload.object.equals(object);
  }

  @Override
  public int hashCode() {
    return object.hashCode();
  }

  /** Returns the labels of one pod, including the name and index labels of a StatefulSet pod. */
  public Map<String, String> podLabels(int index) {
    Map<String, String> labels = new LinkedHashMap<>(podLabels);
    if (object.hasKind("StatefulSet")) {
      labels.put(PodIdentity.NAME_LABEL, podName(index));
      labels.put(PodIdentity.INDEX_LABEL, Integer.toString(firstOrdinal + index));
    }
    return labels;
  }

  /** Returns whether a selector matches the pod with the given index. */
  public boolean isSelectedBy(Selector selector, int index) {
    return selector.matches(selector.usesPerPodLabel() ? podLabels(index) : podLabels);
  }

  /** Returns whether a selector matches any pod of this workload. */
  public boolean isSelectedBy(Selector selector) {
    boolean isAny = object.hasKind("StatefulSet") && selector.usesPerPodLabel();
    int pods = isAny ? Math.min(replicas, MAX_PODS) : 1;
    for (int index = 0; index < pods; index++) {
      if (isSelectedBy(selector, index)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the pods use {@code hostNetwork} and so share the node's host name and ports.
   */
  public boolean isOnHostNetwork() {
    return podSpec().textAt("hostNetwork").equals("true");
  }

  /** Returns the pod {@code spec}, or the template itself if {@code spec} is missing. */
  public YamlMap podSpec() {
    return template.at("spec") instanceof YamlMap spec ? spec : template;
  }

  /**
   * Returns whether Reloader or Wave restarts the pods when one of their ConfigMaps or Secrets
   * changes.
   */
  public boolean restartsOnConfigChange() {
    return object.annotations().keySet().stream()
        .anyMatch(name -> name.contains("reloader.stakater.com/")
            || name.equals("wave.pusher.com/update-on-config-change"));
  }

  /**
   * Returns whether an annotation makes a webhook inject files, as the Vault agent does. Service
   * mesh injection does not count.
   */
  public boolean hasInjectedFiles() {
    return template.entriesAt("metadata", "annotations").stream()
        .anyMatch(each ->
            each.name().matches("(?!.*(?:istio|linkerd|kuma|consul)).*inject.*|autocert\\..*")
                && !each.value().textAt().equals("false"));
  }

  /** Returns the location of the pod template's {@code spec} key. */
  public SourceLocation podSpecLocation() {
    return template.keyLocationOf("spec");
  }

  /**
   * Returns the location of a pod spec field, or {@link #podSpecLocation} if the field is absent.
   */
  public SourceLocation locationOfPodSpecField(String field) {
    YamlMap.Entry entry = podSpec().byName().get(field);
    return entry == null ? podSpecLocation() : entry.keyLocation();
  }

  /**
   * Returns the name of a pod. For workloads other than a StatefulSet or Pod, the random suffix is
   * shown as {@code -?}.
   */
  public String podName(int index) {
    return switch (object.kind()) {
      case "StatefulSet" -> object.name() + "-" + (firstOrdinal + index);
      case "Pod" -> object.name();
      default -> object.name() + "-?";
    };
  }

  /** Returns the name of the Service that gives the pods DNS names, or an empty string. */
  public String subdomain() {
    return object.hasKind("StatefulSet")
        ? object.node().textAt("spec", "serviceName")
        : podSpec().textAt("subdomain");
  }

  /** Returns the location of the {@code replicas} key, or of its parent if it is absent. */
  public SourceLocation replicasLocation() {
    return object.keyLocationOf("spec", "replicas");
  }

  /**
   * Returns the volumes of the pod template. Volumes with the same name as a volume claim template
   * are excluded, because the StatefulSet controller replaces them ({@code updateStorage} in
   * Kubernetes' stateful_set_utils.go).
   */
  public List<YamlMap> volumes() {
    List<YamlMap> volumes = new ArrayList<>();
    for (YamlNode volume : podSpec().itemsAt("volumes")) {
      if (volume instanceof YamlMap map && findClaimTemplate(map.textAt("name")).isEmpty()) {
        volumes.add(map);
      }
    }
    return volumes;
  }

  public Optional<YamlMap> volume(String name) {
    for (YamlNode volume : podSpec().itemsAt("volumes")) {
      if (volume instanceof YamlMap map && map.textAt("name").equals(name)) {
        // A volume claim template replaces a volume of the same name.
        return findClaimTemplate(name).isPresent() ? Optional.empty() : Optional.of(map);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the source type of a volume, such as {@code configMap} or {@code emptyDir}. Returns an
   * empty string for a volume claim template or an unknown volume.
   */
  public String volumeSourceType(String name) {
    Optional<YamlMap> volume = volume(name);
    if (volume.isPresent()) {
      for (String key : volume.get().byName().keySet()) {
        if (!key.equals("name")) {
          return key;
        }
      }
    }
    return "";
  }

  /**
   * Returns whether a mount is read-only, either explicitly or because it is a ConfigMap, Secret,
   * projected or downward API volume. See "Volumes" in the Kubernetes documentation.
   */
  public boolean isReadOnly(Container.Mount mount) {
    return mount.readOnly() || READ_ONLY_VOLUME_TYPES.contains(volumeSourceType(mount.volume()));
  }

  public List<YamlNode> claimTemplates() {
    return object.node().itemsAt("spec", "volumeClaimTemplates");
  }

  public Optional<YamlMap> findClaimTemplate(String name) {
    for (YamlNode claim : claimTemplates()) {
      if (claim instanceof YamlMap map && map.textAt("metadata", "name").equals(name)) {
        return Optional.of(map);
      }
    }
    return Optional.empty();
  }

  /** Returns the kind and name for messages, such as {@code StatefulSet kafka}. */
  public String displayName() {
    return object.displayName();
  }

  /** Returns the kind and the quoted name, such as {@code StatefulSet "node"}. */
  public String quotedName() {
    return object.quotedName();
  }

  /** Returns whether Kubernetes creates a further pod only once the previous pod is ready. */
  public boolean startsPodsInOrder() {
    return object.hasKind("StatefulSet")
        && replicas > 1
        && object.node().textAt("spec", "podManagementPolicy").matches("|OrderedReady");
  }
}
