package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.GenericObject;
import io.github.kafkak3s.compiler.render.LiveReadinessRenderer;
import io.github.kafkak3s.compiler.render.MonitoringRenderer;
import io.github.kafkak3s.compiler.render.PodTemplateRenderer;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.manifests.nodes.InSyncScript;
import io.github.kafkak3s.manifests.nodes.LiveReadinessScript.Check;
import io.github.kafkak3s.manifests.nodes.StaleDnsAnswers;
import io.github.kafkak3s.manifests.start.FreeSpaceCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Undoes defaults version 17. In version 16, DNS answers last a week and get one attempt, the check
 * for free space ignores inodes, the readiness probe watches checkpoints only on several volumes,
 * and the disk alerts watch every disk of a Kubernetes node.
 */
record BeforeAgedClusters(Cluster cluster) implements Downgrade {
  private static final String WEEK_OF_STALE_ANSWERS = "-Dsun.net.inetaddr.stale.ttl=604800";
  private static final int READINESS_TIMEOUT_SECONDS = 70;

  @Override
  public void downgradeStatefulSet(StatefulSet set, Pool pool) {
    Container kafka = Downgrade.kafkaContainer(set);
    String spaceCheck = Downgrade.readResource("free-space-check-16.sh");
    kafka.setCommand(new ArrayList<>(kafka.getCommand().stream()
        .map(word -> word.replace(FreeSpaceCheck.FUNCTIONS, spaceCheck))
        .map(word -> word.replace("=" + StaleDnsAnswers.JVM_OPTION, "=" + WEEK_OF_STALE_ANSWERS))
        .map(word -> word.replace(
            "-UseG1GC " + StaleDnsAnswers.JVM_OPTION, "-UseG1GC " + WEEK_OF_STALE_ANSWERS))
        .toList()));
    if (cluster.keepsStaleDnsAnswers()) {
      Downgrade.podSpecOf(set)
          .setDnsConfig(
              PodTemplateRenderer.renderDnsConfig(Map.of("timeout", "1", "attempts", "1")));
    }
    if (cluster.hasLiveReadinessScript()) {
      kafka.getReadinessProbe().setTimeoutSeconds(READINESS_TIMEOUT_SECONDS);
    }
  }

  @Override
  public void downgradeConfigMap(ConfigMap map, Pool pool) {
    if (cluster.hasLiveReadinessScript()) {
      Set<Check> checks = LiveReadinessRenderer.selectChecks(cluster, pool);
      if (pool.storage().volumes() == 1 || !cluster.replicatesTo(pool)) {
        checks.remove(Check.VOLUMES);
      }
      map.getData()
          .put(InSyncScript.FILE_NAME, LiveReadinessRenderer.renderScript(cluster, pool, checks));
    }
  }

  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    if (cluster.has(Feature.NODE_DISK_ALERTS)
        && object instanceof GenericObject rule
        && rule.getKind().equals("PrometheusRule")) {
      String alerts = MonitoringRenderer.fillDiskPlaceholders(
          Downgrade.readResource("node-disk-alerts-16.yaml"), cluster);
      // The disk alerts are the last group.
      List<Object> groups = new ArrayList<>(groupsOf(rule.getSpec()));
      groups.set(
          groups.size() - 1,
          groupsOf(MonitoringRenderer.parseAlerts("groups:\n" + alerts, cluster))
              .get(0));
      rule.setSpec(Map.of("groups", groups));
    }
  }

  private static List<?> groupsOf(Map<String, Object> spec) {
    return (List<?>) spec.get("groups");
  }
}
