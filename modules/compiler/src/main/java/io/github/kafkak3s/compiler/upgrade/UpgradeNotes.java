package io.github.kafkak3s.compiler.upgrade;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ExposureType;
import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.ProvisionerSpec;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import java.util.ArrayList;
import java.util.List;

/** Selects the advice of the {@code upgrade} goal that applies to one cluster. */
public final class UpgradeNotes {
  private final Cluster cluster;
  private final OutputVersions versions;
  private final List<String> notes = new ArrayList<>();

  private UpgradeNotes(Cluster cluster, OutputVersions versions) {
    this.cluster = cluster;
    this.versions = versions;
  }

  /** Returns the safeguards that earlier releases lacked, and that only the user can set up. */
  public static List<String> recommendations(Cluster cluster, OutputVersions versions) {
    UpgradeNotes selected = new UpgradeNotes(cluster, versions);
    selected.addUnsetFields();
    if (versions.predates(Feature.LIVE_READINESS)
        || versions.predates(Feature.CONTINUOUS_PROVISIONER)) {
      selected.addProjectSetup();
    }
    selected.addBuildChanges();
    return selected.notes;
  }

  /** Returns the limitations of a cluster's pod defaults. A note can have several lines. */
  public static List<String> limitations(Cluster cluster, OutputVersions versions) {
    UpgradeNotes selected = new UpgradeNotes(cluster, versions);
    selected.notes.addAll(new KnownBugs(cluster, versions).ofPods());
    selected.addEarlyPodLimitations();
    if (versions.predates(Feature.UNATTENDED_DISK_REPLACEMENT)
        && cluster.controllers().size() > 1) {
      selected.addDiskReplacement();
    }
    return selected.notes;
  }

  private void addUnsetFields() {
    KafkaSpec spec = cluster.spec();
    addIf(
        !spec.get(KafkaSpec.ADMISSION_POLICY).isExplicit(),
        "Set validatingAdmissionPolicy: true. Otherwise, kubectl delete -k deletes all records.");
    addIf(
        cluster.managesUsers()
            && !spec.value(KafkaSpec.PROVISIONER)
                .get(ProvisionerSpec.UNDECLARED_USERS)
                .isExplicit(),
        "Declare or exempt the users that status lists as undeclared, and then set provisioner.undeclaredUsers: revoke (docs/security.md).");
    addIf(
        !spec.get(KafkaSpec.RESTARTER).isExplicit()
            && (cluster.nodes().size() > 1 || cluster.backup().isPresent()),
        "Set restarter: true, which restarts nothing (docs/rolling-updates.md#the-restarter).");
    addIf(
        cluster
            .backup()
            .filter(backup -> !backup.spec().get(BackupSpec.WHEN_LOST).isExplicit())
            .isPresent(),
        "Set backup.whenLost to choose whether a lost cluster restores itself (docs/backup.md#restore-a-lost-cluster).");
    addIf(
        cluster.detectsBootstrapAutomatically()
            && !spec.value(KafkaSpec.REFORMAT).isEmpty(),
        "Remove reformat. Controllers now detect when it is safe to format an empty disk.");
  }

  /** Adds advice about files and objects outside the bundle, which the plugin cannot inspect. */
  private void addProjectSetup() {
    notes.add("If your CI job does not publish the plan, update it from docs/ci.md.");
    notes.add(
        "Remove PruneLast=true from an Argo CD Application, and set deletionPolicy: Orphan on a Flux Kustomization (docs/gitops.md).");
    cluster
        .security()
        .ifPresent(
            security -> notes.add(
                security.issuer().isPresent()
                    ? "Fetch cert-manager's CA before you run the secrets goal (docs/cert-manager.md#passwords-tokens-or-no-authentication)."
                    : "If the CA certificate is not committed with the manifests, run mvn kafka-k3s:secrets and commit the certificate."));
    addIf(
        cluster.listeners().stream()
            .flatMap(listener -> listener.exposure().stream())
            .anyMatch(exposure -> exposure.type() == ExposureType.TLS_ROUTE),
        "Set asDefault on Traefik's entry points web and websecure (docs/external-access.md).");
    addIf(
        versions.predates(Feature.PROGRAM_CONFIG_MAPS) && cluster.brokers().size() > 1,
        "If a broker that you added earlier has no replicas, drain it in one commit, and cancel the drain in the next (docs/scaling.md#remove-brokers).");
  }

