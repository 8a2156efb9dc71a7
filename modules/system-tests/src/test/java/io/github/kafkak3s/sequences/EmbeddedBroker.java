package io.github.kafkak3s.sequences;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.kafkak3s.loopback.BareNodes;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.kafka.common.utils.Time;

/**
 * A Kafka node in this JVM, where a restart costs a fraction of the CPU time of a new process.
 * Kafka's server classes are not on the compile class path, so they are called by reflection.
 */
public final class EmbeddedBroker {
  private static final String FAST_SETTINGS = """
      log.cleaner.dedupe.buffer.size=2097152
      log.index.size.max.bytes=4096
      log.segment.delete.delay.ms=100
      log.initial.task.delay.ms=0
      offsets.topic.num.partitions=1
      broker.heartbeat.interval.ms=200
      leader.imbalance.check.interval.seconds=1
      controller.quorum.append.linger.ms=0
      metadata.max.idle.interval.ms=0
      num.network.threads=1
      num.io.threads=2
      background.threads=2
      group.coordinator.threads=1
      metric.reporters=
      """;

  private final Path file;
  private Object server;

  /** Creates a stopped broker that writes its properties to the given file. */
  public EmbeddedBroker(Path file) {
    this.file = file;
  }

  /** Formats empty disks, and returns once the broker accepts requests. */
  public void start(String config) throws IOException, ReflectiveOperationException {
    Files.writeString(file, config + FAST_SETTINGS);
    String[] format = {
      "format", "--ignore-formatted", "--cluster-id=" + BareNodes.CLUSTER_ID, "--config=" + file
    };
    Class.forName("kafka.tools.StorageTool")
        .getMethod("execute", String[].class, PrintStream.class)
        .invoke(null, format, new PrintStream(OutputStream.nullOutputStream(), false, UTF_8));
    Class<?> configClass = Class.forName("kafka.server.KafkaConfig");
    Object parsed = configClass
        .getMethod("fromProps", Properties.class, boolean.class)
        .invoke(null, Namespace.readProperties(file), false);
    server = Class.forName("kafka.server.KafkaRaftServer")
        .getConstructor(configClass, Time.class)
        .newInstance(parsed, Time.SYSTEM);
    call(server, "startup");
  }

  /** Runs the check that Kafka schedules every five minutes. */
  void runRetentionCheck() throws ReflectiveOperationException {
    call(call(call(call(server, "broker"), "get"), "logManager"), "cleanupLogs");
  }

  public void stop() throws ReflectiveOperationException {
    if (server != null) {
      call(server, "shutdown");
      call(server, "awaitShutdown");
      server = null;
    }
  }

  private static Object call(Object target, String name) throws ReflectiveOperationException {
    Method method = target.getClass().getDeclaredMethod(name);
    method.setAccessible(true);
    return method.invoke(target);
  }
}
