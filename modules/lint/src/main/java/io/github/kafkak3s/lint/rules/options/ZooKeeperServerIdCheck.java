package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.ZooKeeperDetector;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.Set;

/** Checks that the server ID of the ZooKeeper that Kafka uses is a number. */
final class ZooKeeperServerIdCheck {
  /**
   * The environment variables that the Confluent, Docker and Bitnami ZooKeeper images write to the
   * {@code myid} file.
   */
  private static final Set<String> SERVER_ID_VARIABLES =
      Set.of("ZOOKEEPER_SERVER_ID", "ZOO_MY_ID", "ZOO_SERVER_ID");

  private ZooKeeperServerIdCheck() {}

  static void check(ManifestModel bundle, Reporter reporter) {
    for (Workload workload :
        ZooKeeperDetector.findWorkloadsUsedBy(bundle, bundle.firstNodePerWorkload())) {
      for (Container container : workload.containers()) {
        // Skip containers with a custom command, because the command may derive a numeric server ID
        // from the variable.
        if (ZooKeeperDetector.runsZooKeeper(container)
            && container.commandLine().isEmpty()) {
          container.env().stream()
              .filter(entry ->
                  SERVER_ID_VARIABLES.contains(entry.name()) && holdsPodName(entry, container))
              .forEach(
                  entry -> reporter
                      .at(
                          workload.object(),
                          entry.location(),
                          "%s of %s is the name of the pod, not a number"
                              .formatted(entry.name(), workload.quotedName()))
                      .consequence("ZooKeeper exits, and Kafka cannot start without it")
                      .help(
                          "derive the number from the pod's ordinal in a start script, and export it in this variable"));
        }
      }
    }
  }

  private static boolean holdsPodName(Container.EnvEntry entry, Container container) {
    String value = entry.node().textAt("value");
    return isPodName(entry)
        || container.env().stream()
            .anyMatch(other -> isPodName(other) && value.contains("$(" + other.name() + ")"));
  }

  private static boolean isPodName(Container.EnvEntry entry) {
    String field = entry.node().textAt("valueFrom", "fieldRef", "fieldPath");
    return field.equals("metadata.name") || field.contains("statefulset.kubernetes.io/pod-name");
  }
}
