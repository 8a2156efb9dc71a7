package io.github.kafkak3s.faults.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * A record of the workload, as it was sent or found.
 *
 * @param number the position in the order of sending, or the number of the transaction; -1 if the
 *     value is unreadable
 * @param checksum the CRC of the value
 */
public record LogRecord(long offset, String key, long number, long checksum) {
  public static final long NO_OFFSET = -1;

  private static final Pattern NUMBER = Pattern.compile("([0-9]{1,18}) ");

  /** Returns a value that does not fit into one small packet. */
  public static String valueOf(long number) {
    return number + " " + "x".repeat(1500);
  }

  /** Returns the record as it was before Kafka gave it an offset. */
  public LogRecord withoutOffset() {
    return new LogRecord(NO_OFFSET, key, number, checksum);
  }

  public static LogRecord of(long offset, String key, String value) {
    CRC32 crc = new CRC32();
    crc.update(value.getBytes(UTF_8));
    Matcher number = NUMBER.matcher(value);
    return new LogRecord(
        offset, key, number.lookingAt() ? Long.parseLong(number.group(1)) : -1, crc.getValue());
  }
}
