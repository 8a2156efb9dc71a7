import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates, fills and deletes the topics of the backup benchmark. */
public final class BackupTopics {
  private static final int PARTITIONS = 10;
  private static final int RECORDS_PER_PARTITION = 50;
  private static final int RECORD_BYTES = 10_000;

  private BackupTopics() {}

  /**
   * Runs a command.
   *
   * @param arguments the client config file, followed by {@code delete-copies}, or by {@code fill}
   *     and a range of topic numbers. Each topic in the range gets 5 MB of random records.
   */
  public static void main(String[] arguments) throws Exception {
    Properties config = new Properties();
    try (Reader reader = Files.newBufferedReader(Path.of(arguments[0]))) {
      config.load(reader);
    }
    config.put("default.api.timeout.ms", "600000");
    try (Admin admin = Admin.create(config)) {
      var existing = admin.listTopics().names().get();
      if (arguments[1].equals("delete-copies")) {
        admin
            .deleteTopics(
                existing.stream().filter(name -> name.startsWith("copy")).toList())
            .all()
            .get();
        while (admin.describeLogDirs(List.of(0)).allDescriptions().get().get(0).values().stream()
            .flatMap(directory -> directory.replicaInfos().keySet().stream())
            .anyMatch(partition -> partition.topic().startsWith("copy"))) {
          Thread.sleep(1_000);
        }
        return;
      }
      List<String> names = IntStream.range(
              Integer.parseInt(arguments[2]), Integer.parseInt(arguments[3]))
          .mapToObj(number -> "bench" + number)
          .toList();
      admin
          .createTopics(names.stream()
              .filter(name -> !existing.contains(name))
              .map(name -> new NewTopic(name, PARTITIONS, (short) 1))
              .toList())
          .all()
          .get();
      fill(config, names);
    }
  }

  private static void fill(Properties config, List<String> topics) throws Exception {
    config.put("enable.idempotence", "false");
    config.put("batch.size", "200000");
    config.put("max.block.ms", "600000");
    config.put("delivery.timeout.ms", "600000");
    Random random = new Random();
    List<Future<?>> results = new ArrayList<>();
    try (Producer<byte[], byte[]> producer =
        new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (String topic : topics) {
        for (int record = 0; record < PARTITIONS * RECORDS_PER_PARTITION; record++) {
          byte[] value = new byte[RECORD_BYTES];
          random.nextBytes(value);
          results.add(producer.send(
              new ProducerRecord<>(topic, record / RECORDS_PER_PARTITION, null, value)));
        }
      }
    }
    for (Future<?> result : results) {
      result.get();
    }
  }
}