  /** Adds the changes of the goals and programs that can break a build or a script. */
  private void addBuildChanges() {
    if (isBefore(Level.OVERLOAD_PROTECTION)) {
      notes.add(
          "Update the plugin on every computer that runs generate. The plugin that wrote this bundle replaces newer programs with its own.");
      notes.add("""
          Check your builds, because these goals have changed:
          - If check or plan cannot find the base commit, update your job from docs/ci.md.
          - If status fails while pods are starting, add -Dkafka-k3s.wait. If it reports incomplete, grant its permissions (docs/status.md#permissions).
          - If start skips a module whose brokers another plugin needs, set requireTests to false.
          - If a goal uses another environment than the POM names, remove -Dkafka-k3s.environment, which overrides the POM.
          - If GitHub code scanning shows old alerts under kafka-k3s/, delete that analysis. Each module now has its own category.""");
    }
    if (isBefore(Level.DISK_FAILURES)) {
      notes.add(
          "If check fails because Git ignores the manifests, commit them. If a validator rejects your copy of the JSON Schema, write it again with mvn kafka-k3s:explain -Dschema=cluster.");
      addIf(
          cluster.managesUsers(),
          "If defaultQuotas overrides a tighter quota of a client id, the upgraded provisioner is not ready. Run the command that status prints.");
    }
  }

  private void addEarlyPodLimitations() {
    if (!isBefore(Level.OVERLOAD_PROTECTION)) {
      return;
    }
    addIf(cluster.hasPasswordUsers(), """
        Open connections keep working with a revoked password.
        Set connections.max.reauth.ms: 600000 in spec.config.""");
    notes.add("""
        A controller that a scale-up adds can keep crashing with "Expected to be Follower".
        Run the manual election (docs/troubleshooting.md#if-a-new-node-keeps-crashing).""");
  }

  private boolean isBefore(Level level) {
    return versions.level().compareTo(level) < 0;
  }

  private void addDiskReplacement() {
    addIf(
        versions.predates(Feature.FORMAT_GUARD)
            && versions.has(Feature.FORMAT_SCRIPT_OUTSIDE_CHECKSUM)
            && cluster.release().isAtLeast(KafkaReleases.Threshold.GUARDED_FORMAT),
        """
        A controller with a replaced disk can exit with a message about spec.reformat.
        Run mvn kafka-k3s:generate, and deploy, which updates the format script.""");
    addIf(cluster.detectsBootstrapAutomatically(), """
        A pod with a replaced disk can wait until "each other voter has all metadata".
        If the other controllers are ready, make the leader append a record (docs/agent/replace-a-disk.md#start-the-pod-on-its-new-disk).""");
    addIf(
        cluster
            .metadataVersion()
            .filter(version -> version.matches("3\\.[0-6](\\D.*)?"))
            .isPresent(),
        """
        A pod with a replaced disk logs "Direct-to-controller communication is not supported", because metadataVersion is below 3.7.
        1. Make sure that the other controllers are ready, and that kafka-metadata-quorum.sh describe --replication shows no lag for them.
        2. kubectl -n %s exec <pod> -c format -- touch /var/lib/kafka/data/kraft/may-format""".formatted(cluster.namespace()));
    addIf(cluster.hasDynamicQuorum(), """
        An original pod of this scaled-up cluster ignores an empty may-format file, and "waits until the others have a leader" after its disk is replaced.
        1. Write the cluster id and a voter list into the file. The second voter is a placeholder that keeps the pod from electing itself.
           kubectl -n %s exec <pod> -c format -- sh -c 'cd /etc/kafka-k3s; \
        cluster=$(grep -o "cluster-id=[^ ]*" format.sh | cut -d= -f2); \
        own=$(grep -o "[0-9]*@$POD_NAME[.][^,]*" $POD_NAME.properties); \
        printf "%%s\\n" permitted "$cluster" "$own:temporary-directory-0A,2147483647@localhost:1:temporary-directory-1A" \
        > /var/lib/kafka/data/kraft/may-format'
        2. Restore the pod's directory id (docs/replace-a-disk.md#extra-steps-for-a-scaled-up-cluster).""".formatted(cluster.namespace()));
  }

  private void addIf(boolean applies, String note) {
    if (applies) {
      notes.add(note);
    }
  }
}
