package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.github.kafkak3s.compiler.cluster.Backup;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.cluster.SecurityOptions;
import io.github.kafkak3s.compiler.cluster.Storage;
import io.github.kafkak3s.compiler.spec.BackupRepository;
import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.compiler.spec.PodSpecFields;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.core.yaml.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds a pod that runs {@code backup.jar} in the Kafka image. An init container copies the restic
 * binary from the restic image into the pod, so that a single process controls every step and can
 * always clean up.
 */
final class BackupPod {
  private static final String TOOLS_PATH = "/opt/kafka-k3s";
  static final String RESTIC_PATH = TOOLS_PATH + "/restic";

  /**
   * The mount path of the storage credentials. They are mounted as files because some environment
   * variables, such as RESTIC_CACERT, take a file path.
   */
  private static final String CREDENTIALS_PATH = "/etc/kafka-k3s-storage";

  /** The mount path of the NFS share or PVC that holds the repository. */
  private static final String REPOSITORY_PATH = "/var/lib/kafka-k3s-repository";

  private final Cluster cluster;
  private final Backup backup;
  private final String command;
  private final PodSpec pod;
  private final List<String> arguments = new ArrayList<>();
  private final List<Volume> volumes = new ArrayList<>();
  private final List<VolumeMount> mounts = new ArrayList<>();

  /**
   * Creates a builder for a pod that runs one command.
   *
   * @param command the command for {@code backup.jar}, which is also used as the container name
   * @param settings the names of the ConfigMaps from {@link BackupSettingsRenderer}
   */
  BackupPod(Cluster cluster, Backup backup, String command, List<String> settings) {
    this.cluster = cluster;
    this.backup = backup;
    this.command = command;
    this.pod = PodTemplateRenderer.createRestrictedPodSpec(cluster);
    arguments.addAll(List.of(command, MountPaths.CONFIG));
    addReadOnlyVolume(
        Volumes.configVolume(
            settings, Backup.SETTINGS_PART_KEY, part -> "topics-" + part + ".properties"),
        MountPaths.CONFIG);
    addReadOnlyVolume(
        JarConfigMapRenderer.renderVolume(cluster, BundledProgram.BACKUP),
        MountPaths.PROVISIONER_JAR_DIRECTORY);
    addReadOnlyVolume(Volumes.emptyDirVolume("tools", "128Mi"), TOOLS_PATH);
    // Provide a large temporary directory, because restic stores the repository index and pending
    // uploads there.
    addVolume(Volumes.emptyDirVolume("tmp", "4Gi"), MountPaths.TMP);
    backup
        .spec()
        .optionalValue(BackupSpec.SECRET)
        .ifPresent(secret -> addReadOnlyVolume(
            Volumes.createVolume("credentials", "secret", Map.of("secretName", secret)),
            CREDENTIALS_PATH));
    mountRepository();
  }

  /** Returns the repository as restic addresses it inside the pod. */
  static String resticRepository(BackupRepository repository) {
    if (repository instanceof BackupRepository.Remote remote) {
      return remote.url();
    }
    return REPOSITORY_PATH + (repository instanceof BackupRepository.Pvc pvc ? pvc.path() : "");
  }

  private void mountRepository() {
    if (backup.repository() instanceof BackupRepository.Remote) {
      return;
    }
    // Only its owner can read a restic file, so every pod runs as the brokers' user.
    runAsUserOf(poolOf(cluster.brokers().get(0)));
    if (backup.repository() instanceof BackupRepository.Nfs nfs) {
      // A PersistentVolume would stay Released after the namespace is lost, and block the restore.
      Map<String, Object> source = Json.object("server", nfs.server(), "path", nfs.path());
      addVolume(Volumes.createVolume("repository", "nfs", source), REPOSITORY_PATH);
    } else if (backup.repository() instanceof BackupRepository.Pvc pvc) {
      Map<String, Object> source = Map.of("claimName", pvc.claimName());
      addVolume(
          Volumes.createVolume("repository", "persistentVolumeClaim", source), REPOSITORY_PATH);
    }
  }

  /** Returns a pod that accesses Kafka and the repository, and mounts no broker volumes. */
  PodSpec buildKafkaClient() {
    mountCertificate();

    SchedulingRenderer.applyPodFields(
        PodSpecFields.provisionerSchedulingFields(cluster.spec()), pod);
    return build();
  }

