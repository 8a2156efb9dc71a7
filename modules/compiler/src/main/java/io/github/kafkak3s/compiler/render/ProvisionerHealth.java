package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Probe;
import io.github.kafkak3s.compiler.cluster.Ability;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.cluster.Security;
import io.github.kafkak3s.compiler.spec.MetricsSpec;
import java.util.List;
import java.util.Map;

/**
 * Renders the probes of the provisioner's pod, on which its alerts are based. The provisioner
 * rewrites its files after each pass, so an old file means that it hangs.
 */
final class ProvisionerHealth {
  static final String REPORT_DIRECTORY = MountPaths.TMP + "/provision";

  private static final int MAX_AGE_SECONDS = 300;

  private ProvisionerHealth() {}

  /** Makes a hung provisioner unready after five minutes, and restarts it ten minutes later. */
  static void addProbes(Container provisioner) {

    provisioner.setReadinessProbe(Probes.applyTimings(recentFileProbe("ready"), 5, 10, 2));
    provisioner.setLivenessProbe(Probes.applyTimings(recentFileProbe("report.json"), 60, 10, 10));
  }

  /** Returns whether the cluster has the alert about access that is not revoked. */
  static boolean hasAccessAlert(Cluster cluster) {
    return cluster.defaults().can(Ability.REPORT_ACCESS)
        && cluster.security().filter(Security::usesAuthorizer).isPresent()
        && cluster
            .metrics()
            .filter(each -> each.spec().value(MetricsSpec.ALERTS))
            .isPresent();
  }

  /**
   * Adds an idle container that is ready while all revocations are applied, if an alert needs it.
   * The provisioner's own readiness cannot show this, because any held change makes it unready.
   *
   * @param deployment the patched Deployment, so that container indexes in patches stay valid
   */
  static Map<String, Object> withAccessContainer(Cluster cluster, Map<String, Object> deployment) {
    List<Map<String, Object>> containers =
        FormerProvisionerLayout.containers(deployment, "containers");
    if (!hasAccessAlert(cluster) || containers.isEmpty()) {
      return deployment;
    }
    Map<String, Object> access = ObjectTree.of(renderAccessContainer(cluster));
    for (String field : List.of("image", "imagePullPolicy", "securityContext")) {
      access.compute(field, (name, generated) -> containers.get(0).get(name));
    }
    containers.add(access);
    return FormerProvisionerLayout.withContainers(
        deployment, FormerProvisionerLayout.containers(deployment, "initContainers"), containers);
  }

  private static Container renderAccessContainer(Cluster cluster) {
    Container container = Containers.createWithKafkaImage("access", cluster);
    container.setCommand(List.of("tail", "-f", "/dev/null"));
    container.setResources(Containers.createResourceRequirements(
        Map.of("cpu", "1m", "memory", "16Mi"), Pool.helperLimits(cluster.pools(), "100m", "32Mi")));
    container.setVolumeMounts(List.of(Volumes.readOnlyMount("tmp", MountPaths.TMP)));
    container.setReadinessProbe(Probes.applyTimings(recentFileProbe("access-enforced"), 5, 10, 2));
    return container;
  }

  /** The probe uses {@code date}, because minimal images have no {@code find}. */
  private static Probe recentFileProbe(String name) {
    String script = "test -f %1$s && [ $((`date +%%s` - `date -r %1$s +%%s`)) -lt %2$s ]"
        .formatted(REPORT_DIRECTORY + "/" + name, MAX_AGE_SECONDS);
    return Probes.execProbe(List.of("/bin/sh", "-c", script));
  }
}
