package io.github.kafkak3s.program.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Protects the eligible leader replicas (KIP-966) of offline partitions.
 *
 * <p>Kafka forgets a partition's eligible leader replicas when {@code min.insync.replicas} changes.
 * If the ISR is empty at that time, the partition stays offline even after its brokers have
 * restarted, until the user forces an unclean election. Without KIP-966, the ISR is never empty.
 */
public final class EligibleLeaders {
  private EligibleLeaders() {}

  /**
   * Returns the reason why {@code min.insync.replicas} must not change now, if there is a reason.
   *
   * @param resource a topic, or the cluster-wide defaults, which affect all topics
   */
  public static Optional<String> reasonToKeepMinIsr(Admin admin, ConfigResource resource)
      throws ExecutionException, InterruptedException {
    List<TopicDescription> topics = resource.type() == ConfigResource.Type.TOPIC
        ? ClusterLayout.describeTopics(admin, Set.of(resource.name()))
        : ClusterLayout.describeAllTopics(admin);
    List<TopicPartition> offline = new ArrayList<>();
    for (TopicDescription topic : topics) {
      for (TopicPartitionInfo partition : topic.partitions()) {
        if (partition.isr().isEmpty()) {
          offline.add(new TopicPartition(topic.name(), partition.partition()));
        }
      }
    }
    return offline.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "changing min.insync.replicas now would keep " + Obstacle.namesOf(offline)
                + " offline even after the brokers have restarted. Start the brokers that have their replicas, or delete their topics.");
  }
}
