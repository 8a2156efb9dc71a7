package io.github.kafkak3s.lint.rules.storage;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.lint.ClusterRule;
import io.github.kafkak3s.lint.ImmutableField;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.image.ForeignImageVariable;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.nodes.LogDirectory.Kind;
import io.github.kafkak3s.manifests.nodes.LogDirectoryDeletion;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.start.BrokerDetector;
import io.github.kafkak3s.manifests.strimzi.StrimziPool;
import java.util.Optional;

/** KK6008: reports brokers whose log directories are not on a persistent volume. */
public final class EphemeralData implements ClusterRule {
  /** The help for a Strimzi volume of the type {@code ephemeral}. */
  public static final String STRIMZI_HELP =
      "set type: persistent-claim and a size. Warning: Strimzi does not change the storage type of running nodes. To keep existing records, copy them to a new cluster";

  private static final String EMPTY_DIR_CONSEQUENCE =
      "an eviction, a drain or a changed pod template deletes all records of this broker";

  /** The data directory that the Kafka user can write to in the Kafka images. */
  private static final String DATA_DIRECTORY = "/var/lib/kafka/data";

  /** The directory in which Bitnami's image keeps its data and looks for an existing cluster id. */
  private static final String BITNAMI_DATA_DIRECTORY = "/bitnami/kafka";

  @Override
  public void check(KafkaCluster cluster, Reporter reporter) {
    checkCustomImages(reporter, cluster);
    for (KafkaNode broker : cluster.brokers()) {
      LogDirectoryDeletion.findIn(broker)
          .ifPresent(emptied -> reportDeletedDirectory(broker, emptied, reporter)
              .consequence("every restart of the pod deletes all replicas of this broker")
              .about(emptied.directory().path()));
      for (LogDirectory directory : broker.logDirectories()) {
        // Skip the metadata log directory unless the cluster has a single node: a broker can
        // restore its metadata log from the controllers, and KK6010 reports that directory.
        boolean holdsData = cluster.isSingleNode() || !directory.isMetadataDirectory();
        if (holdsData && !directory.isOnPersistentVolume()) {
          reportEphemeralBrokerData(reporter, cluster, broker, directory);
        }
      }
    }
  }

  @Override
  public void checkStrimzi(StrimziModel cluster, Reporter reporter) {
    for (StrimziPool pool : cluster.poolsWith(Role.BROKER)) {
      boolean mayBeThrowaway = cluster.isSingleNode()
          && pool.volumes().stream().noneMatch(StrimziPool.Volume::isPersistent);
      for (StrimziPool.Volume volume : pool.volumes()) {
        if (volume.isEphemeral()) {
          reporter
              .at(
                  pool.object(),
                  volume.typeLocation(),
                  "each broker of %s keeps records on ephemeral storage"
                      .formatted(pool.object().quotedName()))
              .severity(mayBeThrowaway ? WARNING : ERROR)
              .consequence(EMPTY_DIR_CONSEQUENCE)
              .help(STRIMZI_HELP);
        }
      }
    }
  }

  /**
   * Reports Kafka nodes that use a custom image, have unknown roles and mount no persistent volume.
   */
  private static void checkCustomImages(Reporter reporter, KafkaCluster cluster) {
    for (KafkaNode node : cluster.nodesWithUnknownRoles()) {
      if (!node.image().hasKnownEntrypoint()
          && BrokerDetector.persistentMounts(node.workload(), node.container()).isEmpty()) {
        for (LogDirectory directory : node.logDirectories()) {
          reportEphemeralBrokerData(reporter, cluster, node, directory);
        }
      }
    }
  }

  /**
   * Reports a command that deletes a log directory on every start. The caller adds the consequence.
   */
  public static Reporter.FindingBuilder reportDeletedDirectory(
      KafkaNode node, LogDirectoryDeletion deletion, Reporter reporter) {
    return reporter
        .at(
            deletion.location(),
            "at every start, the container \"%s\" deletes the log directory of %s (%s)"
                .formatted(
                    deletion.container().name(),
                    node.podName(),
                    deletion.directory().path()))
        .help(
            "remove \"%s\" from the command. To learn how to reset a single pod without losing records, run mvn kafka-k3s:explain -Dpage=replace-a-disk"
                .formatted(deletion.command()));
  }

  private static void reportEphemeralBrokerData(
      Reporter reporter, KafkaCluster cluster, KafkaNode broker, LogDirectory directory) {
    boolean isGoneWithPod =
        directory.kind() == Kind.EMPTY_DIR || !directory.path().startsWith("/");
    String log = "the log directory of " + broker.workload().quotedName();
    // The data path of an unknown image is only a guess. The data may be meant for a PVC that is
    // mounted read-only by mistake, so report only a warning in that case.
    boolean mayBeOnClaim = !directory.path().startsWith("/")
        && PersistentMount.findDataMount(broker)
            .filter(claim -> claim.mount().readOnly())
            .isPresent();
    reportNotPersistent(broker, directory, log, broker.workload().object(), reporter)
        .severity(mayBeOnClaim || mayBeThrowawayCluster(cluster, broker) ? WARNING : ERROR)
        .consequence(
            isGoneWithPod
                ? EMPTY_DIR_CONSEQUENCE
                : "every restart of the container deletes all records of this broker")
        .causedBy(ForeignImageVariable.findCausingRuleId(broker, "log.dirs"))
        .about(directory.path());
  }

