package io.github.kafkak3s.operations.runbook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.LoopbackKubectl;
import io.github.kafkak3s.loopback.Reproduces;
import io.github.kafkak3s.loopback.Runbook;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page about consumer groups with a share group and a streams group. */
@Tag("all-releases")
class GroupTypesAllReleasesTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: kafka}
      spec:
        version: %s
        nodePools: {kafka: {replicas: 1, storage: {size: 10Gi}}}
      """;

  /** Reads one record as a member of each group, and stops when its file is deleted. */
  private static final String MEMBERS = """
      import java.time.Duration;
      import java.util.*;
      import java.util.concurrent.CountDownLatch;
      import org.apache.kafka.clients.consumer.KafkaShareConsumer;
      import org.apache.kafka.common.serialization.*;
      import org.apache.kafka.streams.*;
      import org.apache.kafka.streams.kstream.Consumed;

      public class Members {
        public static void main(String[] args) throws Exception {
          String server = "kafka-bootstrap:9092";
          Map<String, Object> config = Map.of("bootstrap.servers", server, "group.id", "workers");
          try (var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (consumer.poll(Duration.ofSeconds(1)).isEmpty()) {}
            consumer.commitSync();
          }
          CountDownLatch read = new CountDownLatch(1);
          StreamsBuilder builder = new StreamsBuilder();
          builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String())).foreach((key, value) -> read.countDown());
          KafkaStreams streams = new KafkaStreams(builder.build(), new StreamsConfig(Map.of(
              "bootstrap.servers", server, "application.id", "billing", "group.protocol", "streams", "state.dir", args[0])));
          streams.start();
          read.await();
          java.io.File running = new java.io.File(args[0], "running");
          running.createNewFile();
          while (running.exists()) {
            Thread.sleep(100);
          }
          streams.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
          System.exit(0);
        }
      }
      """;

  @TempDir
  private Path directory;

  private Process members;

  @Reproduces(
      value = {},
      from = "4.2")
  void listsDescribesAndResetsEachTypeOfGroup(String release) throws Exception {
    LoopbackKubectl.assumeToolsAvailable(release);
    try (GeneratedCluster cluster = GeneratedCluster.of(release, KAFKA_YAML.formatted(release))) {
      cluster.formatAndStartAll();
      int records = produceUntilGroupsExist(cluster);
      LoopbackKubectl kubectl = cluster.kubectl();
      Runbook page = cluster.runbook("docs/consumer-groups.md", "kafka-0");
      String groups = kubectl.run(page.findBlock("--list"));
      assertFinds("workers +Share", groups);
      assertFinds("billing +Streams", groups);

      String preview = page.findBlock("--to-earliest");
      String describe = page.findBlock("--describe");
      String steps = preview + preview.replace("--dry-run", "--execute") + describe;
      String share =
          kubectl.run(page.findBlock("kafka-share-groups") + steps.replace("billing", "workers"));
      assertFinds("workers +orders +0 +0 +" + records, share);

      String tool = page.findBlock("kafka-streams-groups");
      assertFinds("OFFSET-LAG\\s+billing +orders +0 +\\d+", kubectl.run(tool + describe));
      Files.delete(directory.resolve("running"));
      assertEquals(0, members.waitFor());
      String skip = preview + page.findBlock("--to-offset");
      assertFinds(
          "billing +orders +0 +0", kubectl.run(tool + skip.replace("--topic", "--input-topic")));
      assertFinds("billing +orders +0 +5", kubectl.run(tool + page.findBlock("--to-current")));
    }
  }

  /**
   * Returns the number of records. A share group reads only those that arrive after it has joined.
   */
  private int produceUntilGroupsExist(GeneratedCluster cluster) throws Exception {
    LoopbackClient client = cluster.connectWithConfig(cluster.plaintextClientConfig(9092));
    client.createTopic("orders", 1, 1);
    List<Path> jars = new ArrayList<>(Classpath.of("companions").jars());
    String classPath =
        jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    Path source = Files.writeString(directory.resolve("Members.java"), MEMBERS);
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", "-cp", classPath, source.toString()));
    jars.add(directory);
    Path log = directory.resolve("members.log");
    members = cluster.launchProgram(jars, "Members", List.of(directory.toString()), log);
    int records = client.produce("orders", 10);
    while (!Files.exists(directory.resolve("running"))) {
      assertFalse(members.waitFor(1, TimeUnit.SECONDS), Files.readString(log));
      assertTrue(records < 200, Files.readString(log));
      records += client.produce("orders", 1);
    }
    return records;
  }

  private static void assertFinds(String pattern, String output) {
    assertTrue(Pattern.compile(pattern + "\\s").matcher(output).find(), pattern + "\n" + output);
  }
}
