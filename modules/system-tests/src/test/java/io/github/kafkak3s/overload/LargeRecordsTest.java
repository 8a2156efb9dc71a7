package io.github.kafkak3s.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the manual's recipe for large records, with one broker instead of three. */
@Requires(Requirement.LINUX)
@Tag("slow")
class LargeRecordsTest {

  private static final int RECORD_BYTES = 60 << 20;

  /** Enough records for each of the broker's I/O threads to keep a buffer of that size. */
  private static final int RECORDS = 16;

  @Test
  void brokerStoresAndServesRecordsOfTheDocumentedSize() throws Exception {
    String kafkaYaml = "apiVersion: kafka-k3s/v1\nkind: KafkaCluster\nmetadata: {name: kafka}\n"
        + example("yaml").replace("replicas: 3", "replicas: 1")
        + "  version: " + SampleBundles.RELEASE + "\n";
    try (GeneratedCluster cluster = GeneratedCluster.of(SampleBundles.RELEASE, kafkaYaml)) {
      BareNode broker = cluster.node("kafka-0");
      String address = broker.address() + ":9092";
      // The JVM of the tests cannot resolve the host names of pods.
      String advertised =
          broker.options().get("advertised.listeners").replaceFirst("[^/]+:9092", address);
      broker.configure(broker.options().with("advertised.listeners", advertised));

      broker.format().start(heapOf(cluster)).awaitLog("Kafka Server started");
      cluster.runProvisioner();

      produce(address);

      assertEquals(RECORD_BYTES, sizeOfLastRecord(address));
      assertEquals(
          List.of(),
          broker
              .log()
              .lines()
              .filter(line -> line.contains("java.lang.OutOfMemoryError"))
              .toList());
    }
  }

  private static String heapOf(GeneratedCluster cluster) {
    return cluster
        .objectsOfKind("StatefulSet")
        .get(0)
        .scalarsAt("spec", "template", "spec", "containers", "0")
        .stream()
        .flatMap(word -> Pattern.compile("-Xmx\\w+").matcher(word.text()).results())
        .findFirst()
        .orElseThrow()
        .group();
  }

  private static void produce(String address) throws Exception {
    Properties config = new Properties();
    config.load(new StringReader(example("properties")));
    config.put("bootstrap.servers", address);
    byte[] value = new byte[RECORD_BYTES];
    for (int i = 0; i < RECORDS; i++) {
      // Each connection gets the next network thread.
      try (KafkaProducer<byte[], byte[]> producer =
          new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
        producer.send(new ProducerRecord<>("scans", value)).get();
      }
    }
  }

  private static int sizeOfLastRecord(String address) throws Exception {
    TopicPartition partition = new TopicPartition("scans", 0);
    try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
        Map.of("bootstrap.servers", address),
        new ByteArrayDeserializer(),
        new ByteArrayDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, RECORDS - 1);
      return consumer.poll(Duration.ofMinutes(2)).records(partition).get(0).value().length;
    }
  }

  /** Returns the section's first code block in a language. */
  private static String example(String language) throws IOException {
    String page = Files.readString(CaseFiles.repositoryRoot().resolve("docs/faulty-clients.md"));
    String fence = "```" + language + "\n";
    int start = page.indexOf(fence, page.indexOf("## Large records")) + fence.length();
    return page.substring(start, page.indexOf("```", start));
  }
}
