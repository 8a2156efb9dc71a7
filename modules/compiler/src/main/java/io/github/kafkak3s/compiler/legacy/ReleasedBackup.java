package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.github.kafkak3s.compiler.cluster.Backup;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.render.GenericObject;
import io.github.kafkak3s.compiler.render.MonitoringRenderer;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Restores the backup objects of defaults version 8, which have staggered schedules, a fixed heap
 * and no verification. A bundle keeps them with its committed {@code backup.jar} until they change
 * for another reason.
 */
record ReleasedBackup(Cluster cluster) implements Downgrade {
  static final String SETTINGS_KEY = "backup.properties";

  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    String name = object.getMetadata().getName();
    boolean isBackup = name.equals(cluster.name() + "-backup");
    boolean isRestore = name.equals(cluster.name() + "-restore");
    if (object instanceof ConfigMap map && map.getData().containsKey(SETTINGS_KEY)) {
      String newKeys = isRestore ? "drain/[0-9]+|throttle" : "brokers";
      map.getData()
          .compute(
              SETTINGS_KEY, (key, text) -> text.replaceAll("(?m)^(?:" + newKeys + ")=.*\n", ""));
    } else if (object instanceof GenericObject generic) {
      Map<String, Object> spec = generic.getSpec();
      if (generic.getKind().equals("CronJob")) {
        spec.put("timeZone", "Etc/UTC");
        staggerSchedule(name, spec);
        fixHeap(YamlTrees.valueAt(spec, "jobTemplate", "spec", "template"));
      } else if (isRestore && generic.getKind().equals("Job")) {
        fixHeap(spec.get("template"));
      } else if (isBackup && generic.getKind().equals("PrometheusRule")) {
        restoreAlerts(spec);
      }
    }
  }

  private void staggerSchedule(String name, Map<String, Object> cronJob) {
    List<ClusterNode> brokers = cluster.brokers();
    long minutes =
        cluster.backup().orElseThrow().spec().interval().orElseThrow().toMinutes();
    for (int i = 0; i < brokers.size(); i++) {
      if (name.equals(Backup.cronJobName(brokers.get(i).podName()))) {
        long offset = minutes * i / brokers.size();
        cronJob.put(
            "schedule",
            minutes < 60
                ? "%s-59/%s * * * *".formatted(offset, minutes)
                : "%s %s-23/%s * * *".formatted(offset % 60, offset / 60, minutes / 60));
      }
    }
  }

  private static void fixHeap(Object template) {
    Container container = ((PodTemplateSpec) template).getSpec().getContainers().get(0);
    container.setCommand(container.getCommand().stream()
        .map(argument -> argument.replaceFirst("-Xmx[0-9]+m$", "-Xmx256m"))
        .toList());
  }

  /** Keeps the first two alerts, and replaces the others with the earlier alert for pruning. */
  private void restoreAlerts(Map<String, Object> spec) {
    Map<?, ?> group = (Map<?, ?>) ((List<?>) spec.get("groups")).get(0);
    List<Object> rules = new ArrayList<>(((List<?>) group.get("rules")).subList(0, 2));
    rules.add(GenericObject.parseSpec(
        MonitoringRenderer.fillPlaceholders(Downgrade.readResource("prune-alert-8.yaml"), cluster)
            .replace("@namespace@", cluster.namespace())
            .replace("@prune@", cluster.name() + "-prune")));
    spec.put("groups", List.of(Map.of("name", group.get("name"), "rules", rules)));
  }
}
