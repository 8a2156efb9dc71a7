package io.github.kafkak3s.node.evidence;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

/**
 * A record batch of the metadata log. This class parses Kafka's documented message format itself,
 * because the record classes are in different packages in different releases.
 */
final class MetadataBatch {
  /** The size of the base offset and the length, after which the following positions count. */
  private static final int PREFIX_BYTES = 12;

  private static final int CRC_POSITION = 5;
  private static final int ATTRIBUTES_POSITION = 9;
  private static final int LAST_OFFSET_DELTA_POSITION = 11;
  private static final int RECORDS_POSITION = 49;

  /** Twice the size of the largest batch that a controller writes. */
  private static final int MAX_BYTES = 16 << 20;

  private static final int COMPRESSION_MASK = 0x07;
  private static final int CONTROL_FLAG = 0x20;

  private final long baseOffset;
  private final ByteBuffer body;

  private MetadataBatch(long baseOffset, ByteBuffer body) {
    this.baseOffset = baseOffset;
    this.body = body;
  }

  static MetadataBatch read(DataInputStream segment) throws IOException {
    long baseOffset = segment.readLong();
    int length = segment.readInt();
    if (length < RECORDS_POSITION || length > MAX_BYTES) {
      throw new IOException("The metadata batch at offset " + baseOffset + " is damaged");
    }
    byte[] body = new byte[length];
    segment.readFully(body);
    CRC32C crc = new CRC32C();
    crc.update(body, ATTRIBUTES_POSITION, length - ATTRIBUTES_POSITION);
    if (ByteBuffer.wrap(body).getInt(CRC_POSITION) != (int) crc.getValue()) {
      throw new IOException("The metadata batch at offset " + baseOffset + " has a wrong checksum");
    }
    return new MetadataBatch(baseOffset, ByteBuffer.wrap(body));
  }

  long baseOffset() {
    return baseOffset;
  }

  long lastOffset() {
    return baseOffset + body.getInt(LAST_OFFSET_DELTA_POSITION);
  }

  int sizeInBytes() {
    return PREFIX_BYTES + body.capacity();
  }

  /** Returns the records by offset, in the order of the log. A control batch has none. */
  Map<Long, ApiMessage> records() throws IOException {
    Map<Long, ApiMessage> records = new LinkedHashMap<>();
    short attributes = body.getShort(ATTRIBUTES_POSITION);
    if ((attributes & CONTROL_FLAG) != 0) {
      return records;
    }
    if ((attributes & COMPRESSION_MASK) != 0) {
      throw new IOException("The metadata batch at offset " + baseOffset + " is compressed");
    }
    ByteBufferAccessor fields = new ByteBufferAccessor(body.position(RECORDS_POSITION));
    while (body.hasRemaining()) {
      int length = fields.readVarint();
      int end = body.position() + length;
      fields.readByte(); // attributes
      fields.readVarlong(); // timestamp delta
      long offset = baseOffset + fields.readVarint();
      fields.readVarint(); // the length of the key, which is absent
      fields.readVarint(); // the length of the value
      records.put(offset, readValue(fields));
      body.position(end);
    }
    return records;
  }

  private static ApiMessage readValue(ByteBufferAccessor value) {
    value.readUnsignedVarint(); // frame version
    ApiMessage record =
        MetadataRecordType.fromId((short) value.readUnsignedVarint()).newMetadataRecord();
    record.read(value, (short) value.readUnsignedVarint());
    return record;
  }
}
