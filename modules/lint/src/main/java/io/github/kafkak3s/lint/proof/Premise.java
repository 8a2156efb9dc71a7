package io.github.kafkak3s.lint.proof;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.proof.PremiseResult.Status;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The conditions under which counting replicas and voters proves anything. A cluster "survives" a
 * failure only if every premise is shown, or is named as an assumption.
 */
public enum Premise {
  /** Lint's findings decide this premise, because many rules can show that a cluster is broken. */
  WORKING_CLUSTER("the cluster starts and serves its clients", Capability.values()),
  KNOWN_NODES("the settings of every Kafka node are known", Capability.values()),
  DISTINCT_VOTERS("the address of each voter leads to its own controller", Capability.values()),
  REACHABLE_BROKERS(
      "the brokers reach each other", Capability.WRITES, Capability.READS, Capability.DURABILITY),
  KNOWN_TOPICS(
      "the manifests state how each topic is replicated",
      Capability.WRITES,
      Capability.READS,
      Capability.DURABILITY),
  REPLICATED_COMMITS("offset commits wait for the in-sync replicas", Capability.DURABILITY),
  LASTING_DISKS("each pod keeps its disk", Capability.DURABILITY),
  INDEPENDENT_DISKS(
      "the disks fail independently", Capability.WRITES, Capability.READS, Capability.DURABILITY),
  KNOWN_FORMAT("the command that formats an empty disk is known", Capability.DURABILITY),
  TIMELY_FAILOVER("a failover ends before a default producer gives up", Capability.WRITES),
  COMPLETE_SEARCH("lint can try every failure", Capability.values()),
  /**
   * Only a statement about Kubernetes nodes needs this premise. No result depends on it, because
   * the results for nodes already cover every placement of the pods.
   */
  SEPARATE_NODES("pods that must not fail together run on different Kubernetes nodes");

  private final String statement;

  @SuppressWarnings("ImmutableEnumChecker") // The list is immutable.
  private final List<Capability> capabilities;

  Premise(String statement, Capability... capabilities) {
    this.statement = statement;
    this.capabilities = List.of(capabilities);
  }

  /** Returns a clause such as {@code the brokers reach each other}. */
  public String statement() {
    return statement;
  }

  /** Returns the capabilities whose results hold only if this premise does. */
  public List<Capability> capabilities() {
    return capabilities;
  }

  /** Returns the name used in reports, such as {@code lasting-disks}. */
  public String reportName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  PremiseResult shown() {
    return new PremiseResult(this, Status.SHOWN, "", Optional.empty());
  }

  public PremiseResult assumed(String reason, SourceLocation location) {
    return new PremiseResult(this, Status.ASSUMED, reason, Optional.of(location));
  }

  public PremiseResult unknown(String reason, SourceLocation location) {
    return new PremiseResult(this, Status.UNKNOWN, reason, Optional.of(location));
  }

  PremiseResult unknownValue(NodeProperty setting) {
    return unknown("the value of " + setting.name() + " is unknown", setting.keyLocation());
  }

  public PremiseResult refuted(String reason, SourceLocation location) {
    return new PremiseResult(this, Status.REFUTED, reason, Optional.of(location));
  }
}
