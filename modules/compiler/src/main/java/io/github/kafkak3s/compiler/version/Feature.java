package io.github.kafkak3s.compiler.version;

import io.github.kafkak3s.compiler.version.Protection.Scope;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The table of the differences between versions. A feature belongs to the version that introduced
 * it, and to all later versions. A row can also describe the feature's effect, for the plan, and
 * the known bug of the earlier versions, for {@code upgrade}. A cluster with {@code agent: false}
 * lacks the features whose rows start with {@code agent}.
 */
public enum Feature {
  STABLE_ANTI_AFFINITY(pods(Level.STABLE_ANTI_AFFINITY)
      .effect("Adding a pool of brokers no longer restarts any pods.")),
  SAFER_STARTUP(pods(Level.SAFER_STARTUP)
      .effect(
          "The status of a failed pod shows why it failed. The startup probe waits longer for a large disk.")
      .fixes("The startup probe allows 15 minutes, regardless of the disk size.")),
  FORMAT_SCRIPT_OUTSIDE_CHECKSUM(
      pods(Level.SAFER_STARTUP).effect("Changing metadataVersion no longer restarts any pods.")),
  NO_SYSTEM_NAMESPACES(pods(Level.SAFER_STARTUP)),
  RETENTION_BY_DISK_SIZE(newClusters(Level.SAFER_STARTUP)),
  NO_PROVISIONING_JOB(
      pods(Level.PROVISIONER_DEPLOYMENT)
          .effect(
              "Topics and users are also updated when you revert a commit. An unchanged StatefulSet is no longer reported as configured by kubectl apply.")),
  QUORUM_GROWTH(pods(Level.PROVISIONER_DEPLOYMENT)),
  IN_SYNC_READINESS(pods(Level.IN_SYNC_READINESS)
      .effect(
          "Rolling updates and kubectl drain wait until the replicas of a restarted broker are in sync.")
      .fixes(
          "Readiness checks only the port, so rolling updates do not wait for in-sync replicas.")),
  READINESS_AGENT(agent(Level.READINESS_AGENT)
      .effect("The readiness probe no longer starts a JVM, and works with any number of topics.")
      .fixes(
          "The readiness probe starts a JVM. Above about 3,000 topics, restarted brokers never become ready.")
      .providedBy(
          Scope.SEVERAL_BROKERS,
          "Only a probe that starts a JVM can wait for in-sync replicas, and its heap limits the number of topics.",
          AgentPart.READINESS)),
  FORMAT_GUARD(agent(Level.READINESS_AGENT)
      .effect(
          "From Kafka 4.1, a controller formats an empty disk by itself as soon as that is safe.")
      .providedBy(
          Scope.SEVERAL_NODES,
          "Controllers with empty disks can erase the metadata, unless bootstrap is false. A replaced disk then needs reformat.",
          AgentPart.FORMAT_GUARD)),
  NO_READINESS_SCRIPT(newClusters(Level.READINESS_AGENT)),
  CERTIFICATE_RELOAD(agent(Level.CERTIFICATE_RELOAD)
      .effect("Kafka loads a renewed certificate without a restart.")
      .fixes(
          "A renewed certificate needs a new restart value before the old certificate expires, and the CA cannot be rotated.")
      .providedBy(
          Scope.TLS,
          "A renewed certificate needs a new restart value before the old certificate expires.",
          AgentPart.CERTIFICATE_RELOAD)),
  CONFIG_COPY(pods(Level.CERTIFICATE_RELOAD)
      .effect(
          "A container that restarts during a rolling update keeps the configuration that its pod started with.")
      .fixes(
          "A container that restarts during a rolling update gets the new configuration early.")),
  APPENDED_PATCH_VARIABLES(pods(Level.CERTIFICATE_RELOAD)),
  UNATTENDED_DISK_REPLACEMENT(agent(Level.CERTIFICATE_RELOAD)),
  PROGRAM_CONFIG_MAPS(
      agent(Level.PROGRAM_CONFIG_MAPS)
          .effect(
              "The plugin's helper program node.jar has a ConfigMap of its own, which shows its SHA-256.")),
  HOST_NETWORK_CLIENTS(pods(Level.PROGRAM_CONFIG_MAPS)
      .effect("Pods on the host network can connect to Kafka.")
      .fixes("The NetworkPolicy blocks clients on the host network.")),
  AGGREGATED_CERTIFICATE_ALERT(pods(Level.PROGRAM_CONFIG_MAPS)
      .effect("The certificate alert keeps firing when the exporter pod is replaced.")
      .fixes("The certificate alert resets when the exporter pod is replaced.")),
  LIVE_READINESS(agent(Level.LIVE_READINESS)
      .effect("A broker or controller that falls behind becomes unready.")
      .fixes("A broker that falls behind stays ready.")
      .providedBy(
          Scope.SEVERAL_NODES,
          "A broker or controller that falls behind stays ready, so an update or a drain can stop a second pod.",
          AgentPart.READINESS)),
  READINESS_AGENT_IN_EVERY_POD(agent(Level.LIVE_READINESS)
      .fixes("A dedicated controller is ready as soon as its port is open.")),
  PAUSE_BETWEEN_RESTARTS(pods(Level.LIVE_READINESS)
      .fixes("Pods restart only 10 s apart, so clients can wait for an outdated IP address.")),
  SHARED_KUBERNETES_NODES(
      pods(Level.LIVE_READINESS)
          .effect(
              "A pool with spread: preferred or none can share Kubernetes nodes with the other pools.")
          .fixes(
              "A pool with spread: preferred cannot share Kubernetes nodes with a pool that has spread: required.")),
  CLIENT_LIMITS(
      pods(Level.OVERLOAD_PROTECTION)
          .effect("Brokers limit client connections (docs/faulty-clients.md).")
          .fixes(
              "One application that leaks connections or producers can fill the heaps of all brokers.")),
  RESERVED_TOKEN_NAMES(agent(Level.OVERLOAD_PROTECTION)
      .effect("Brokers reject OAuth tokens that have their own name.")
      .fixes("With OAuth, a token for the user CN=<cluster> has full access.")
      .providedBy(
          Scope.OAUTH,
          "A token for the user CN=<cluster> has full access, unless your own validator rejects it.",
          AgentPart.TOKEN_VALIDATOR)),
  EXIT_ON_OUT_OF_MEMORY(pods(Level.OVERLOAD_PROTECTION)),
  JVM_RECOVERY(agent(Level.OVERLOAD_PROTECTION)
      .effect("Kafka restarts if its JVM is out of memory or frozen.")
      .fixes("A broker that is out of memory or frozen is not restarted.")
      .providedBy(
          Scope.ALL,
          "A JVM that only collects garbage is not restarted.",
          AgentPart.JVM_RECOVERY,
          AgentPart.AUTOMATIC_RECOVERY)),
  USAGE_METRICS(agent(Level.OVERLOAD_PROTECTION)
      .effect("Kafka pods report their heap and disk usage to the status goal and to Prometheus.")
      .providedBy(
          Scope.ALL,
          "Kafka pods report no heap, disk or traffic metrics, so their alerts cannot fire.",
          AgentPart.PORT)),
  NEW_DISK_GUARD(agent(Level.DISK_FAILURES)
      .protects(Concern.RECORDS)
      .effect("A broker with an empty disk waits until other brokers lead its partitions.")
      .fixes("After a power cut, one broker with an empty disk can erase all other replicas.")
      .providedBy(Scope.SEVERAL_BROKERS, AgentPart.LOG_GUARD)),
  SYNCED_FORMAT(pods(Level.DISK_FAILURES)
      .effect(
          "A power cut no longer damages the files of a new pod. It loses the last 30 seconds of records unless spec.config has log.flush.interval.messages: 1 (docs/power-cut.md).")
      .fixes("A pod may not start after a power cut in its first 30 seconds.")),
  SYNC_BEFORE_ACKNOWLEDGING(newClusters(Level.DISK_FAILURES)),
  DISK_WATCHDOG(agent(Level.DISK_FAILURES)
      .effect("A broker whose disk hangs gives up its partitions, and restarts.")
      .fixes("A broker whose disk hangs stays the leader of partitions that accept no writes.")
      .providedBy(
          Scope.SEVERAL_BROKERS,
          AgentPart.DISK_WATCHDOG,
          AgentPart.PORT,
          AgentPart.AUTOMATIC_RECOVERY)),
  PRODUCER_ID_LIMIT(agent(Level.DISK_FAILURES)
      .protects(Concern.RECORDS)
      .effect(
          "Idle producers are forgotten early only in a topic whose producer ids threaten the heap. A retry there can then duplicate or lose a record.")
      .fixes(
          "The short producer.id.expiration.ms can lose or duplicate a record of an idle or lagging producer.")
      .providedBy(
          Scope.BROKERS,
          "One application that leaks producers can fill the heaps of all brokers.",
          AgentPart.PRODUCER_ID_LIMIT)),
  LISTENER_LIMITS(
      pods(Level.DISK_FAILURES)
          .effect("A full listener or a stalled upload does not affect the other listeners.")
          .fixes(
              "At max.connections, brokers disconnect working clients, and stalled uploads can stop replication.")),
  PEER_ADDRESSES(agent(Level.DNS_OUTAGES)
      .protects(Concern.AVAILABILITY)
      .effect("Running Kafka nodes reach each other while DNS is down.")
      .fixes("Losing the Kubernetes node that runs CoreDNS can stop all writes.")
      .providedBy(Scope.SEVERAL_NODES, AgentPart.PEER_ADDRESSES)),
  ELECTION_EVIDENCE(
      agent(Level.DNS_OUTAGES)
          .protects(Concern.RECORDS)
          .effect(
              "Brokers elect a leader only with evidence from the time when its records were written.")
          .fixes(
              "An automatic election can discard records. Until this is fixed, do not change min.insync.replicas or the flush settings while partitions are offline or lack in-sync replicas.")),
  WATCHDOG_CHECKS_PARTITIONS(
      agent(Level.DNS_OUTAGES)
          .effect(
              "A broker whose disk hangs keeps running if no other broker can lead its partitions.")
          .fixes(
              "The disk watchdog can shut down the only in-sync broker, and stops working after brokers are removed.")),
  ABILITIES_IN_JAR_HEADERS(pods(Level.DNS_OUTAGES)),
  BOUNDED_EARLY_SEGMENTS(agent(Level.DNS_OUTAGES)
      .effect("A flood of producers creates a limited number of segments.")
      .fixes("A long flood of producers creates segments without limit.")),

