package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.github.kafkak3s.compiler.cluster.Backup;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.DeclaredVolume;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Metrics;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.cluster.ResolvedDisruptionBudget;
import io.github.kafkak3s.compiler.cluster.Security;
import io.github.kafkak3s.compiler.render.ObjectOrigin.Component;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.MetricsSpec;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.core.diagnostics.Checksum;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.core.yaml.YamlWriter;
import io.github.kafkak3s.manifests.bundle.CanonicalOrder;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Renders a cluster's Kubernetes objects, applies the user's patches, and adds checksums and
 * annotations derived from the patched objects.
 */
public final class Renderer {
  private static final int HASH_LENGTH = 10;

  private final Cluster cluster;
  private final PatchApplier patches;
  private final LegacyOutputHooks compatibility;
  private final Consumer<Map<String, Object>> recordVersions;
  private final List<RenderedObject> rendered = new ArrayList<>();

  private Renderer(
      Cluster cluster,
      PatchApplier patches,
      LegacyOutputHooks compatibility,
      Consumer<Map<String, Object>> recordVersions) {
    this.compatibility = compatibility;
    this.recordVersions = recordVersions;
    this.cluster = cluster;
    this.patches = patches;
  }

  /**
   * Returns a cluster's objects, one per file. The caller may modify the trees.
   *
   * @param patches the JSON patches to apply, in order
   * @param findings receives errors for missing patch targets (KK0010) and failed operations
   *     (KK0011)
   */
  public static List<RenderedObject> render(
      Cluster cluster, List<ObjectPatch> patches, Findings findings) {
    return render(cluster, patches, LegacyOutputHooks.NONE, object -> {}, findings);
  }

  /**
   * Returns a cluster's objects, adjusted for a bundle with older defaults.
   *
   * @param recordVersions adds the annotations with the bundle's versions to a patched object
   */
  public static List<RenderedObject> render(
      Cluster cluster,
      List<ObjectPatch> patches,
      LegacyOutputHooks compatibility,
      Consumer<Map<String, Object>> recordVersions,
      Findings findings) {
    Renderer renderer = new Renderer(
        cluster,
        new PatchApplier(patches, compatibility.appendsPatchedVariables(), findings),
        compatibility,
        recordVersions);
    renderer.renderAll();
    renderer.patches.reportMissingTargets();
    return List.copyOf(renderer.rendered);
  }

  private void renderAll() {
    if (cluster.includesNamespaceObject()) {
      patchAndAddObject(Component.NAMESPACE, cluster.name(), NamespaceRenderer.render(cluster));
    }
    addObject(Component.CLUSTER, ServiceAccountRenderer.render(cluster));
    addObject(Component.NETWORK_POLICY, NetworkPolicyRenderer.render(cluster));
    for (ResolvedDisruptionBudget budget : cluster.budgets()) {
      addObject(Component.DISRUPTION_BUDGET, DisruptionBudgetRenderer.render(cluster, budget));
    }
    addObject(Component.LISTENERS, ServiceRenderer.renderHeadless(cluster));
    addObject(Component.LISTENERS, ServiceRenderer.renderBootstrap(cluster));
    for (Listener listener : cluster.listenersFor(Listener.Purpose.EXTERNAL)) {
      ExternalAccessRenderer.renderServices(cluster, listener)
          .forEach(object -> addObject(Component.LISTENERS, object));
      ExternalAccessRenderer.renderRoutes(cluster, listener)
          .forEach(object -> addObject(Component.LISTENERS, object));
    }
    if (JarConfigMapRenderer.needsNodeJar(cluster)) {
      addJar(Component.CLUSTER, BundledProgram.NODE);
    } else {
      cluster.previous().agentConfigMaps().forEach(this::addEmptyAgentConfigMap);
    }
    Map<String, String> rollouts = new HashMap<>();
    for (Pool pool : cluster.pools()) {
      AgentDefaults defaults = AgentDefaults.of(
          cluster, pool, patches, trial -> toAdjustedTree(trial, Optional.of(pool)));
      String checksum = addConfigMap(pool, defaults.hasSpaceGuard());
      Map<String, Object> set = new LinkedHashMap<>(patches.applyTo(
          toAdjustedTree(defaults.renderStatefulSet(cluster, pool, checksum), Optional.of(pool))));
      if (cluster.hasRestarter()) {
        String rollout = shortHashOf(set);
        Annotations.addIfAbsent(set, Workload.ROLLOUT_ANNOTATION, rollout);
        rollouts.put(pool.objectName(), rollout);
      }
      addPatchedTree(ObjectOrigin.of(pool), pool.objectName(), set);
      addDeclaredVolumes(pool);
    }
    if (cluster.hasRestarter() || cluster.restarterDeletesStuckJobs()) {
      addJar(Component.RESTARTER, BundledProgram.RESTARTER);
      new RestarterRenderer(cluster, rollouts)
          .render()
          .forEach(object -> addObject(Component.RESTARTER, object));
    }
    cluster
        .security()
        .filter(security -> security.issuer().isPresent())
        .ifPresent(this::addCertificates);
    cluster.metrics().ifPresent(this::addMetrics);
    if (cluster.needsProvisioner()
        && !compatibility.replaceProvisioner(
            object -> addWithHashedName(Component.PROVISIONER, object))) {
      addProvisioner();
    }
    if (cluster.needsProvisioner()) {
      addAdditionalJars(Component.PROVISIONER, BundledProgram.PROVISION);
    }
    cluster.backup().ifPresent(this::addBackup);
    if (cluster.hasAdmissionPolicy()) {
      patchAndAddObject(
          Component.CLUSTER, cluster.name(), AdmissionPolicyRenderer.renderPolicy(cluster));
      patchAndAddObject(
          Component.CLUSTER, cluster.name(), AdmissionPolicyRenderer.renderBinding(cluster));
    }
  }

