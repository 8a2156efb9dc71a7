package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.StorageClass;
import java.util.Set;

/**
 * Reports Kafka volumes with a single Longhorn replica. By default, Longhorn blocks the drain of a
 * node that holds the last replica of a volume. See "Node Drain Policy" in Longhorn's settings.
 */
final class LonghornDrainCheck {
  private static final Set<String> ALLOWING_POLICIES =
      Set.of("allow-if-replica-is-stopped", "always-allow");

  /** The prefix of the policies that move the replica, which a strict-local volume forbids. */
  private static final String EVICTING_POLICY = "block-for-eviction";

  private LonghornDrainCheck() {}

  static void check(ManifestModel bundle, Reporter reporter) {
    bundle.firstNodePerWorkload().stream()
        .flatMap(node -> node.logDirectories().stream())
        .filter(LogDirectory::isOnPvc)
        .map(directory -> bundle.storageClass(directory.storageClass()))
        .distinct()
        .filter(each -> each.isLonghornWithOneReplica() && !hasWorkingPolicy(bundle, each))
        .map(each -> each.object().orElseThrow())
        .forEach(
            object -> reporter
                .at(
                    object,
                    object.keyLocationOf("parameters"),
                    ("%s gives Kafka's volumes only one Longhorn replica. By default, Longhorn blocks the drain of a node that holds the last replica of a volume")
                        .formatted(object.quotedName()))
                .consequence("kubectl drain never completes, and node upgrades stop")
                .help(
                    "set Longhorn's node-drain-policy to allow-if-replica-is-stopped. Do not remove a drained node, because it still holds the only copy of its volumes"));
  }

  /** Returns whether a Setting or the values of a Helm chart in the bundle permit the drain. */
  private static boolean hasWorkingPolicy(ManifestModel bundle, StorageClass storageClass) {
    return bundle.set().texts().values().stream()
        .flatMap(String::lines)
        .filter(line -> !line.stripLeading().startsWith("#"))
        .anyMatch(text -> ALLOWING_POLICIES.stream().anyMatch(text::contains)
            || text.contains(EVICTING_POLICY) && !storageClass.pinsPodToNode());
  }
}