  EXPORTER_TOLERATIONS(pods(Level.DNS_OUTAGES)
      .fixes("The metrics exporter does not get the tolerations of the brokers.")),
  LOG_COMPARISON(agent(Level.PARTIAL_FAILURES)
      .protects(Concern.RECORDS)
      .effect("After an outage, a replica does not lead if another replica has more records.")
      .fixes("After a power cut, one damaged or old disk can erase records on all replicas.")
      .providedBy(Scope.SEVERAL_BROKERS, AgentPart.LOG_GUARD, AgentPart.PORT)),
  TIME_INDEX_CHECK(pods(Level.PARTIAL_FAILURES)
      .protects(Concern.RECORDS)
      .effect("A starting broker rebuilds a zeroed time index.")
      .fixes("A power cut can zero a time index, after which retention deletes its segment early.")
      .providedBy(Scope.BROKERS, AgentPart.PEER_CHECKS)),
  TRANSACTION_MARKERS(agent(Level.PARTIAL_FAILURES)
      .protects(Concern.RECORDS)
      .effect("A transaction that ends while a partition is offline also ends in that partition.")
      .fixes(
          "If a transaction ends while a partition is offline, Kafka can commit or abort only part of it.")
      .providedBy(Scope.SKIPPED_MARKERS, AgentPart.LOG_GUARD)),
  DISK_LINEAGE(agent(Level.PARTIAL_FAILURES)
      .effect("A disk from another installation of the cluster does not join.")
      .fixes(
          "Disks from two installations of the cluster can join, and overwrite each other's metadata.")
      .providedBy(Scope.SEVERAL_NODES, AgentPart.PEER_CHECKS, AgentPart.PORT)),
  SCRUBBING(agent(Level.PARTIAL_FAILURES)
      .effect("Kafka nodes verify their log files every week (docs/damaged-disks.md).")
      .fixes("A damaged segment goes unnoticed, and can spread to new replicas.")
      .providedBy(Scope.ALL, AgentPart.PEER_CHECKS)),
  PEER_CHECKS(agent(Level.PARTIAL_FAILURES)
      .effect("Kafka nodes measure the pod network and each other's clocks.")),
  CLOCK_AHEAD_GUARD(agent(Level.PARTIAL_FAILURES)
      .protects(Concern.RECORDS)
      .effect(
          "A broker whose clock is far ahead of the other Kafka nodes does not run (docs/clocks.md).")
      .fixes("One broker whose clock is far ahead can delete records on all replicas.")
      .providedBy(Scope.SEVERAL_NODES, AgentPart.PEER_CHECKS, AgentPart.PORT)),
  CLOCK_STEP_RESTART(agent(Level.PARTIAL_FAILURES)
      .protects(Concern.AVAILABILITY)
      .effect(
          "Kafka restarts after its clock has stepped back, unless spec.automaticRecovery is false.")
      .fixes("After a controller's clock steps back, the quorum may not fail over.")
      .providedBy(Scope.SEVERAL_NODES, AgentPart.PEER_CHECKS, AgentPart.AUTOMATIC_RECOVERY)),
  OPTIONAL_RECOVERY(agent(Level.PARTIAL_FAILURES)),
  AGENT_HEALTH(agent(Level.AGENT_HEALTH)
      .effect("The agent in the Kafka pods reports its own failures.")
      .fixes("A task of the agent can fail unnoticed.")),
  LOSS_WITHOUT_SYNCING(agent(Level.AGENT_HEALTH)
      .protects(Concern.RECORDS)
      .effect(
          "A broker that has lost committed records waits for the other replicas, also if its topics do not sync. If a node stays off after a power cut, it waits for you (docs/agent.md#holds).")
      .fixes("In a topic that does not sync, one damaged disk can erase records on all replicas.")),
  LIMITED_HOLDS(agent(Level.AGENT_HEALTH)
      .protects(Concern.AVAILABILITY)
      .effect("A broker that has lost no records waits for its peers for at most a minute.")
      .fixes(
          "After an outage, intact brokers can wait for as long as another one loads its logs.")),
  SPACE_GUARD(agent(Level.AGENT_HEALTH)
      .protects(Concern.AVAILABILITY)
      .effect(
          "Brokers reject writes before their disks are full, unless spec.rejectWritesOnFullDisks is false.")
      .fixes("One application that writes too much can fill the disks and stop all brokers.")
      .providedBy(Scope.BROKERS, AgentPart.SPACE_GUARD)),
  START_PROGRESS(agent(Level.AGENT_HEALTH)
      .effect(
          "The startup probe waits for as long as log recovery makes progress. A start without progress is restarted after 15 minutes.")
      .fixes("On a slow disk, the startup probe can kill log recovery again and again.")
      .providedBy(Scope.ALL, AgentPart.START_PROGRESS)),
  TRAFFIC_METRICS(agent(Level.AGENT_HEALTH)
      .effect("Brokers report their throughput and latency to the status goal and to Prometheus.")),
  SMALL_SEGMENTS(newClusters(Level.AGENT_HEALTH)),
  BOUNDED_COMPACTION(
      pods(Level.OPTIONAL_AGENT)
          .protects(Concern.AVAILABILITY)
          .effect(
              "Compaction needs little free space, because its rate is limited and replaced segments are deleted sooner.")
          .fixes(
              "Compaction can need as much free space as the compacted topics, and fill all disks at once.")),
  SPACE_GUARD_COUNTS_REPLICAS(agent(Level.OPTIONAL_AGENT)
      .protects(Concern.AVAILABILITY)
      .effect(
          "Brokers also reject writes if one disk is full, and the cluster cannot spare its broker. The error is NOT_ENOUGH_REPLICAS.")
      .fixes("While one broker is down, a producer can fill the disk of a second broker.")),
  OPTIONAL_AGENT(pods(Level.OPTIONAL_AGENT)),
  ALERT_LABELS(
      pods(Level.OPTIONAL_AGENT).effect("Every alert has the labels kafka_cluster and namespace.")),
  DEAD_THREAD_ALERT(agent(Level.OPTIONAL_AGENT)),
  QUIET_ACL_REQUESTS(agent(Level.OPTIONAL_AGENT)),
  AGENT_DIGEST(
      agent(Level.OPTIONAL_AGENT)
          .effect(
              "The pod template has the agent's digest, so that an update of the agent reaches the pods.")),

