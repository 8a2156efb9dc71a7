package shop;

import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;

/** Health checks that no test calls. Kafka rejects each of them. */
final class Probes {
  public static void main(String[] arguments) throws Exception {
    Properties config = new Properties();
    try (Reader file = Files.newBufferedReader(Path.of(arguments[0]))) {
      config.load(file);
    }
    try (Admin admin = Admin.create(config)) {
      String broker = admin.describeCluster().controller().get().idString();
      admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.BROKER, broker)));
      // Only kafka-test.yaml grants this group.
      admin.listConsumerGroupOffsets("probe");
    }
    config.put("security.protocol", "SSL");
    try (Admin withoutCredentials = Admin.create(config)) {
      withoutCredentials.listTopics();
    }
  }
}
