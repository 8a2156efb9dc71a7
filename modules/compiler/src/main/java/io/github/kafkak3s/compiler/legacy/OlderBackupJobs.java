package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.render.GenericObject;
import io.github.kafkak3s.compiler.render.Labels;
import io.github.kafkak3s.compiler.render.Volumes;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.Map;

/** Removes the settings and Job fields that an older {@code backup.jar} was released without. */
record OlderBackupJobs(Cluster cluster, OutputVersions versions) implements Downgrade {
  private static final String FLUX_FORCE = "kustomize.toolkit.fluxcd.io/force";

  @Override
  public boolean includes(HasMetadata object) {
    return versions.has(Feature.BACKUP_VERIFICATION)
        || !(is(object, "CronJob", "verify") || is(object, "Job", "check"));
  }

  @Override
  public boolean hashesNameOf(HasMetadata object) {
    return includes(object)
        && (versions.has(Feature.REPLACEABLE_BACKUP_JOBS) || !is(object, "CronJob", "recover"));
  }

  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    if (is(object, "CronJob", "prune") || is(object, "CronJob", "verify")) {
      PodSpec pod = ((PodTemplateSpec) jobSpecOf(object).get("template")).getSpec();
      pod.getVolumes().removeIf(volume -> volume.getName().equals(Volumes.TLS));
      pod.getContainers()
          .get(0)
          .getVolumeMounts()
          .removeIf(mount -> mount.getName().equals(Volumes.TLS));
    }
    if (versions.predates(Feature.CLOCK_SAFE_BACKUPS) && is(object, "PrometheusRule", "backup")) {
      Downgrade.editSpec(object, json -> json.replace(" < time() + 900", ""));
    }
    if (versions.predates(Feature.REPLACEABLE_BACKUP_JOBS)) {
      removeDeadlinesAndLabels(object);
    }
    if (versions.predates(Feature.LAST_BACKUP_KEPT)
        && object instanceof ConfigMap map
        && map.getData().containsKey(ReleasedBackup.SETTINGS_KEY)) {
      String first = is(map, "ConfigMap", "backup")
          ? "firstBroker=" + cluster.brokers().get(0).podName() + "\n"
          : "";
      map.getData()
          .compute(
              ReleasedBackup.SETTINGS_KEY,
              (key, text) -> text.replaceAll(
                      "(?m)^(sibling/|ownCluster=|share=|defaultReplicas=).*\n", "")
                  .replaceFirst("(?m)^brokers=.*\n", "$0" + first));
    }
  }

  private void removeDeadlinesAndLabels(HasMetadata object) {
    if (is(object, "CronJob", "recover") || is(object, "Job", "restore")) {
      jobSpecOf(object).remove("activeDeadlineSeconds");
    }
    if (object.getKind().equals("CronJob")) {
      ((Map<?, ?>) ((GenericObject) object).getSpec().get("jobTemplate")).remove("metadata");
    } else if (is(object, "Job", "restore") || is(object, "Job", "check")) {
      ObjectMeta metadata = object.getMetadata();
      metadata.setLabels(Labels.createMetadata(cluster, metadata.getName()).getLabels());
      metadata
          .getAnnotations()
          .compute(FLUX_FORCE, (key, value) -> cluster.annotations().get(key));
    }
  }

  private static Map<?, ?> jobSpecOf(HasMetadata object) {
    Map<String, Object> spec = ((GenericObject) object).getSpec();
    return object.getKind().equals("Job")
        ? spec
        : (Map<?, ?>) YamlTrees.valueAt(spec, "jobTemplate", "spec");
  }

  private boolean is(HasMetadata object, String kind, String suffix) {
    return object.getKind().equals(kind)
        && object.getMetadata().getName().equals(cluster.name() + "-" + suffix);
  }
}
