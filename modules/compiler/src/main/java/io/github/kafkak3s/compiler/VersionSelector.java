package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.DefaultRetention;
import io.github.kafkak3s.compiler.previous.BundleFiles;
import io.github.kafkak3s.compiler.previous.ManifestPool;
import io.github.kafkak3s.compiler.previous.PreviousBundle;
import io.github.kafkak3s.compiler.render.ObjectOrigin;
import io.github.kafkak3s.compiler.render.RenderedObject;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.Part;
import io.github.kafkak3s.compiler.version.Upgrades;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the {@link OutputVersions} of one cluster.
 *
 * <p>A new cluster gets the newest versions. A committed bundle keeps its versions, so that a
 * plugin upgrade alone changes no file. A part is upgraded only if a change to kafka.yaml affects
 * it anyway, or if the {@link UpgradeScope} includes it. To detect such a change, the cluster is
 * first rendered with its previous versions, and then once more for each upgrade.
 */
final class VersionSelector {
  private final KafkaFile file;
  private final PreviousBundle previous;
  private final CompileOptions options;
  private final OptionCatalogues catalogues;
  private final ManifestPool pool;
  private OutputVersions versions;
  private RenderedCluster rendering;

  VersionSelector(
      KafkaFile file,
      PreviousBundle previous,
      CompileOptions options,
      OptionCatalogues catalogues,
      ManifestPool pool) {
    this.file = file;
    this.previous = previous;
    this.options = options;
    this.catalogues = catalogues;
    this.pool = pool;
  }

  RenderedCluster render() {
    versions = previous.versions().orElseGet(this::versionsOfNewBundle);
    boolean preparesCommit = options.upgrade() != UpgradeScope.NONE;
    if (preparesCommit) {
      versions = Upgrades.withEarlyFormatGuard(versions);
    }
    rendering = RenderedCluster.render(file, previous, options, versions, catalogues, pool);
    if (rendering.cluster().isEmpty()) {
      return rendering;
    }
    if (previous.versions().isPresent()) {
      upgrade(versions.level());
      rejectIgnoredRecoveryField();
    } else if (preparesCommit) {
      rendering.notes().addAll(DefaultRetention.derivedRetentionNotes(cluster()));
    }
    return rendering;
  }

  /**
   * A cluster with {@code bootstrap: false} has records, so it gets no default that could delete
   * them.
   */
  private OutputVersions versionsOfNewBundle() {
    return file.spec().value(KafkaSpec.BOOTSTRAP)
        ? Upgrades.NEWEST
        : Upgrades.newestFormedWith(Level.INITIAL);
  }

  private void rejectIgnoredRecoveryField() {
    Located<Boolean> field = file.spec().get(KafkaSpec.AUTOMATIC_RECOVERY);
    if (!field.value() && !versions.has(Feature.OPTIONAL_RECOVERY)) {
      rendering
          .findings()
          .add(
              InputRules.UNSUPPORTED_VERSION,
              field.location(),
              "automaticRecovery: false needs newer pod defaults, which this change cannot apply",
              "remove the field, and first upgrade the Kafka pods as mvn kafka-k3s:upgrade describes");
    }
  }

  private void upgrade(Level previousLevel) {
    boolean requestsRestart = options.upgrade() == UpgradeScope.PROGRAMS_AND_PODS;
    // Upgrade one defaults version at a time, because a user's patch may only apply to the output
    // of an older version.
    while (versions.level() != Upgrades.newestLevelReachableFrom(previousLevel)
        && (requestsRestart || restartsAllPods())) {
      if (!tryVersions(
          Upgrades.toNextLevel(versions), "the newer pod defaults of this plugin version")) {
        return;
      }
    }
    if (requestsRestart || options.upgrade() == UpgradeScope.PROGRAMS) {
      tryVersions(
          Upgrades.toNewest(
              versions,
              Part.PROVISIONER,
              Part.BACKUP,
              Part.RESTARTER,
              Part.ADMISSION_POLICY,
              Part.DECLARED_VOLUMES),
          "the current programs and admission policy");
    } else {
      upgradeChangedPrograms(previousLevel);
    }
    if (versions.level() != previousLevel && restartsAllPods()) {
      String reason = requestsRestart
          ? "the Kafka pods get the plugin's newer defaults:"
          : "this change restarts every pod anyway, so the plugin's newer defaults are applied as well:";
      rendering.notes().add(reason + describeChanges(previousLevel, versions.level()));
    }
  }