  LIVE_READINESS_SCRIPT(withoutAgent(Level.UNATTENDED_KAFKA)
      .protects(Concern.AVAILABILITY)
      .effect(
          "A Kafka node becomes unready if it is isolated, its disk hangs, or its clock has stepped far back.")
      .fixes("An isolated or hung Kafka node stays ready, so a drain can stop a second one.")),
  STALE_DNS_ANSWERS(withoutAgent(Level.UNATTENDED_KAFKA)
      .protects(Concern.AVAILABILITY)
      .effect("With Java 21 or later, running Kafka nodes reach each other while DNS is down.")
      .fixes("Losing the Kubernetes node that runs CoreDNS can stop all writes.")),
  GUARDED_EMPTY_DISKS(withoutAgent(Level.UNATTENDED_KAFKA)
      .protects(Concern.RECORDS)
      .effect(
          "With bootstrap: false, a broker with an empty disk waits until other brokers lead its partitions.")
      .fixes(
          "A broker that starts with an empty disk can erase the replicas of offline partitions.")),

  FREE_SPACE_CHECK(pods(Level.UNATTENDED_KAFKA)
      .protects(Concern.RECORDS)
      .effect("Kafka does not start while a volume has less than 64 MiB free.")
      .fixes("From Kafka 4.0, a restart on a full disk can erase records and all topics.")),
  LISTENER_CERTIFICATE_ALERT(pods(Level.UNATTENDED_KAFKA)
      .effect("With metrics.alerts, the certificate alert covers every listener.")
      .fixes("No alert fires before the certificate of an external listener expires.")),
  NODE_DISK_ALERTS(withoutAgent(Level.UNATTENDED_KAFKA)
      .effect("With metrics.alerts, the metrics of node-exporter raise alerts for full disks.")
      .fixes("No alert fires before a disk is full.")),
  ASSUMED_FORMATION(pods(Level.UNATTENDED_KAFKA)),

