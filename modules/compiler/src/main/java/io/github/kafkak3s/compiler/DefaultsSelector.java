package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.AdmissionPolicyVersion;
import io.github.kafkak3s.compiler.cluster.BundledProgram;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.DefaultRetention;
import io.github.kafkak3s.compiler.cluster.Defaults;
import io.github.kafkak3s.compiler.cluster.ProgramVersion;
import io.github.kafkak3s.compiler.cluster.UpgradeScope;
import io.github.kafkak3s.compiler.legacy.DowngradeChain;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.transition.CommittedBundles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the {@link Defaults} (the versions of the generated output) for each cluster. This class
 * is thread-safe.
 *
 * <p>A new cluster gets the newest defaults. A cluster with a committed bundle keeps its defaults,
 * so that a plugin upgrade alone does not change any file. The Kafka pods, the provisioner with the
 * backup, the restarter and the admission policy are each upgraded only when a change to kafka.yaml
 * affects them anyway, or when an {@link UpgradeScope} includes them. To detect such a change, the
 * cluster is first rendered with its existing defaults, and then rendered again with the newer
 * defaults if needed.
 */
final class DefaultsSelector {
  private final Optional<CommittedBundles> bundles;
  private final UpgradeScope scope;
  private final Set<String> directories = new HashSet<>();
  private final OptionCatalogues catalogues = new OptionCatalogues();

  /**
   * Creates an instance that looks up each cluster's defaults in the committed bundles.
   *
   * @param clusters all clusters that kafka.yaml declares
   */
  DefaultsSelector(Optional<CommittedBundles> bundles, List<KafkaFile> clusters) {
    this.bundles = bundles;
    this.scope = bundles.map(CommittedBundles::upgradeScope).orElse(UpgradeScope.NONE);
    for (KafkaFile cluster : clusters) {
      directories.add(cluster.directory());
    }
  }

  /**
   * Renders a cluster with the defaults of its committed bundle, upgraded where possible, or with
   * the defaults for a new bundle.
   */
  RenderedCluster render(KafkaFile file) {
    if (bundles.isEmpty()) {
      return RenderedCluster.render(file, defaultsForNewBundle(file), "", catalogues);
    }
    CommittedStatefulSets committed = CommittedStatefulSets.of(file, bundles.get(), directories);
    Optional<Defaults> kept = committed.defaults();
    RenderedCluster rendering = RenderedCluster.render(
        file, kept.orElse(defaultsForNewBundle(file)), committed.acceptedRuleIds(), catalogues);
    if (rendering.cluster().isEmpty()) {
      return rendering;
    }
    if (kept.isEmpty()) {
      rendering
          .notes()
          .addAll(DefaultRetention.derivedRetentionNotes(rendering.cluster().get()));
      return rendering;
    }
    return upgradeDefaultsIfAffected(rendering, committed);
  }

  /**
   * Returns the defaults for a cluster that has no committed bundle. A cluster with
   * {@code bootstrap: false} already has records, so it must not get any default that could delete
   * them.
   */
  private static Defaults defaultsForNewBundle(KafkaFile file) {
    return file.spec().value(KafkaSpec.BOOTSTRAP) ? Defaults.NEWEST : Defaults.ofExistingCluster();
  }

  private RenderedCluster upgradeDefaultsIfAffected(
      RenderedCluster kept, CommittedStatefulSets committed) {
    Defaults.Level level = defaults(kept).level();
    RenderedCluster now = kept;
    // Upgrade one defaults version at a time, because a user's patch may only apply to the output
    // of an older version.
    while (defaults(now).level() != DowngradeChain.newestLevelReachableFrom(level)
        && (scope == UpgradeScope.PROGRAMS_AND_PODS || committed.allPodsRestartWith(now.texts()))) {
      Optional<RenderedCluster> next = tryRenderWith(
          defaults(now).withNextLevel(),
          "the newer pod defaults of this plugin version",
          now,
          committed);
      if (next.isEmpty()) {
        return now;
      }
      now = next.get();
    }
    now = upgradePrograms(now, level, committed);
    if (defaults(now).level() != level && committed.allPodsRestartWith(now.texts())) {
      String reason = scope == UpgradeScope.PROGRAMS_AND_PODS
          ? "the Kafka pods get the plugin's newer defaults. "
          : "this change restarts every pod anyway, so the plugin's newer defaults are applied as well. ";
      now.notes().add(reason + level.describeChangesUpTo(defaults(now).level()));
    }
    return now;
  }