  /**
   * Reports a log directory that is not on a persistent volume. The caller adds the consequence.
   *
   * @param description the description of the directory in the message
   * @param object the object that the description names, or null
   */
  public static Reporter.FindingBuilder reportNotPersistent(
      KafkaNode node,
      LogDirectory directory,
      String description,
      K8sObject object,
      Reporter reporter) {
    String volume = directory.kind() == Kind.EMPTY_DIR
        ? "an emptyDir"
        : directory.path().startsWith("/")
            ? "the container's temporary file system"
            : "storage that is not persistent";
    String shownPath = directory.path().equals(LogDirectory.UNKNOWN_PATH)
        ? "the image's default directory"
        : directory.path();
    Optional<PersistentMount> claim = PersistentMount.findDataMount(node);
    if (claim.isEmpty()) {
      return reporter
          .at(
              object,
              directory.volumeLocation(),
              "%s (%s) is on %s".formatted(description, shownPath, volume))
          .help((node.workload().object().hasKind("Deployment") ? "use a StatefulSet. Then " : "")
              + helpText(node, directory))
          .editsIf(node.workload().object().hasKind("StatefulSet"), ImmutableField.CLAIM_TEMPLATES)
          .movesData();
    }
    String name = claim.get().displayName();
    String path = claim.get().mount().path();
    boolean isHidden =
        directory.mount().filter(mount -> mount.path().startsWith(path + "/")).isPresent();
    String help = isHidden
        ? "remove the mount at %s, which hides the PVC. If Kafka has already run with this mount, first run mvn kafka-k3s:explain -Drule=KK6010 and follow its steps to keep your records"
            .formatted(directory.mount().get().path())
        : directory.path().startsWith(BITNAMI_DATA_DIRECTORY + "/")
            ? "mount %s at %s".formatted(name, BITNAMI_DATA_DIRECTORY)
            : "set %s to a subdirectory of %s".formatted(propertyNameOf(directory), path);
    return reporter
        .at(
            directory.volumeLocation(),
            "%s is mounted at %s, but Kafka writes to %s, which is on %s"
                .formatted(name, path, shownPath, volume))
        .help(
            (claim.get().mount().readOnly() ? "remove readOnly from the mount. Then " : "") + help)
        .movesDataIf(!isHidden)
        .related(claim.get().mount().location(), "the mount");
  }

  private static String helpText(KafkaNode node, LogDirectory directory) {
    if (directory.kind() == Kind.EMPTY_DIR) {
      return "replace the emptyDir with " + recommendedPvcKind(node);
    }
    if (node.image() == KafkaImage.BITNAMI) {
      return "mount %s at %s".formatted(recommendedPvcKind(node), BITNAMI_DATA_DIRECTORY)
          + (directory.path().startsWith(BITNAMI_DATA_DIRECTORY + "/")
              ? ""
              : ", and set %s to %s/data"
                  .formatted(propertyNameOf(directory), BITNAMI_DATA_DIRECTORY));
    }
    // Do not suggest setting log.dirs here, because the Apache image discards all of its defaults
    // as soon as any property is set through an environment variable.
    if (node.image().isApache()
        && node.declaredConfig().allProperties().stream().noneMatch(NodeProperty::isExplicit)) {
      return "mount %s at %s, with subPath: logs"
          .formatted(recommendedPvcKind(node), directory.path());
    }
    return directory.path().startsWith("/")
        ? "mount %s at %s, and set %s to %s/logs"
            .formatted(
                recommendedPvcKind(node), DATA_DIRECTORY, propertyNameOf(directory), DATA_DIRECTORY)
        : "mount %s at the log directory of the image".formatted(recommendedPvcKind(node));
  }

  private static String propertyNameOf(LogDirectory directory) {
    return directory.isMetadataDirectory() ? directory.property().name() : "log.dirs";
  }

  /**
   * Returns the kind of PVC to recommend in the help text. A standalone PVC is recommended only for
   * a bare Pod, because a Deployment would start the new broker on a disk that the old broker is
   * still using (KK2120).
   */
  private static String recommendedPvcKind(KafkaNode broker) {
    return broker.workload().object().hasKind("Pod") ? "a PVC" : "a PVC from volumeClaimTemplates";
  }

  /**
   * Returns whether the cluster may be a throwaway test setup: a single broker with no persistent
   * volume.
   */
  private static boolean mayBeThrowawayCluster(KafkaCluster cluster, KafkaNode broker) {
    return cluster.isSingleNode()
        && PersistentMount.findDataMount(broker).isEmpty()
        && broker.workload().claimTemplates().isEmpty();
  }
}
