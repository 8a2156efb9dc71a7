import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/**
 * The client of {@code tools/bench/sync}. Ten producers write records of 500 B with random keys and
 * {@code acks=all}, each to its own topic with three replicas. A latency counts from the time at
 * which its record was due.
 *
 * <p>The arguments are the bootstrap address, the brokers' process ids, and the cases. A case is a
 * list of settings, such as {@code "partitions=100 synced=10 producer.linger.ms=50"}:
 *
 * <ul>
 *   <li>{@code partitions}: of all topics together; must not decrease from case to case
 *   <li>{@code synced}: the number of topics that sync every write
 *   <li>{@code rate}: the records per second of all producers together, 500 by default
 *   <li>{@code producer.*}, {@code topic.*} and {@code broker.*}: Kafka's config properties
 * </ul>
 */
public class SyncBenchmark {
  private static final int TOPICS = 10;
  private static final int WARM_UP_SECONDS = 3;
  private static final int MEASURED_SECONDS = 7;

  private final String bootstrap;
  private final Admin admin;
  private final List<Broker> brokers = new ArrayList<>();
  private int partitionsPerTopic;

  private SyncBenchmark(String bootstrap, Admin admin) {
    this.bootstrap = bootstrap;
    this.admin = admin;
  }

  public static void main(String[] args) throws Exception {
    List<Case> cases = Stream.of(args).skip(2).map(Case::parse).toList();
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", args[0]))) {
      String[] pids = args[1].split(",");
      while (admin.describeCluster().nodes().get().size() < pids.length) {
        Thread.sleep(500);
      }
      SyncBenchmark benchmark = new SyncBenchmark(args[0], admin);
      for (String pid : pids) {
        benchmark.brokers.add(Broker.attach(pid));
      }
      for (Case next : cases) {
        benchmark.run(next);
      }
    }
  }

  private void run(Case next) throws Exception {
    if (next.number("partitions") / TOPICS != partitionsPerTopic) {
      growTopics(next.number("partitions") / TOPICS);
      measure(next); // Warms up the JVMs and the new partitions.
    }
    configure(next, OpType.SET);
    System.out.println(next.text() + "\n" + measure(next));
    configure(next, OpType.DELETE);
  }

  private void growTopics(int partitions) throws Exception {
    for (int i = 0; i < TOPICS; i++) {
      if (partitionsPerTopic == 0) {
        admin.createTopics(List.of(new NewTopic(topic(i), partitions, (short) 3))).all().get();
      } else {
        admin.createPartitions(Map.of(topic(i), NewPartitions.increaseTo(partitions))).all().get();
      }
    }
    partitionsPerTopic = partitions;
    for (Broker broker : brokers) {
      while (broker.partitions() < partitions * TOPICS) {
        Thread.sleep(500);
      }
    }
  }

  private void configure(Case next, OpType type) throws Exception {
    Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
    changes.put(
        new ConfigResource(ConfigResource.Type.BROKER, ""),
        toChanges(next.config("broker."), type));
    for (int i = 0; i < TOPICS; i++) {
      Map<String, String> config = next.config("topic.");
      if (i < next.number("synced")) {
        config.put("flush.messages", "1");
      }
      changes.put(new ConfigResource(ConfigResource.Type.TOPIC, topic(i)), toChanges(config, type));
    }
    admin.incrementalAlterConfigs(changes).all().get();
  }

  private static List<AlterConfigOp> toChanges(Map<String, String> config, OpType type) {
    return config.entrySet().stream()
        .map(entry -> new AlterConfigOp(new ConfigEntry(entry.getKey(), entry.getValue()), type))
        .toList();
  }

  private String measure(Case next) throws Exception {
    Map<String, Object> config = new HashMap<>(next.config("producer."));
    config.put("bootstrap.servers", bootstrap);
    List<Producer<Integer, byte[]>> producers = new ArrayList<>();
    for (int i = 0; i < TOPICS; i++) {
      producers.add(
          new KafkaProducer<>(config, new IntegerSerializer(), new ByteArraySerializer()));
      producers.get(i).partitionsFor(topic(i));
    }
    List<Future<?>> writes = new ArrayList<>();
    produce(producers, next.number("rate"), WARM_UP_SECONDS, writes);
    Counters before = brokers.get(0).readCounters();
    long[] latencies = produce(producers, next.number("rate"), MEASURED_SECONDS, writes);
    Counters after = brokers.get(0).readCounters();
    for (Future<?> write : writes) {
      write.get();
    }
    producers.forEach(Producer::close);
    return "  all topics: %s; first topic: %s%n  broker 0: %s"
        .formatted(summarize(latencies, 1), summarize(latencies, TOPICS), after.since(before));
  }

  /** Returns the latencies in milliseconds, which are complete once all writes have ended. */
  private static long[] produce(
      List<Producer<Integer, byte[]>> producers, int rate, int seconds, List<Future<?>> writes) {
    long[] latencies = new long[rate * seconds];
    Random keys = new Random(1);
    long start = System.nanoTime();
    for (int i = 0; i < latencies.length; i++) {
      int index = i;
      long due = start + i * 1_000_000_000L / rate;
      while (System.nanoTime() < due) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      writes.add(producers
          .get(i % TOPICS)
          .send(
              new ProducerRecord<>(topic(i % TOPICS), keys.nextInt(), new byte[500]),
              (metadata, error) -> latencies[index] = (System.nanoTime() - due) / 1_000_000));
    }
    return latencies;
  }

  private static String summarize(long[] latencies, int step) {
    long[] sorted = IntStream.range(0, latencies.length / step)
        .mapToLong(i -> latencies[i * step])
        .sorted()
        .toArray();
    return "median %d ms, 99%% %d ms"
        .formatted(sorted[sorted.length / 2], sorted[sorted.length * 99 / 100]);
  }

  private static String topic(int index) {
    return "service-" + index;
  }

  private record Case(String text, Map<String, String> settings) {
    static Case parse(String text) {
      Map<String, String> settings =
          new HashMap<>(Map.of("partitions", "100", "synced", "10", "rate", "500"));
      for (String setting : text.split(" +")) {
        if (!setting.matches("(partitions|synced|rate)=\\d+|(producer|topic|broker)\\..+=.+")) {
          throw new IllegalArgumentException("unknown setting: " + setting);
        }
        String[] pair = setting.split("=", 2);
        settings.put(pair[0], pair[1]);
      }
      return new Case(text, settings);
    }

    int number(String name) {
      return Integer.parseInt(settings.get(name));
    }

    Map<String, String> config(String prefix) {
      Map<String, String> config = new HashMap<>();
      settings.forEach((name, value) -> {
        if (name.startsWith(prefix)) {
          config.put(name.substring(prefix.length()), value);
        }
      });
      return config;
    }
  }

  /** The totals behind the figures that a pod reports to {@code status}. Times are milliseconds. */
  private record Counters(
      double time,
      double requests,
      double requestTime,
      double syncs,
      double syncTime,
      double cpuWait) {
    String since(Counters before) {
      double elapsed = time - before.time;
      return "%.0f requests/s of %.0f ms, %.0f syncs/s of %.1f ms, syncing %.0f%%, waiting for a CPU %.0f%%"
          .formatted(
              1000 * (requests - before.requests) / elapsed,
              (requestTime - before.requestTime) / Math.max(1, requests - before.requests),
              1000 * (syncs - before.syncs) / elapsed,
              (syncTime - before.syncTime) / Math.max(1, syncs - before.syncs),
              100 * (syncTime - before.syncTime) / elapsed,
              100 * (cpuWait - before.cpuWait) / elapsed);
    }
  }

  private record Broker(String pid, MBeanServerConnection beans) {
    private static final String SYNCS = "kafka.log:type=LogFlushStats,name=LogFlushRateAndTimeMs";
    private static final String PRODUCE = "kafka.network:type=RequestMetrics,request=Produce,name=";

    static Broker attach(String pid) throws Exception {
      JMXServiceURL url = new JMXServiceURL(VirtualMachine.attach(pid).startLocalManagementAgent());
      return new Broker(pid, JMXConnectorFactory.connect(url).getMBeanServerConnection());
    }

    double partitions() throws Exception {
      return read("kafka.server:type=ReplicaManager,name=PartitionCount", "Value");
    }

    Counters readCounters() throws Exception {
      return new Counters(
          System.nanoTime() / 1e6,
          read(PRODUCE + "LocalTimeMs", "Count"),
          sum(PRODUCE + "RequestQueueTimeMs")
              + sum(PRODUCE + "LocalTimeMs")
              + sum(PRODUCE + "RemoteTimeMs"),
          read(SYNCS, "Count"),
          sum(SYNCS),
          cpuWaitOfWriters());
    }

    private double sum(String bean) throws Exception {
      return read(bean, "Count") * read(bean, "Mean");
    }

    private double read(String bean, String attribute) throws Exception {
      return ((Number) beans.getAttribute(new ObjectName(bean), attribute)).doubleValue();
    }

    private double cpuWaitOfWriters() throws IOException {
      double millis = 0;
      try (Stream<Path> threads = Files.list(Path.of("/proc", pid, "task"))) {
        for (Path thread : threads.toList()) {
          try {
            if (Files.readString(thread.resolve("comm"))
                .matches("(?s)(data-plane|ReplicaFetcher).*")) {
              millis +=
                  Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[1]) / 1e6;
            }
          } catch (NoSuchFileException e) {
            // The thread has ended.
          }
        }
      }
      return millis;
    }
  }
}
