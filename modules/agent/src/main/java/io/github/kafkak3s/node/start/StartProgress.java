package io.github.kafkak3s.node.start;

import io.github.kafkak3s.node.common.AgentContext;
import io.github.kafkak3s.node.internals.BrokerThreads;
import io.github.kafkak3s.node.internals.PartitionLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites a file whenever a starting Kafka node has made progress. The startup probe waits for as
 * long as the file's content changes. Progress is a loaded log, work of the recovery threads, or a
 * read from a disk, so even one large segment on a slow disk counts. Waiting is not progress.
 */
public final class StartProgress {
  public static final long PAUSE_MILLIS = 2_000;

  private static final long FINISHED_PAUSE_MILLIS = TimeUnit.DAYS.toMillis(1);
  private static final Pattern READ_BYTES = Pattern.compile("(?m)^read_bytes: ([0-9]{1,18})$");

  private final AgentContext context;
  private final Path file;

  /** The bytes to recover for each log, or null before the first run. */
  private Map<Path, Long> logs;

  private OptionalLong loadingSinceNanos = OptionalLong.empty();
  private String written = "";
  private volatile Map<String, Long> report = Map.of();

  public StartProgress(AgentContext context) {
    this.context = context;
    this.file = context.directory().resolve("start-progress");
    context.reports().addUsage(values -> values.putAll(report));
  }

  /** Measures once, and returns the milliseconds until the next run. */
  public long run() throws IOException {
    boolean isBroker = context.node().isBroker();
    if (isBroker ? context.view().isBrokerRunning() : context.view().isCaughtUp()) {
      logs = Map.of();
      report = Map.of();
      return FINISHED_PAUSE_MILLIS;
    }
    if (logs == null) {
      logs = LogsToLoad.in(context.node().logDirectories());
    }
    Map<Path, Long> loaded = new HashMap<>();
    for (PartitionLog log : PartitionLog.current()) {
      loaded.put(log.directory(), logs.getOrDefault(log.directory(), 0L));
    }
    long recoveryNanos = BrokerThreads.cpuTimeOfLogRecovery();
    report = recoveryNanos > 0 ? describe(loaded) : Map.of();
    String progress = loaded.size() + "/" + recoveryNanos + "/" + mebibytesRead();
    if (!progress.equals(written)) {
      Files.writeString(file, progress + "\n");
      written = progress;
    }
    return PAUSE_MILLIS;
  }

  private Map<String, Long> describe(Map<Path, Long> loaded) {
    long now = System.nanoTime();
    loadingSinceNanos = OptionalLong.of(loadingSinceNanos.orElse(now));
    return Map.of(
        "start.logs.total", (long) Math.max(logs.size(), loaded.size()),
        "start.logs.loaded", (long) loaded.size(),
        "start.bytes.total", sum(logs),
        "start.bytes.loaded", sum(loaded),
        "start.seconds", TimeUnit.NANOSECONDS.toSeconds(now - loadingSinceNanos.getAsLong()));
  }

  private static long sum(Map<Path, Long> bytes) {
    return bytes.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns how much this process has read from disks, or 0 if the kernel does not count that. */
  private static long mebibytesRead() {
    try {
      Matcher bytes = READ_BYTES.matcher(Files.readString(Path.of("/proc/self/io")));
      return bytes.find() ? Long.parseLong(bytes.group(1)) >> 20 : 0;
    } catch (IOException e) {
      return 0;
    }
  }
}