  LASTING_DNS_ANSWERS(
      withoutAgent(Level.AGED_CLUSTERS)
          .protects(Concern.AVAILABILITY)
          .effect("With Java 21 or later, Kafka nodes keep their DNS answers for ten years.")
          .fixes(
              "After a week without a restart, losing the Kubernetes node that runs CoreDNS can stop all writes.")),
  FREE_INODES_CHECK(pods(Level.AGED_CLUSTERS)
      .protects(Concern.RECORDS)
      .effect("Kafka does not start while a volume is almost out of inodes.")
      .fixes("From Kafka 4.0, a restart without free inodes can erase records and all topics.")),
  BROKER_DISK_READINESS(
      withoutAgent(Level.AGED_CLUSTERS)
          .protects(Concern.AVAILABILITY)
          .effect("A broker that is not a controller becomes unready if its disk hangs.")
          .fixes(
              "A broker that is not a controller stays ready while its disk hangs, so a drain can stop a second one.")),
  VOLUME_DISK_ALERTS(withoutAgent(Level.AGED_CLUSTERS)
      .effect("With metrics.alerts, the disk alerts count inodes, and ignore unrelated disks.")
      .fixes("The disk alerts ignore inodes, and fire for disks that Kafka does not use.")),

  PROVISIONER_DEPLOYMENT(provisioner(ProgramVersion.INIT_CONTAINER)),
  REPLICA_MOVES(
      provisioner(ProgramVersion.FIRST_MOVER).effect("moves replicas when brokers change")),
  CONTINUOUS_PROVISIONER(provisioner(ProgramVersion.FIRST_WATCHER)
      .protects(Concern.ACCESS)
      .effect("removes surplus permissions every minute")),
  RETENTION_REQUESTS(provisioner(ProgramVersion.FIRST_WATCHER)
      .protects(Concern.RECORDS)
      .effect("lowers retention only on request")),
  MANUAL_LOCKOUTS(provisioner(ProgramVersion.MEMORY)
      .protects(Concern.ACCESS)
      .effect("keeps manual lockouts")
      .fixes("The old provisioner can restore access that was revoked by hand.")),
  GUARDED_DELETIONS(provisioner(ProgramVersion.MEMORY)
      .protects(Concern.RECORDS)
      .effect("deletes an absent topic only once")
      .fixes("The old provisioner can delete records that no plan has listed.")),
  HELD_CLEANUP_POLICY(provisioner(ProgramVersion.MEMORY)
      .protects(Concern.RECORDS)
      .effect("keeps all records while a cleanup.policy is on hold")),
  PROVISIONER_LIVENESS(provisioner(ProgramVersion.MEMORY).effect("restarts if it hangs")),
  ACCESS_ALERT(provisioner(ProgramVersion.MEMORY)),
  REVOCATIONS_WHILE_PAUSED(provisioner(ProgramVersion.MEMORY)),
  NAME_SECTIONS(provisioner(ProgramVersion.MEMORY)),
  DECLARED_RESTRICTIONS(provisioner(ProgramVersion.DECLARED_RESTRICTIONS)
      .protects(Concern.ACCESS)
      .effect("lifts only the restrictions that Git declared")
      .fixes("An edit of a user or a new password can end a manual lockout.")),
  PERMANENT_RECEIPTS(provisioner(ProgramVersion.DECLARED_RESTRICTIONS)
      .protects(Concern.RECORDS)
      .effect("repeats no deletion after a revert")
      .fixes("A revert can repeat an earlier deletion of records.")),
  POSTPONED_DURABILITY(
      provisioner(ProgramVersion.REMEMBERED_PEERS)
          .effect("postpones stricter durability settings while replicas are missing")
          .fixes(
              "The old provisioner can raise min.insync.replicas during an outage, after which an automatic election can discard records.")),
  /** The provisioner supports every field of kafka.yaml, so that no edit requires an upgrade. */
  ALL_PROVISIONED_FIELDS(provisioner(ProgramVersion.REMEMBERED_PEERS)),