  /** Returns a list with one item per line. Each item starts with a line break. */
  static String describeChanges(Level from, Level to) {
    return Feature.describedBetween(Part.PODS, from, to).stream()
        .map(feature -> "\n  * " + feature.effect())
        .collect(Collectors.joining());
  }

  private void upgradeChangedPrograms(Level previousLevel) {
    // These two are upgraded together, because the provisioner must recognize the topics that a
    // restore is creating.
    OutputVersions next = Upgrades.toNewest(versions, Part.PROVISIONER, Part.BACKUP);
    if (!next.equals(versions) && (changesProvisioner() || changesBackup())) {
      tryVersions(next, "the newer version of the provisioner, which manages topics and users");
    }
    if (cluster().hasAdmissionPolicy()
        && Upgrades.isOutdated(versions, Part.ADMISSION_POLICY)
        && affectsAdmissionPolicy(previousLevel)) {
      tryVersions(
          Upgrades.toNewest(versions, Part.ADMISSION_POLICY),
          "the newer version of the admission policy");
    }
    if (Upgrades.isOutdated(versions, Part.RESTARTER)
        && (changesStatefulSet() || changesBackup())) {
      tryVersions(
          Upgrades.toNewest(versions, Part.RESTARTER), "the newer version of the restarter");
    }
  }

  private boolean affectsAdmissionPolicy(Level previousLevel) {
    // The older policies cannot tell whether a drain was deployed.
    if (!file.spec().value(KafkaSpec.DRAIN).isEmpty() && changesProvisioner()) {
      return true;
    }
    return versions.has(Feature.POLICY_FINALIZER)
        ? versions.level() != previousLevel
        : changesStatefulSet();
  }

  /**
   * Returns false after a merge conflict in a pod template, because the running template is
   * unknown.
   */
  private boolean restartsAllPods() {
    BundleFiles next = renderedFiles();
    return previous.statefulSetFiles().stream().allMatch(name -> {
      Set<Object> templates = previous.files().valuesAt(name, "spec", "template");
      return templates.size() == 1
          && !previous.files().hasSameObjects(name, next)
          && !templates.equals(next.valuesAt(name, "spec", "template"));
    });
  }

  private boolean changesStatefulSet() {
    return addsOrChanges(object -> "StatefulSet".equals(object.tree().get("kind")));
  }

  /** The provisioner's workload has the checksums of its ConfigMaps. */
  private boolean changesProvisioner() {
    return addsOrChanges(object -> object.origin().component() == ObjectOrigin.Component.PROVISIONER
        && !"ConfigMap".equals(object.tree().get("kind")));
  }

  private boolean changesBackup() {
    return addsOrChanges(object -> object.origin().component() == ObjectOrigin.Component.BACKUP
        || object.origin().component() == ObjectOrigin.Component.RESTORE);
  }

  private boolean addsOrChanges(Predicate<RenderedObject> selector) {
    BundleFiles next = renderedFiles();
    return rendering.objects().stream()
        .filter(selector)
        .anyMatch(object -> !previous.files().hasSameObjects(object.fileName(), next));
  }

  private BundleFiles renderedFiles() {
    return previous.files().withFiles(rendering.files());
  }

  /**
   * Renders the cluster with other versions. If that fails, keeps the versions, adds a note, and
   * returns false.
   *
   * @param description the name of the upgrade, for the note
   */
  private boolean tryVersions(OutputVersions next, String description) {
    RenderedCluster attempt =
        RenderedCluster.render(file, previous, options, next, catalogues, pool);
    for (Finding error : attempt.findings().sorted()) {
      if (error.severity() == Severity.ERROR) {
        String note =
            "cannot apply %s. The manifests keep the older version, because line %s of kafka.yaml would otherwise have this error: %s";
        rendering
            .notes()
            .add(note.formatted(description, error.location().line(), error.message()));
        return false;
      }
    }
    versions = next;
    rendering = attempt;
    return true;
  }

  private Cluster cluster() {
    return rendering.cluster().orElseThrow();
  }
}
