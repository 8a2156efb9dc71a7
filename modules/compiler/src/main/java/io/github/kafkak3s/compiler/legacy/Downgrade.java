package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.render.ExporterRenderer;
import io.github.kafkak3s.compiler.render.GenericObject;
import io.github.kafkak3s.core.diagnostics.Resources;
import io.github.kafkak3s.core.yaml.JsonWriter;
import java.util.function.UnaryOperator;

/** Undoes one change of the generated output, by modifying rendered objects in place. */
interface Downgrade {
  default boolean includes(HasMetadata object) {
    return true;
  }

  default boolean hashesNameOf(HasMetadata object) {
    return true;
  }

  default void downgradeStatefulSet(StatefulSet set, Pool pool) {}

  default void downgradeConfigMap(ConfigMap map, Pool pool) {}

  default void downgradeNonPoolObject(HasMetadata object) {}

  static PodSpec podSpecOf(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec();
  }

  static Container kafkaContainer(StatefulSet set) {
    return podSpecOf(set).getContainers().get(0);
  }

  static Container formatContainer(StatefulSet set) {
    return podSpecOf(set).getInitContainers().get(0);
  }

  static void removeCpuLimit(Container container) {
    container.getResources().getLimits().remove("cpu");
  }

  /** Rewrites the collector config if the object is the Deployment of the metrics exporter. */
  static void editExporterConfig(Cluster cluster, HasMetadata object, UnaryOperator<String> edit) {
    if (object instanceof Deployment deployment
        && deployment.getMetadata().getName().equals(ExporterRenderer.deploymentName(cluster))) {
      EnvVar config = deployment
          .getSpec()
          .getTemplate()
          .getSpec()
          .getContainers()
          .get(0)
          .getEnv()
          .get(0);
      config.setValue(edit.apply(config.getValue()));
    }
  }

  /** Replaces the spec of an untyped object with the given YAML. */
  static void setSpec(HasMetadata object, String yaml) {
    ((GenericObject) object).setSpec(GenericObject.parseSpec(yaml));
  }

  /** Rewrites the spec of an untyped object as JSON, with sorted keys. */
  static void editSpec(HasMetadata object, UnaryOperator<String> edit) {
    setSpec(object, edit.apply(JsonWriter.write(((GenericObject) object).getSpec())));
  }

  static String readResource(String name) {
    return Resources.readText(Downgrade.class, name);
  }
}
