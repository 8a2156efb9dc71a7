package io.github.kafkak3s.compiler.legacy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.render.Probes;
import io.github.kafkak3s.compiler.render.ProvisionRenderer;
import java.util.List;

/** Restores the probe of the first provisioner that kept running, which cannot detect a hang. */
record BeforeProvisionerLiveness(Cluster cluster) implements Downgrade {
  @Override
  public void downgradeNonPoolObject(HasMetadata object) {
    if (object instanceof Deployment deployment
        && object.getMetadata().getName().equals(ProvisionRenderer.deploymentName(cluster))) {
      Container provisioner =
          deployment.getSpec().getTemplate().getSpec().getContainers().get(0);
      Probe ready = Probes.execProbe(List.of("/bin/sh", "-c", "test -f /tmp/provision/ready"));
      provisioner.setReadinessProbe(Probes.applyTimings(ready, 5, 10, 2));
      provisioner.setLivenessProbe(null);
    }
  }
}