  BATCHED_CHANGES(
      provisioner(ProgramVersion.BATCHED_CHANGES).effect("sends its changes in batches")),
  MATCHED_REPLICAS(
      provisioner(ProgramVersion.MATCHED_REPLICAS)
          .effect(
              "adds replicas to declared topics that have fewer than the default replication factor")
          .fixes(
              "The old provisioner can raise min.insync.replicas before a topic has enough replicas, and does not spread replicas over new zones.")),
  SIMULTANEOUS_BACKUPS(
      backup(ProgramVersion.ONE_PASS).effect("backs up all brokers at the same time")),
  BACKUP_VERIFICATION(backup(ProgramVersion.ONE_PASS).effect("verifies the backups every night")),
  STRICT_BACKUPS(backup(ProgramVersion.FIRST_WATCHER)
      .effect("fails if the repository has vanished or a partition is offline")),
  LAST_BACKUP_KEPT(backup(ProgramVersion.FIRST_WATCHER)
      .protects(Concern.RECORDS)
      .effect("keeps the last backup of a lost topic or cluster")
      .fixes("Pruning can delete the only backup of a lost topic.")),
  REPLACEABLE_BACKUP_JOBS(backup(ProgramVersion.FIRST_WATCHER)),
  RESTORED_RECORDS_KEPT(backup(ProgramVersion.MEMORY)
      .effect("protects restored records when their cleanup.policy has changed")
      .fixes("Restored records can expire right after a restore.")),
  SYNCED_RESTORE(backup(ProgramVersion.SYNCED_WRITES)
      .effect("syncs a restore to disk before it reports success")
      .fixes("A power cut right after a restore can lose restored records.")),
  CLOCK_SAFE_BACKUPS(backup(ProgramVersion.PEER_CHECKS)
      .protects(Concern.RECORDS)
      .effect("keeps its restore points if a clock is ahead")
      .fixes("One backup that is dated in the future can expire its broker's other backups.")),
  MAINTENANCE_BEFORE_FIRST_BACKUP(
      backup(ProgramVersion.AGENT_HEALTH).effect("allows pruning before the first backup")),
  BACKUP_YIELDS_TO_WRITES(backup(ProgramVersion.BATCHED_CHANGES)
      .effect("stops before its hard links cause rejected writes")
      .fixes("A slow backup can make the brokers reject writes until it ends.")),

