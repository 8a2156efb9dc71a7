package io.github.kafkak3s.access;

import static io.github.kafkak3s.TextAssertions.assertContainsAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.loopback.BrokerJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deploys group settings and default quotas to a broker, and observes them with clients. */
@Requires(Requirement.LINUX)
@Tag("slow")
class GroupsAndQuotasTest {
  private static final String KAFKA_YAML = """
      apiVersion: kafka-k3s/v1
      kind: KafkaCluster
      metadata: {name: kafka, namespace: bus}
      spec:
        version: %s
        nodePools:
          pool: {replicas: 1, storage: {size: 50Gi}}
        config: {share.coordinator.state.topic.num.partitions: 1}
        tls: {secret: nodes-tls}
        authentication: scram-sha-512
        provisioner: {undeclaredUsers: revoke}
        topics: {jobs: {partitions: 1}}
        users: {desk: {writes: [jobs]}, worker: {reads: [jobs]}}
      """.formatted(SampleBundles.RELEASE);

  private static final String SETTINGS = """
        defaultQuotas: {producer_byte_rate: 10Ki, request_percentage: 500, controller_mutation_rate: 1}
        groups: {worker: {config: {share.auto.offset.reset: earliest}}}
      """;

  @Test
  void clientsGetTheDeclaredSettings() throws Exception {
    Path directory = Files.createTempDirectory(
        Files.createDirectories(Path.of("target", "access").toAbsolutePath()), "groups-");
    BrokerJvm.run(Runner.class, directory, List.of());
  }

  /** The main class of the JVM with the broker. Its argument is a directory. */
  public static final class Runner {
    private final AccessProject project;
    private final ProjectBroker broker;

    private Runner(Path root) throws Exception {
      project = new AccessProject(root);
      broker = new ProjectBroker(
          root, "127.0." + (2 + ProcessHandle.current().pid() % 250) + ".1", project);
    }

    public static void main(String[] arguments) throws Exception {
      new Runner(Path.of(arguments[0], "clusters")).run();
      System.exit(0);
    }

    private void run() throws Exception {
      project.commit(KAFKA_YAML + SETTINGS);
      broker.start();
      Properties program = broker.load(broker.provisionerConfig());
      try (Admin admin = Admin.create(program)) {
        ManualChanges desk = new ManualChanges(admin, "desk");
        broker.provision(Set.of(0));
        desk.awaitBroker();
        assertEquals(
            "Topics and users match the declared state.",
            broker.provision(Set.of(0)).strip());

        List<String> jobs = List.of("1", "2", "3", "4", "5");
        produce(credentialsOf("desk"), jobs);
        assertEquals(jobs, readInShareGroup(jobs.size()));

        List<String> large = List.of("x".repeat(500_000));
        assertEquals(0, produce(program, large));
        assertTrue(produce(credentialsOf("desk"), large) > 0);

        desk.setProducerQuota(9_000_000);
        assertTrue(broker.provision(Set.of(0)).contains("user desk: producer_byte_rate removed"));

        project.commit(KAFKA_YAML + "  groups: {worker: {config: {}}}");
        String log = broker.provision(Set.of(0));
        assertTrue(log.contains("share.auto.offset.reset removed"), log);
        assertTrue(log.indexOf("user <default>:") < log.indexOf("(was 2147483647)"), log);
        desk.awaitBroker();
        assertEquals(
            List.of(),
            admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().keySet().stream()
                .filter(entity -> entity.entries().containsKey(ClientQuotaEntity.USER))
                .toList());

        assertManualRestrictionsOutliveCommits(desk);
        assertOverriddenClientQuotaIsReported(admin, desk);
      } finally {
        broker.stop();
      }
    }

    private void assertManualRestrictionsOutliveCommits(ManualChanges desk) throws Exception {
      desk.deny();
      desk.setProducerQuota(5_000_000);
      for (String declared : List.of(
          KAFKA_YAML + "  defaultQuotas: {producer_byte_rate: 1000000}",
          withFieldsOfDesk("quotas: {producer_byte_rate: 1000000}"),
          withFieldsOfDesk("quotas: {producer_byte_rate: 5000000}"),
          withFieldsOfDesk(
              "acls: [{type: deny, operations: [all], resource: topic, name: '*'}]"))) {
        deploy(declared, desk);
        deploy(KAFKA_YAML, desk);

        String report = deploy(KAFKA_YAML, desk);
        assertEquals(Optional.of(5_000_000.0), desk.producerQuota(), declared);
        assertContainsAll(report, "has deny rules that are not declared", "has a tighter quota");
      }
    }

    private void assertOverriddenClientQuotaIsReported(Admin admin, ManualChanges desk)
        throws Exception {
      String defaults = KAFKA_YAML + "  defaultQuotas: {producer_byte_rate: 100Ki}";
      String message = "override the tighter quota of client id batch: producer_byte_rate=10240.";
      Map<String, String> entity = new HashMap<>(Map.of(ClientQuotaEntity.CLIENT_ID, "batch"));
      throttle(admin, entity);
      assertContainsAll(deploy(defaults, desk), message);

      entity.put(ClientQuotaEntity.USER, null);
      throttle(admin, entity);
      assertFalse(deploy(defaults, desk).contains(message));
    }

    private static void throttle(Admin admin, Map<String, String> entity) throws Exception {
      ClientQuotaAlteration.Op quota = new ClientQuotaAlteration.Op("producer_byte_rate", 10_240.0);
      admin
          .alterClientQuotas(
              List.of(new ClientQuotaAlteration(new ClientQuotaEntity(entity), List.of(quota))))
          .all()
          .get();
    }

    private static String withFieldsOfDesk(String fields) {
      return KAFKA_YAML.replace("{writes: [jobs]}", "{writes: [jobs], " + fields + "}");
    }

    private String deploy(String kafkaYaml, ManualChanges desk) throws Exception {
      project.commit(kafkaYaml);
      desk.awaitBroker();
      return broker.provision(Set.of(0, 2));
    }

    private Properties credentialsOf(String user) throws Exception {
      return broker.load(project.secretsByUser().get(user).get("client.properties"));
    }

    /** Returns the longest throttle time that the broker has imposed, in milliseconds. */
    private static double produce(Properties config, List<String> values) throws Exception {
      try (var producer =
          new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
        for (String value : values) {
          producer.send(new ProducerRecord<>("jobs", value)).get();
        }
        return producer.metrics().values().stream()
            .filter(metric -> metric.metricName().name().equals("produce-throttle-time-max"))
            .mapToDouble(metric -> (Double) metric.metricValue())
            .max()
            .orElseThrow();
      }
    }

    private List<String> readInShareGroup(int count) throws Exception {
      Properties config = credentialsOf("worker");
      config.put("group.id", "worker");
      List<String> values = new ArrayList<>();
      try (var consumer =
          new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
        consumer.subscribe(List.of("jobs"));
        Polling.until("the share consumer has the records", () -> {
          consumer.poll(Duration.ofSeconds(1)).forEach(each -> values.add(each.value()));
          return values.size() >= count;
        });
      }
      return values;
    }
  }
}
