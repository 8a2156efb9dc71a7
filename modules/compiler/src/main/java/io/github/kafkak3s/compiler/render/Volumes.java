package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ConfigMapVolumeSource;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeResourceRequirements;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Exposure;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Metrics;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.cluster.Security;
import io.github.kafkak3s.compiler.cluster.SecurityOptions;
import io.github.kafkak3s.compiler.cluster.Storage;
import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.core.yaml.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Renders pod volumes and mounts. Kafka pods get the config, the PVCs and two size-limited scratch
 * directories. The root file system is read-only, because the tools in the Apache and Confluent
 * images write only to these volumes.
 *
 * <p>Kafka reads a per-pod copy of the ConfigMap, because an updated ConfigMap can refer to mounts
 * that a pod lacks until it restarts. The init container reads the ConfigMap directly, so a pod
 * whose init container fails picks up a corrected config.
 */
public final class Volumes {
  public static final String CONFIG_COPY_VOLUME = "config-copy";

  private static final String CONFIG = "config";
  private static final String PROVISIONER_JAR_VOLUME = "program";
  private static final String LOGS = "logs";
  static final String TMP = "tmp";
  public static final String TLS = "tls";
  private static final String PASSWORDS = "passwords";

  private Volumes() {}

  /** Returns the volumes of the pod template. The StatefulSet adds the PVC volumes. */
  static List<Volume> kafkaPodVolumes(Cluster cluster, Pool pool) {
    List<Volume> volumes = new ArrayList<>();
    volumes.add(poolConfigVolume(cluster, pool));
    volumes.add(emptyDirVolume(LOGS, "128Mi"));
    volumes.add(emptyDirVolume(TMP, "64Mi"));
    cluster.security().ifPresent(security -> volumes.add(tlsSecretVolume(security)));
    for (Listener listener : listenersWithCustomCertificate(cluster, pool)) {
      String secret = listener.exposure().flatMap(Exposure::certificate).orElseThrow();
      volumes.add(
          createVolume(TLS + "-" + listener.portName(), "secret", Map.of("secretName", secret)));
    }
    // The config copy volume is added last, so that the list indexes in users' patches stay valid.
    // Its size limit is ample, because a ConfigMap holds at most 1 MiB.
    volumes.add(emptyDirVolume(CONFIG_COPY_VOLUME, "16Mi"));
    return volumes;
  }

  /**
   * Returns the volume with the pool's ConfigMap, which also contains {@code node.jar} if the
   * pool's pods run it.
   */
  private static Volume poolConfigVolume(Cluster cluster, Pool pool) {
    List<String> names = new ArrayList<>(List.of(pool.configMapName()));
    if (JarConfigMapRenderer.needsNodeJar(cluster, pool)) {
      names.addAll(JarConfigMapRenderer.configMapNames(cluster, BundledProgram.NODE));
    }
    return configMapsVolume(CONFIG, names);
  }

  /** Returns a volume with the files of one or more ConfigMaps. */
  static Volume configMapsVolume(String name, List<String> configMaps) {
    if (configMaps.size() == 1) {
      return configMapVolume(name, configMaps.get(0));
    }
    List<?> sources = configMaps.stream()
        .map(configMap -> Map.of("configMap", Map.of("name", configMap)))
        .toList();
    return createVolume(name, "projected", Map.of("sources", sources));
  }

  static List<VolumeMount> formatContainerMounts(Cluster cluster, Pool pool) {
    List<VolumeMount> mounts = commonMounts(cluster, pool, CONFIG);
    mounts.add(createMount(CONFIG_COPY_VOLUME, MountPaths.CONFIG_COPY));
    return mounts;
  }

  static List<VolumeMount> kafkaContainerMounts(Cluster cluster, Pool pool) {
    return commonMounts(cluster, pool, CONFIG_COPY_VOLUME);
  }