  private void addDeclaredVolumes(Pool pool) {
    for (DeclaredVolume volume : pool.declaredVolumes()) {
      HasMetadata object = PersistentVolumeRenderer.render(cluster, pool.storage(), volume);
      // The dot keeps this file name distinct from the file names of other pools' volumes.
      addPatchedTree(
          ObjectOrigin.of(pool),
          volume.podName() + "." + volume.template(),
          patches.applyTo(toAdjustedTree(object, Optional.empty())));
    }
  }

  private void addJar(Component component, BundledProgram program) {
    patchAndAddObject(
        component, firstJarFileStem(program), JarConfigMapRenderer.render(cluster, program));
    addAdditionalJars(component, program);
  }

  private void addEmptyAgentConfigMap(String name) {
    boolean isFirst = name.equals(JarConfigMapRenderer.configMapName(cluster, BundledProgram.NODE));
    patchAndAddObject(
        Component.CLUSTER,
        isFirst ? firstJarFileStem(BundledProgram.NODE) : name,
        JarConfigMapRenderer.renderEmpty(cluster, name));
  }

  /** The dot keeps this file name distinct from the file names of pools. */
  private String firstJarFileStem(BundledProgram program) {
    return cluster.name() + "-" + program.fileName();
  }

  private void addAdditionalJars(Component component, BundledProgram program) {
    JarConfigMapRenderer.renderAdditional(cluster, program)
        .forEach(map -> addObject(component, map));
  }

  private void addProvisioner() {
    List<String> mounted = new ArrayList<>();
    List<String> states = new ArrayList<>();
    List<String> parts = compatibility.stateParts(ProvisionState.renderDesiredState(cluster));
    for (ConfigMap map : ProvisionRenderer.renderConfigMaps(cluster, parts)) {
      String name = map.getMetadata().getName();
      Map<String, Object> patched = patches.applyTo(toAdjustedTree(map, Optional.empty()));
      mounted.add(YamlWriter.write(CanonicalOrder.sortKeys(patched)));
      addPatchedTree(ObjectOrigin.of(Component.PROVISIONER), name, patched);
      if (!name.equals(ProvisionRenderer.jarConfigMapName(cluster))) {
        states.add(name);
      }
    }
    Map<String, Object> deployment = patches.applyTo(toAdjustedTree(
        ProvisionRenderer.renderDeployment(cluster, states, NameSections.checksumsOf(mounted)),
        Optional.empty()));
    addPatchedTree(
        ObjectOrigin.of(Component.PROVISIONER),
        ProvisionRenderer.deploymentName(cluster),
        ProvisionerHealth.withAccessContainer(cluster, deployment));
  }

  private void addBackup(Backup backup) {
    BackupRenderer renderer = new BackupRenderer(cluster, backup);
    renderer.render(
        object -> addObject(Component.BACKUP, object),
        object -> addWithHashedName(Component.BACKUP, object));
    renderer.renderRestore(object -> addWithHashedName(Component.RESTORE, object));
  }