  /** Returns a pod that runs on the Kubernetes node of a broker, and shares its volumes. */
  PodSpec buildColocatedWithBroker(ClusterNode broker) {
    Pool pool = poolOf(broker);
    runAsUserOf(pool);
    pod.setAdditionalProperty(
        SchedulingRenderer.TOLERATIONS, SchedulingRenderer.tolerationsOf(pool));
    // Pod affinity to the broker also prevents this pod from binding a new volume to a Kubernetes
    // node before the broker is scheduled.
    Map<String, Object> sameNode = Json.object(
        "labelSelector",
        Map.of("matchLabels", Map.of("statefulset.kubernetes.io/pod-name", broker.podName())),
        "topologyKey",
        "kubernetes.io/hostname");
    pod.setAdditionalProperty(
        "affinity",
        Map.of(
            "podAffinity",
            Map.of("requiredDuringSchedulingIgnoredDuringExecution", List.of(sameNode))));
    mountCertificate();
    arguments.add(broker.podName());
    List<String> claims = pool.storage().pvcTemplateNames();
    List<String> logDirectories = pool.storage().logDirectories(Integer.toString(broker.id()));
    for (int disk = 0; disk < claims.size(); disk++) {
      String claim = claims.get(disk);
      Map<String, Object> source = Map.of("claimName", claim + "-" + broker.podName());
      addVolume(
          Volumes.createVolume(claim, "persistentVolumeClaim", source), Storage.mountPath(claim));
      arguments.add(Storage.mountPath(claim) + "=" + logDirectories.get(disk));
    }
    return build();
  }

  private void runAsUserOf(Pool pool) {
    pool.spec()
        .optionalValue(PoolSpec.RUN_AS_USER)
        .ifPresent(user -> pod.setSecurityContext(PodTemplateRenderer.podSecurityContext(user)));
  }

  private void mountCertificate() {
    cluster
        .security()
        .ifPresent(security ->
            addReadOnlyVolume(Volumes.tlsSecretVolume(security), SecurityOptions.TLS_PATH));
  }

  private Pool poolOf(ClusterNode broker) {
    return cluster.pools().stream()
        .filter(pool -> pool.nodes().contains(broker))
        .findFirst()
        .orElseThrow();
  }

  private PodSpec build() {
    Container restic = Containers.createRestrictedContainer(
        "restic", backup.spec().value(BackupSpec.IMAGE), cluster);
    restic.setCommand(List.of("cp", "/usr/bin/restic", RESTIC_PATH));
    restic.setVolumeMounts(List.of(Volumes.createMount("tools", TOOLS_PATH)));
    restic.setResources(resources());
    pod.setInitContainers(List.of(restic));
    pod.setContainers(List.of(buildMainContainer()));
    pod.setVolumes(volumes);
    return pod;
  }

  private Container buildMainContainer() {
    Container container = Containers.createWithKafkaImage(command, cluster);
    container.setCommand(List.of(
        Containers.ENV_BINARY,
        "LOG_DIR=" + MountPaths.TMP,
        "KAFKA_HEAP_OPTS=-Xms32m -Xmx" + backup.heapMebibytes(cluster.pools()) + "m",
        "KAFKA_JVM_PERFORMANCE_OPTS=-XX:+UseSerialGC -XX:TieredStopAtLevel=1",
        "CLASSPATH=" + JarConfigMapRenderer.classPath(cluster, BundledProgram.BACKUP),
        "RESTIC_CACHE_DIR=" + MountPaths.TMP + "/restic",
        // Limit restic to two threads, because its memory use grows with the number of threads.
        "GOMAXPROCS=2",
        cluster.image().kind().toolPath("kafka-run-class"),
        "io.github.kafkak3s.backup.Main"));
    container.setArgs(arguments);
    List<String> secrets = new ArrayList<>();
    backup.spec().optionalValue(BackupSpec.SECRET).ifPresent(secrets::add);
    secrets.add(BackupSpec.passwordSecretName(cluster.name()));
    container.setAdditionalProperty(
        "envFrom",
        secrets.stream().map(name -> Map.of("secretRef", Map.of("name", name))).toList());
    container.setVolumeMounts(mounts);
    container.setResources(resources());
    container.setTerminationMessagePolicy("FallbackToLogsOnError");
    return container;
  }

  private ResourceRequirements resources() {
    return Containers.createResourceRequirements(
        backup.resourceRequests(), backup.resourceLimits(cluster.pools()));
  }

  private void addVolume(Volume volume, String path) {
    volumes.add(volume);
    mounts.add(Volumes.createMount(volume.getName(), path));
  }

  private void addReadOnlyVolume(Volume volume, String path) {
    volumes.add(volume);
    mounts.add(Volumes.readOnlyMount(volume.getName(), path));
  }
}