  SPLIT_BACKUP_SETTINGS(backup(ProgramVersion.BATCHED_CHANGES)),

  STUCK_JOB_DELETION(
      restarter(ProgramVersion.FIRST_WATCHER).effect("deletes backup Jobs that cannot start")),
  STUCK_JOB_GRACE_PERIOD(restarter(ProgramVersion.MEMORY)
      .effect("waits for a backup Job that is only briefly unready")),
  RENEWAL_RESTARTS(restarter(ProgramVersion.MATCHED_REPLICAS)
      .protects(Concern.AVAILABILITY)
      .effect("restarts Kafka pods without the agent after a certificate is renewed")
      .fixes("The old restarter does not restart the Kafka pods after a certificate is renewed.")),
  INDEPENDENT_RENEWALS(restarter(ProgramVersion.INDEPENDENT_RENEWALS)
      .protects(Concern.AVAILABILITY)
      .effect("loads a renewed certificate in time, even if a listener's Secret is wrong")
      .fixes("One wrong Secret keeps the old restarter from loading any renewed certificate.")),

  POLICY_FINALIZER(policy(AdmissionPolicyVersion.SECOND)
      .effect("survives kubectl delete -k")
      .fixes("The old admission policy does not survive kubectl delete -k.")),
  POLICY_REQUIRES_DRAIN(policy(AdmissionPolicyVersion.THIRD)
      .effect("rejects removing a broker before its drain is deployed")
      .fixes("The old admission policy allows removing a broker before its drain is deployed.")),

