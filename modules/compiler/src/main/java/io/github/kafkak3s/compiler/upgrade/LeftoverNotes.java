package io.github.kafkak3s.compiler.upgrade;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Security;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects the advice about settings, access and files that date from a cluster's first bundle. An
 * upgrade does not change them. Each note has a risk on its first line, and then a step.
 */
public final class LeftoverNotes {
  private static final String SEGMENT_BYTES = "log.segment.bytes";
  private static final long SMALL_SEGMENT_BYTES = 128L << 20;

  private final Cluster cluster;
  private final OutputVersions versions;
  private final List<String> notes = new ArrayList<>();

  private LeftoverNotes(Cluster cluster, OutputVersions versions) {
    this.cluster = cluster;
    this.versions = versions;
  }

  /** Returns the notes for a cluster as it is committed, before an upgrade. */
  public static List<String> of(Cluster cluster, OutputVersions versions) {
    LeftoverNotes selected = new LeftoverNotes(cluster, versions);
    selected.addDefaultsOfNewClusters();
    if (selected.startedBefore(Level.OVERLOAD_PROTECTION)) {
      selected.addUnintendedAccess();
    }
    if (selected.startedBefore(Level.UNATTENDED_KAFKA)) {
      selected.addFiles();
    }
    return selected.notes;
  }

  /** A first bundle with {@code bootstrap: false} claims version 1, whatever its real age. */
  private boolean startedBefore(Level level) {
    Level first =
        versions.initialLevel() == Level.INITIAL ? versions.level() : versions.initialLevel();
    return first.compareTo(level) < 0;
  }

  private void addDefaultsOfNewClusters() {
    addIf(
        versions.predates(Feature.SYNC_BEFORE_ACKNOWLEDGING)
            && lacksSetting("log.flush.interval.messages"),
        "The cluster does not sync its writes, so a power cut loses the last 30 seconds of records.",
        "Check the cost on your disks, and turn syncing on (docs/power-cut.md#sync-before-acknowledging).");
    addIf(
        versions.predates(Feature.RETENTION_BY_DISK_SIZE) && lacksSetting("log.retention.bytes"),
        "The cluster has no default size limit, so a topic can fill the disks.",
        "Set log.retention.bytes in spec.config. It deletes the oldest records of larger partitions.");
    addIf(
        versions.predates(Feature.SMALL_SEGMENTS) && hasLargeSegmentsByDefault(),
        "The cluster keeps its large segments, which make a recovery slow.",
        "Set log.segment.bytes: 128Mi in spec.config. Records then expire sooner.");
  }

  private void addUnintendedAccess() {
    boolean hasAuthorizer = cluster.security().filter(Security::usesAuthorizer).isPresent();
    addIf(
        hasAuthorizer,
        "With mutual-tls, a user named %s was a super user. So was a user named ANONYMOUS, if a listener had no authentication."
            .formatted(cluster.name()),
        "Rename such a user (KK0020). If you issued its certificate, also rotate the CA (docs/rotating-the-ca.md).");
    add(
        "If init imported this cluster, it may have granted more access than the old cluster did.",
        "Review superUser, ACL names that end in *, authentication and networkPolicy. Also look for an empty cleanup.policy, and for topics that Strimzi did not manage.");
    add(
        "If the prefixes of two teams overlap, a name now belongs to the team with the longer prefix (KK0019).",
        "Add allow to keep the access that you intend, and give the manifests an owner in CODEOWNERS.");
  }

  private void addFiles() {
    addIf(
        !cluster.spec().get(KafkaSpec.CLUSTER_DOMAIN).isExplicit(),
        "If init imported this cluster, it dropped the DNS domain.",
        "Set clusterDomain, unless the host names end in svc.cluster.local.");
    addIf(
        cluster.managesUsers(),
        "A user's Secret may lack quarkus.properties, acks=all or socket.connection.setup.timeout.ms.",
        "Write its client files again (docs/security.md#update-the-client-files-of-a-secret).");
    addIf(
        new UpgradeSteps(cluster, versions).patchesProvisioner(),
        "A heap patch of the provisioner that removes KAFKA_JMX_OPTS is outdated.",
        "Copy the patch again (docs/topics.md#if-the-provisioner-runs-out-of-memory).");
    add(
        "If the output directory has no .gitattributes, Git shows the jars in diffs.",
        "Add that file (docs/repository-tools.md#gitignore-and-gitattributes).");
  }

  private boolean hasLargeSegmentsByDefault() {
    return !cluster.spec().value(KafkaSpec.CONFIG).containsKey(SEGMENT_BYTES)
        && cluster.brokers().stream()
            .map(broker -> broker.options().getOrDefault(SEGMENT_BYTES, ""))
            .map(KafkaNodeConfig::parseLong)
            .anyMatch(bytes -> bytes.orElse(Long.MAX_VALUE) > SMALL_SEGMENT_BYTES);
  }

  private boolean lacksSetting(String property) {
    return cluster.brokers().stream().anyMatch(broker -> !broker.options().containsKey(property));
  }

  private void addIf(boolean applies, String risk, String step) {
    if (applies) {
      add(risk, step);
    }
  }

  private void add(String risk, String step) {
    notes.add(risk + "\n" + step);
  }
}
