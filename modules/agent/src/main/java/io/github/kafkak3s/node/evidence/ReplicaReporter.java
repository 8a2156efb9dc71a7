package io.github.kafkak3s.node.evidence;

import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;

import io.github.kafkak3s.node.common.ClusterView;
import io.github.kafkak3s.node.common.NodeConnection;
import io.github.kafkak3s.node.common.NodeProperties;
import io.github.kafkak3s.node.common.PartitionState;
import io.github.kafkak3s.node.evidence.ReplicaReport.State;
import io.github.kafkak3s.node.internals.LocalBroker;
import io.github.kafkak3s.node.internals.PartitionLog;
import io.github.kafkak3s.program.memory.Fact;
import io.github.kafkak3s.program.memory.Memory;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.requests.AlterClientQuotasRequest;
import org.apache.kafka.common.requests.DescribeClientQuotasRequest;
import org.apache.kafka.common.requests.DescribeConfigsRequest;

/**
 * Writes this broker's {@link ReplicaReport} whenever the last one no longer proves all that it
 * could. Not thread-safe.
 */
public final class ReplicaReporter {
  /** The pause is short, because a new partition has no evidence until the next report. */
  public static final long PAUSE_MILLIS = 500;

  /** The pause after a report or its failure, which limits the cost while much is changing. */
  public static final long REPORT_PAUSE_MILLIS = 2_000;

  /** Kafka deletes old segments of the metadata log, so even an unchanged report is repeated. */
  private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(10);

  private static final short DESCRIBE_CONFIGS_VERSION = 4;
  private static final short CLIENT_QUOTAS_VERSION = 1;

  private final NodeProperties node;
  private final ClusterView view;
  private final MetadataLog metadataLog;

  /** Null until this process has written a report. */
  private ReplicaReport written;

  private long writtenNanos;
  private long examinedOffset;

  public ReplicaReporter(NodeProperties node, ClusterView view) {
    this.node = node;
    this.view = view;
    this.metadataLog =
        new MetadataLog(node.logDirectories().get(0), LocalBroker::appliedMetadataOffset);
  }

  /** Writes a report if one is due, and returns the milliseconds until the next run. */
  public long run() throws IOException {
    return view.isBrokerRunning() && reportIfDue() ? REPORT_PAUSE_MILLIS : PAUSE_MILLIS;
  }

  /** Returns whether it had to examine the replicas. */
  private boolean reportIfDue() throws IOException {
    ClusterHistory history = metadataLog.read();
    boolean isOutdated = written == null
        || history.reportsDueSince() > written.offset()
        || System.nanoTime() - writtenNanos > REPEAT_NANOS;
    if (!isOutdated && (written.isAllInSync() || history.lastPartitionChange() <= examinedOffset)) {
      return false;
    }
    try (NodeConnection broker =
        new NodeConnection(node.brokerAddress(), node.brokerClientProperties())) {
      ReplicaReport report = ReplicaReport.of(
          metadataLog.lastOffset(), fetchDefaults(broker), examineReplicas(broker));
      if (isOutdated || !report.hasSameStatesAs(written)) {
        // A topic that has only just begun to sync may still have older records in the page cache.
        PartitionLog.flushLogsThatSync();
        save(broker, new ReportStamps(node).stamp(report));
        written = report;
        writtenNanos = System.nanoTime();
      }
      examinedOffset = report.offset();
    }
    return true;
  }

  private Map<String, State> examineReplicas(NodeConnection broker) throws IOException {
    InSyncMarkers markers = new InSyncMarkers(node.logDirectories());
    Map<String, State> replicas = new HashMap<>();
    for (PartitionState partition : PartitionState.allIn(broker.fetchMetadata())) {
      if (partition.replicas().contains(node.nodeId())) {
        boolean isInSync = !partition.isOffline() && partition.isInSync(node.nodeId());
        replicas.put(partition.id().toString(), markers.update(partition.id(), isInSync));
      }
    }
    return replicas;
  }

  private Durability fetchDefaults(NodeConnection broker) throws IOException {
    DescribeConfigsRequestData request = new DescribeConfigsRequestData();
    request
        .resources()
        .add(new DescribeConfigsResource()
            .setResourceType(ConfigResource.Type.BROKER.id())
            .setResourceName(Integer.toString(node.nodeId()))
            .setConfigurationKeys(List.of(Durability.FLUSH_PROPERTY, MIN_IN_SYNC_REPLICAS_CONFIG)));
    DescribeConfigsResponseData response = (DescribeConfigsResponseData)
        broker.send(new DescribeConfigsRequest(request, DESCRIBE_CONFIGS_VERSION));
    Map<String, String> config = new HashMap<>();
    response.results().get(0).configs().forEach(each -> config.put(each.name(), each.value()));
    return new Durability(
        "1".equals(config.get(Durability.FLUSH_PROPERTY)),
        Integer.parseInt(config.get(MIN_IN_SYNC_REPLICAS_CONFIG)));
  }

  /** An admin client could wait for a broker that has just failed, and would log its config. */
  private void save(NodeConnection broker, ReplicaReport report) throws IOException {
    DescribeClientQuotasResponseData quotas = (DescribeClientQuotasResponseData) broker.send(
        new DescribeClientQuotasRequest.Builder(Memory.CLIENT_IDS).build(CLIENT_QUOTAS_VERSION));
    List<String> clientIds = quotas.entries().stream()
        .map(entry -> String.valueOf(entry.entity().get(0).entityName()))
        .collect(Collectors.toList());
    List<ClientQuotaAlteration> changes = Memory.changesToPut(
        Fact.REPLICA_REPORT, Integer.toString(node.nodeId()), report.text(), clientIds);
    broker.send(new AlterClientQuotasRequest.Builder(changes, false).build(CLIENT_QUOTAS_VERSION));
  }
}