  private static List<VolumeMount> commonMounts(Cluster cluster, Pool pool, String config) {
    List<VolumeMount> mounts = new ArrayList<>();
    mounts.add(readOnlyMount(config, MountPaths.CONFIG));
    for (String claim : pool.storage().pvcTemplateNames()) {
      mounts.add(createMount(claim, Storage.mountPath(claim)));
    }
    mounts.add(createMount(LOGS, MountPaths.LOGS));
    mounts.add(createMount(TMP, MountPaths.TMP));
    if (cluster.security().isPresent()) {
      mounts.add(readOnlyMount(TLS, SecurityOptions.TLS_PATH));
    }
    for (Listener listener : listenersWithCustomCertificate(cluster, pool)) {
      mounts.add(readOnlyMount(TLS + "-" + listener.portName(), SecurityOptions.tlsPath(listener)));
    }
    return mounts;
  }

  static List<Listener> listenersWithCustomCertificate(Cluster cluster, Pool pool) {
    return cluster.listenersOf(pool.roles()).stream()
        .filter(listener -> listener.exposure().flatMap(Exposure::certificate).isPresent())
        .toList();
  }

  /**
   * Returns the provisioner's volumes: the named ConfigMaps, a scratch directory and its
   * credentials.
   */
  static List<Volume> provisionerVolumes(Cluster cluster, List<String> states, String program) {
    List<Volume> volumes = new ArrayList<>();
    volumes.add(
        configVolume(states, ProvisionState.STATE_KEY, part -> "cluster-" + part + ".state"));
    volumes.add(JarConfigMapRenderer.renderVolume(cluster, BundledProgram.PROVISION, program));
    volumes.add(emptyDirVolume(TMP, "64Mi"));
    cluster.security().ifPresent(security -> volumes.add(tlsSecretVolume(security)));
    if (cluster.hasPasswordUsers()) {
      volumes.add(userPasswordsVolume(cluster));
    }
    return volumes;
  }

  /**
   * Returns a volume with all files of the first ConfigMap, and one key of each further ConfigMap.
   *
   * @param fileName returns the file name for the number of a further ConfigMap, starting at 2
   */
  static Volume configVolume(List<String> parts, String key, IntFunction<String> fileName) {
    if (parts.size() == 1) {
      return configMapVolume(CONFIG, parts.get(0));
    }
    List<Map<String, Object>> sources = new ArrayList<>();
    for (String part : parts) {
      Map<String, Object> source = Json.object("name", part);
      if (!sources.isEmpty()) {
        String file = fileName.apply(sources.size() + 1);
        source.put("items", List.of(Map.of("key", key, "path", file)));
      }
      sources.add(Map.of("configMap", source));
    }
    return createVolume(CONFIG, "projected", Map.of("sources", sources));
  }

  static List<VolumeMount> provisionerMounts(Cluster cluster) {
    List<VolumeMount> mounts = new ArrayList<>();
    mounts.add(readOnlyMount(CONFIG, MountPaths.CONFIG));
    mounts.add(readOnlyMount(PROVISIONER_JAR_VOLUME, MountPaths.PROVISIONER_JAR_DIRECTORY));
    mounts.add(createMount(TMP, MountPaths.TMP));
    if (cluster.security().isPresent()) {
      mounts.add(readOnlyMount(TLS, SecurityOptions.TLS_PATH));
    }
    if (cluster.hasPasswordUsers()) {
      mounts.add(readOnlyMount(PASSWORDS, MountPaths.PASSWORDS));
    }
    return mounts;
  }

  /**
   * Returns the exporter's TLS volume: the CA certificate and, for mutual TLS, its client
   * certificate.
   */
  static List<Volume> exporterVolumes(Cluster cluster) {
    if (cluster.security().isEmpty()) {
      return List.of();
    }
    Security security = cluster.security().get();
    boolean isKnown = cluster.mostSecureListener(Listener.Purpose.CLIENTS).requiresCertificate();
    List<Map<String, Object>> items = new ArrayList<>();
    for (String key : isKnown ? List.of("ca.crt", "tls.crt", "tls.key") : List.of("ca.crt")) {
      items.add(Map.of("key", key, "path", key));
    }
    String secret =
        isKnown ? User.secretName(cluster.name(), Metrics.EXPORTER_USER) : security.secretName();
    return List.of(createVolume(TLS, "secret", Map.of("secretName", secret, "items", items)));
  }

