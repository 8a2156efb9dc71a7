package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.spec.PodSpecFields;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.RestarterAbility;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.RenewalRestarts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Renders the restarter, which replaces the outdated pods of the StatefulSets by eviction, and
 * deletes backup Jobs that cannot start.
 *
 * <p>Its pod template contains a hash of each StatefulSet, and its pod becomes ready when the
 * update has finished. The Deployment's rollout therefore covers the whole update, which Argo CD,
 * Flux and kubectl cannot follow on an {@code OnDelete} StatefulSet.
 *
 * @param rollouts the hash of each patched StatefulSet that the restarter updates, by name
 */
record RestarterRenderer(Cluster cluster, Map<String, String> rollouts) {
  private static final String RBAC_GROUP = "rbac.authorization.k8s.io";
  private static final String STATUS_FILE = MountPaths.TMP + "/status";

  /** The readiness probe. It prints the status so that it appears in the pod's events. */
  private static final String PROBE_SCRIPT = "read -r state <" + STATUS_FILE
      + "; echo \"$state\"; [ \"$state\" = 'All pods are up to date.' ]";

  /** Returns all objects of the restarter except the ConfigMap with its jar. */
  List<HasMetadata> render() {
    String checksum =
        JarConfigMapRenderer.selectJar(cluster, BundledProgram.RESTARTER).sha256();
    return List.of(
        ServiceAccountRenderer.render(cluster, name()),
        renderRole(),
        renderRoleBinding(),
        PodTemplateRenderer.renderPerCommitDeployment(
            cluster, name(), Labels.RESTARTER_LABEL, checksum, renderPodSpec()));
  }

  private String name() {
    return cluster.name() + "-restarter";
  }

  private HasMetadata renderRole() {
    List<Map<String, Object>> rules = new ArrayList<>();
    if (cluster.hasRestarter()) {
      List<String> sets = cluster.pools().stream().map(Pool::objectName).toList();
      List<String> pods = cluster.nodes().stream().map(ClusterNode::podName).toList();
      rules.add(renderRule("apps", "statefulsets", sets, "get"));
      rules.add(renderRule("", "pods", pods, "get", "delete"));
      rules.add(renderRule("", "pods/eviction", pods, "create"));
    }
    if (cluster.restarterDeletesStuckJobs()) {
      rules.add(renderRule("", "persistentvolumeclaims", brokerPvcs(), "get"));
      // A CronJob generates the names of its Jobs, and may itself be left from an earlier commit.
      rules.add(renderBatchRule("cronjobs", "get"));
      rules.add(renderBatchRule("jobs", "list", "delete"));
    }
    return renderRbacObject("Role", Map.of("rules", rules));
  }

  private List<String> brokerPvcs() {
    List<String> names = new ArrayList<>();
    for (Pool pool : cluster.pools()) {
      if (pool.has(Role.BROKER)) {
        for (String template : pool.storage().pvcTemplateNames()) {
          pool.nodes().forEach(node -> names.add(template + "-" + node.podName()));
        }
      }
    }
    return names;
  }

  private static Map<String, Object> renderBatchRule(String resource, String... verbs) {
    return Map.of(
        "apiGroups", List.of("batch"), "resources", List.of(resource), "verbs", List.of(verbs));
  }

  private static Map<String, Object> renderRule(
      String group, String resource, List<String> names, String... verbs) {
    return Map.of(
        "apiGroups", List.of(group),
        "resources", List.of(resource),
        "resourceNames", names,
        "verbs", List.of(verbs));
  }

  private HasMetadata renderRoleBinding() {
    Map<String, String> role = Map.of("apiGroup", RBAC_GROUP, "kind", "Role", "name", name());
    Map<String, String> account =
        Map.of("kind", "ServiceAccount", "name", name(), "namespace", cluster.namespace());
    return renderRbacObject("RoleBinding", Map.of("roleRef", role, "subjects", List.of(account)));
  }