  IGNORED_OLD_VOLUMES(volumes(VolumeVersion.SECOND)
      .fixes("Argo CD stays OutOfSync after a declared volume is moved or removed.")),
  POLICY_KEEPS_VOLUMES_BOUND(volumes(VolumeVersion.SECOND)
      .effect("rejects unbinding a declared volume")
      .fixes("The old admission policy lets kubectl replace unbind the declared volumes."));

  /** The subject that is at risk without a feature. */
  public enum Concern {
    ACCESS,
    RECORDS,
    AVAILABILITY,
    OTHER
  }

  private enum Mode {
    BOTH,
    AGENT,
    NO_AGENT
  }

  private record Row(
      Part part,
      Version since,
      Mode mode,
      Concern concern,
      Optional<String> effect,
      Optional<String> bug,
      Optional<Protection> protection) {
    Row(Part part, Version since) {
      this(
          part,
          since,
          Mode.BOTH,
          Concern.OTHER,
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }

    Row protects(Concern subject) {
      return new Row(part, since, mode, subject, effect, bug, protection);
    }

    Row effect(String text) {
      return new Row(part, since, mode, concern, Optional.of(text), bug, protection);
    }

    /** Declares that the bug of the earlier versions returns if one of the parts is turned off. */
    Row providedBy(Scope scope, AgentPart... parts) {
      return providedBy(scope, bug.orElseThrow(), parts);
    }

    Row providedBy(Scope scope, String loss, AgentPart... parts) {
      return new Row(
          part,
          since,
          mode,
          concern,
          effect,
          bug,
          Optional.of(new Protection(scope, loss, List.of(parts))));
    }

    Row fixes(String text) {
      return new Row(part, since, mode, concern, effect, Optional.of(text), protection);
    }
  }

  private final Row row;

  Feature(Row row) {
    this.row = row;
  }

  private static Row pods(Level since) {
    return new Row(Part.PODS, since);
  }

  /** Starts the row of a feature of the Kafka pods that needs {@code node.jar}. */
  private static Row agent(Level since) {
    return pods(since, Mode.AGENT);
  }

  /** Starts the row of a feature that only Kafka pods without the agent have. */
  private static Row withoutAgent(Level since) {
    return pods(since, Mode.NO_AGENT);
  }

  private static Row pods(Level since, Mode mode) {
    return new Row(
        Part.PODS,
        since,
        mode,
        Concern.OTHER,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Starts the row of a default that must never reach a running cluster, such as a size limit. */
  private static Row newClusters(Level since) {
    return new Row(Part.FIRST_DEPLOYMENT, since);
  }

  private static Row provisioner(ProgramVersion since) {
    return new Row(Part.PROVISIONER, since);
  }

  private static Row backup(ProgramVersion since) {
    return new Row(Part.BACKUP, since);
  }

  private static Row restarter(ProgramVersion since) {
    return new Row(Part.RESTARTER, since);
  }

  private static Row policy(AdmissionPolicyVersion since) {
    return new Row(Part.ADMISSION_POLICY, since);
  }

  private static Row volumes(VolumeVersion since) {
    return new Row(Part.DECLARED_VOLUMES, since);
  }

  /** Returns the features that exactly one of two versions has, if they have a described effect. */
  public static List<Feature> describedBetween(Part part, Version one, Version other) {
    return Stream.of(values())
        .filter(each -> each.part() == part && each.row.effect().isPresent())
        .filter(each -> each.isIn(one) != each.isIn(other))
        .toList();
  }

  /** Returns whether the given version of this feature's {@link #part} has the feature. */
  public boolean isIn(Version version) {
    return version.number() >= row.since().number();
  }

  public Part part() {
    return row.part();
  }

  public boolean needsAgent() {
    return row.mode() == Mode.AGENT;
  }

  /** Returns whether the feature exists for a cluster with this value of {@code spec.agent}. */
  public boolean appliesWithAgent(boolean hasAgent) {
    return row.mode() != (hasAgent ? Mode.NO_AGENT : Mode.AGENT);
  }

  public Concern concern() {
    return row.concern();
  }

  /** Returns whole sentences for the Kafka pods, and a verb phrase for any other part. */
  public String effect() {
    return row.effect().orElseThrow();
  }

  /** Returns the known bug or limitation of the versions that lack this feature. */
  public Optional<String> fixedBug() {
    return row.bug();
  }

  /** Returns empty for a feature that is only configuration, or that refines an earlier feature. */
  public Optional<Protection> protection() {
    return row.protection();
  }
}
