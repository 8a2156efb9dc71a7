package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The versions of the generated output that a bundle uses. A committed bundle keeps these versions,
 * so that a plugin upgrade alone changes no file and restarts no pod.
 *
 * @param level the bundle's defaults version, which is upgraded when all Kafka pods restart anyway
 * @param initialLevel the defaults version with which the cluster was first deployed; it never
 *     changes, and is used to withhold newer defaults that could delete existing records
 * @param provisioner the version of the provisioner, which is upgraded when the provisioner's
 *     manifests change anyway
 * @param quorum the quorum of the running cluster
 * @param admissionPolicy the version of the admission policy, which is upgraded with the next drain
 *     or defaults version at the latest
 * @param releasedJars the committed jars that the bundle keeps instead of the current jars
 */
public record Defaults(
    Level level,
    Level initialLevel,
    ProgramVersion provisioner,
    CommittedQuorumState quorum,
    AdmissionPolicyVersion admissionPolicy,
    Map<BundledProgram, ReleasedProgram> releasedJars) {
  /** The defaults of a new cluster. */
  public static final Defaults NEWEST = new Defaults(Level.newest(), Level.newest());

  /**
   * The defaults versions, oldest first, each named after its main change. The output of a released
   * version never changes. The package {@code compiler.legacy} has the details of each version.
   */
  public enum Level {
    INITIAL(""),
    STABLE_ANTI_AFFINITY("Adding a pool of brokers no longer restarts any pods."),
    SAFER_STARTUP(
        "The status of a failed pod shows why it failed. The startup probe waits longer for a"
            + " large disk. Changing metadataVersion no longer restarts any pods."),
    PROVISIONER_DEPLOYMENT(
        "Topics and users are also updated when you revert a commit. An unchanged StatefulSet"
            + " is no longer reported as configured by kubectl apply."),
    IN_SYNC_READINESS(
        "Rolling updates and kubectl drain wait until the replicas of a restarted broker are in sync."),
    READINESS_AGENT(
        "The readiness probe no longer starts a JVM, and works with any number of topics."),
    CERTIFICATE_RELOAD(
        "Kafka loads a renewed certificate without a restart. A container that restarts "
            + "during a rolling update keeps the configuration that its pod started with."),
    PROGRAM_CONFIG_MAPS(
        "The plugin's helper program node.jar has a ConfigMap of its own, which shows its "
            + "SHA-256. Pods on the host network can connect to Kafka. The certificate alert keeps "
            + "firing when the exporter pod is replaced."),
    LIVE_READINESS("A broker or controller that falls behind becomes unready. A pool with spread: "
        + "preferred or none can share Kubernetes nodes with the other pools.");

    private final String change;

    Level(String change) {
      this.change = change;
    }

    public static Level newest() {
      return values()[values().length - 1];
    }

    /**
     * Returns the defaults version with the given one-based number. A number that is out of range
     * yields the oldest or the newest version.
     */
    public static Level ofNumber(int number) {
      return values()[Math.max(1, Math.min(number, values().length)) - 1];
    }

    /** Returns the one-based number of this defaults version, as recorded in bundles. */
    public int number() {
      return ordinal() + 1;
    }

    /** Returns whether new bundles of this defaults version run the provisioner as a Job. */
    public boolean hasProvisionJob() {
      return compareTo(PROVISIONER_DEPLOYMENT) < 0;
    }

    /**
     * Returns a user-facing description of the changes between this defaults version and a later
     * one.
     */
    public String describeChangesUpTo(Level target) {
      StringBuilder all = new StringBuilder();
      for (Level level : values()) {
        if (level.compareTo(this) > 0 && level.compareTo(target) <= 0) {
          all.append(all.isEmpty() ? "" : " ").append(level.change);
        }
      }
      return all.toString();
    }
  }

  /**
   * Creates defaults from the two defaults versions alone, without the quorum, jars or admission
   * policy of a committed bundle.
   */
  public Defaults(Level level, Level formed) {
    this(
        level,
        formed,
        level.hasProvisionJob() ? ProgramVersion.JOB : ProgramVersion.CURRENT,
        CommittedQuorumState.NONE,
        AdmissionPolicyVersion.CURRENT,
        Map.of());
  }

  /** Returns the defaults of a cluster that already has records, but no committed bundle. */
  public static Defaults ofExistingCluster() {
    return new Defaults(Level.newest(), Level.INITIAL);
  }

  /**
   * Returns a copy that is upgraded to the next defaults version and uses the current
   * {@code node.jar}.
   */
  public Defaults withNextLevel() {
    Level next = Level.ofNumber(level.number() + 1);
    Defaults moved = new Defaults(
        next,
        initialLevel,
        provisioner,
        quorum,
        admissionPolicy,
        releasedJarsWithout(BundledProgram.NODE));
    return moved.isAtLeast(Level.PROVISIONER_DEPLOYMENT) ? moved.withCurrentProvisioner() : moved;
  }

  public Defaults withQuorum(CommittedQuorumState newQuorum) {
    return new Defaults(level, initialLevel, provisioner, newQuorum, admissionPolicy, releasedJars);
  }

  /** Returns a copy that keeps the given jars and the given version of the provisioner. */
  public Defaults withProvisionerAndJars(
      ProgramVersion newProvisioner, Map<BundledProgram, ReleasedProgram> jars) {
    return new Defaults(
        level, initialLevel, newProvisioner, quorum, admissionPolicy, Map.copyOf(jars));
  }

  /**
   * Returns a copy with the current provisioner and the current backup objects. They are upgraded
   * together, because the provisioner must recognize the topics that a restore is creating.
   */
  public Defaults withCurrentProvisioner() {
    return withProvisionerAndJars(
        ProgramVersion.CURRENT,
        releasedJarsWithout(BundledProgram.PROVISION, BundledProgram.BACKUP));
  }

  public Defaults withCurrentRestarter() {
    return withProvisionerAndJars(provisioner, releasedJarsWithout(BundledProgram.RESTARTER));
  }

  public Defaults withAdmissionPolicy(AdmissionPolicyVersion version) {
    return new Defaults(level, initialLevel, provisioner, quorum, version, releasedJars);
  }

  private Map<BundledProgram, ReleasedProgram> releasedJarsWithout(BundledProgram... programs) {
    Map<BundledProgram, ReleasedProgram> jars = new HashMap<>(releasedJars);
    jars.keySet().removeAll(Set.of(programs));
    return Map.copyOf(jars);
  }

  /**
   * Returns whether the bundle keeps the jar of an earlier release, and the objects that run it.
   */
  public boolean keepsReleasedJar(BundledProgram program) {
    return releasedJars.containsKey(program);
  }

  /** Returns the version of a program. A program that the bundle lacks counts as current. */
  public ProgramVersion versionOf(BundledProgram program) {
    return keepsReleasedJar(program) ? releasedJars.get(program).version() : ProgramVersion.CURRENT;
  }

  /** Returns whether the bundle keeps the backup objects of defaults version 8. */
  public boolean keepsFirstBackupJar() {
    return versionOf(BundledProgram.BACKUP) == ProgramVersion.FIRST_MOVER;
  }

  /** Returns whether the bundle uses the given defaults version or a later one. */
  public boolean isAtLeast(Level minimum) {
    return level.compareTo(minimum) >= 0;
  }

  /**
   * Returns whether the cluster was first deployed with the given defaults version or a later one.
   */
  public boolean formedSince(Level minimum) {
    return initialLevel.compareTo(minimum) >= 0;
  }

  public boolean hasProvisionJob() {
    return provisioner == ProgramVersion.JOB;
  }

  /**
   * Returns whether controllers detect automatically if it is safe to format an empty disk. Bundles
   * older than defaults version 3 do not get this feature, because changing their format script
   * would restart all pods.
   */
  boolean detectsBootstrapAutomatically(KafkaRelease release) {
    return isAtLeast(quorum.usesOnlyFormatPolicy() ? Level.READINESS_AGENT : Level.SAFER_STARTUP)
        && release.isAtLeast(Threshold.GUARDED_FORMAT);
  }

  public boolean runsReadinessAgentInEveryPod() {
    return isAtLeast(Level.LIVE_READINESS);
  }

  /** Returns whether controllers can be added to the running cluster. */
  boolean allowsNewControllers() {
    return isAtLeast(Level.PROVISIONER_DEPLOYMENT);
  }

  /** Returns whether the default retention size limits each partition to a share of the disk. */
  boolean limitsRetentionByDisk() {
    return formedSince(Level.SAFER_STARTUP);
  }

  /** Returns whether the bundle may contain the Namespace {@code default} or {@code kube-*}. */
  boolean createsSystemNamespaces() {
    return !isAtLeast(Level.SAFER_STARTUP);
  }
}
