package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.kafka.DeniedRequest;
import io.github.kafkak3s.core.kafka.JsonLog;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads denied requests from the logs of running pods. Not thread-safe. */
public final class DenialLog {

  private static final int CHUNK_BYTES = 1 << 18;

  private final Map<Path, Long> offsets = new LinkedHashMap<>();

  /** Creates a reader that starts at the current end of each log. */
  public DenialLog(List<Path> logs) {
    logs.forEach(log -> offsets.put(log, log.toFile().length()));
  }

  /** Returns the distinct requests in the lines that were completed since the last call. */
  public Set<DeniedRequest> readNew() throws IOException {
    Set<DeniedRequest> denied = new LinkedHashSet<>();
    for (Map.Entry<Path, Long> log : offsets.entrySet()) {
      try (RandomAccessFile file = new RandomAccessFile(log.getKey().toFile(), "r")) {
        log.setValue(read(file, log.getValue(), denied));
      }
    }
    return denied;
  }

  /** Returns the offset after the last line that was read. */
  private static long read(RandomAccessFile file, long start, Set<DeniedRequest> denied)
      throws IOException {
    long offset = start;
    long end = file.length();
    while (offset < end) {
      byte[] chunk = new byte[(int) Math.min(CHUNK_BYTES, end - offset)];
      file.seek(offset);
      file.readFully(chunk);
      int length = chunk.length;
      while (length > 0 && chunk[length - 1] != '\n') {
        length--;
      }
      if (length == 0 && chunk.length < CHUNK_BYTES) {
        break;
      }
      JsonLog.toText(new String(chunk, 0, length, StandardCharsets.UTF_8))
          .lines()
          .forEach(line -> DeniedRequest.parse(line).ifPresent(denied::add));
      // A line that fills a whole chunk is not from the authorizer.
      offset += length == 0 ? CHUNK_BYTES : length;
    }
    return offset;
  }
}