  /** Upgrades the parts that restart no Kafka pod. */
  private RenderedCluster upgradePrograms(
      RenderedCluster kept, Defaults.Level committedLevel, CommittedStatefulSets committed) {
    if (scope != UpgradeScope.NONE) {
      Defaults current = defaults(kept)
          .withCurrentProvisioner()
          .withCurrentRestarter()
          .withAdmissionPolicy(AdmissionPolicyVersion.CURRENT);
      return tryRenderWith(current, "the current programs and admission policy", kept, committed)
          .orElse(kept);
    }
    RenderedCluster now = kept;
    if (changesReleasedProvisionerOrBackup(now, committed)) {
      now = tryRenderWith(
              defaults(now).withCurrentProvisioner(),
              "the newer version of the provisioner, which manages topics and users",
              now,
              committed)
          .orElse(now);
    }
    if (now.cluster().orElseThrow().hasAdmissionPolicy()
        && upgradesAdmissionPolicy(now, committedLevel, committed)) {
      now = tryRenderWith(
              defaults(now).withAdmissionPolicy(AdmissionPolicyVersion.CURRENT),
              "the newer version of the admission policy",
              now,
              committed)
          .orElse(now);
    }
    if (defaults(now).keepsReleasedJar(BundledProgram.RESTARTER)
        && (committed.areChangedBy(now.texts()) || changesBackup(now, committed))) {
      now = tryRenderWith(
              defaults(now).withCurrentRestarter(),
              "the newer version of the restarter",
              now,
              committed)
          .orElse(now);
    }
    return now;
  }

  /** Returns whether a rendering changes provisioner or backup objects of an earlier release. */
  private static boolean changesReleasedProvisionerOrBackup(
      RenderedCluster rendering, CommittedStatefulSets committed) {
    Cluster cluster = rendering.cluster().orElseThrow();
    Defaults defaults = cluster.defaults();
    boolean isReleased = defaults.provisioner() != ProgramVersion.CURRENT
        || defaults.keepsReleasedJar(BundledProgram.BACKUP);
    return isReleased
        && (cluster.needsProvisioner() && !committed.hasSameProvisioner(rendering.texts())
            || changesBackup(rendering, committed));
  }

  private static boolean changesBackup(RenderedCluster rendering, CommittedStatefulSets committed) {
    Cluster cluster = rendering.cluster().orElseThrow();
    return cluster.backup().isPresent()
        && !committed.hasSameBackup(cluster.name(), rendering.texts());
  }

  /**
   * Returns whether a change brings the current admission policy. A drain always does, because the
   * older versions cannot tell whether it was deployed.
   */
  private static boolean upgradesAdmissionPolicy(
      RenderedCluster rendering, Defaults.Level committedLevel, CommittedStatefulSets committed) {
    boolean changesDrain = !rendering.file().spec().value(KafkaSpec.DRAIN).isEmpty()
        && !committed.hasSameProvisioner(rendering.texts());
    return switch (defaults(rendering).admissionPolicy()) {
      case FIRST -> changesDrain || committed.areChangedBy(rendering.texts());
      case SECOND -> changesDrain || defaults(rendering).level() != committedLevel;
      case CURRENT -> false;
    };
  }

  /**
   * Renders a cluster again with other defaults. If that fails, returns empty and adds the reason
   * to the notes of the existing rendering.
   *
   * @param description the name of the new defaults, for the note
   */
  private Optional<RenderedCluster> tryRenderWith(
      Defaults defaults,
      String description,
      RenderedCluster currentRendering,
      CommittedStatefulSets committed) {
    RenderedCluster next = RenderedCluster.render(
        currentRendering.file(), defaults, committed.acceptedRuleIds(), catalogues);
    for (Finding error : next.findings().sorted()) {
      if (error.severity() == Severity.ERROR) {
        currentRendering
            .notes()
            .add(
                ("cannot apply %s. The manifests keep the older version, because line %s of kafka.yaml"
                        + " would otherwise have this error: %s")
                    .formatted(description, error.location().line(), error.message()));
        return Optional.empty();
      }
    }
    return Optional.of(next);
  }

  private static Defaults defaults(RenderedCluster rendering) {
    return rendering.cluster().orElseThrow().defaults();
  }
}
