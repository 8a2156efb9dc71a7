package io.github.kafkak3s.faults.workload;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Writes incompressible records with distinct keys and acks=all, and reports its rate. It never
 * gives up a record.
 */
public final class LoadProducer {
  /** A file in the run's directory, which gets a line with the rate every ten seconds. */
  public static final String RATE_FILE = "load.txt";

  /** A file in the run's directory. It asks the producer to deliver its records, and to exit. */
  public static final String STOP_REQUEST = "stop-load";

  /** The rate that means as fast as possible. */
  public static final String UNLIMITED = "max";

  private static final long REPORT_MILLIS = 10_000;

  private final Path directory;
  private final int recordBytes;
  private final AtomicLong acknowledged = new AtomicLong();
  private final AtomicLong longestMillis = new AtomicLong();
  private volatile boolean isStopping;

  private LoadProducer(Path directory, int recordBytes) {
    this.directory = directory;
    this.recordBytes = recordBytes;
  }

  /**
   * Takes the run's directory, the topic, the records per second, the bytes per record, and the
   * number of records. Exits with an error if Kafka refuses a record for good.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    LoadProducer load = new LoadProducer(Path.of(arguments[0]), Integer.parseInt(arguments[3]));
    Thread reporter = new Thread(load::reportRates);
    reporter.setDaemon(true);
    reporter.start();
    long rate = arguments[2].equals(UNLIMITED) ? Integer.MAX_VALUE : Long.parseLong(arguments[2]);
    load.write(arguments[1], rate, Long.parseLong(arguments[4]));
  }

  private void write(String topic, long recordsPerSecond, long count)
      throws IOException, InterruptedException {
    SplittableRandom random = new SplittableRandom();
    long start;
    long sent = 0;
    try (KafkaProducer<byte[], byte[]> producer = connect(recordsPerSecond)) {
      int partitions = producer.partitionsFor(topic).size();
      start = System.currentTimeMillis();
      while (sent < count && !isStopping) {
        long sentAt = System.currentTimeMillis();
        if (sent * 1000 > (sentAt - start) * recordsPerSecond) {
          Thread.sleep(2);
          continue;
        }
        byte[] value = new byte[recordBytes];
        random.nextBytes(value);
        byte[] key = ByteBuffer.allocate(Long.BYTES).putLong(sent).array();
        producer.send(
            new ProducerRecord<>(topic, (int) (sent % partitions), key, value),
            (metadata, error) -> count(sentAt, error));
        sent++;
      }
    }
    long millis = Math.max(1, System.currentTimeMillis() - start);
    System.out.println("Wrote %s records of %s bytes to %s in %s s: %s"
        .formatted(
            acknowledged,
            recordBytes,
            topic,
            millis / 1000,
            describeRate(acknowledged.get(), millis)));
  }

  private KafkaProducer<byte[], byte[]> connect(long recordsPerSecond) throws IOException {
    String forever = Integer.toString(Integer.MAX_VALUE);
    return new KafkaClients(directory.resolve("client.properties"), "")
        .byteProducer(Map.of(
            "client.id",
            "load",
            "batch.size",
            recordsPerSecond == Integer.MAX_VALUE ? "524288" : "16384",
            "request.timeout.ms",
            "30000",
            "delivery.timeout.ms",
            forever,
            "max.block.ms",
            forever));
  }

  private void count(long sentAt, Exception error) {
    if (error != null) {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
    acknowledged.incrementAndGet();
    longestMillis.accumulateAndGet(System.currentTimeMillis() - sentAt, Math::max);
  }

  private void reportRates() {
    try {
      long reported = 0;
      long reportedAt = System.currentTimeMillis();
      while (true) {
        Thread.sleep(500);
        isStopping = Files.exists(directory.resolve(STOP_REQUEST));
        long now = System.currentTimeMillis();
        if (now - reportedAt >= REPORT_MILLIS) {
          long total = acknowledged.get();
          String line = "%s %s, longest wait %s ms, %s MiB in total\n"
              .formatted(
                  LocalTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.SECONDS),
                  describeRate(total - reported, now - reportedAt),
                  longestMillis.getAndSet(0),
                  (total * recordBytes) >> 20);
          Files.writeString(
              directory.resolve(RATE_FILE),
              line,
              StandardOpenOption.CREATE,
              StandardOpenOption.APPEND);
          reported = total;
          reportedAt = now;
        }
      }
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private String describeRate(long records, long millis) {
    return records * 1000 / millis + " records/s, " + records * recordBytes / millis + " kB/s";
  }
}