  static List<VolumeMount> exporterMounts(Cluster cluster) {
    return cluster.security().isEmpty()
        ? List.of()
        : List.of(readOnlyMount(TLS, SecurityOptions.TLS_PATH));
  }

  static Volume tlsSecretVolume(Security security) {
    return createVolume(TLS, "secret", Map.of("secretName", security.secretName()));
  }

  /** Returns a projected volume with one password file per user. */
  private static Volume userPasswordsVolume(Cluster cluster) {
    List<Map<String, Object>> sources = new ArrayList<>();
    for (User user : cluster.security().orElseThrow().presentUsers()) {
      Map<String, Object> item = Map.of("key", "password", "path", user.name());
      Map<String, Object> secret =
          Json.object("name", User.secretName(cluster.name(), user.name()), "items", List.of(item));
      // A missing Secret must delay only its own user, not the start of the pod.
      secret.put("optional", true);
      sources.add(Map.of("secret", secret));
    }
    return createVolume(PASSWORDS, "projected", Map.of("sources", sources));
  }

  /** Creates a volume from the API name of its source, such as {@code secret}, and its fields. */
  static Volume createVolume(String name, String kind, Map<String, Object> source) {
    Volume volume = new Volume();
    volume.setName(name);
    volume.setAdditionalProperty(kind, source);
    return volume;
  }

  static VolumeMount readOnlyMount(String name, String path) {
    VolumeMount mount = createMount(name, path);
    mount.setReadOnly(true);
    return mount;
  }

  public static Volume configMapVolume(String name, String map) {
    ConfigMapVolumeSource source = new ConfigMapVolumeSource();
    source.setName(map);
    Volume volume = new Volume();
    volume.setName(name);
    volume.setConfigMap(source);
    return volume;
  }

  /**
   * Returns the PVC templates with all API server defaults filled in, so that GitOps tools show no
   * drift.
   */
  static List<PersistentVolumeClaim> renderPvcTemplates(Cluster cluster, Pool pool) {
    List<PersistentVolumeClaim> claims = new ArrayList<>();
    for (String name : pool.storage().pvcTemplateNames()) {
      PersistentVolumeClaim claim = renderPvcTemplate(name, pool.storage());

      // Include the default status, because kubectl apply compares the list of PVC templates as a
      // whole and would otherwise detect a change.
      PersistentVolumeClaimStatus status = new PersistentVolumeClaimStatus();
      status.setPhase("Pending");
      claim.setStatus(status);
      claims.add(claim);
    }
    return claims;
  }

  private static PersistentVolumeClaim renderPvcTemplate(String name, Storage storage) {
    VolumeResourceRequirements resources = new VolumeResourceRequirements();
    resources.setRequests(Map.of("storage", new Quantity(storage.size())));
    PersistentVolumeClaimSpec spec = new PersistentVolumeClaimSpec();
    spec.setAccessModes(List.of("ReadWriteOnce"));
    spec.setStorageClassName(storage.storageClass());
    spec.setVolumeMode("Filesystem");
    spec.setResources(resources);
    ObjectMeta metadata = new ObjectMeta();
    metadata.setName(name);
    PersistentVolumeClaim claim = new PersistentVolumeClaim();
    claim.setMetadata(metadata);
    claim.setSpec(spec);
    return claim;
  }

  static Volume emptyDirVolume(String name, String limit) {
    EmptyDirVolumeSource source = new EmptyDirVolumeSource();
    source.setSizeLimit(new Quantity(limit));
    Volume volume = new Volume();
    volume.setName(name);
    volume.setEmptyDir(source);
    return volume;
  }

  static VolumeMount createMount(String name, String path) {
    VolumeMount mount = new VolumeMount();
    mount.setName(name);
    mount.setMountPath(path);
    return mount;
  }
}