  private void addCertificates(Security security) {
    addObject(Component.CERTIFICATES, CertificateRenderer.renderNodeCertificate(cluster, security));
    if (cluster.hasExporter()
        && cluster.mostSecureListener(Listener.Purpose.CLIENTS).requiresCertificate()) {
      addObject(
          Component.CERTIFICATES,
          CertificateRenderer.renderUserCertificate(cluster, security, Metrics.EXPORTER_USER));
    }
  }

  private void addMetrics(Metrics metrics) {
    if (metrics.exporterImage().isPresent()) {
      addObject(Component.METRICS, ExporterRenderer.render(cluster, metrics));
      addObject(Component.METRICS, NetworkPolicyRenderer.renderExporterPolicy(cluster, metrics));
    }
    if (metrics.hasPodMonitor() || UsagePort.isScraped(cluster)) {
      addObject(Component.METRICS, MonitoringRenderer.renderPodMonitor(cluster));
    }
    if (metrics.spec().value(MetricsSpec.ALERTS)) {
      addObject(Component.METRICS, MonitoringRenderer.renderAlerts(cluster));
    }
    if (metrics.spec().value(MetricsSpec.DASHBOARD)) {
      addObject(Component.METRICS, MonitoringRenderer.renderDashboard(cluster));
    }
  }

  /**
   * Appends the object's content hash to its name, adds the object and returns the new name. The
   * file name and patch targets use the name without the hash.
   */
  private String addWithHashedName(Component component, HasMetadata object) {
    if (!compatibility.hashesNameOf(object)) {
      addObject(component, object);
      return object.getMetadata().getName();
    }
    Map<String, Object> tree =
        new LinkedHashMap<>(patches.applyTo(toAdjustedTree(object, Optional.empty())));
    Map<String, Object> metadata = Annotations.copyOf((Map<?, ?>) tree.get("metadata"));
    String name = (String) metadata.get("name");
    String named = name + "-" + shortHashOf(tree);
    metadata.put("name", named);
    tree.put("metadata", metadata);
    addPatchedTree(ObjectOrigin.of(component), name, name, tree);
    return named;
  }

  private static String shortHashOf(Map<String, Object> tree) {
    String yaml = YamlWriter.write(CanonicalOrder.sortKeys(tree));
    return new Checksum().add(yaml).toHexAndReset().substring(0, HASH_LENGTH);
  }

  /** Adds a pool's ConfigMap and returns its checksum after patching. */
  private String addConfigMap(Pool pool, boolean hasSpaceGuard) {
    Map<String, Object> map =
        toAdjustedTree(ConfigMapRenderer.render(cluster, pool, hasSpaceGuard), Optional.of(pool));
    Map<String, Object> patched = patches.applyTo(map);
    addPatchedTree(ObjectOrigin.of(pool), pool.objectName(), patched);
    return ConfigChecksum.compute(cluster, pool, map, patched, compatibility.scriptsInChecksum());
  }

  /** Adds an object to the bundle, in a file that is named after the object. */
  private void addObject(Component component, HasMetadata object) {
    patchAndAddObject(component, object.getMetadata().getName(), object);
  }

  private void patchAndAddObject(Component component, String owner, HasMetadata object) {
    if (compatibility.includes(object)) {
      addPatchedTree(
          ObjectOrigin.of(component),
          owner,
          patches.applyTo(toAdjustedTree(object, Optional.empty())));
    }
  }

  private Map<String, Object> toAdjustedTree(HasMetadata object, Optional<Pool> pool) {
    compatibility.adjustBeforePatches(object, pool);
    return ObjectTree.of(object);
  }

  private void addPatchedTree(ObjectOrigin origin, String owner, Map<String, Object> patched) {
    addPatchedTree(
        origin, owner, String.valueOf(YamlTrees.valueAt(patched, "metadata", "name")), patched);
  }

  private void addPatchedTree(
      ObjectOrigin origin, String owner, String patchTarget, Map<String, Object> patched) {
    Map<String, Object> tree = new LinkedHashMap<>(patched);
    FluxSubstitutionOptOut.disableSubstitutionIfNeeded(tree);
    recordVersions.accept(tree);

    if (cluster.spec().value(KafkaSpec.STOPPED)) {
      StoppedClusterScaler.scaleToZero(tree);
    }
    if (cluster.hasAdmissionPolicy()) {
      AdmissionPolicyRenderer.annotate(cluster, compatibility, tree);
    }
    String kind = String.valueOf(tree.get("kind")).toLowerCase(Locale.ROOT);
    String header = JarConfigMapRenderer.fileHeaderComment(tree, compatibility);
    rendered.add(
        new RenderedObject(owner + "-" + kind + ".yaml", tree, origin, patchTarget, header));
  }
}
