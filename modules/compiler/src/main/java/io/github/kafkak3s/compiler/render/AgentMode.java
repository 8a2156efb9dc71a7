package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.cluster.SecurityOptions;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.manifests.nodes.Agent;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.PeerHostsFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds the agent, {@code node.jar}, to the Kafka pods. */
record AgentMode(Cluster cluster) implements Mode {
  @Override
  public List<String> jvmOptions(Pool pool) {
    // A single pod runs the agent too, because the agent also cleans up after a killed backup.
    List<String> options = new ArrayList<>(List.of(AgentProbes.javaAgentOption()));
    options.addAll(cluster.defaults().jvmOptions());
    cluster.agentPartsOf(pool).forEach(part -> options.addAll(optionsOf(part)));
    if (!cluster.spec().value(KafkaSpec.AUTOMATIC_RECOVERY)) {
      options.add(AgentPart.AUTOMATIC_RECOVERY.disablingOption());
    }
    return options;
  }

  private static List<String> optionsOf(AgentPart part) {
    return switch (part) {
      case JVM_RECOVERY,
          DISK_WATCHDOG,
          PRODUCER_ID_LIMIT,
          PEER_CHECKS,
          START_PROGRESS,
          SPACE_GUARD -> List.of(part.enablingOption());
      case PEER_ADDRESSES -> List.of(part.enablingOption(), PeerHostsFile.SHORT_CACHE_OPTION);
      default -> List.of();
    };
  }

  @Override
  public List<String> variables() {
    List<String> variables = new ArrayList<>();
    if (cluster.reloadsCertificates()) {
      variables.add("CLASSPATH=" + MountPaths.configFilePath(BundledProgram.NODE.fileName()));
    }
    usagePort().ifPresent(port -> variables.add(Agent.PORT_VARIABLE + "=" + port));
    return variables;
  }

  @Override
  public Map<String, String> podAnnotations() {
    // A pod keeps its copy of the jars, so only a new pod gets a new agent.
    String digest = JarConfigMapRenderer.selectJar(cluster, BundledProgram.NODE).sha256();
    return Map.of(PodTemplateRenderer.AGENT_DIGEST_ANNOTATION, digest);
  }

  @Override
  public Optional<Integer> usagePort() {
    return cluster.defaults().agentPort().map(lowest -> UsagePort.firstFree(cluster, lowest));
  }

  @Override
  public Map<String, String> scripts(Pool pool) {
    AgentFormatScript format = new AgentFormatScript(cluster, pool);
    return FormatScript.renderFiles(format.template(), format.policyLines(), cluster, pool);
  }

  @Override
  public void addTo(PodTemplateSpec template, Pool pool) {

    Container kafka = template.getSpec().getContainers().get(0);
    kafka.setStartupProbe(AgentProbes.startupProbe(cluster, pool));
    kafka.setLivenessProbe(AgentProbes.livenessProbe(cluster, pool));
    if (cluster.nodes().size() > 1) {
      kafka.setReadinessProbe(AgentProbes.readinessProbe());
    }
    usagePort()
        .ifPresent(port -> kafka.getPorts().add(Containers.createPort(UsagePort.NAME, port)));
    if (cluster.reloadsCertificates()) {
      Map<String, String> overrides = SecurityOptions.certificateReloadProperties(
          Volumes.listenersWithCustomCertificate(cluster, pool));
      overrides.putAll(SecurityOptions.tokenValidatorProperties(cluster, pool));
      overrides.forEach((name, value) -> kafka.getArgs().add("--override=" + name + "=" + value));
    }
    addHostsFile(template.getSpec().getInitContainers().get(0), kafka);
  }

  /**
   * The format script cannot make the copy. After a revert or a patch, the ConfigMap can have a
   * script that does not match the pod, and the Kafka container cannot start without the copy.
   */
  private static void addHostsFile(Container format, Container kafka) {
    List<String> command = format.getCommand();
    command.addAll(
        command.size() - 1,
        List.of("-c", PeerHostsFile.COPY_COMMAND + " && exec /bin/sh \"$@\"", "sh"));
    VolumeMount hosts = Volumes.readOnlyMount(Volumes.TMP, PeerHostsFile.MOUNT_PATH);
    hosts.setSubPath(PeerHostsFile.FILE_NAME);
    kafka.getVolumeMounts().add(hosts);
  }

  @Override
  public String alerts(String provisionerAlerts) {
    String fullDisk = cluster.hasSpaceGuard()
        ? "Kafka rejects writes shortly before no space is left."
        : "Kafka stops when no space is left.";
    return Stream.of(
            "listener-certificate-alert.yaml",
            "usage-alerts.yaml",
            "watchdog-alerts.yaml",
            "peer-alerts.yaml",
            "agent-alerts.yaml",
            "traffic-alerts.yaml",
            "dead-thread-alert.yaml")
        .map(file -> MonitoringRenderer.readTemplate(cluster, file))
        .collect(Collectors.joining("", "", provisionerAlerts))
        .replace("@fullDisk@", fullDisk);
  }
}