  private HasMetadata renderRbacObject(String kind, Map<String, Object> fields) {
    return GenericObject.createWithoutSpec(
        RBAC_GROUP + "/v1", kind, Labels.createMetadata(cluster, name()), fields);
  }

  private PodSpec renderPodSpec() {
    PodSpec pod = PodTemplateRenderer.createRestrictedPodSpec(cluster);
    pod.setServiceAccountName(name());
    pod.setAutomountServiceAccountToken(true);
    SchedulingRenderer.applyPodFields(
        PodSpecFields.provisionerSchedulingFields(cluster.spec()), pod);
    pod.setContainers(List.of(renderContainer()));
    List<Volume> volumes = new ArrayList<>(List.of(
        JarConfigMapRenderer.renderVolume(cluster, BundledProgram.RESTARTER),
        Volumes.emptyDirVolume("tmp", "16Mi")));
    volumes.addAll(new RenewalWatch(cluster).volumes());
    pod.setVolumes(volumes);
    return pod;
  }

  private Container renderContainer() {
    Container container = Containers.createWithKafkaImage("restarter", cluster);
    container.setCommand(List.of(
        Containers.ENV_BINARY,
        "LOG_DIR=" + MountPaths.TMP,
        "KAFKA_HEAP_OPTS=-Xms8m -Xmx32m",
        "KAFKA_JVM_PERFORMANCE_OPTS=-XX:+UseSerialGC -XX:TieredStopAtLevel=1",
        // Replace Kafka's default JMX options, so that the pod with the API token opens no port.
        "KAFKA_JMX_OPTS=-XX:+DisableAttachMechanism",
        "CLASSPATH=" + JarConfigMapRenderer.classPath(cluster, BundledProgram.RESTARTER),
        cluster.image().kind().toolPath("kafka-run-class"),
        "io.github.kafkak3s.restarter.Restarter",
        STATUS_FILE));
    // Restart controllers first, so that an upgraded broker never runs against older controllers.
    container.setArgs(cluster.pools().stream()
        .filter(pool -> rollouts.containsKey(pool.objectName()))
        .sorted(Comparator.comparing((Pool pool) -> !pool.has(Role.CONTROLLER))
            .thenComparing(pool -> pool.has(Role.BROKER))
            .thenComparing(Pool::name))
        .map(pool -> pool.objectName() + "=" + rollouts.get(pool.objectName()))
        .toList());
    container.setEnv(renderEnv());
    List<VolumeMount> mounts = new ArrayList<>(List.of(
        Volumes.readOnlyMount("program", MountPaths.PROVISIONER_JAR_DIRECTORY),
        Volumes.createMount("tmp", MountPaths.TMP)));
    mounts.addAll(new RenewalWatch(cluster).mounts());
    container.setVolumeMounts(mounts);
    container.setResources(Containers.createResourceRequirements(
        Map.of("cpu", "20m", "memory", "96Mi"),
        Pool.helperLimits(cluster.pools(), "500m", "160Mi")));
    container.setTerminationMessagePolicy("FallbackToLogsOnError");
    Probe probe = Probes.execProbe(List.of("/bin/sh", "-c", PROBE_SCRIPT));
    container.setReadinessProbe(Probes.applyTimings(probe, 5, 10, 2));
    return container;
  }

  private List<EnvVar> renderEnv() {
    List<EnvVar> variables = new ArrayList<>();
    if (cluster.restarterDeletesStuckJobs()) {
      String selector =
          KafkaCluster.CLUSTER_NAME_LABEL + "=" + cluster.name() + "," + Labels.BACKUP_LABEL;
      variables.add(new EnvVar(RestarterAbility.JOB_SELECTOR, selector, null));
      variables.add(new EnvVar("BROKER_PVCS", String.join(",", brokerPvcs()), null));
    }
    if (cluster.restartsAfterRenewal()) {
      variables.add(
          new EnvVar(RenewalRestarts.VARIABLE, new RenewalWatch(cluster).describeTargets(), null));
    }
    return variables;
  }
}
