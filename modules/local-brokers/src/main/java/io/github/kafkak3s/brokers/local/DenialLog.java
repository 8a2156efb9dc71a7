package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.brokers.local.child.TopicObserver;
import io.github.kafkak3s.core.kafka.ClientActivity;
import io.github.kafkak3s.core.kafka.DeniedRequest;
import io.github.kafkak3s.core.kafka.FailedHandshake;
import io.github.kafkak3s.core.kafka.JsonLog;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads denied requests, failed handshakes, and requested and created topics, from the logs of
 * running pods. Not thread-safe.
 */
public final class DenialLog {

  private static final int CHUNK_BYTES = 1 << 18;
  private static final Pattern REQUESTED =
      Pattern.compile(TopicObserver.REQUESTED + "([\\w.-]{1,249})");
  private static final Pattern CREATED =
      Pattern.compile(TopicObserver.CREATED + "(\\S+) ([0-9]{1,9})(.*)");
  private static final Pattern SETTING = Pattern.compile(" ([\\w.]+)%3D(\\S*)");

  private final Map<Path, Long> offsets = new LinkedHashMap<>();
  private final Set<String> requestedTopics = new TreeSet<>();
  private final Map<String, ClientActivity.TopicSettings> createdTopics = new TreeMap<>();

  private final Set<FailedHandshake> failedHandshakes = EnumSet.noneOf(FailedHandshake.class);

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
  private long read(RandomAccessFile file, long start, Set<DeniedRequest> denied)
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
          .forEach(line ->
              DeniedRequest.parse(line).ifPresentOrElse(denied::add, () -> readOtherLine(line)));
      // A line that fills a whole chunk is not from the authorizer.
      offset += length == 0 ? CHUNK_BYTES : length;
    }
    return offset;
  }

  private void readOtherLine(String line) {
    FailedHandshake.parse(line).ifPresent(failedHandshakes::add);
    Matcher requested = REQUESTED.matcher(line);
    if (requested.matches()) {
      requestedTopics.add(requested.group(1));
    }
    Matcher created = CREATED.matcher(line);
    if (created.matches()) {
      Map<String, String> config = new TreeMap<>();
      SETTING
          .matcher(created.group(3))
          .results()
          .forEach(setting -> config.put(
              setting.group(1), URLDecoder.decode(setting.group(2), StandardCharsets.UTF_8)));
      createdTopics.put(
          created.group(1),
          new ClientActivity.TopicSettings(Integer.parseInt(created.group(2)), config));
    }
  }

  /** Returns the topics that clients were allowed to look up, in all lines read so far. */
  public Set<String> requestedTopics() {
    return Collections.unmodifiableSet(requestedTopics);
  }

  /** Returns the kinds of failed handshakes, in all lines read so far. */
  public Set<FailedHandshake> failedHandshakes() {
    return Collections.unmodifiableSet(failedHandshakes);
  }

  /** Returns the created topics by name, in all lines read so far. */
  public Map<String, ClientActivity.TopicSettings> createdTopics() {
    return Collections.unmodifiableMap(createdTopics);
  }
}
