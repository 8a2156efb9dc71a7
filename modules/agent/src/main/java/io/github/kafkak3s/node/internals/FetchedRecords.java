package io.github.kafkak3s.node.internals;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/** The records of a Fetch response. Their classes are in different packages in each release. */
public final class FetchedRecords {
  private FetchedRecords() {}

  public static ByteBuffer bytesOf(PartitionData data) {
    Object records = Reflection.call(data, "records");
    return records == null
        ? ByteBuffer.allocate(0)
        : (ByteBuffer) Reflection.call(records, "buffer");
  }
}
