package io.github.kafkak3s.manifests.objects;

import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds the TLS Secrets that generated pods mount. */
public final class CertificateSecrets {
  private CertificateSecrets() {}

  /**
   * Returns the names of the Secrets with node certificates, which the {@code secrets} goal
   * creates.
   */
  public static Set<String> nodeSecretNames(Collection<Workload> workloads) {
    return secretNamesOfVolumes(workloads, volume -> volume.equals("tls"));
  }

  /**
   * Returns the names of the Secrets with listener-specific certificates, which are issued
   * externally.
   */
  public static Set<String> listenerSecretNames(Collection<Workload> workloads) {
    Set<String> names = secretNamesOfVolumes(workloads, volume -> volume.startsWith("tls-"));
    names.removeAll(nodeSecretNames(workloads));
    return names;
  }

  private static Set<String> secretNamesOfVolumes(
      Collection<Workload> workloads, Predicate<String> volumes) {
    Set<String> names = new TreeSet<>();
    for (Workload workload : workloads) {
      workload.volumes().stream()
          .filter(volume -> volumes.test(volume.textAt("name")))
          .forEach(volume -> names.add(volume.textAt("secret", "secretName")));
    }
    return names;
  }
}
