package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.PodDNSConfig;
import io.fabric8.kubernetes.api.model.PodDNSConfigOption;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.github.kafkak3s.compiler.cluster.AgentUse;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.manifests.nodes.InSyncScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Protects unmodified Kafka with scripts and settings. */
record UnmodifiedMode(Cluster cluster) implements Mode {
  @Override
  public List<String> jvmOptions(Pool pool) {
    List<String> options = new ArrayList<>();
    if (hasPeers()) {
      options.addAll(cluster.defaults().dnsJvmOptions());
    }
    options.addAll(cluster.defaults().jvmOptions());
    return options;
  }

  @Override
  public List<String> variables() {
    return List.of();
  }

  @Override
  public Map<String, String> podAnnotations() {
    return Map.of();
  }

  @Override
  public Optional<Integer> usagePort() {
    return Optional.empty();
  }

  @Override
  public Map<String, String> scripts(Pool pool) {
    String template = new UnmodifiedFormatScript(cluster, pool).template();
    String policyLines = cluster.previous().agentUse().isKnown() ? AgentUse.POLICY_LINE + "\n" : "";
    Map<String, String> scripts = FormatScript.renderFiles(template, policyLines, cluster, pool);
    if (hasPeers()) {
      scripts.put(InSyncScript.FILE_NAME, LiveReadinessRenderer.renderScript(cluster, pool));
    }
    return scripts;
  }

  @Override
  public void addTo(PodTemplateSpec template, Pool pool) {
    if (hasPeers()) {
      PodSpec pod = template.getSpec();
      pod.getContainers()
          .get(0)
          .setReadinessProbe(LiveReadinessRenderer.renderProbe(cluster, pool));
      pod.setDnsConfig(renderDnsConfig());
    }
  }

  /** Returns null if the pods keep the resolver's defaults. */
  private PodDNSConfig renderDnsConfig() {
    PodDNSConfig config = new PodDNSConfig();
    new TreeMap<>(cluster.defaults().resolverOptions(cluster.image()))
        .forEach((name, value) -> config.getOptions().add(new PodDNSConfigOption(name, value)));
    return config.getOptions().isEmpty() ? null : config;
  }

  private boolean hasPeers() {
    return cluster.nodes().size() > 1;
  }

  @Override
  public String alerts(String provisionerAlerts) {
    String certificate = cluster.restartsAfterRenewal()
        ? "listener-certificate-alert.yaml"
        : "certificate-restart-alert.yaml";
    return MonitoringRenderer.readTemplate(cluster, certificate) + provisionerAlerts + diskAlerts();
  }

  /** The pods report no metrics, so these alerts use those of the kubelet and node-exporter. */
  private String diskAlerts() {
    String pods =
        cluster.nodes().stream().map(ClusterNode::podName).collect(Collectors.joining("|"));
    String templates = cluster.pools().stream()
        .flatMap(pool -> pool.storage().pvcTemplateNames().stream())
        .distinct()
        .collect(Collectors.joining("|"));
    return MonitoringRenderer.readTemplate(cluster, "node-disk-alerts.yaml")
        .replace("@namespace@", cluster.namespace())
        .replace("@pods@", pods)
        .replace("@pvcs@", "(?:%s)-(%s)".formatted(templates, pods))
        .replace("@nodes@", Integer.toString(cluster.nodes().size()));
  }
}
