package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.NOT_RETROACTIVE;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.FeatureUpgrade;
import io.github.kafkak3s.core.kafka.MetadataVersions;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.List;
import java.util.Map;

/** Checks changes to the metadata version, which is either explicit or the release's default. */
record MetadataVersionChanges(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  void checkChanges() {
    if (before.release().isEmpty() || after.release().isEmpty()) {
      return;
    }
    String oldRelease = before.release().get().minorVersion();
    String release = after.release().get().minorVersion();
    String was = before.storageFormatReleaseVersion().orElse(oldRelease);
    String now = after.storageFormatReleaseVersion().orElse(release);
    int order = MetadataVersions.compare(now, was);
    if (order < 0 && oldRelease.equals(release)) {
      reportLowered(was, now);
      return;
    }
    if (isProvisioned(after) && (order > 0 || !isProvisioned(before))) {
      announceUpgrade(now);
    } else if (order > 0 && after.desiredState().isEmpty()) {
      adviseCommand(was, now, release);
    } else if (order > 0) {
      adviseField(was, release);
    }
    boolean isHeldBack = MetadataVersions.compare(now, release) < 0;
    if (isHeldBack && MetadataVersions.compare(release, oldRelease) > 0) {
      adviseField(now, release);
    }
  }

  private static boolean isProvisioned(IndexedBundle bundle) {
    return bundle.desiredState().has(Kind.FEATURE, FeatureUpgrade.METADATA_VERSION);
  }

  private void announceUpgrade(String version) {
    breaking.addStep(
        NOT_RETROACTIVE,
        ("deploy this change only if you will not return to a Kafka release before %1$s. The provisioner"
                + " raises an older metadata version to %1$s and enables its features. This cannot be undone")
            .formatted(version));
  }

  private void adviseField(String current, String release) {
    breaking.addStep(
        NOT_RETROACTIVE,
        ("once every pod runs Kafka %1$s, finish the upgrade with another commit that sets"
                + " spec.metadataVersion to \"%1$s\". This cannot be undone. %2$s")
            .formatted(release, describeUnfinishedUpgrade(current, release)));
  }

  private void adviseCommand(String current, String target, String release) {
    // The command names every feature, because an earlier upgrade may have left some off.
    String arguments = new FeatureUpgrade(Map.of(), target).toolArguments();
    breaking.addStep(
        NOT_RETROACTIVE,
        ("once every pod runs Kafka %s, finish the upgrade with this command, because the cluster has no"
                + " provisioner to apply spec.metadataVersion. This cannot be undone. %s")
            .formatted(release, describeUnfinishedUpgrade(current, target)),
        IndexedBundle.toolCommandsFor(before, after)
            .buildCommandLine("kafka-features", "", arguments));
  }

  private static String describeUnfinishedUpgrade(String current, String target) {
    List<String> features =
        new FeatureUpgrade(MetadataVersions.featureLevelsOf(current), target).describeFeatures();
    return features.isEmpty()
        ? "Until then, the cluster keeps its metadata version"
        : "Until then, these features stay off: " + Texts.joinWithAnd(features);
  }

  /** Only a provisioner makes sure that the cluster has the committed metadata version. */
  private void reportLowered(String was, String now) {
    String message = isProvisioned(before)
        ? "this change lowers metadataVersion from %2$s to %1$s, but the running cluster stays at %2$s"
        : "metadataVersion %1$s is older than %2$s, the version of the committed manifests. A cluster"
            + " that already has %2$s keeps it. A cluster that was upgraded from an older release does not reach %2$s";
    String help = isProvisioned(before)
        ? "set spec.metadataVersion back to its previous value, because Kafka cannot lower the "
            + "metadata version of a cluster"
        : "to finish an upgrade, set spec.metadataVersion to \"%s\", which cannot be undone. Otherwise, undo this change"
            .formatted(was);
    before.clusterIds().stream()
        .findFirst()
        .ifPresent(script -> breaking.reportChange(
            NOT_RETROACTIVE, script.location(), message.formatted(now, was), help));
  }
}
