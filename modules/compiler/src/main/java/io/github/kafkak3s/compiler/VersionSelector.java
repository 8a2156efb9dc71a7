package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.DefaultRetention;
import io.github.kafkak3s.compiler.previous.ManifestPool;
import io.github.kafkak3s.compiler.previous.PreviousBundle;
import io.github.kafkak3s.compiler.spec.Field;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.Part;
import io.github.kafkak3s.compiler.version.Upgrades;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import java.util.stream.Collectors;

/**
 * Chooses the {@link OutputVersions} of one cluster.
 *
 * <p>A new cluster gets the newest versions. A committed bundle keeps its versions, so that a
 * plugin upgrade alone changes no file. A part is upgraded only if a change to kafka.yaml affects
 * it anyway and {@code automaticUpgrades} is on, or if the {@link UpgradeScope} includes it. To
 * detect such a change, the cluster is first rendered with its previous versions, and then once
 * more for each upgrade.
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
    boolean hasAgent = file.spec().value(KafkaSpec.AGENT);
    versions = previous.versions().orElseGet(this::versionsOfNewBundle).withAgent(hasAgent);
    Level previousLevel = versions.level();
    boolean preparesCommit = options.upgrade() != UpgradeScope.NONE;
    if (preparesCommit && mayUpgradePrograms()) {
      versions = Upgrades.withEarlyFormatGuard(versions);
    }
    // Older defaults cannot be rendered without the agent.
    while (!hasAgent && versions.predates(Feature.OPTIONAL_AGENT)) {
      if (!mayUpgradePods()
          || versions.level() == Upgrades.newestLevelReachableFrom(previousLevel)) {
        return RenderedCluster.failed(file, needsNewerDefaults(KafkaSpec.AGENT));
      }
      versions = Upgrades.toNextLevel(versions);
    }
    rendering = RenderedCluster.render(file, previous, options, versions, catalogues, pool);
    if (rendering.cluster().isEmpty()) {
      return rendering;
    }
    if (previous.versions().isPresent()) {
      upgrade(previousLevel);
      rejectIgnoredFields();
    } else if (preparesCommit) {
      rendering.notes().addAll(DefaultRetention.derivedRetentionNotes(cluster()));
    }
    if (allowsBootstrappingForTheFirstTime()) {
      rendering.notes().addAll(DefaultRetention.missingDefaultsNotes(cluster()));
    }
    return rendering;
  }

  /**
   * A cluster with {@code bootstrap: false} may have records, so it gets no default that could
   * delete them. Turning {@code bootstrap} on later changes nothing about that, because a restore
   * also needs it.
   */
  private OutputVersions versionsOfNewBundle() {
    return file.spec().value(KafkaSpec.BOOTSTRAP)
        ? Upgrades.NEWEST
        : Upgrades.newestFormedWith(Level.INITIAL);
  }

  private boolean allowsBootstrappingForTheFirstTime() {
    return previous.versions().isPresent()
        && previous.state().mayBeUnformed()
        && file.spec().value(KafkaSpec.BOOTSTRAP);
  }

  private boolean requestsRestart() {
    return options.upgrade() == UpgradeScope.PROGRAMS_AND_PODS;
  }

  private boolean requestsPrograms() {
    return requestsRestart() || options.upgrade() == UpgradeScope.PROGRAMS;
  }

  private boolean mayUpgradePods() {
    return requestsRestart() || file.spec().value(KafkaSpec.AUTOMATIC_UPGRADES);
  }

  private boolean mayUpgradePrograms() {
    return requestsPrograms() || file.spec().value(KafkaSpec.AUTOMATIC_UPGRADES);
  }

  private void rejectIgnoredFields() {
    if (!file.spec().value(KafkaSpec.AUTOMATIC_RECOVERY)
        && versions.predates(Feature.OPTIONAL_RECOVERY)) {
      rendering.findings().add(needsNewerDefaults(KafkaSpec.AUTOMATIC_RECOVERY));
    }
    if (!mayUpgradePrograms()
        && versions.predates(Feature.ALL_PROVISIONED_FIELDS)
        && (cluster().needsProvisioner() || cluster().backup().isPresent())) {
      rendering
          .findings()
          .add(
              InputRules.UNSUPPORTED_VERSION,
              file.spec().get(KafkaSpec.AUTOMATIC_UPGRADES).location(),
              "automaticUpgrades: false would keep programs that are too old for some fields of kafka.yaml",
              "remove the field, and first run mvn kafka-k3s:upgrade, which restarts no Kafka pod");
    }
  }

  private Finding needsNewerDefaults(Field<KafkaSpec, Boolean> field) {
    return new Finding(
        InputRules.UNSUPPORTED_VERSION,
        Severity.ERROR,
        file.spec().get(field).location(),
        field.name() + ": false needs newer pod defaults, which this change cannot apply",
        "remove the field, and first upgrade the Kafka pods as mvn kafka-k3s:upgrade describes");
  }

  private boolean upgradesPods() {
    return requestsRestart() || (mayUpgradePods() && changes().changesAllPodTemplates());
  }

  private void upgrade(Level previousLevel) {
    // Upgrade one defaults version at a time, because a user's patch may only apply to the output
    // of an older version.
    while (versions.level() != Upgrades.newestLevelReachableFrom(previousLevel) && upgradesPods()) {
      if (!tryVersions(
          Upgrades.toNextLevel(versions), "the newer pod defaults of this plugin version")) {
        return;
      }
    }
    if (Upgrades.hasAgentUpdate(versions)
        && upgradesPods()
        && tryVersions(Upgrades.toNewest(versions, Part.NODE_JAR), "the newer agent")) {
      rendering.notes().add("the Kafka pods restart, and get the plugin's newer agent");
    }
    if (requestsPrograms()) {
      tryVersions(
          Upgrades.toNewest(
              versions,
              Part.PROVISIONER,
              Part.BACKUP,
              Part.RESTARTER,
              Part.ADMISSION_POLICY,
              Part.DECLARED_VOLUMES),
          "the current programs and admission policy");
    } else if (mayUpgradePrograms()) {
      upgradeChangedPrograms(previousLevel);
    }
    if (versions.level() != previousLevel && changes().changesAllPodTemplates()) {
      String reason = requestsRestart()
          ? "the Kafka pods get the plugin's newer defaults:"
          : "this change restarts every pod anyway, so the plugin's newer defaults are applied as well:";
      String effects = describeChanges(previousLevel, versions);
      if (!effects.isEmpty()) {
        rendering.notes().add(reason + effects);
      }
    }
  }

  /** Returns a list with one item per line. Each item starts with a line break. */
  static String describeChanges(Level from, OutputVersions to) {
    return Feature.describedBetween(Part.PODS, from, to.level()).stream()
        .filter(to::allows)
        .map(feature -> "\n  * " + feature.effect())
        .collect(Collectors.joining());
  }

  private void upgradeChangedPrograms(Level previousLevel) {
    // These two are upgraded together, because the provisioner must recognize the topics that a
    // restore is creating.
    OutputVersions next = Upgrades.toNewest(versions, Part.PROVISIONER, Part.BACKUP);
    if (!next.equals(versions) && (changes().changesProvisioner() || changes().changesBackup())) {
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
        && (changes().changesStatefulSet() || changes().changesBackup())) {
      tryVersions(
          Upgrades.toNewest(versions, Part.RESTARTER), "the newer version of the restarter");
    }
  }

  private boolean affectsAdmissionPolicy(Level previousLevel) {
    // The older policies cannot tell whether a drain was deployed.
    if (!file.spec().value(KafkaSpec.DRAIN).isEmpty() && changes().changesProvisioner()) {
      return true;
    }
    return versions.has(Feature.POLICY_FINALIZER)
        ? versions.level() != previousLevel
        : changes().changesStatefulSet();
  }

  private RenderedChanges changes() {
    return new RenderedChanges(previous, rendering);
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
