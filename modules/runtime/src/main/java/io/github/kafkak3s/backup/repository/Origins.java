package io.github.kafkak3s.backup.repository;

import io.github.kafkak3s.backup.job.Requests;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Recognizes a partition that was lost with its disk and then filled again, which neither its topic
 * id nor its end offset shows. A partition's origin is the timestamp of its record at offset 0, or
 * -1 if there is no such record.
 */
public final class Origins {
  private Origins() {}

  public static Map<TopicPartition, Long> fetch(Admin admin, Collection<TopicPartition> partitions)
      throws ExecutionException, InterruptedException {
    Map<TopicPartition, OffsetSpec> request = new HashMap<>();
    partitions.forEach(partition -> request.put(partition, OffsetSpec.forTimestamp(0)));
    Map<TopicPartition, Long> origins = new HashMap<>();
    if (!request.isEmpty()) {
      Requests.retry(() -> admin.listOffsets(request).all().get())
          .forEach((partition, first) ->
              origins.put(partition, first.offset() == 0 ? first.timestamp() : -1));
    }
    return origins;
  }

  /** Compares the current origin with the origin from a time when the end offset was above 0. */
  public static boolean wasRefilled(long earlier, long current, Manifest.Topic topic) {
    // Replicas compact independently, so a record can reappear when the leader changes.
    if (earlier < 0 && topic.isCompacted()) {
      return false;
    }
    return current >= 0 && current != earlier;
  }
}
