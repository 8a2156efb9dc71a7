package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The additions to a plain Kafka pod, which depend on whether the cluster runs the agent. */
interface Mode {
  static Mode of(Cluster cluster) {
    return cluster.hasAgent() ? new AgentMode(cluster) : new UnmodifiedMode(cluster);
  }

  /** Returns the JVM options that precede those of kafka.yaml. */
  List<String> jvmOptions(Pool pool);

  /** Returns the environment variables of the Kafka process, as {@code NAME=value}. */
  List<String> variables();

  /** Returns the annotations of the pod template, whose change restarts the pods. */
  Map<String, String> podAnnotations();

  /** Returns the port on which the Kafka pods serve their own metrics, and query each other. */
  Optional<Integer> usagePort();

  /** Returns the scripts and their input files, by their key in the pool's ConfigMap. */
  Map<String, String> scripts(Pool pool);

  /** Adds probes, mounts, ports and other settings to a pod template that has only TCP probes. */
  void addTo(PodTemplateSpec template, Pool pool);

  /**
   * Returns the templates that continue {@code alerts.yaml}.
   *
   * @param provisionerAlerts the template with the provisioner's group, which the result includes
   */
  String alerts(String provisionerAlerts);
}
